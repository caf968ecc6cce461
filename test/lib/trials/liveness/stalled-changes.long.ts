// Two mistakes that only stall a change of members cost the points of a goal.

import test from 'tape';
import * as chapter11 from '../../../../chapters/11-membership/membership.ts';
import { caughtUp, newcomers } from '../../../../chapters/11-membership/state.ts';
import { chapter } from '../../../../chapters/11-membership/teaching/chapter.ts';
import { gradedChapters } from '../../../../chapters/chapters.ts';
import { withFeatures } from '../../../../chapters/teaching/features.ts';
import { assessNode } from '../../../../lib/grader/assess.ts';
import { planRuns } from '../../../../lib/grader/judge/plans.ts';
import { deafLeader } from '../../../../lib/trials/liveness/partitions.ts';
import { changesOfMembers } from '../../../../lib/trials/liveness/membership.ts';
import { playTrial } from '../../../../lib/trials/trial.ts';
import { inChapter11 } from '../../../bugs/in-chapter.ts';
import { textbookNode } from '../../../plain/family/textbook.ts';

function failuresOf(node) {
  const plans = planRuns(chapter, 1).filter(
    ({ goal, seed }) => goal === changesOfMembers && seed === 2,
  );
  return assessNode(chapter, node, 1, { plans })
    .unexplained()
    .filter(({ status }) => status === 'failed');
}

test('a leader that waits until a new node has its very last entry is told what catching up means', (t) => {
  const { node } = inChapter11(chapter11.changeOne, {
    when: {
      'the new nodes of a change have caught up': (me) =>
        caughtUp(me) &&
        newcomers(me, me.change.voters).every((id) => me.matchIndex[id] === me.log.lastIndex),
    },
  });
  const waiting = node.without('enter-joint');
  // The second one sends more and more messages under steady writes.
  for (const each of [waiting, waiting.without('skip-old-acknowledgment')]) {
    const [{ id, verdict, details }] = failuresOf(each);
    t.equal(id, '11-membership/changes-of-members');
    t.equal(verdict, 'While clients keep writing, a new node never becomes a voter.');
    t.match(details, /reached the end of .'s log \d+ times.*when the catch-up round began/s);
  }
  t.end();
});

test('a removed leader that counts itself among those it hears is told not to', (t) => {
  const { node } = inChapter11(chapter11.stepDown, {
    when: {
      'has not heard from a majority': ({ configuration, heardFrom }) =>
        configuration.some(
          (group) => 2 * (1 + group.filter((id) => heardFrom.includes(id)).length) <= group.length,
        ),
    },
  });
  const [{ id, verdict, details }] = failuresOf(node);
  t.equal(id, '11-membership/changes-of-members');
  t.equal(verdict, 'A leader that cannot commit its own removal blocks the cluster.');
  t.match(details, /has heard only from . for 3000 ms.*must not count itself/s);
  t.end();
});

test('a removed leader has to step down only where CheckQuorum is asked for', (t) => {
  const { abilities } = withFeatures(['membership']).rubric;
  t.equal(
    playTrial(
      changesOfMembers,
      textbookNode(['membership'], { changes: 'single' }),
      2,
      [],
      abilities,
    ).problem,
    undefined,
  );
  for (const { name, rubric } of gradedChapters) {
    if (rubric.abilities.transfers) t.ok(rubric.goals.includes(deafLeader), name);
  }
  t.end();
});
