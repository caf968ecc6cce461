// Plain text on a page.

import test from 'tape';
import { markdown, table } from '../../../../lib/story/walkthrough/markdown.ts';
import { parser, textOf } from '../../../../apps/website/html/markdown.ts';

test('text with special characters reads on the page as it was written', (t) => {
  const text = '# <b>|_*x*_|</b> [A](b) `c` $d$ ~~e~~ &amp; \\';
  const tokens = parser().parse(markdown(text), {});
  t.equal(textOf(tokens[1]?.children ?? []), text);
  for (const start of ['# x', '1. x', '- x', '+ x', '> x', '=== x']) {
    t.equal(parser().parse(markdown(start), {})[0]?.type, 'paragraph_open', start);
  }
  const cells = parser()
    .parse(table(['head'], [[markdown('a | b')]]).join('\n'), {})
    .filter(({ type }) => type === 'inline');
  t.equal(textOf(cells[1]?.children ?? []), 'a | b', 'in a table too');
  t.end();
});
