// Every chapter comes through the trials that it adds. test/lib/search/missing-part.test.ts shows that each trial can fail.

import test from 'tape';
import { gradedChapters as chapters } from '../../chapters/chapters.ts';
import type { Chapter } from '../../lib/chapter/scenario.ts';
import { mustHold } from '../../lib/chapter/scenario.ts';
import type { Trial } from '../../lib/trials/trial.ts';
import { tryOut } from '../../lib/trials/trial.ts';
import { chapterNamed } from '../support.ts';

/** What goes wrong in a trial of a chapter. */
const problemIn = (chapter: Chapter, trial: Trial, seed: number) =>
  tryOut(trial, chapter.node, seed, mustHold(chapter), chapter.rubric.abilities).problem;

/** Each trial is played in the first chapter that has it. `npm run zoo` plays all of them in each. */
const played = new Set<Trial>();
for (const chapter of chapters) {
  const trials = chapter.trials.filter((trial) => !played.has(trial));
  if (trials.length === 0) continue;
  test(`${chapter.name} comes through its trials`, (t) => {
    for (const trial of trials) t.equal(problemIn(chapter, trial, 7), undefined, trial.name);
    t.end();
  });
  for (const trial of trials) played.add(trial);
}

test('a deaf leader is replaced, whichever nodes clients ask', (t) => {
  const chapter = chapterNamed('06-partitions');
  const trial = chapter.trials.find(({ name }) => name === 'deaf-leader');
  for (const seed of [33, 67]) t.equal(problemIn(chapter, trial, seed), undefined);
  t.end();
});
