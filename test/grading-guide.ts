// The example of docs/grading.md: a faulty submission, and the output that the page shows for it.

import type { Test } from 'tape';
import { readPackageFile } from '../lib/files/root.ts';

/** Chapter 3's solution without the line that records a vote, so it can vote twice in a term. */
export const forgetfulVoterSource = readPackageFile('chapters/03-voting/voting.ts').replace(
  /.*me\.votedFor = request\.from.*\n/,
  '',
);

/** The page's first block of commands, which writes that source to ada.ts. */
export const [, firstCommands = ''] =
  /^```sh\n(.*?)^```/ms.exec(readPackageFile('docs/grading.md')) ?? [];

/**
 * The page's code block that begins with `TAP version`. `npm run generate` writes it, and every way
 * to run the suite must print it.
 */
export const tapSample = /^TAP version.*?(?=^```)/ms.exec(readPackageFile('docs/grading.md'))?.[0];

/** Asserts that the output has the sample, where a line with only `…` stands for any lines. */
export function checkSampleMatches(t: Test, sample: string, output: string): void {
  const escapedSample = sample.replace(/[$()*+.?[\\\]^{|}]/g, '\\$&');
  const pattern = new RegExp(escapedSample.replace(/^…\n/gm, '[^]*'));
  // Windows prints paths with backslashes.
  const withSlashes = output.replaceAll('\\', '/');

  t.match(withSlashes, pattern, 'the output is as the page shows it');
}
