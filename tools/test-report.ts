// Words the results of `npm test`: a line for each chapter and each other area, and then the failures.

import { applyStyle } from '../lib/terminal/text.ts';

export interface FileResult {
  readonly file: string;
  passed: number;
  skipped: number;
  readonly failures: { readonly test: string; readonly text: string }[];
  /** What its tests have said with `t.comment`. */
  readonly comments: string[];
  /** What its process has printed meanwhile. */
  output: string;
  seconds: number;
}

/** The folder whose line counts a test file, or `test/` itself. */
export const areaOf = (file: string): string =>
  /^test\/(chapters\/\d[^/]*|(apps|lib)\/[^/]+|[^/]+)\//.exec(file)?.[0] ?? 'test/';

export const isOfBook = (path: string): boolean => /^test\/(chapters\/\d|myths\/)/.test(path);

export const totalOf = (results: readonly FileResult[]) => ({
  passed: results.reduce((sum, { passed }) => sum + passed, 0),
  failed: results.reduce((sum, { failures }) => sum + failures.length, 0),
  skipped: results.reduce((sum, { skipped }) => sum + skipped, 0),
});

/** Areas whose folder alone would tell a newcomer little. */
const aboutAreas: Readonly<Record<string, string>> = {
  'test/': 'the manual and the package',
  'test/bugs/': 'bugs (known mistakes)',
  'test/chapters/': 'chapters (exercises, challenges, and the tour)',
  'test/lib/': 'lib (other files)',
  'test/plain/': 'plain (correct nodes without our rules)',
};

/** The tests of the book write their own line, as a comment. */
export function sayArea(area: string, results: readonly FileResult[]): string {
  const { passed, failed, skipped } = totalOf(results);
  const [own] = isOfBook(area) ? results.flatMap(({ comments }) => comments) : [];
  const parts = [
    own ?? `${aboutAreas[area] ?? area.slice('test/'.length, -1)}: ${passed} passed`,
    ...(failed > 0 ? [`${failed} failed`] : []),
    ...(skipped > 0 ? [`${skipped} skipped`] : []),
  ];
  return `${failed > 0 ? applyStyle('bad', '✗') : applyStyle('good', '✓')} ${parts.join(', ')}`;
}

const indented = (text: string): string => text.trimEnd().replace(/^/gm, '    ');

/** At most `limit` failures of a file, and the command that runs it again. */
export function sayFailures(
  { file, failures, comments, output }: FileResult,
  again: string,
  limit: number,
): string {
  const shown = failures.slice(0, limit);
  const more = failures.length - shown.length;
  return [
    ...shown.map(({ test, text }) => `${applyStyle('bad', '✗')} ${test}\n${indented(text)}`),
    ...(isOfBook(file) ? [] : comments.map(indented)),
    ...(output.trim() === '' ? [] : [`  It printed:\n${indented(output)}`]),
    `  Run it again${more > 0 ? `, and see ${more} more` : ''}: ${again}`,
  ].join('\n');
}
