// Styled text for a terminal: colors, widths, wrapping, and cutting.

import { stripVTControlCharacters, styleText } from 'node:util';
import stringWidth from 'string-width';
import wrapAnsi from 'wrap-ansi';

/**
 * Medium shades among a terminal's 256 colors, which can be read on light and dark backgrounds. The 16 basic colors depend on
 * the theme: yellow is too pale in Tango Light, and magenta is too dark in Campbell, the default of Windows Terminal.
 */
const colors = { red: 196, green: 29, olive: 100, blue: 32, violet: 99, magenta: 164 };

const inColor = (color: keyof typeof colors, text: string): string =>
  `\u001b[38;5;${colors[color]}m${text}\u001b[39m`;

const styles = {
  strong: 'bold',
  quiet: 'dim',
  changed: 'magenta',
  good: 'green',
  bad: 'red',
  accent: 'blue',
} as const;

export type TerminalStyle = keyof typeof styles;

/** The text with the escape sequences of a style. Words and marks never depend on it, so it can be left out. */
export function applyStyle(style: TerminalStyle, text: string): string {
  const look = styles[style];
  return look === 'bold' || look === 'dim'
    ? styleText(look, text, { validateStream: false })
    : inColor(look, text);
}

/** None is red, which is kept for what is wrong. */
const termColors = ['blue', 'olive', 'magenta', 'green', 'violet'] as const;

export function colorByTerm(term: number | undefined, text: string): string {
  const color = termColors[((term ?? 0) - 1) % termColors.length];
  return color ? inColor(color, text) : text;
}

/** What the stepper itself writes takes one column each. Measuring other characters is slow. */
const narrow = /^[ -~\u00a0·–…─-╿←→↑↓✓✗★▶◀◁●○░⟨⟩“”’§]*$/;

export function displayWidthOf(text: string): number {
  const plain = stripVTControlCharacters(text);
  return narrow.test(plain) ? plain.length : stringWidth(plain);
}

/** The text with spaces up to a width. */
export const padToWidth = (text: string, width: number): string =>
  text + ' '.repeat(Math.max(0, width - displayWidthOf(text)));

/** A value of a real database can fill thousands of lines, and take seconds to wrap. No path or address is this long. */
const hugeWord = /(?<![^\s\p{Cc}])([^\s\p{Cc}]{200})[^\s\p{Cc}]{5000,}/gu;

/** The text in lines no wider than a width; a word that is wider is broken, and a huge one is cut. */
export const wrapToColumns = (text: string, width: number): string[] =>
  wrapAnsi(text.replace(hugeWord, '$1…'), Math.max(1, width), { hard: true }).split('\n');

/** The text wrapped in a column of its own, to the right of a label. */
export function wrapBesideLabel(label: string, text: string, width: number): string[] {
  const left = displayWidthOf(label);
  return wrapToColumns(text, width - left).map(
    (line, index) => (index === 0 ? label : ' '.repeat(left)) + line,
  );
}

/** Items side by side, with `gap` spaces between them. A line breaks within an item only if that is too wide by itself. */
export function packIntoLines(items: readonly string[], width: number, gap = 2): string[] {
  const lines: string[] = [];
  for (const item of items.filter(Boolean)) {
    const joined = `${lines.at(-1)}${' '.repeat(gap)}${item}`;
    if (lines.length > 0 && displayWidthOf(joined) <= width) lines.splice(-1, 1, joined);
    else lines.push(...(displayWidthOf(item) <= width ? [item] : wrapToColumns(item, width)));
  }
  return lines;
}

/** A space at which a line does not break; it is shown as a space. */
export const nonBreakingSpace = '\u00a0';

/** Everything but colors that a terminal would obey. */
// eslint-disable-next-line no-control-regex
const control = /(?!\u001b\[(?:38;5;)?\d+m)\p{Cc}/gu;

/** The line as it is drawn: no wider than the screen, and without control characters that a trace may contain. */
export function fitToWidth(line: string, width: number): string {
  const clean = line.replaceAll(nonBreakingSpace, ' ').replace(control, '\ufffd');
  if (displayWidthOf(clean) <= width) return clean;
  const [kept = ''] = wrapAnsi(clean, width - 1, {
    hard: true,
    wordWrap: false,
    trim: false,
  }).split('\n');
  return `${kept}…`;
}

/** The line without its styles. */
export const stripStyles = (line: string): string =>
  stripVTControlCharacters(fitToWidth(line, Infinity)).trimEnd();
