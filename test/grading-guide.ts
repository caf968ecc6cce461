// The submission of docs/grading.md, and the output that the page shows for it.

import type { Test } from 'tape';
import { textOf } from '../lib/root.ts';

export const forgetful = textOf('chapters/03-voting/voting.ts').replace(
  /.*me\.votedFor = request\.from.*\n/,
  '',
);

const [list, verdict, story, tap, fixed] = [
  ...textOf('docs/grading.md').matchAll(/```text\n(.*?)```/gs),
].map(([, text]) => text);

export const samples = { list, verdict, story, tap, fixed };

/** In a sample, a line with only `…` stands for any lines. */
export function isShownIn(t: Test, sample: string, output: string): void {
  const pattern = sample.replace(/[$()*+.?[\\\]^{|}]/g, '\\$&').replace(/^…\n/gm, '[^]*');
  t.match(output.replaceAll('\\', '/'), new RegExp(pattern), 'the output is as the page shows it');
}
