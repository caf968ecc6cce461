// Reads a Markdown page the way GitHub does: its headings get GitHub's anchors, and its links and
// images can be listed or rewritten.

import GithubSlugger from 'github-slugger';
import MarkdownIt from 'markdown-it';

export type MarkdownToken = MarkdownIt.Token;

/** Code in a language that has colors becomes HTML; anything else gives an empty text. */
type Highlight = (text: string, language: string) => string;

/** A parser for the pages of this project. */
export function createMarkdownParser(highlight: Highlight = () => ''): MarkdownIt.MarkdownIt {
  const markdown = new MarkdownIt({ html: true, highlight });
  markdown.core.ruler.push('github-anchors', ({ tokens }) => addAnchors(tokens));
  return markdown;
}

/** Gives every heading the id that GitHub gives it. */
function addAnchors(tokens: MarkdownToken[]): void {
  const slugger = new GithubSlugger();
  tokens.forEach((token, index) => {
    if (token.type !== 'heading_open') return;
    token.attrSet('id', slugger.slug(extractPlainText(tokens[index + 1]?.children ?? [])));
  });
}

/** The words of a line without its markup. */
export const extractPlainText = (tokens: readonly MarkdownToken[]): string =>
  tokens
    .filter(({ type }) => type === 'text' || type === 'code_inline' || type === 'softbreak')
    .map(({ type, content }) => (type === 'softbreak' ? ' ' : content))
    .join('');

/** The text of the first heading, for a page's title. */
export function extractPageTitle(tokens: readonly MarkdownToken[]): string {
  const at = tokens.findIndex(({ type }) => type === 'heading_open');
  return extractPlainText(tokens[at + 1]?.children ?? []);
}

/** The parts of a page that begin with a heading of the second level, without code. */
export function extractPageSections(tokens: readonly MarkdownToken[]) {
  const sections: { readonly id: string; readonly title: string; text: string }[] = [];
  tokens.forEach((token, index) => {
    const text = extractPlainText(token.children ?? []);
    if (token.type === 'heading_open' && token.tag === 'h2') {
      const title = extractPlainText(tokens[index + 1]?.children ?? []);
      sections.push({ id: String(token.attrGet('id')), title, text: '' });
    }
    const section = sections.at(-1);
    if (section && text !== '' && text !== section.title) section.text += `${text} `;
  });
  return sections;
}

/** Changes every address in the page. */
export function rewriteAddresses(
  tokens: readonly MarkdownToken[],
  change: (address: string) => string,
): void {
  for (const token of flat(tokens)) {
    if (!token.attrs && !isHtml(token)) continue;
    for (const name of ['href', 'src']) {
      const address = token.attrGet(name);
      if (address !== null) token.attrSet(name, change(decodeURI(String(address))));
    }
    if (isHtml(token)) {
      token.content = token.content.replace(
        /\b(href|src)="([^"]+)"/g,
        (_: string, name: string, address: string) => `${name}="${change(address)}"`,
      );
    }
  }
}

const isHtml = ({ type }: MarkdownToken) => type === 'html_inline' || type === 'html_block';

const flat = (tokens: readonly MarkdownToken[]): MarkdownToken[] =>
  tokens.flatMap((token) => [token, ...flat(token.children ?? [])]);
