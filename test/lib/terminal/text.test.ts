// Coloring and wrapping text for a terminal.

import test from 'tape';
import { fitToWidth, colorByTerm, applyStyle, wrapToColumns } from '../../../lib/terminal/text.ts';

test('a long word is broken and stays whole, and a huge one is cut', (t) => {
  const long = 'x'.repeat(4000);
  t.equal(wrapToColumns(long, 80).join(''), long);
  t.deepEqual(wrapToColumns(`set ${'x'.repeat(300_000)} done`, 300), [
    `set ${'x'.repeat(200)}… done`,
  ]);
  t.end();
});

/** The relative luminance of WCAG 2. */
function luminanceOf(channels: readonly number[]): number {
  const [red, green, blue] = channels.map((each) =>
    each <= 10 ? each / 255 / 12.92 : ((each / 255 + 0.055) / 1.055) ** 2.4,
  );
  return 0.2126 * red + 0.7152 * green + 0.0722 * blue;
}

test('every color has a contrast of at least 3.6 on white and on dark gray', (t) => {
  const texts = [
    ...(['changed', 'good', 'bad', 'accent'] as const).map((style) => applyStyle(style, style)),
    ...[1, 2, 3, 4, 5].map((term) => colorByTerm(term, 'term')),
  ];
  for (const text of texts) {
    const inCube = Number(/38;5;(\d+)m/.exec(text)?.[1]) - 16;
    const color = [36, 6, 1].map(
      (unit) => [0, 95, 135, 175, 215, 255][Math.floor(inCube / unit) % 6],
    );
    const [white, own, gray] = [[255, 255, 255], color, [30, 30, 30]].map(
      (each) => luminanceOf(each) + 0.05,
    );
    t.ok(Math.min(white / own, own / gray) >= 3.6, JSON.stringify(text));
  }
  t.end();
});

test('a color goes on in the next line', (t) => {
  const lines = wrapToColumns(applyStyle('accent', 'one two'), 3).map((line) =>
    fitToWidth(line, 3),
  );
  t.same(lines, [applyStyle('accent', 'one'), applyStyle('accent', 'two')]);
  t.end();
});
