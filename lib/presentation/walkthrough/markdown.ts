// Puts plain text into Markdown so that it reads as it was written.

import { escapeMarkup, toPrintableLine } from '../diagram/markup.ts';

/**
 * Puts plain text on one line, and escapes whatever could be taken for markup: inline symbols
 * anywhere, and the start of a heading or a list item, such as `#`, `-`, or `1.`.
 */
export function escapeMarkdown(text: string): string {
  return toPrintableLine(text)
    .replace(/[\\`*_[\]<>|~$&]/g, '\\$&')
    .replace(/^([-+#=])/, '\\$1')
    .replace(/^(\d+)([.)])/, '$1\\$2');
}

/** Encodes a relative path for a link. Parentheses are encoded too, since `)` ends the link. */
export const encodeLinkPath = (path: string): string =>
  encodeURIComponent(path).replaceAll('%2F', '/').replaceAll('(', '%28').replaceAll(')', '%29');

/** Formats a name as inline code. A backtick would end the code, so it becomes an apostrophe. */
export const markdownCode = (name: string) => `\`${toPrintableLine(name).replaceAll('`', "'")}\``;

/** Formats what triggers a rule: an event's name as code, and words like "any message" as text. */
export const formatRuleTrigger = (on: string) => (on.startsWith('any ') ? on : markdownCode(on));

/** The cells must be Markdown already. */
export function markdownTable(
  head: readonly string[],
  rows: readonly (readonly string[])[],
): readonly string[] {
  const line = (cells: readonly string[]) => `| ${cells.join(' | ')} |`;
  return [line(head), line(head.map(() => '---')), ...rows.map(line)];
}

/** Builds a block that opens on a click. The summary is plain text, and the lines are Markdown. */
export function markdownDetails(summary: string, lines: readonly string[]): readonly string[] {
  return [
    '<details>',
    `<summary>${escapeMarkup(summary)}</summary>`,
    '',
    ...lines,
    '',
    '</details>',
  ];
}
