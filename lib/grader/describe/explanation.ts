// An explanation is everything that the grader can say about one failure, before any layout. It is
// mostly a list of notes, from which each renderer in ../render/ picks what it shows. The "full
// text" is the verdict that `grade` prints. A "live screen" (the `watch` command, or the workshop
// in the browser) is shorter, and holds back spoilers until the student asks for a hint.

import type { Violation } from '../../checks/property.ts';
import type { Problem } from '../../exercise/problem.ts';

export interface Explanation extends Pick<
  Problem,
  'code' | 'rules' | 'hints' | 'steps' | 'requirement' | 'isStopped'
> {
  /** What is wrong, in a sentence or two. */
  readonly headline: string;
  /** The headline for a live screen, if it differs. It doesn't give the repair away. */
  readonly liveHeadline?: string;
  /** What is wrong, for a reader who sees nothing else, if the headline needs the notes. */
  readonly gist?: string;
  /** The notes, in reading order. */
  readonly notes: readonly ExplanationNote[];
  /** Absent if there is no run to show. */
  readonly ending?: RunEnding;
}

/** The text with which the trace (the recording) of a failing run ends. */
export interface RunEnding {
  /** What the failure means for a cluster. */
  readonly harm: string;
  /** The harm, and the last fact that shows it. */
  readonly summary: string;
  /** What should have held instead. May be empty. */
  readonly lesson: string;
  /** Set if the run violates a check. Any other ending has a `title`, and the notes explain it. */
  readonly violation?: Violation;
  readonly title?: string;
  /** Whether pictures of the violation must show the disks, even in a run without a crash. */
  readonly isAboutDisks?: boolean | undefined;
}

export type NoteKind =
  | 'story' // a sentence about a lost attack (a scripted test of one rule)
  | 'symptom' // the event at which a node throws, or what has not happened in time
  | 'stall' // what the cluster does instead of making progress
  | 'evidence' // a value that shows the stall
  | 'requirement' // what the paper demands
  | 'mistake' // a violation in the blamed step, other than the violation that ends the run
  | 'no cause' // a warning that the grader has not found the faulty step
  | 'doubt' // a warning that either a message's sender or its receiver may be at fault
  | 'rule' // the blamed rule
  | 'function' // the functions that the rule uses, which may be at fault instead
  | 'event' // what the node handles in the blamed step
  | 'value' // a condition in the blamed step, or a difference from the reference solution
  | 'alternative' // a second rule that may be at fault
  | 'harm' // what the failure means for a cluster
  | 'harm run' // the command that shows the harm in a stored run
  | 'remark' // anything else about the run or the grading
  | 'summary' // the cause in short, for a live screen
  | 'stake'; // why the failure matters, for a live screen

/** The order in which notes get space in the full text. */
export const notePriorities = ['required', 'high', 'medium', 'low', 'lowest'] as const;

export interface ExplanationNote {
  readonly kind: NoteKind;
  readonly text: string;
  /** The step of the run that the note belongs to. */
  readonly step?: number;
  /** The full text omits a note that is meant for another renderer, or repeats the headline. */
  readonly priority: (typeof notePriorities)[number] | 'notInFullText';
  /** Whether the note may give the repair away. */
  readonly spoils: boolean;
}

type NoteContent = string | { readonly step: number; readonly says: string } | undefined;

/** Makes a note of each content that is defined, so that callers can pass optional ones as is. */
export function makeNotes(
  { kind, priority }: Pick<ExplanationNote, 'kind' | 'priority'>,
  ...contents: NoteContent[]
): ExplanationNote[] {
  const common = { kind, priority, spoils: false };
  return contents
    .filter((content) => content !== undefined)
    .map((content) =>
      typeof content === 'string'
        ? { ...common, text: content }
        : { ...common, text: content.says, step: content.step },
    );
}

export const makeSpoilerNotes: typeof makeNotes = (...args) =>
  makeNotes(...args).map((note) => ({ ...note, spoils: true }));

export const selectNotes = ({ notes }: Explanation, ...kinds: NoteKind[]): ExplanationNote[] =>
  notes.filter(({ kind }) => kinds.includes(kind));
