// Records a run from a program, replays it, and renders it.

import { gradedChapters } from '../../chapters/chapters.ts';
import { chapterIn } from '../../myths/myths.ts';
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
import type { NodeWith } from '../../lib/trials/drivers/waiting-run.ts';
import { WaitingRun } from '../../lib/trials/drivers/waiting-run.ts';
import type { NodeState, RaftNode } from '../../lib/node/contract.ts';
import { chapterOf } from '../../lib/chapter/assignment.ts';
import type { Chapter } from '../../lib/chapter/scenario.ts';
import { resolveChapterNode, recordActs, recordFreshRun } from '../../lib/chapter/scenario.ts';
import { buildLoadedRun } from '../../lib/stepper/loaded-run.ts';
import { formatRunAsText } from '../../lib/stepper/print.ts';
import { formatTrace } from '../../lib/trace/format.ts';
import type { Trace } from '../../lib/trace/trace.ts';
import { writeWalkthroughPage } from '../../lib/presentation/walkthrough/write.ts';
import type { Against } from './grade.ts';
import { assignmentOf } from './grade.ts';

interface Recording extends RunOptions {
  readonly title?: string;
  /** The chapter whose stepper opens the trace. By default, the one with the node's rules, or else that of Figure 2. */
  readonly chapter?: Against;
}

const hasRules = (node: RaftNode): node is RuleNode => 'rules' in node && 'explain' in node;

/** The chapter whose rules are most like those of a node, such as a solved exercise. Undefined if none is much like them. */
function chapterLike(node: RaftNode): Chapter | undefined {
  if (!hasRules(node)) return undefined;
  // Two chapters may have the same names, so the rules themselves count, too.
  const marksOf = (some: RuleNode) => [...partsOf(some).map(partName), ...some.rules];
  const own = new Set(marksOf(node));
  const distance = (chapter: Chapter) =>
    marksOf(chapter.node).reduce((sum, mark) => sum + (own.has(mark) ? -1 : 1), own.size);
  const [nearest] = gradedChapters.toSorted((one, other) => distance(one) - distance(other));
  const known = node.rules.filter(({ name }) => nearest && hasPart(nearest.node, { rule: name }));
  return 2 * known.length > node.rules.length ? nearest : undefined;
}

/** The one rule or condition that was taken out of the chapter's node to make this one, if that is how it was made. */
function partLeftOut(node: RaftNode, ours: RuleNode) {
  if (!hasRules(node)) return undefined;
  const part = partsOf(ours).find((each) => !hasPart(node, each));
  const namesOf = (some: RuleNode) => partsOf(some).map(partName).join();
  return part && namesOf(lacking(ours, part)) === namesOf(node) ? part : undefined;
}

/** Keeps the words for which a trace has no place: a note after the last step, and a second turning point at one step. */
class AnnotatedRun extends WaitingRun {
  /** The notes without a condition, each with the number of steps before it. */
  private readonly written: { readonly step: number; readonly note: string }[] = [];

  override note(...[note, once]: Parameters<WaitingRun['note']>): void {
    if (!once) this.written.push({ step: this.steps, note });
    super.note(note, once);
  }

  override turningPoint(...[title, says, subject]: Parameters<WaitingRun['turningPoint']>): void {
    const last = this.turningPoints.at(-1);
    if (last?.step === this.steps) {
      last.says = [last.says, says ? `${title}: ${says}` : title].join(' ').trim();
    } else super.turningPoint(title, says, subject);
  }

  override mainPoint(...point: Parameters<WaitingRun['mainPoint']>): void {
    this.turningPoint(...point);
    Object.assign(this.turningPoints.at(-1) ?? {}, { main: true });
  }

  withClosingNotes({ header, steps }: Trace): Trace {
    const closing = this.written.flatMap(({ step, note }) => (step === this.steps ? note : []));
    if (closing.length === 0) return { header, steps };
    const last = steps.at(-1);
    const note = [last?.note ?? [], closing].flat().join(' ');
    return last
      ? { header, steps: steps.with(-1, { ...last, note }) }
      : { header: { ...header, about: note }, steps };
  }
}

/** Starts a run, lets `drive` act on it, and returns everything that happened. */
export function record<State extends NodeState = NodeState>(
  node: NodeWith<State>,
  options: Recording,
  drive: (run: WaitingRun<State>) => void,
): Trace;
/** For one of several nodes whose states have different types. */
export function record(node: RaftNode, options: Recording, drive: (run: WaitingRun) => void): Trace;
export function record(
  node: RaftNode,
  options: Recording,
  drive: (run: WaitingRun) => void,
): Trace {
  if (typeof node?.step !== 'function') {
    throw new TypeError(
      "Expected a node with init and step. An exercise has no default export, so import its node by name, as in: import { voting } from './exercise.ts'",
    );
  }
  const { title = 'A recorded run' } = options;
  const chapter = chapterOf(assignmentOf(options.chapter ?? chapterLike(node)?.name ?? 'figure-2'));
  const without = partLeftOut(node, chapter.node);
  const about = {
    chapter: chapter.name,
    ...(without && { without }),
    scenario: 'recorded',
    title,
    about: title,
    outcome: {
      says: options.properties?.length
        ? 'Every property that was checked holds.'
        : 'No property was checked.',
      nodes: {},
    },
  };
  const run = new AnnotatedRun(
    dropFiredRulesIfDifferent(node, resolveChapterNode(chapter, about)),
    options,
  );
  const trace = run.withClosingNotes(recordFreshRun(about, run, options, () => drive(run)));
  const { violation } = run;
  if (!violation) return trace;
  const says = describeViolation(violation).replace(/\s*\n\s*/g, ' ');
  return { ...trace, header: { ...trace.header, outcome: { says, nodes: {} }, violation } };
}

export interface Replay {
  /** Whether every state and every effect is as recorded. */
  readonly ok: boolean;
  readonly mismatch: Mismatch | undefined;
  /** The result in words. */
  readonly text: string;
}

const rulesOf = ({ header }: Trace): RuleNode => resolveChapterNode(chapterIn(header), header);

/** Gives the acts of a trace to a node, by default to the rules of its chapter, and compares each step with the recording. */
export function replay(trace: Trace, node: RaftNode = rulesOf(trace)): Replay {
  const mismatch = findReplayMismatch(trace, node);
  const text = mismatch ? describeReplayMismatch(trace, mismatch) : 'Every step repeats.';
  return { ok: !mismatch, mismatch, text };
}

/** A trace as plain text, as a space-time diagram, or as the file that the stepper and the notebook open. */
export function render(trace: Trace, format: 'text' | 'svg' | 'jsonl'): string {
  if (format === 'svg') return renderDiagramSvg(trace);
  if (format === 'jsonl') return formatTrace(trace, 'the trace');
  if (format !== 'text') {
    throw new Error(`Expected text, svg, or jsonl; found '${String(format)}'.`);
  }
  return formatRunAsText(buildLoadedRun(chapterIn(trace.header), trace));
}

/**
 * Writes a trace as an illustrated story in Markdown, with its pictures beside that file. Replaces existing files, and returns
 * their paths. The story names the rules of the trace's chapter, or those of `node`.
 */
export function writeWalkthrough(trace: Trace, file: string, node?: RuleNode): string[] {
  if (!/\.md$/i.test(file)) {
    throw new Error(`Expected a file whose name ends in .md; found '${file}'.`);
  }
  if (!node) {
    return writeWalkthroughPage(trace, rulesOf(trace), file, (name) =>
      findPropertyHarm(chapterIn(trace.header).rubric, name),
    );
  }
  const { ok, text } = replay(trace, node);
  if (!ok) throw new Error(`These rules do not repeat the run. ${text}`);
  const { header } = trace;
  const acts = trace.steps.map(({ act }) => act);
  const again = recordActs(header, node, clusterOptionsOf(header), acts).trace;
  const steps = trace.steps.map((step, at) => ({ ...step, ...again.steps[at], time: step.time }));
  return writeWalkthroughPage({ header, steps }, node, file);
}
