// `fillRegions` keeps the generated parts of a lesson up to date. A region is the text between two
// markers, such as `<!-- rules -->` and `<!-- /rules -->`. The filler with that name writes it.

import test from 'tape';
import type { RegionFiller } from '../../../../apps/generate/walkthroughs/regions.ts';
import { fillRegions } from '../../../../apps/generate/walkthroughs/regions.ts';

const fillers: Record<string, RegionFiller> = {
  rules: () => ['one', 'two'],
  terminal: (_argument, oldContent) => [oldContent],
  // The argument is what follows the colon in `<!-- code: x -->`.
  code: (argument) => {
    if (argument === undefined) throw new Error('which code?');
    return [`the code of ${argument}`];
  },
};

/** Fills the regions of a lesson.md with these lines, and returns its new lines. */
const fill = (...lines: string[]) =>
  fillRegions(lines.join('\n'), 'lesson.md', fillers).split('\n');

test("a region's content is replaced, and the text around it stays", (t) => {
  const empty = ['# Title', '<!-- rules -->', '<!-- /rules -->', 'The end.'];
  const outdated = ['# Title', '<!-- rules -->', 'old', '<!-- /rules -->', 'The end.'];
  const filled = ['# Title', '<!-- rules -->', '', 'one', 'two', '', '<!-- /rules -->', 'The end.'];

  t.deepEqual(fill(...empty), filled);
  t.deepEqual(fill(...outdated), filled);
  t.deepEqual(fill(...filled), filled, 'filling it again changes nothing');
  t.end();
});

test('a filler that returns the old content leaves its region unchanged', (t) => {
  const lines = ['<!-- terminal -->', '', 'Run this.', '', 'Then that.', '', '<!-- /terminal -->'];

  t.deepEqual(fill(...lines), lines);
  t.end();
});

test('a marker in a code block, or in the middle of a line, is ignored', (t) => {
  const lines = ['```', '<!-- rules -->', '```', 'Write `<!-- rules -->` here.'];

  t.deepEqual(fill(...lines), lines);
  t.end();
});

test('a marker without a filler is an error with the file and the line', (t) => {
  const lines = ['', '<!-- wrong -->', '<!-- /wrong -->'];

  t.throws(() => fill(...lines), /^Error: lesson\.md:2: there is no marker named wrong/);
  t.end();
});

test('markers that do not pair up are an error with the file and the line', (t) => {
  const neverClosed = ['<!-- rules -->', 'text'];
  const nested = ['<!-- rules -->', '<!-- code: x -->', '<!-- /code -->', '<!-- /rules -->'];
  const neverOpened = ['', '', '<!-- /rules -->'];

  t.throws(() => fill(...neverClosed), /lesson\.md:1: expected <!-- \/rules -->/);
  t.throws(() => fill(...nested), /lesson\.md:1: expected <!-- \/rules -->/);
  t.throws(
    () => fill(...neverOpened),
    /lesson\.md:3: the closing marker <!-- \/rules --> has no matching opening marker/,
  );
  t.end();
});

test("a filler's own error gets the file and the line", (t) => {
  const withoutArgument = ['<!-- code -->', '<!-- /code -->'];

  t.throws(() => fill(...withoutArgument), /lesson\.md:1: which code\?/);
  t.end();
});
