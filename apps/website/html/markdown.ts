// Reads a Markdown page the way GitHub does: its headings get GitHub's anchors, and its links and
// images can be listed or rewritten.

import GithubSlugger from 'github-slugger';
import type { MarkdownIt as MarkdownParser, Token } from 'markdown-it';
import MarkdownIt from 'markdown-it';

export type MarkdownToken = Token;

/** Returns a block of code as HTML, or '' to leave the block to markdown-it, without colors. */
type Highlight = (text: string, language: string) => string;

export function createMarkdownParser(highlight: Highlight = () => ''): MarkdownParser {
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

/** Returns the text of a paragraph's or heading's inline tokens, without markup. */
export const extractPlainText = (tokens: readonly MarkdownToken[]): string =>
  tokens
    .filter(({ type }) => type === 'text' || type === 'code_inline' || type === 'softbreak')
    .map(({ type, content }) => (type === 'softbreak' ? ' ' : content))
    .join('');

/** A page's title is the text of its first heading. */
export function extractPageTitle(tokens: readonly MarkdownToken[]): string {
  const headingStart = tokens.findIndex(({ type }) => type === 'heading_open');
  return extractPlainText(tokens[headingStart + 1]?.children ?? []);
}

/** Lists the parts of a page that begin with an `h2`. Their text has no code blocks. */
export function extractPageSections(tokens: readonly MarkdownToken[]) {
  const sections: { readonly id: string; readonly title: string; text: string }[] = [];
  for (const [index, token] of tokens.entries()) {
    if (token.type === 'heading_open' && token.tag === 'h2') {
      const title = extractPlainText(tokens[index + 1]?.children ?? []);
      sections.push({ id: String(token.attrGet('id')), title, text: '' });
    }

    const section = sections.at(-1);
    const text = extractPlainText(token.children ?? []);
    if (!section || text === '') continue;
    // The heading's own text is the token after `heading_open`, so it comes by here, too.
    const isHeadingText = text === section.title;
    if (!isHeadingText) section.text += `${text} `;
  }
  return sections;
}

/** Replaces each `href` and `src` in the tokens, including those in raw HTML. */
export function rewriteAddresses(
  tokens: readonly MarkdownToken[],
  rewrite: (address: string) => string,
): void {
  for (const token of flattenTokens(tokens)) {
    for (const attribute of ['href', 'src']) {
      const address = token.attrGet(attribute);
      if (address !== null) token.attrSet(attribute, rewrite(decodeURI(String(address))));
    }

    if (token.type === 'html_inline' || token.type === 'html_block') {
      token.content = token.content.replace(
        /\b(href|src)="([^"]+)"/g,
        (_: string, attribute: string, address: string) => `${attribute}="${rewrite(address)}"`,
      );
    }
  }
}

const flattenTokens = (tokens: readonly MarkdownToken[]): MarkdownToken[] =>
  tokens.flatMap((token) => [token, ...flattenTokens(token.children ?? [])]);
