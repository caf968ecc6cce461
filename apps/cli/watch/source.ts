// Adds the source to an error of a program in another language, whose files the grader does not read.

import { existsSync, readFileSync, statSync } from 'node:fs';
import { relative, resolve } from 'node:path';
import { buildProblemAtLine } from '../../../lib/grader/compiler-errors/problem-at-line.ts';
import type { Report, TestResult } from '../../../lib/grader/report/report.ts';
import { buildTestProblem } from './answer.ts';

/** Such a program names its files from the folder in which it runs, and an editor needs them from the current one. */
export const attachProgramSources = (report: Report, folder: string): Report => ({
  ...report,
  tests: report.tests.map((test) => withSource(test, folder)),
});

function withSource(test: TestResult, folder: string): TestResult {
  // A compiler's message begins with the place: `./raft.go:70:9: syntax error`.
  const inMessage = test.failsToLoad ? /([^\s:]+):(\d+):/.exec(test.verdict) : null;
  const { file: name = inMessage?.[1], line = Number(inMessage?.[2]) } = test;
  if (name === undefined || !line || test.problem?.code.some(({ lines }) => lines.length > 0)) {
    return test;
  }
  const file = relative('', resolve(folder, name));
  if (!existsSync(file) || !statSync(file).isFile()) return test;
  const { code } = buildProblemAtLine('', { file, text: readFileSync(file, 'utf8') }, line);
  return { ...test, problem: { ...buildTestProblem(test), code } };
}
