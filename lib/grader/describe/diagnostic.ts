// The description of one failure. describe.ts decides what it says, and each renderer picks the notes that it shows.

import type { Violation } from '../../checks/property.ts';
import type { Problem } from '../../exercise/problem.ts';

export interface Diagnostic extends Pick<
  Problem,
  'code' | 'rules' | 'hints' | 'steps' | 'requirement'
> {
  /** What is wrong, in a sentence or two. */
  readonly headline: string;
  /** The headline for `watch` and the workshop, if it differs. It never spoils. */
  readonly liveHeadline?: string;
  /** In reading order. */
  readonly notes: readonly DiagnosticNote[];
  /** Absent if there is no run to show. */
  readonly ending?: RunEnding;
}

/** How a failing run ends, for its trace. */
export interface RunEnding {
  readonly harm: string;
  /** The harm, and the last fact that shows it. */
  readonly summary: string;
  /** What should have held instead. May be empty. */
  readonly lesson: string;
  /** The violation of a check. Any other ending has a `title`, and is told by the notes. */
  readonly violation?: Violation;
  readonly title?: string;
  readonly isAboutDisks?: boolean | undefined;
}

export type NoteKind =
  | 'story' // a sentence about a lost attack
  | 'symptom' // what was thrown, or has not happened in time
  | 'stall' // what the cluster does instead
  | 'evidence' // a value that shows the stall
  | 'requirement' // what the paper demands
  | 'mistake' // a violation in the blamed step, other than the one that ends the run
  | 'no cause' // that the marked step only shows the mistake
  | 'doubt' // that another node's step may be at fault
  | 'rule' // the blamed rule
  | 'function' // the functions that it uses, which may be at fault instead
  | 'event' // what the node handles in the blamed step
  | 'value' // a condition in that step, or a difference from our node
  | 'alternative' // a second rule that may be at fault
  | 'harm' // what the failure means for a cluster
  | 'harm run' // the command that shows the harm in a stored run
  | 'remark' // about the run or the grading
  | 'summary' // the cause in short, for a live screen
  | 'stake'; // why it matters, for a live screen

/** The order in which notes get room in the full text. */
export const notePriorities = ['required', 'high', 'medium', 'low', 'lowest'] as const;

export interface DiagnosticNote {
  readonly kind: NoteKind;
  readonly text: string;
  /** The step of the run that the note belongs to. */
  readonly step?: number;
  /** `none` if the full text does without the note, for example because the headline has said it. */
  readonly priority: (typeof notePriorities)[number] | 'none';
  /** Whether the note may give the repair away. */
  readonly spoils: boolean;
}

type Text = string | { readonly step: number; readonly says: string } | undefined;

/** Makes a note of each text that is defined. */
export const makeNotes = (
  kind: NoteKind,
  priority: DiagnosticNote['priority'],
  ...texts: Text[]
): DiagnosticNote[] =>
  texts
    .filter((text) => text !== undefined)
    .map((text) => (typeof text === 'string' ? { text } : { text: text.says, step: text.step }))
    .map((content) => ({ kind, priority, spoils: false, ...content }));

export const makeSpoilerNotes: typeof makeNotes = (...given) =>
  makeNotes(...given).map((each) => ({ ...each, spoils: true }));

export const selectNotes = ({ notes }: Diagnostic, ...kinds: NoteKind[]): DiagnosticNote[] =>
  notes.filter(({ kind }) => kinds.includes(kind));
