// The submission of docs/grading.md, and the output that the page shows for it.

import type { Test } from 'tape';
import { readPackageFile } from '../lib/root.ts';

export const forgetfulVoterSource = readPackageFile('chapters/03-voting/voting.ts').replace(
  /.*me\.votedFor = request\.from.*\n/,
  '',
);

/** `npm run generate` writes it, and every way to run the suite must print it. */
export const tapSample = /^TAP version.*?(?=^```)/ms.exec(readPackageFile('docs/grading.md'))?.[0];

/** In a sample, a line with only `…` stands for any lines. */
export function checkSampleMatches(t: Test, sample: string, output: string): void {
  const pattern = sample.replace(/[$()*+.?[\\\]^{|}]/g, '\\$&').replace(/^…\n/gm, '[^]*');
  t.match(output.replaceAll('\\', '/'), new RegExp(pattern), 'the output is as the page shows it');
}
