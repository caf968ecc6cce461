// The public API: everything that `import … from 'raft-notebook'` offers. docs/api.md explains it.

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
export type { Against, Grade } from './grade.ts';
export { grade, gradeFile, properties, solution } from './grade.ts';
export type { LogAnswers } from './logs.ts';
export { analyzeLogs } from './logs.ts';
export * from './node.ts';
export { readTrace, writeTrace } from '../../lib/trace/files.ts';
export type { Replay } from './traces.ts';
export { record, render, replay, writeWalkthrough } from './traces.ts';
export { underTest } from './suite.ts';
