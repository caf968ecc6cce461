// Plain text on a page.

import test from 'tape';
import {
  escapeMarkdown,
  markdownTable,
} from '../../../../lib/presentation/walkthrough/markdown.ts';
import { createMarkdownParser, extractPlainText } from '../../../../apps/website/html/markdown.ts';

test('text with special characters reads on the page as it was written', (t) => {
  const text = '# <b>|_*x*_|</b> [A](b) `c` $d$ ~~e~~ &amp; \\';
  const tokens = createMarkdownParser().parse(escapeMarkdown(text), {});
  t.equal(extractPlainText(tokens[1]?.children ?? []), text);
  for (const start of ['# x', '1. x', '- x', '+ x', '> x', '=== x']) {
    t.equal(
      createMarkdownParser().parse(escapeMarkdown(start), {})[0]?.type,
      'paragraph_open',
      start,
    );
  }
  const cells = createMarkdownParser()
    .parse(markdownTable(['head'], [[escapeMarkdown('a | b')]]).join('\n'), {})
    .filter(({ type }) => type === 'inline');
  t.equal(extractPlainText(cells[1]?.children ?? []), 'a | b', 'in a table too');
  t.end();
});
