// The project's Markdown is written to be read on GitHub, next to a terminal. This file adapts it
// to the website: it removes the parts that don't apply there, and sets up a renderer with colored
// code and careful line breaks. The stylesheet never breaks a line inside the class `piece`.

import { pictureCaptionPattern } from './captions.ts';
import { highlightDiff, highlightTypeScript } from './highlight.ts';
import { createMarkdownParser } from './markdown.ts';

/** Instructions for a terminal, or a lesson's warning to those who read it in an editor. */
const regionOffTheWebsite = /^<!-- (terminal|warning) -->$.*?^<!-- \/\1 -->$/gms;

/** The content of an element such as `<div data-logs>`, which stands in for an interactive part. */
const placeholderContent = /(?<=^<div data-\w+>)$.*?^(?=<\/div>$)/gms;

/** Removes the parts of a Markdown page that the website doesn't show. */
export const stripForWebsite = (text: string): string =>
  text
    .replace(regionOffTheWebsite, '')
    .replace(placeholderContent, '')
    .replace(pictureCaptionPattern, '');

export const siteMarkdown = createMarkdownParser(highlightCodeBlock);

const { rules } = siteMarkdown.renderer;
rules.table_open = () => '<div class="table"><table>\n';
rules.table_close = () => '</table></div>\n';
rules.code_inline = (tokens, index) =>
  `<code>${renderCodeText(tokens[index]?.content ?? '')}</code>`;
rules.text = (tokens, index) => renderProse(tokens[index]?.content ?? '');

/** Returns '' for other languages, which leaves the block to markdown-it. */
function highlightCodeBlock(text: string, language: string): string {
  if (language === 'ts') return highlightTypeScript(text);
  if (language === 'diff') return highlightDiff(text);
  if (language === 'json') return wrapEachLine(text);
  return '';
}

/** Makes each line an element, so that the stylesheet can indent the rest of a long line. */
function wrapEachLine(text: string): string {
  return text.replace(
    /(.+)\n/g,
    (_, line: string) => `<span>${siteMarkdown.utils.escapeHtml(line)}</span>`,
  );
}

/** Matches braces as in `{A 1, B 2}`, the term in a log entry `t1 x=1`, or nodes as in `A B C`. */
const unbreakableNotation = /\{[^{}]+\}|\bt\d+ |\b[A-Z]( [A-Z]\b)+/g;

function renderProse(text: string): string {
  const html = siteMarkdown.utils.escapeHtml(text);

  // Quotes become curly, as in the text that the project generates. A quote is an opening one at
  // the start of the text, and after a space or a parenthesis.
  const openingQuote = /(?<=^|[\s(])&quot;/g;
  const withCurlyQuotes = html.replace(openingQuote, '“').replaceAll('&quot;', '”');

  // No line may begin with the dot between two links, or end within "no-op". Within the notation
  // above, a line may end only after a comma.
  return withCurlyQuotes
    .replaceAll(' · ', '&nbsp;· ')
    .replaceAll('no-op', '<span class="piece">no-op</span>')
    .replace(unbreakableNotation, (notation) => notation.replace(/(?<!,) /g, '&nbsp;'));
}

/** Returns code as HTML that breaks at spaces and after the slashes of a path, not at hyphens. */
export function renderCodeText(text: string): string {
  return text.replace(/\S+/g, (word) => word.split('/').map(keepOnOneLine).join('/<wbr>'));
}

/** A hyphenated word of up to this length stays on one line. A longer one may break. */
const maxUnbrokenLength = 24;

function keepOnOneLine(word: string): string {
  const html = siteMarkdown.utils.escapeHtml(word);
  const needsProtection = word.includes('-') && word.length <= maxUnbrokenLength;
  return needsProtection ? `<span class="piece">${html}</span>` : html;
}
