// The website's syntax highlighting turns TypeScript and diffs into HTML with a class per color.

import test from 'tape';
import { highlightTypeScript, highlightDiff } from '../../../../apps/website/html/highlight.ts';
import { readPackageFile } from '../../../../lib/files/root.ts';

test('keywords, strings, numbers and comments get a color, and names do not', (t) => {
  const html = highlightTypeScript("// say\nconst text: string = `a ${x} b` + 'c' + 1; /* end */");

  // <span class="keyword">const</span> is listed as "keyword const".
  const colored = [...html.matchAll(/<span class="(\w+)">([^<]*)<\/span>/g)].map(
    ([, className, text]) => `${className} ${text?.trim()}`,
  );
  t.deepEqual(colored, [
    'comment // say',
    'keyword const',
    'keyword string',
    'string `a ${',
    'string } b`',
    "string 'c'",
    'number 1',
    'comment /* end */',
  ]);
  t.end();
});

test('highlighted code is the original again once its tags and escapes are removed', (t) => {
  const text = readPackageFile('chapters/09-clients/clients.ts');

  const plain = highlightTypeScript(text)
    .replace(/<[^>]+>/g, '')
    .replaceAll('&lt;', '<')
    .replaceAll('&gt;', '>')
    .replaceAll('&quot;', '"')
    .replaceAll('&amp;', '&');

  t.equal(plain, text);
  t.end();
});

test('a diff marks added and removed lines, and escapes the HTML in them', (t) => {
  t.equal(
    highlightDiff('-a <b\n+c\n'),
    '<span class="removed">-a &lt;b\n</span><span class="added">+c\n</span>',
  );
  t.end();
});
