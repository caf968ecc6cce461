// The grader runs a program in another language, such as Python or Go, without reading its files.
// So it can name the line of an error, but not quote it. This adds those lines for `watch`.

import { existsSync, statSync } from 'node:fs';
import { relative, resolve } from 'node:path';
import { readSavedTextOrEmpty } from '../../../lib/files/read-text.ts';
import { buildProblemAtLine } from '../../../lib/type-check/advice/problem-at-line.ts';
import type { Report, TestResult } from '../../../lib/grader/report/report.ts';
import { buildTestProblem } from './answer.ts';

/** `folder` is where the program runs. */
export const attachProgramSources = (report: Report, folder: string): Report => ({
  ...report,
  tests: report.tests.map((test) => attachSource(test, folder)),
});

function attachSource(test: TestResult, folder: string): TestResult {
  const location = findErrorLocation(test);
  if (!location) return test;

  const quotesCodeAlready = test.problem?.code.some(({ lines }) => lines.length > 0);
  if (quotesCodeAlready) return test;

  // The program names a file relative to its folder, but an editor needs it from the current one.
  const file = relative('', resolve(folder, location.file));
  if (!existsSync(file) || !statSync(file).isFile()) return test;

  const source = { file, text: readSavedTextOrEmpty(file) };
  const unusedHeadline = '';
  const { code } = buildProblemAtLine(unusedHeadline, source, location.line);
  return { ...test, problem: { ...buildTestProblem(test), code } };
}

function findErrorLocation(test: TestResult): { file: string; line: number } | undefined {
  // The test's own location comes first. If the program did not load, the verdict may have one
  // instead, from the compiler's message: `./raft.go:70:9: syntax error`.
  const match = test.failsToLoad ? /([^\s:]+):(\d+):/.exec(test.verdict) : null;
  const file = test.file ?? match?.[1];
  const line = test.line ?? Number(match?.[2]);

  // The line is NaN if neither the test nor the message has one.
  return file === undefined || !line ? undefined : { file, line };
}
