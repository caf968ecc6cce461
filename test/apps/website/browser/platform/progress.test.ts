// What the browser remembers of the challenges (puzzles) that a reader has won.

import test from 'tape';
import {
  readFewestMoves,
  saveChallengeWin,
} from '../../../../../apps/website/browser/platform/progress.ts';

/** Provides a `window` with an empty `localStorage` until the test ends. */
function fakeLocalStorage(t) {
  const items = new Map();
  const localStorage = {
    getItem: (key) => items.get(key),
    setItem: (key, text) => items.set(key, text),
  };
  Object.defineProperty(globalThis, 'window', { value: { localStorage }, configurable: true });
  t.teardown(() => delete globalThis.window);
}

test('only a win with fewer moves replaces the best one', (t) => {
  fakeLocalStorage(t);
  const challenge = 'tie';

  const bestAfterEachWin = [];
  for (const moves of [5, 7, 4]) {
    saveChallengeWin(challenge, moves);
    bestAfterEachWin.push(readFewestMoves(challenge));
  }

  t.deepEqual(bestAfterEachWin, [5, 5, 4]);
  t.end();
});
