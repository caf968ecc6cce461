// A trial is a seeded run with a goal to reach by a deadline. In the trial `deaf-leader`, a leader
// can still send, but hears too few voters. It must step down when its election timer runs out, and
// be replaced. With an odd seed, clients keep sending requests meanwhile.

import test from 'tape';
import { appendCommand } from '../../../chapters/04-replication/replication.ts';
import { listChapterProperties } from '../../../lib/chapter/scenario.ts';
import { rulesFor } from '../../../lib/rules/rule.ts';
import { deafLeader } from '../../../lib/trials/liveness/partitions.ts';
import { playTrial } from '../../../lib/trials/trial.ts';
import { inChapter6 } from '../../bugs/in-chapter.ts';
import { chapterNamed } from '../../support.ts';
import { longTest } from '../../tiers.ts';

// "for 3000 ms, A has heard only from one of the four other nodes, but no new leader has
// replaced A"
const notReplaced = /no new leader has replaced [A-E]/;

/** A mistake to add to a rule: each request that it handles postpones the leader's check. */
const alsoRestartElectionTimer = { also: (me, request, act) => act.restartElectionTimer() };

test('our deaf leader is replaced while clients keep sending commands', (t) => {
  const chapter = chapterNamed('06-partitions');
  const { node, rubric } = chapter;
  const trial = rubric.goals.find(({ name }) => name === 'deaf-leader');
  const properties = listChapterProperties(chapter);

  // These seeds are in addition to the one in chapter.test.ts.
  for (const seed of [33, 67]) {
    const { problem } = playTrial(trial, node, seed, properties, rubric.abilities);

    t.equal(problem, undefined, `seed ${seed}`);
  }
  t.end();
});

test('a deaf leader whose commands restart its election timer misses the goal', (t) => {
  const { node } = inChapter6(appendCommand, alsoRestartElectionTimer);

  for (const seed of [1, 3, 5]) {
    const { problem } = playTrial(deafLeader, node, seed, [], {});

    t.match(problem ?? '', notReplaced, `seed ${seed}`);
  }
  t.end();
});

longTest('a deaf leader whose reads restart its election timer misses the goal', async (t) => {
  for (const { node, rubric } of ['09-clients', '11-membership'].map(chapterNamed)) {
    const faultyNode = node.edited('read-by-index', (rule) =>
      rulesFor().refine(rule, alsoRestartElectionTimer),
    );

    for (const seed of [1, 3, 5]) {
      const ours = playTrial(deafLeader, node, seed, [], rubric.abilities);
      const faulty = playTrial(deafLeader, faultyNode, seed, [], rubric.abilities);

      t.equal(ours.problem, undefined, `seed ${seed}`);
      t.match(faulty.problem ?? '', notReplaced, `seed ${seed}`);
    }
  }
});
