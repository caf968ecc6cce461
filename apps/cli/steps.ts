// The steps of an exercise, as `watch` and `progress` show them.

import type { TriedStep } from '../../lib/exercise/steps.ts';
import { brokenIn, sayRun, sayStep } from '../../lib/exercise/steps.ts';
import { beside, plainText, styled } from '../../lib/terminal/text.ts';

/** A line for each step. The first that fails, or else the next to write, also tells of its run. */
export function stepLines(steps: readonly TriedStep[], margin = ''): string {
  const current = brokenIn(steps) ?? steps.find(({ works }) => !works);
  return steps
    .flatMap((each) => [
      `${margin}${markOf(each)} ${sayStep(each)}`,
      ...(each === current ? sayRun(each) : []).flatMap((says) => beside(`${margin}  `, says, 80)),
    ])
    .map((line) => `${process.stdout.isTTY ? line : plainText(line)}\n`)
    .join('');
}

const markOf = ({ works }: TriedStep) =>
  works === undefined ? '·' : works ? styled('good', '✓') : styled('bad', '✗');
