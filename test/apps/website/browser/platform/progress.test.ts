// What the browser remembers of a reader's challenges.

import test from 'tape';
import {
  readFewestMoves,
  saveChallengeWin,
} from '../../../../../apps/website/browser/platform/progress.ts';

test('only a shorter win replaces the best one', (t) => {
  const items = new Map();
  const value = { getItem: (key) => items.get(key), setItem: (key, text) => items.set(key, text) };
  Object.defineProperty(globalThis, 'localStorage', { value, configurable: true });
  t.teardown(() => delete globalThis.localStorage);
  const bests = [5, 7, 4].map((moves) => (saveChallengeWin('tie', moves), readFewestMoves('tie')));
  t.deepEqual(bests, [5, 5, 4]);
  t.end();
});
