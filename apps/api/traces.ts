// The API's functions for traces. A trace is a recorded run of a simulated cluster: a header, and a
// list of steps, each with an act such as "deliver this message". The header names a chapter,
// because the stepper, our trace viewer, explains each step with that chapter's rules. A RuleNode
// is a node made of named rules, and its "parts" are its removable rules and conditions.

import { gradedChapters } from '../../chapters/chapters.ts';
import { chapterIn } from '../../chapters/myths/myths.ts';
import { findPropertyHarm } from '../../lib/chapter/rubric.ts';
import { clusterOptionsOf, findReplayMismatch } from '../../lib/chapter/replay.ts';
import type { RuleNode } from '../../lib/rules/node.ts';
import { hasPart, lacking, partName, partsOf } from '../../lib/rules/node.ts';
import type { Mismatch } from '../../lib/trace/mismatch.ts';
import { describeReplayMismatch } from '../../lib/trace/mismatch.ts';
import { describeViolation } from '../../lib/checks/property.ts';
import type { RunOptions } from '../../lib/cluster/run.ts';
import { renderDiagramSvg } from '../../lib/presentation/diagram/diagram.ts';
import { dropFiredRulesIfDifferent } from '../../lib/grader/render/trace.ts';
import { requireKnownOptions } from '../../lib/trials/drivers/known-options.ts';
import type { NodeWith } from '../../lib/trials/drivers/waiting-run.ts';
import { optionsOfRun, WaitingRun } from '../../lib/trials/drivers/waiting-run.ts';
import type { NodeState, RaftNode } from '../../lib/node/contract.ts';
import { chapterOf } from '../../lib/chapter/assignment.ts';
import type { Chapter } from '../../lib/chapter/scenario.ts';
import {
  buildShowsField,
  resolveChapterNode,
  recordActs,
  recordFreshRun,
} from '../../lib/chapter/scenario.ts';
import { buildLoadedRun } from '../../lib/stepper/loaded-run.ts';
import { formatRunAsText } from '../../lib/stepper/print.ts';
import { assertReplaceable } from '../../lib/terminal/overwrite-guard.ts';
import { writeTrace as writeTraceFile } from '../../lib/trace/files.ts';
import { formatTrace } from '../../lib/trace/format.ts';
import type { Trace } from '../../lib/trace/trace.ts';
import { writeWalkthroughPage } from '../../lib/presentation/walkthrough/write.ts';
import type { Against } from './grade.ts';
import { assignmentOf } from './grade.ts';

interface Recording extends RunOptions {
  readonly title?: string;
  /**
   * The chapter whose stepper opens the trace. By default, it is the chapter that has the node's
   * rules, or else the chapter for Figure 2.
   */
  readonly chapter?: Against;
}

const hasRules = (node: RaftNode): node is RuleNode => 'rules' in node && 'explain' in node;

/**
 * Finds the chapter whose rules are most like the node's, as for a solved exercise. Returns
 * undefined unless that chapter has more than half of the node's rules, by name.
 */
function findSimilarChapter(node: RaftNode): Chapter | undefined {
  if (!hasRules(node)) return undefined;

  // A node's "traits" are the names of its parts, and its rule objects. The objects, compared by
  // identity, tell apart two chapters that use the same names.
  const listTraits = (ruleNode: RuleNode) => [
    ...partsOf(ruleNode).map(partName),
    ...ruleNode.rules,
  ];
  const nodeTraits = new Set(listTraits(node));
  // This counts the traits that only the node has, plus those that only the chapter has.
  const countDifferences = (chapter: Chapter) => {
    const chapterTraits = listTraits(chapter.node);
    const sharedCount = chapterTraits.filter((trait) => nodeTraits.has(trait)).length;
    return nodeTraits.size - sharedCount + (chapterTraits.length - sharedCount);
  };
  const [nearest] = gradedChapters.toSorted((a, b) => countDifferences(a) - countDifferences(b));
  if (!nearest) return undefined;

  const sharedRules = node.rules.filter(({ name }) => hasPart(nearest.node, { rule: name }));
  return 2 * sharedRules.length > node.rules.length ? nearest : undefined;
}

/** If the node is the reference node with one rule or condition removed, returns that part. */
function findRemovedPart(node: RaftNode, reference: RuleNode) {
  if (!hasRules(node)) return undefined;

  const missing = partsOf(reference).find((part) => !hasPart(node, part));
  if (!missing) return undefined;

  const joinPartNames = (ruleNode: RuleNode) => partsOf(ruleNode).map(partName).join();
  return joinPartNames(lacking(reference, missing)) === joinPartNames(node) ? missing : undefined;
}

/**
 * A run (WaitingRun is the API's `Run`) that rescues two annotations that a trace would lose:
 * - A note is stored with the next step, so a note after the last step has nowhere to go.
 *   `withClosingNotes` adds it to the last step.
 * - A step can have only one turning point: a title, and a sentence (`says`) on why the step
 *   matters. So a second turning point is appended to the sentence of the first.
 */
class AnnotatedRun extends WaitingRun {
  /** The notes that don't wait for a condition (`once`), each with the number of earlier steps. */
  private readonly plainNotes: { readonly step: number; readonly note: string }[] = [];

  override note(...[note, once]: Parameters<WaitingRun['note']>): void {
    if (!once) this.plainNotes.push({ step: this.steps, note });
    super.note(note, once);
  }

  override turningPoint(...[title, says, subject]: Parameters<WaitingRun['turningPoint']>): void {
    const last = this.turningPoints.at(-1);
    if (last?.step === this.steps) {
      const addition = says ? `${title}: ${says}` : title;
      last.says = [last.says, addition].join(' ').trim();
    } else {
      super.turningPoint(title, says, subject);
    }
  }

  override mainPoint(...point: Parameters<WaitingRun['mainPoint']>): void {
    this.turningPoint(...point);
    Object.assign(this.turningPoints.at(-1) ?? {}, { main: true });
  }

  /** Adds the notes after the last step to that step, or to the header if there are no steps. */
  withClosingNotes({ header, steps }: Trace): Trace {
    const closing = this.plainNotes
      .filter(({ step }) => step === this.steps)
      .map(({ note }) => note);
    if (closing.length === 0) return { header, steps };

    const lastStep = steps.at(-1);
    if (!lastStep) return { header: { ...header, about: closing.join(' ') }, steps };

    const notes = lastStep.note === undefined ? closing : [lastStep.note, ...closing];
    return { header, steps: steps.with(-1, { ...lastStep, note: notes.join(' ') }) };
  }
}

/** Starts a run, lets `drive` act on it, and returns everything that happened. */
export function record<State extends NodeState = NodeState>(
  node: NodeWith<State>,
  options: Recording,
  drive: (run: WaitingRun<State>) => void,
): Trace;
/** Use this form if the node is one of several whose states have different types. */
export function record(node: RaftNode, options: Recording, drive: (run: WaitingRun) => void): Trace;
export function record(
  node: RaftNode,
  options: Recording,
  drive: (run: WaitingRun) => void,
): Trace {
  if (typeof node?.step !== 'function') {
    throw new TypeError(
      "The first argument of `record` must be a node with `init` and `step` functions. An exercise has no default export, so import its node by name. For example:\n  import { voting } from './exercise.ts'",
    );
  }

  requireKnownOptions('record', options, { ...optionsOfRun, title: true, chapter: true });
  const { title: _title, chapter: givenChapter, ...runOptions } = options;

  const against = givenChapter ?? findSimilarChapter(node)?.name ?? 'figure-2';
  const chapter = chapterOf(assignmentOf(against));
  const header = buildHeader(node, chapter, options);

  // A step lists the rules that fired, and the stepper looks them up in the chapter. That would
  // mislead for a step that the chapter's node takes differently, so such a step gets no list.
  const recordedNode = dropFiredRulesIfDifferent(node, resolveChapterNode(chapter, header));
  const run = new AnnotatedRun(recordedNode, runOptions);
  const trace = run.withClosingNotes(recordFreshRun(header, run, options, () => drive(run)));

  const { violation } = run;
  if (!violation) return trace;

  const oneLine = describeViolation(violation).replace(/\s*\n\s*/g, ' ');
  const outcome = { says: oneLine, nodes: {} };
  return { ...trace, header: { ...trace.header, outcome, violation } };
}

/** Builds the header for a run in which no property is violated. */
function buildHeader(node: RaftNode, chapter: Chapter, options: Recording) {
  const { title = 'A recorded run' } = options;
  const without = findRemovedPart(node, chapter.node);
  const says = options.properties?.length
    ? 'Every property that was checked holds.'
    : 'No property was checked.';
  return {
    chapter: chapter.name,
    ...(without && { without }),
    scenario: 'recorded',
    title,
    about: title,
    ...buildShowsField(chapter),
    outcome: { says, nodes: {} },
  };
}

export interface Replay {
  /** Whether every state and every effect is as recorded. */
  readonly ok: boolean;
  readonly mismatch: Mismatch | undefined;
  /** The result in words. */
  readonly text: string;
}

const rulesOf = ({ header }: Trace): RuleNode => resolveChapterNode(chapterIn(header), header);

/**
 * Gives the acts of a trace to a node, by default to the rules of its chapter, and compares each
 * step with the recording.
 */
export function replay(trace: Trace, node: RaftNode = rulesOf(trace)): Replay {
  const mismatch = findReplayMismatch(trace, node);
  const text = mismatch ? describeReplayMismatch(trace, mismatch) : 'Every step repeats.';
  return { ok: !mismatch, mismatch, text };
}

/**
 * Renders a trace as plain text, as a space-time diagram, or as the file that the stepper and the
 * notebook open.
 */
export function render(trace: Trace, format: 'text' | 'svg' | 'jsonl'): string {
  if (format === 'svg') return renderDiagramSvg(trace);
  if (format === 'jsonl') return formatTrace(trace, 'the trace');
  if (format !== 'text') {
    throw new Error(`Expected the format 'text', 'svg', or 'jsonl', but got '${String(format)}'.`);
  }
  return formatRunAsText(buildLoadedRun(chapterIn(trace.header), trace));
}

/** Writes a trace file, and creates its folder. Throws if that would replace any other file. */
export function writeTrace(trace: Trace, file: string): void {
  assertReplaceable(file, 'trace');
  writeTraceFile(trace, file);
}

/**
 * Writes a trace as an illustrated story in Markdown, with its pictures beside that file, and
 * returns the paths that it wrote. Throws if that would replace anything but an earlier story or
 * picture. The story names the rules of the trace's chapter, or those of `node`.
 */
export function writeWalkthrough(trace: Trace, file: string, node?: RuleNode): string[] {
  if (!/\.md$/i.test(file)) {
    throw new Error(`Expected a file name with the extension .md, but got '${file}'.`);
  }
  assertReplaceable(file, 'story');
  const checkPicture = (path: string) => assertReplaceable(path, 'picture');

  if (!node) {
    const harmOf = (name: string) => findPropertyHarm(chapterIn(trace.header).rubric, name);
    return writeWalkthroughPage(trace, rulesOf(trace), file, harmOf, checkPicture);
  }

  const { ok, text } = replay(trace, node);
  if (!ok) throw new Error(`The node that you passed does not reproduce the recorded run. ${text}`);

  // Play the run again, so that each step records which of this node's rules fired.
  const { header } = trace;
  const acts = trace.steps.map(({ act }) => act);
  const rerun = recordActs(header, node, clusterOptionsOf(header), acts).trace;
  const steps = trace.steps.map((step, position) => ({
    ...step,
    ...rerun.steps[position],
    time: step.time,
  }));
  return writeWalkthroughPage({ header, steps }, node, file, undefined, checkPicture);
}
