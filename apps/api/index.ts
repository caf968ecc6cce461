// The public API: everything that `import … from 'raft-notebook'` offers. docs/api.md explains it.
// Users see the doc comments of this folder in their editors. Read the files in this order:
//
// 1. node.ts has the part of the API with which you write a node.
// 2. grade.ts grades a node or a file, and states.ts types the state of each reference solution.
// 3. traces.ts records, replays, and renders runs.
// 4. suite.ts gives a tape suite its node, with tested-state.ts and ignored-submission.ts.
// 5. logs.ts answers questions about a set of Raft logs.
// 6. chapter.ts describes a chapter of your own.

import '#node-version';

export type { Attack } from '../../lib/chapter/attack.ts';
export { beaten, failsJob } from '../../lib/chapter/attack.ts';
export type { Property, Violation } from '../../lib/checks/property.ts';
export { describeViolation } from '../../lib/checks/property.ts';
export { ImpossibleAct } from '../../lib/cluster/network.ts';
export type { RunOptions } from '../../lib/cluster/run.ts';
export type { Act, Step } from '../../lib/cluster/step.ts';
export type { TestRun } from '../../lib/grader/tape/test-run.ts';
export type { Solution } from '../../lib/trials/drivers/waiting-run.ts';
export { WaitingRun as Run } from '../../lib/trials/drivers/waiting-run.ts';
export type { Report, TestResult } from '../../lib/grader/report/report.ts';
export type { Trace } from '../../lib/trace/trace.ts';
export * from './chapter.ts';
export type { Against, Grade } from './grade.ts';
export { grade, gradeFile, properties, solution } from './grade.ts';
export type { LogAnswers } from './logs.ts';
export { analyzeLogs } from './logs.ts';
export * from './node.ts';
export { readTrace } from '../../lib/trace/files.ts';
export type { Replay } from './traces.ts';
export { record, render, replay, writeTrace, writeWalkthrough } from './traces.ts';
export { underTest } from './suite.ts';
