// The colors of code on the website.

import test from 'tape';
import { highlightTypeScript, highlightDiff } from '../../../../apps/website/html/highlight.ts';
import { readPackageFile } from '../../../../lib/root.ts';

test('keywords, strings, numbers and comments get a color, and names do not', (t) => {
  const html = highlightTypeScript("// say\nconst text: string = `a ${x} b` + 'c' + 1; /* end */");
  const colored = [...html.matchAll(/<span class="(\w+)">([^<]*)<\/span>/g)].map(
    ([, look, text]) => `${look} ${text?.trim()}`,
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

test('code keeps every character', (t) => {
  const text = readPackageFile('chapters/09-clients/clients.ts');
  const plain = highlightTypeScript(text)
    .replace(/<[^>]+>/g, '')
    .replaceAll('&lt;', '<')
    .replaceAll('&gt;', '>')
    .replaceAll('&amp;', '&');
  t.equal(plain, text);
  t.end();
});

test('a diff marks added and removed lines, and its code stays text', (t) => {
  t.equal(
    highlightDiff('-a <b\n+c\n'),
    '<span class="removed">-a &lt;b\n</span><span class="added">+c\n</span>',
  );
  t.end();
});
