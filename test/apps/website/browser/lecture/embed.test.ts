// The code that embeds a figure in another page.

import { SaxesParser } from 'saxes';
import test from 'tape';
import { buildEmbedCode } from '../../../../../apps/website/browser/lecture/embed.ts';

test('embed code keeps the moment, and a title stays text', (t) => {
  const title = '"><script>x</script> & “Q&amp;A”';
  const found = [];
  const parser = new SaxesParser();
  parser.on('opentag', ({ name, attributes }) =>
    found.push([name, attributes.src, attributes.title]),
  );
  parser.write(buildEmbedCode('https://example.com/a.html#run=b&step=3&copy=1', title)).close();
  t.deepEqual(found, [['iframe', 'https://example.com/a.html?embed#run=b&step=3&copy=1', title]]);
  t.end();
});
