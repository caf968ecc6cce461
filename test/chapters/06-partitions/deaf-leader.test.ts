// More seeds for the goal in which a leader hears nobody.

import test from 'tape';
import { mustHold } from '../../../lib/chapter/scenario.ts';
import { playTrial } from '../../../lib/trials/trial.ts';
import { chapterNamed } from '../../support.ts';

test('a deaf leader is replaced, whichever nodes clients ask', (t) => {
  const chapter = chapterNamed('06-partitions');
  const { node, trials, rubric } = chapter;
  const trial = trials.find(({ name }) => name === 'deaf-leader');
  for (const seed of [33, 67])
    t.equal(playTrial(trial, node, seed, mustHold(chapter), rubric.abilities).problem, undefined);
  t.end();
});
