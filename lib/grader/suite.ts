// The public import path for a course's own tests.

export type { Start, Suite, SuiteFile, SuiteResult } from './tape/run-suite.ts';
export { assignmentAskedBy, runSuite } from './tape/run-suite.ts';
