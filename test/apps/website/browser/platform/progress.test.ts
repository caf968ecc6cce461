// What the browser remembers of the challenges (puzzles) that a reader has won.

import test from 'tape';
import {
  readFewestMoves,
  saveChallengeWin,
} from '../../../../../apps/website/browser/platform/progress.ts';
import { fakeLocalStorage } from './fake-storage.ts';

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
