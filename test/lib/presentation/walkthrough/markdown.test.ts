// `escapeMarkdown()` makes any text appear on a Markdown page as it was written.

import test from 'tape';
import {
  escapeMarkdown,
  markdownTable,
} from '../../../../lib/presentation/walkthrough/markdown.ts';
import { createMarkdownParser, extractPlainText } from '../../../../apps/website/html/markdown.ts';

const parseMarkdown = (markdown) => createMarkdownParser().parse(markdown, {});

test('escaped text keeps all the characters that would be inline markup', (t) => {
  const text = '# <b>|_*x*_|</b> [A](b) `c` $d$ ~~e~~ &amp; \\';

  // The first token opens the paragraph, and the second is its content.
  const [, content] = parseMarkdown(escapeMarkdown(text));

  t.equal(extractPlainText(content?.children ?? []), text);
  t.end();
});

test('escaped text is a paragraph, even if it begins like a heading, a list, or a quote', (t) => {
  for (const text of ['# x', '1. x', '- x', '+ x', '> x', '=== x']) {
    const [firstToken] = parseMarkdown(escapeMarkdown(text));

    t.equal(firstToken?.type, 'paragraph_open', text);
  }
  t.end();
});

test('an escaped vertical bar does not split the cell of a table', (t) => {
  const table = markdownTable(['head'], [[escapeMarkdown('a | b')]]).join('\n');

  const [, bodyCell] = parseMarkdown(table).filter(({ type }) => type === 'inline');

  t.equal(extractPlainText(bodyCell?.children ?? []), 'a | b');
  t.end();
});
