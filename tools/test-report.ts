// Formats the results of `npm test`: a summary line for each area, and the details of failures. An
// area is a folder of tests, such as those of one chapter. "The book" means the numbered chapters
// and the myths, whose results students read.

import { applyStyle } from '../lib/terminal/text.ts';

export interface FileResult {
  readonly file: string;
  passed: number;
  skipped: number;
  readonly failures: { readonly test: string; readonly text: string }[];
  /** The texts that the file's tests passed to `t.comment`. */
  readonly comments: string[];
  /** What the worker process printed while it ran the file. */
  output: string;
  seconds: number;
}

/**
 * Returns the folder in whose line a test file is counted. Numbered chapters, the myths, and the
 * folders of apps and lib are areas of their own, such as `test/chapters/03-voting/` and
 * `test/lib/node/`. Other files belong to their top folder, such as `test/bugs/`, or to `test/`.
 */
export const areaOf = (file: string): string =>
  /^test\/(chapters\/(\d[^/]*|myths)|(apps|lib)\/[^/]+|[^/]+)\//.exec(file)?.[0] ?? 'test/';

export const isOfBook = (path: string): boolean => /^test\/chapters\/(\d|myths\/)/.test(path);

export const sumResults = (results: readonly FileResult[]) => ({
  passed: results.reduce((sum, { passed }) => sum + passed, 0),
  failed: results.reduce((sum, { failures }) => sum + failures.length, 0),
  skipped: results.reduce((sum, { skipped }) => sum + skipped, 0),
});

/** Labels for the areas whose folder name would tell a newcomer little. */
const areaLabels: Readonly<Record<string, string>> = {
  'test/': 'the manual and the package',
  'test/bugs/': 'bugs (known mistakes)',
  'test/chapters/': 'chapters (exercises, challenges, and the tour)',
  'test/lib/': 'lib (other files)',
  'test/plain/': 'plain (correct nodes without our rules)',
};

/** Returns a line such as "✗ lib/node: 12 passed, 2 failed, 1 skipped". */
export function formatAreaSummary(area: string, results: readonly FileResult[]): string {
  const { passed, failed, skipped } = sumResults(results);
  const label = areaLabels[area] ?? area.slice('test/'.length, -1);

  // The tests of the book write their own summary, as their first comment.
  const [bookSummary] = isOfBook(area) ? results.flatMap(({ comments }) => comments) : [];
  const parts = [bookSummary ?? `${label}: ${passed} passed`];
  if (failed > 0) parts.push(`${failed} failed`);
  if (skipped > 0) parts.push(`${skipped} skipped`);

  const mark = failed > 0 ? applyStyle('bad', '✗') : applyStyle('good', '✓');
  return `${mark} ${parts.join(', ')}`;
}

const indent = (text: string): string => text.trimEnd().replace(/^/gm, '    ');

/** Lists at most `limit` failures of a file, the file's output, and how to run it again. */
export function formatFailures(
  { file, failures, comments, output }: FileResult,
  rerunCommand: string,
  limit: number,
): string {
  const shown = failures.slice(0, limit);
  const lines = shown.map(({ test, text }) => `${applyStyle('bad', '✗')} ${test}\n${indent(text)}`);

  // In the book, a comment is the summary of the area, which has its own line.
  if (!isOfBook(file)) lines.push(...comments.map(indent));
  if (output.trim() !== '') lines.push(`  It printed:\n${indent(output)}`);

  const hiddenCount = failures.length - shown.length;
  const seeMore = hiddenCount > 0 ? ` to see ${hiddenCount} more` : '';
  lines.push(`  Run it again${seeMore}: ${rerunCommand}`);
  return lines.join('\n');
}
