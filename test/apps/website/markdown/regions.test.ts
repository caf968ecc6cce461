// Marked regions of a lesson.

import test from 'tape';
import type { RegionFiller } from '../../../../apps/website/markdown/regions.ts';
import { fillRegions } from '../../../../apps/website/markdown/regions.ts';

const fillers: Record<string, RegionFiller> = {
  rules: () => ['one', 'two'],
  terminal: (_, before) => [before],
  code: (argument) => {
    if (argument === undefined) throw new Error('which code?');
    return [`the code of ${argument}`];
  },
};
const fill = (...lines: string[]) =>
  fillRegions(lines.join('\n'), 'lesson.md', fillers).split('\n');

test('a region is filled, whatever it held before, and all else stays', (t) => {
  const filled = ['# Title', '<!-- rules -->', '', 'one', 'two', '', '<!-- /rules -->', 'The end.'];
  t.deepEqual(fill('# Title', '<!-- rules -->', '<!-- /rules -->', 'The end.'), filled);
  t.deepEqual(fill('# Title', '<!-- rules -->', 'old', '<!-- /rules -->', 'The end.'), filled);
  t.deepEqual(fill(...filled), filled, 'filling it again changes nothing');
  t.end();
});

test('a region can keep what its author wrote there', (t) => {
  const lines = ['<!-- terminal -->', '', 'Run this.', '', 'Then that.', '', '<!-- /terminal -->'];
  t.deepEqual(fill(...lines), lines);
  t.end();
});

test('a marker in a code block, or in the middle of a line, is no marker', (t) => {
  const lines = ['```', '<!-- rules -->', '```', 'Write `<!-- rules -->` here.'];
  t.deepEqual(fill(...lines), lines);
  t.end();
});

test('a wrong marker is an error with the file and the line', (t) => {
  t.throws(() => fill('', '<!-- wrong -->', '<!-- /wrong -->'), /^Error: lesson\.md:2: .*wrong/);
  t.throws(() => fill('<!-- rules -->', 'text'), /lesson\.md:1: expected <!-- \/rules -->/);
  t.throws(
    () => fill('<!-- rules -->', '<!-- code: x -->', '<!-- /code -->', '<!-- /rules -->'),
    /lesson\.md:1: expected <!-- \/rules -->/,
  );
  t.throws(
    () => fill('', '', '<!-- /rules -->'),
    /lesson\.md:3: the closing marker <!-- \/rules --> has no matching opening marker/,
  );
  t.throws(() => fill('<!-- code -->', '<!-- /code -->'), /lesson\.md:1: which code\?/);
  t.end();
});
