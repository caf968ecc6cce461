// Puts plain text into Markdown so that it reads as it was written.

import { escapeMarkup, toPrintableLine } from '../diagram/markup.ts';

/** Plain text as Markdown on one line: nothing in it is taken for markup. */
export function escapeMarkdown(text: string): string {
  return toPrintableLine(text)
    .replace(/[\\`*_[\]<>|~$&]/g, '\\$&')
    .replace(/^([-+#=])/, '\\$1')
    .replace(/^(\d+)([.)])/, '$1\\$2');
}

/** A relative path as the address of a link. */
export const encodeLinkPath = (path: string): string =>
  encodeURIComponent(path).replaceAll('%2F', '/').replaceAll('(', '%28').replaceAll(')', '%29');

/** A name in code type. */
export const markdownCode = (name: string) => `\`${toPrintableLine(name).replaceAll('`', "'")}\``;

/** What a rule listens to: the name of an event, or words such as "any message". */
export const formatRuleTrigger = (on: string) => (on.startsWith('any ') ? on : markdownCode(on));

/** A table with a head; cells are Markdown already. */
export function markdownTable(
  head: readonly string[],
  rows: readonly (readonly string[])[],
): readonly string[] {
  const line = (cells: readonly string[]) => `| ${cells.join(' | ')} |`;
  return [line(head), line(head.map(() => '---')), ...rows.map(line)];
}

/** Text that opens on a click; the summary is plain text, the lines are Markdown. */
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
