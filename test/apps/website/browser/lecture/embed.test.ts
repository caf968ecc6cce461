// The HTML with which a reader embeds a figure (an interactive run) in another page.

import { SaxesParser } from 'saxes';
import test from 'tape';
import { buildEmbedCode } from '../../../../../apps/website/browser/lecture/embed.ts';

/** Parses the markup, and returns [tag name, src, title] for each of its elements. */
function listElements(markup) {
  const elements = [];
  const parser = new SaxesParser();
  parser.on('opentag', ({ name, attributes }) => {
    elements.push([name, attributes.src, attributes.title]);
  });
  parser.write(markup).close();
  return elements;
}

test("the embed code is one iframe that keeps the link's hash and escapes the title", (t) => {
  const title = '"><script>x</script> & “Q&amp;A”';

  const code = buildEmbedCode('https://example.com/a.html#run=b&step=3&copy=1', title);

  // Unless the ampersand is escaped, a browser may read `&copy` as ©.
  const expectedSource = 'https://example.com/a.html?embed#run=b&step=3&copy=1';
  t.deepEqual(listElements(code), [['iframe', expectedSource, title]]);
  t.end();
});
