// Puts plain text into Markdown so that it reads as it was written.

import { markup, printable } from '../diagram/markup.ts';

/** Plain text as Markdown on one line: nothing in it is taken for markup. */
export function markdown(text: string): string {
  return printable(text)
    .replace(/[\\`*_[\]<>|~$&]/g, '\\$&')
    .replace(/^([-+#=])/, '\\$1')
    .replace(/^(\d+)([.)])/, '$1\\$2');
}

/** A relative path as the address of a link. */
export const address = (path: string): string =>
  encodeURIComponent(path).replaceAll('%2F', '/').replaceAll('(', '%28').replaceAll(')', '%29');

/** A name in code type. */
export const code = (name: string) => `\`${printable(name).replaceAll('`', "'")}\``;

/** What a rule listens to: the name of an event, or words such as "any message". */
export const event = (on: string) => (on.startsWith('any ') ? on : code(on));

/** A table with a head; cells are Markdown already. */
export function table(
  head: readonly string[],
  rows: readonly (readonly string[])[],
): readonly string[] {
  const line = (cells: readonly string[]) => `| ${cells.join(' | ')} |`;
  return [line(head), line(head.map(() => '---')), ...rows.map(line)];
}

/** Text that opens on a click; the summary is plain text, the lines are Markdown. */
export function details(summary: string, lines: readonly string[]): readonly string[] {
  return ['<details>', `<summary>${markup(summary)}</summary>`, '', ...lines, '', '</details>'];
}
