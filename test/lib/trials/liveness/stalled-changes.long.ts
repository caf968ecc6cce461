// Some mistakes are safe, but keep a change of members from ever finishing. One run of the graded
// test changes-of-members, in which clients keep writing, must catch and explain them.

import test from 'tape';
import * as chapter11 from '../../../../chapters/11-membership/membership.ts';
import { caughtUp, newcomers } from '../../../../chapters/11-membership/state.ts';
import { gradedChapters } from '../../../../chapters/chapters.ts';
import { withFeatures } from '../../../../chapters/teaching/features.ts';
import { deafLeader } from '../../../../lib/trials/liveness/partitions.ts';
import { changesOfMembers } from '../../../../lib/trials/liveness/membership.ts';
import { playTrial } from '../../../../lib/trials/trial.ts';
import { inChapter11 } from '../../../bugs/in-chapter.ts';
import { textbookNode } from '../../../plain/family/textbook.ts';
import { gradeByRuns, runsNamed } from '../some-runs.ts';

const seedWithConstantWrites = 2;

/** Grades a node of chapter 11 by that one run, and returns the failed tests. */
function findFailures(node) {
  const isPlayed = runsNamed(`changes-of-members ${seedWithConstantWrites}`);
  const results = gradeByRuns('11-membership', node, isPlayed).unexplained();
  return results.filter(({ status }) => status === 'failed');
}

test('a leader that waits until a new node has its very last entry is told what catching up means', (t) => {
  // Our rule only asks for `caughtUp`. With constant writes, the last entry is a moving target.
  const { node } = inChapter11(chapter11.changeOne, {
    when: {
      'the new nodes of a change have caught up': (me) =>
        caughtUp(me) &&
        newcomers(me, me.change.voters).every((id) => me.matchIndex[id] === me.log.lastIndex),
    },
  });
  // Without enter-joint, a change can only be made by the faulty rule.
  const waiting = node.without('enter-joint');
  // This one also sends more and more messages under constant writes.
  const waitingAndFlooding = waiting.without('skip-old-acknowledgment');

  for (const faulty of [waiting, waitingAndFlooding]) {
    const [{ id, verdict, details }] = findFailures(faulty);

    t.equal(id, '11-membership/changes-of-members');
    t.equal(verdict, 'While clients keep writing, a new node never becomes a voter.');
    // "In 1000 ms, A reached the end of C's log 63 times, but … Count a new node as caught up if …
    // it gets the entries that the leader had when the catch-up round began"
    t.match(details, /reached the end of .'s log \d+ times.*when the catch-up round began/s);
  }
  t.end();
});

test('a removed leader that counts itself among those it hears is told not to', (t) => {
  // Our rule counts the leader only in a group of voters that it belongs to. This one always does.
  const { node } = inChapter11(chapter11.stepDown, {
    when: {
      'has not heard from a majority': ({ configuration, heardFrom }) =>
        configuration.some(
          (group) => 2 * (1 + group.filter((id) => heardFrom.includes(id)).length) <= group.length,
        ),
    },
  });

  const [{ id, verdict, details }] = findFailures(node);

  t.equal(id, '11-membership/changes-of-members');
  t.equal(verdict, 'A leader that cannot commit its own removal blocks the cluster.');
  // "C has heard only from A for 3000 ms, but still leads. A leader that is not a voter must not
  // count itself when …"
  t.match(details, /has heard only from . for 3000 ms.*must not count itself/s);
  t.end();
});

test('a node without CheckQuorum passes if the assignment only asks for membership', (t) => {
  const { abilities } = withFeatures(['membership']).rubric;
  const node = textbookNode(['membership'], { changes: 'single' });

  const { problem } = playTrial(changesOfMembers, node, seedWithConstantWrites, [], abilities);

  t.equal(problem, undefined);
  t.end();
});

// The run with constant writes relies on this. If transfers are graded, it assumes CheckQuorum, and
// expects a leader that removes itself to step down when it hears from too few voters.
test('every chapter that grades leadership transfers also grades CheckQuorum', (t) => {
  const withTransfers = gradedChapters.filter(({ rubric }) => rubric.abilities.transfers);

  for (const { name, rubric } of withTransfers) {
    // The goal `deafLeader` is the test of CheckQuorum.
    t.ok(rubric.goals.includes(deafLeader), name);
  }
  t.end();
});
