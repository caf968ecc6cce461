// Wrapping text for a terminal.

import test from 'tape';
import { wrap } from '../../../lib/terminal/text.ts';

test('a long word is broken and stays whole, and a huge one is cut', (t) => {
  const long = 'x'.repeat(4000);
  t.equal(wrap(long, 80).join(''), long);
  t.deepEqual(wrap(`set ${'x'.repeat(300_000)} done`, 300), [`set ${'x'.repeat(200)}… done`]);
  t.end();
});
