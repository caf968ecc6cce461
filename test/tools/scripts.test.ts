// No npm script is added without a test.

import test from 'tape';
import { textOf } from '../../lib/root.ts';
import { triedElsewhere, tries } from './scripts.ts';

test('CI tries every npm script', (t) => {
  t.deepEqual(
    Object.keys({ ...tries, ...triedElsewhere }).sort(),
    Object.keys(JSON.parse(textOf('package.json')).scripts).sort(),
    'if not, add it to test/tools/scripts.ts',
  );
  t.end();
});
