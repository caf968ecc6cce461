// Coloring and wrapping text for a terminal.

import test from 'tape';
import { fitToWidth, colorByTerm, applyStyle, wrapToColumns } from '../../../lib/terminal/text.ts';

test('a word of 4,000 characters is broken into lines, and loses none', (t) => {
  const word = 'x'.repeat(4000);

  const lines = wrapToColumns(word, 80);

  t.equal(lines.join(''), word);
  t.end();
});

test('a word of 300,000 characters is cut to its first 200', (t) => {
  const word = 'x'.repeat(300_000);

  const lines = wrapToColumns(`set ${word} done`, 300);

  t.deepEqual(lines, [`set ${'x'.repeat(200)}… done`]);
  t.end();
});

/** The relative luminance of `[red, green, blue]`, by the formula of WCAG 2. */
function luminanceOf(color) {
  const [red, green, blue] = color.map((channel) =>
    channel <= 10 ? channel / 255 / 12.92 : ((channel / 255 + 0.055) / 1.055) ** 2.4,
  );
  return 0.2126 * red + 0.7152 * green + 0.0722 * blue;
}

/** The contrast ratio of WCAG 2. */
const contrastOf = (lighter, darker) =>
  (luminanceOf(lighter) + 0.05) / (luminanceOf(darker) + 0.05);

/**
 * The `[red, green, blue]` of a styled text. The escape sequence ESC [38;5;<n>m picks color n of
 * xterm's palette, where n = 16 + 36 × red + 6 × green + blue, with six levels for each channel.
 */
function colorOf(styledText) {
  const levels = [0, 95, 135, 175, 215, 255];
  const code = Number(/38;5;(\d+)m/.exec(styledText)?.[1]) - 16;
  return [36, 6, 1].map((weight) => levels[Math.floor(code / weight) % 6]);
}

test('every color has a contrast of at least 3.6 on white and on dark gray', (t) => {
  const white = [255, 255, 255];
  const darkGray = [30, 30, 30];
  const styledTexts = [
    ...['changed', 'good', 'bad', 'accent'].map((style) => applyStyle(style, style)),
    ...[1, 2, 3, 4, 5].map((term) => colorByTerm(term, 'term')),
  ];

  for (const text of styledTexts) {
    const color = colorOf(text);
    const worseContrast = Math.min(contrastOf(white, color), contrastOf(color, darkGray));

    // No color can reach more than about 4.1 on both backgrounds.
    t.ok(worseContrast >= 3.6, JSON.stringify(text));
  }
  t.end();
});

test('when a colored text is wrapped, each line has the color', (t) => {
  const text = applyStyle('accent', 'one two');

  const lines = wrapToColumns(text, 3).map((line) => fitToWidth(line, 3));

  t.same(lines, [applyStyle('accent', 'one'), applyStyle('accent', 'two')]);
  t.end();
});
