// Pages cite their sources briefly, as in "§5.2", "thesis §9.6", or "Fig. 2 Followers 2". One
// section of the manual explains that notation. A page links to the section, or brings a copy.

import type MarkdownIt from 'markdown-it';
import { requireLibrary } from '../../files/root.ts';

export const citationsFile = 'docs/figure-2.md';

const heading = 'Citations';

/** `fileUrl` leads to `citationsFile`. It is empty for a page that has its own copy. */
export const formatCitationsLink = (fileUrl: string): string =>
  `[How to read a citation such as §5.2](${fileUrl}#${heading.toLowerCase()})`;

/** Returns the section's lines, with its heading, from the text of `citationsFile`. */
export function extractCitationsSection(text: string): string[] {
  // Every test suite imports this file through the API, so the parser is loaded only when needed.
  const Parser = requireLibrary('markdown-it') as typeof MarkdownIt;

  const lines = text.split(/\r?\n/);
  const sectionStarts = new Parser()
    .parse(text, {})
    .filter(({ type, tag }) => type === 'heading_open' && tag === 'h2')
    .map(({ map }) => map?.[0] ?? 0);

  const position = sectionStarts.findIndex((start) => lines[start] === `## ${heading}`);
  if (position < 0) throw new Error(`${citationsFile} has no section "${heading}"`);

  const section = lines.slice(sectionStarts[position], sectionStarts[position + 1]);
  return section.join('\n').trimEnd().split('\n');
}
