// Records a run from a program, and renders it.

import { describeViolation } from '../lib/checks/property.ts';
import type { Run, RunOptions } from '../lib/cluster/run.ts';
import { diagramOf } from '../lib/diagram/diagram.ts';
import { explainedOnlyIfSame } from '../lib/grader/trace.ts';
import type { RaftNode } from '../lib/node/contract.ts';
import { chapterOf } from '../lib/scenario/assignment.ts';
import { recordRun } from '../lib/scenario/scenario.ts';
import { sceneOf } from '../lib/stepper/moment.ts';
import { printRun } from '../lib/stepper/screen.ts';
import { formatTrace } from '../lib/trace/format.ts';
import type { Trace } from '../lib/trace/trace.ts';
import type { Against } from './grade.ts';
import { assignmentOf } from './grade.ts';

interface Recording extends RunOptions {
  readonly title?: string;
  /** The chapter whose stepper opens the trace. By default, that of Figure 2. */
  readonly chapter?: Against;
}

/** Starts a run, lets `drive` act on it, and returns everything that happened. */
export function record(node: RaftNode, options: Recording, drive: (run: Run) => void): Trace {
  const { title = 'A recorded run' } = options;
  const chapter = chapterOf(assignmentOf(options.chapter ?? 'figure-2'));
  const about = {
    chapter: chapter.name,
    scenario: 'recorded',
    title,
    about: title,
    outcome: { says: 'The run ends here.', nodes: {} },
  };
  const { trace, run } = recordRun(about, explainedOnlyIfSame(node, chapter.node), options, drive);
  if (!run.violation) return trace;
  const says = describeViolation(run.violation).replace(/\s*\n\s*/g, ' ');
  return { ...trace, header: { ...trace.header, outcome: { says, nodes: {} } } };
}

/** A trace as plain text, as a space-time diagram, or as the file that the stepper and the notebook open. */
export function render(trace: Trace, format: 'text' | 'svg' | 'jsonl'): string {
  if (format === 'svg') return diagramOf(trace);
  if (format === 'jsonl') return formatTrace(trace, 'the trace');
  if (format !== 'text')
    throw new Error(`Expected text, svg, or jsonl; found '${String(format)}'.`);
  return printRun(sceneOf(assignmentOf(trace.header.chapter), trace));
}
