// Colors TypeScript for the website: keywords, strings, numbers and comments, as the compiler's own
// parser sees them.

import ts from 'typescript';

/** The code as HTML; what gets no color is left plain. */
export function highlightTypeScript(text: string): string {
  const source = ts.createSourceFile('page.ts', text, ts.ScriptTarget.Latest, true);
  const parts: string[] = [];
  let done = 0;
  const visit = (node: ts.Node): void => {
    if (ts.isJSDoc(node)) return;
    const children = node.getChildren(source);
    if (children.length > 0) return children.forEach(visit);
    const start = node.getStart(source);
    if (node.end <= start) return;
    parts.push(gap(text.slice(done, start)), word(node.kind, text.slice(start, node.end)));
    done = node.end;
  };
  visit(source);
  return [...parts, gap(text.slice(done))].join('');
}

const diffLooks: Readonly<Record<string, string>> = { '+': 'added', '-': 'removed', '@': 'hunk' };

/** A unified diff as HTML, with an element for each line. */
export const highlightDiff = (text: string): string =>
  text.replace(/.*\n/g, (line) => colored(diffLooks[line.charAt(0)] ?? 'unchanged', line));

/** Gives the lines of highlighted code the anchors that they have on GitHub: `L1`, `L2`, … */
export const withLineAnchors = (html: string): string =>
  html
    .split('\n')
    .map((line, index) => `<a id="L${index + 1}"></a>${line}`)
    .join('\n');

/** Between two words of the language there is space, and perhaps a comment. */
const gap = (text: string) => (text.trim() === '' ? text : colored('comment', text));

function word(kind: ts.SyntaxKind, text: string): string {
  const { FirstKeyword, LastKeyword, FirstTemplateToken, LastTemplateToken } = ts.SyntaxKind;
  if (kind >= FirstKeyword && kind <= LastKeyword) return colored('keyword', text);
  if (kind === ts.SyntaxKind.NumericLiteral) return colored('number', text);
  if (kind === ts.SyntaxKind.StringLiteral) return colored('string', text);
  if (kind >= FirstTemplateToken && kind <= LastTemplateToken) return colored('string', text);
  return escaped(text);
}

const colored = (look: string, text: string) => `<span class="${look}">${escaped(text)}</span>`;

const escaped = (text: string) =>
  text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;');
