// Colors TypeScript for the website: keywords, strings, numbers and comments, as the compiler's own
// parser sees them.

import ts from 'typescript';
import { escapeXml } from '../../../lib/presentation/diagram/markup.ts';

/** Returns the code as HTML, with a `<span>` around each token that has a color. */
export function highlightTypeScript(text: string): string {
  const source = ts.createSourceFile('page.ts', text, ts.ScriptTarget.Latest, true);
  const parts: string[] = [];
  let previousTokenEnd = 0;

  // The leaves of the syntax tree are the tokens. Doc comments count as text between tokens.
  const visit = (node: ts.Node): void => {
    if (ts.isJSDoc(node)) return;
    const children = node.getChildren(source);
    if (children.length > 0) return children.forEach(visit);

    const start = node.getStart(source);
    const hasNoText = node.end <= start;
    if (hasNoText) return;
    parts.push(highlightGap(text.slice(previousTokenEnd, start)));
    parts.push(highlightToken(node.kind, text.slice(start, node.end)));
    previousTokenEnd = node.end;
  };
  visit(source);

  parts.push(highlightGap(text.slice(previousTokenEnd)));
  return parts.join('');
}

const diffClassByPrefix: Readonly<Record<string, string>> = {
  '+': 'added',
  '-': 'removed',
  '@': 'hunk',
};

/** Returns a unified diff as HTML, with an element for each line. */
export const highlightDiff = (text: string): string =>
  text.replace(/.*\n/g, (line) =>
    wrapInSpan(diffClassByPrefix[line.charAt(0)] ?? 'unchanged', line),
  );

/** Gives the lines of highlighted code the anchors that they have on GitHub: `L1`, `L2`, … */
export const withLineAnchors = (html: string): string =>
  html
    .split('\n')
    .map((line, index) => `<a id="L${index + 1}"></a>${line}`)
    .join('\n');

/** Between two tokens there is white space, and perhaps a comment. */
const highlightGap = (text: string) => (text.trim() === '' ? text : wrapInSpan('comment', text));

function highlightToken(kind: ts.SyntaxKind, text: string): string {
  const { FirstKeyword, LastKeyword, FirstTemplateToken, LastTemplateToken } = ts.SyntaxKind;
  if (kind >= FirstKeyword && kind <= LastKeyword) return wrapInSpan('keyword', text);
  if (kind === ts.SyntaxKind.NumericLiteral) return wrapInSpan('number', text);
  if (kind === ts.SyntaxKind.StringLiteral) return wrapInSpan('string', text);
  if (kind >= FirstTemplateToken && kind <= LastTemplateToken) return wrapInSpan('string', text);
  return escapeXml(text);
}

const wrapInSpan = (className: string, text: string) =>
  `<span class="${className}">${escapeXml(text)}</span>`;
