// Colors, measures, wraps, and truncates text for a terminal. Widths are counted in columns, which
// differ from a string's length: escape sequences take no column, and some characters take two.

import { stripVTControlCharacters, styleText } from 'node:util';
import stringWidth from 'string-width';
import wrapAnsi from 'wrap-ansi';

/**
 * Medium shades among a terminal's 256 colors, which can be read on light and dark backgrounds. The
 * 16 basic colors depend on the theme: yellow is too pale in Tango Light, and magenta is too dark
 * in Campbell, the default of Windows Terminal.
 */
const colors = { red: 196, green: 29, olive: 100, blue: 32, violet: 99, magenta: 164 };

const applyColor = (color: keyof typeof colors, text: string): string =>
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

/** Styles are only decoration. The text must make sense without them, as they may be stripped. */
export function applyStyle(style: TerminalStyle, text: string): string {
  const format = styles[style];
  return format === 'bold' || format === 'dim'
    ? styleText(format, text, { validateStream: false })
    : applyColor(format, text);
}

/** Red is left out, because it is reserved for what is wrong. */
const termColors = ['blue', 'olive', 'magenta', 'green', 'violet'] as const;

/** Cycles through the colors by Raft term, from term 1. Term 0 gets no color. */
export function colorByTerm(term: number | undefined, text: string): string {
  if (!term) return text;

  const color = termColors[(term - 1) % termColors.length];
  return color ? applyColor(color, text) : text;
}

/**
 * Matches text made of ASCII and the symbols that our own screens use, which take one column each.
 * This is a fast path, because measuring other characters is slow.
 */
const singleColumnText = /^[ -~\u00a0·–…─-╿←→↑↓✓✗★▶◀◁●○░⟨⟩“”’§]*$/;

export function displayWidthOf(text: string): number {
  const plain = stripVTControlCharacters(text);
  return singleColumnText.test(plain) ? plain.length : stringWidth(plain);
}

export const padToWidth = (text: string, width: number): string =>
  text + ' '.repeat(Math.max(0, width - displayWidthOf(text)));

/**
 * Matches a word of at least 5,200 characters, and captures the first 200. A value from a real
 * database can fill thousands of lines, and take seconds to wrap. No path or URL is this long.
 * `[^\s\p{Cc}]` is a character of a word, and the lookbehind makes a match start with the word.
 */
const hugeWordPattern = /(?<![^\s\p{Cc}])([^\s\p{Cc}]{200})[^\s\p{Cc}]{5000,}/gu;

/** Wraps text at spaces. A word that is wider than a line is broken, and a huge word is cut. */
export function wrapToColumns(text: string, width: number): string[] {
  const shortened = text.replace(hugeWordPattern, '$1…');
  return wrapAnsi(shortened, Math.max(1, width), { hard: true }).split('\n');
}

/** Wraps text in a column of its own, to the right of a label. */
export function wrapBesideLabel(label: string, text: string, width: number): string[] {
  const labelWidth = displayWidthOf(label);
  const indent = ' '.repeat(labelWidth);
  const lines = wrapToColumns(text, width - labelWidth);
  return lines.map((line, index) => (index === 0 ? label : indent) + line);
}

/**
 * Puts items side by side, with `gap` spaces between them. A line breaks within an item only if the
 * item is too wide by itself.
 */
export function packIntoLines(items: readonly string[], width: number, gap = 2): string[] {
  const lines: string[] = [];
  for (const item of items.filter(Boolean)) {
    const lastLine = lines.at(-1);
    const extendedLine = lastLine === undefined ? undefined : lastLine + ' '.repeat(gap) + item;
    if (extendedLine !== undefined && displayWidthOf(extendedLine) <= width) {
      lines[lines.length - 1] = extendedLine;
    } else if (displayWidthOf(item) <= width) {
      lines.push(item);
    } else {
      lines.push(...wrapToColumns(item, width));
    }
  }
  return lines;
}

/** Keeps two words on one line. `fitToWidth` turns it into an ordinary space. */
export const nonBreakingSpace = '\u00a0';

/** Matches any control character, except an ESC that starts a style: `ESC[1m`, `ESC[38;5;32m`. */
// eslint-disable-next-line no-control-regex
const unsafeControlPattern = /(?!\u001b\[(?:38;5;)?\d+m)\p{Cc}/gu;

/**
 * Prepares a line for drawing. It is cut to the width, and its control characters are replaced,
 * because text from a recorded run could otherwise send commands to the terminal.
 */
export function fitToWidth(line: string, width: number): string {
  const safeLine = line.replaceAll(nonBreakingSpace, ' ').replace(unsafeControlPattern, '\ufffd');
  if (displayWidthOf(safeLine) <= width) return safeLine;

  // Wrapping and keeping the first line cuts the text without breaking an escape sequence.
  const wrapped = wrapAnsi(safeLine, width - 1, { hard: true, wordWrap: false, trim: false });
  const [firstLine = ''] = wrapped.split('\n');
  return `${firstLine}…`;
}

/** Returns a line as plain text. `fitToWidth` only makes it safe here, and cuts nothing. */
export const stripStyles = (line: string): string =>
  stripVTControlCharacters(fitToWidth(line, Infinity)).trimEnd();
