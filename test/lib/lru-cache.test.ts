// A full cache forgets the value that was used longest ago.

import test from 'tape';
import { LruCache } from '../../lib/lru-cache.ts';

test('reading a value keeps it in a full cache', (t) => {
  const recent = new LruCache(2);
  recent.set('a', 1);
  recent.set('b', 2);
  recent.get('a');
  recent.set('c', 3);
  t.deepEqual(
    ['a', 'b', 'c'].map((key) => recent.get(key)),
    [1, undefined, 3],
  );
  t.end();
});
