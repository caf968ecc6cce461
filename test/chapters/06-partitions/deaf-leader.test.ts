// More seeds for the goal in which a leader hears nobody.

import test from 'tape';
import { appendCommand } from '../../../chapters/04-replication/replication.ts';
import { listChapterProperties } from '../../../lib/chapter/scenario.ts';
import { rulesFor } from '../../../lib/rules/rule.ts';
import { deafLeader } from '../../../lib/trials/liveness/partitions.ts';
import { playTrial } from '../../../lib/trials/trial.ts';
import { inChapter6 } from '../../bugs/in-chapter.ts';
import { chapterNamed } from '../../support.ts';
import { longTest } from '../../tiers.ts';

test('a deaf leader is replaced, whichever nodes clients ask', (t) => {
  const chapter = chapterNamed('06-partitions');
  const { node, trials, rubric } = chapter;
  const trial = trials.find(({ name }) => name === 'deaf-leader');
  for (const seed of [33, 67])
    t.equal(
      playTrial(trial, node, seed, listChapterProperties(chapter), rubric.abilities).problem,
      undefined,
    );
  t.end();
});

test('a deaf leader whose commands restart its election timer misses the goal', (t) => {
  const { node } = inChapter6(appendCommand, {
    also: (me, request, act) => act.restartElectionTimer(),
  });
  for (const seed of [1, 3, 5])
    t.match(
      playTrial(deafLeader, node, seed, [], {}).problem ?? '',
      /no new leader has replaced [A-E]/,
    );
  t.end();
});

longTest('a deaf leader whose reads restart its election timer misses the goal', async (t) => {
  for (const { node, rubric } of ['09-clients', '11-membership'].map(chapterNamed)) {
    const faulty = node.edited('read-by-index', (rule) =>
      rulesFor().refine(rule, { also: (me, request, act) => act.restartElectionTimer() }),
    );
    const problemOf = (each, seed) =>
      playTrial(deafLeader, each, seed, [], rubric.abilities).problem;
    for (const seed of [1, 3, 5]) {
      t.equal(problemOf(node, seed), undefined);
      t.match(problemOf(faulty, seed) ?? '', /no new leader has replaced [A-E]/);
    }
  }
});
