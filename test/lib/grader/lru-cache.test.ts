// A full cache forgets the value that was used longest ago.

import test from 'tape';
import { LruCache } from '../../../lib/grader/lru-cache.ts';

test('a full cache keeps an old value that was just read, and forgets the other', (t) => {
  const cache = new LruCache(2);
  cache.set('a', 1);
  cache.set('b', 2);

  cache.get('a');
  cache.set('c', 3);

  const values = ['a', 'b', 'c'].map((key) => cache.get(key));
  t.deepEqual(values, [1, undefined, 3]);
  t.end();
});
