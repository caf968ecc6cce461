// Every chapter comes through the trials that it adds. test/lib/search/missing-part.test.ts shows that each trial can fail.

import test from 'tape';
import { gradedChapters as chapters } from '../../chapters/chapters.ts';
import type { Property } from '../../lib/checks/property.ts';
import type { RaftNode } from '../../lib/node/contract.ts';
import type { Chapter } from '../../lib/chapter/scenario.ts';
import { mustHold } from '../../lib/chapter/scenario.ts';
import type { Trial } from '../../lib/trials/trial.ts';
import { tryOut } from '../../lib/trials/trial.ts';
import { chapterNamed } from '../support.ts';

/** What goes wrong in a trial of a chapter. */
function problemIn(
  { trials, rubric }: Chapter,
  name: string,
  seed: number,
  node: RaftNode,
  properties: readonly Property[],
): string | undefined {
  const trial = trials.find((each) => each.name === name);
  if (!trial) throw new Error(`there is no trial ${name}`);
  return tryOut(trial, node, seed, properties, rubric.abilities).problem;
}

/** Each trial is played in the first chapter that has it. `npm run zoo` plays all of them in each. */
const played = new Set<Trial>();
for (const chapter of chapters) {
  const trials = chapter.trials.filter((trial) => !played.has(trial));
  if (trials.length === 0) continue;
  test(`${chapter.name} comes through its trials`, (t) => {
    for (const { name } of trials) {
      t.equal(problemIn(chapter, name, 7, chapter.node, mustHold(chapter)), undefined, name);
    }
    t.end();
  });
  for (const trial of trials) played.add(trial);
}

test('a deaf leader is replaced, whichever nodes clients ask', (t) => {
  const chapter = chapterNamed('06-partitions');
  for (const seed of [33, 67]) {
    t.equal(problemIn(chapter, 'deaf-leader', seed, chapter.node, mustHold(chapter)), undefined);
  }
  t.end();
});
