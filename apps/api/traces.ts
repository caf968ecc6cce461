// Records a run from a program, and renders it.

import { describeViolation } from '../../lib/checks/property.ts';
import type { RunOptions } from '../../lib/cluster/run.ts';
import { diagramOf } from '../../lib/story/diagram/diagram.ts';
import { explainedOnlyIfSame } from '../../lib/grader/trace.ts';
import type { NodeWith } from '../../lib/grader/waiting-run.ts';
import { WaitingRun } from '../../lib/grader/waiting-run.ts';
import type { NodeState, RaftNode } from '../../lib/node/contract.ts';
import { chapterOf } from '../../lib/chapter/assignment.ts';
import { nodeOf, recordFresh } from '../../lib/chapter/scenario.ts';
import { sceneOf } from '../../lib/stepper/scene.ts';
import { printRun } from '../../lib/stepper/screen.ts';
import { formatTrace } from '../../lib/trace/format.ts';
import type { Trace } from '../../lib/trace/trace.ts';
import { writePage } from '../../lib/story/walkthrough/write.ts';
import type { Against } from './grade.ts';
import { assignmentOf } from './grade.ts';

interface Recording extends RunOptions {
  readonly title?: string;
  /** The chapter whose stepper opens the trace. By default, that of Figure 2. */
  readonly chapter?: Against;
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
  const { title = 'A recorded run' } = options;
  const chapter = chapterOf(assignmentOf(options.chapter ?? 'figure-2'));
  const about = {
    chapter: chapter.name,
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
  const run = new WaitingRun(explainedOnlyIfSame(node, chapter.node), options);
  const trace = recordFresh(about, run, options, () => drive(run));
  const { violation } = run;
  if (!violation) return trace;
  const says = describeViolation(violation).replace(/\s*\n\s*/g, ' ');
  return { ...trace, header: { ...trace.header, outcome: { says, nodes: {} }, violation } };
}

/** A trace as plain text, as a space-time diagram, or as the file that the stepper and the notebook open. */
export function render(trace: Trace, format: 'text' | 'svg' | 'jsonl'): string {
  if (format === 'svg') return diagramOf(trace);
  if (format === 'jsonl') return formatTrace(trace, 'the trace');
  if (format !== 'text')
    throw new Error(`Expected text, svg, or jsonl; found '${String(format)}'.`);
  return printRun(sceneOf(assignmentOf(trace.header.chapter), trace));
}

/** Writes a trace as an illustrated story in Markdown, with its pictures beside that file. Returns the paths of all files. */
export function writeWalkthrough(trace: Trace, file: string): string[] {
  if (!/\.md$/i.test(file))
    throw new Error(`Expected a file whose name ends in .md; found '${file}'.`);
  const { header } = trace;
  const chapter = chapterOf(assignmentOf(header.chapter));
  if (header.myth === undefined) return writePage(trace, nodeOf(chapter, header), file);
  // The rules of a myth have the names of ours, but do something else.
  const steps = trace.steps.map((step) => {
    const { fired: _fired, ...unexplained } = step;
    return unexplained;
  });
  return writePage({ header, steps }, chapter.node, file);
}
