// A rival's requests reach nodes at each stage of an election and a repair, where only a faulty node breaks a check.

import test from 'tape';
import { assignmentNamed } from '../../../../chapters/teaching/assignments.ts';
import { computeVerdict } from '../../../../lib/grader/judge/judge.ts';
import { planRuns } from '../../../../lib/grader/judge/plans.ts';
import { delayedVoteRequests } from '../../../../lib/trials/safety/delayed-vote-requests.ts';
import { createTrialRun } from '../../../../lib/trials/trial.ts';
import { preVote } from '../../../bugs/pre-vote.ts';
import figure2 from '../../../plain/figure-2.ts';
import { longTest } from '../../../tiers.ts';

const chapter = assignmentNamed('07-prevote');

/** For each run, the event that a node handled just before the last requests of C, and their types. */
function listInterruptions(node) {
  return Array.from({ length: delayedVoteRequests.runs }, (_, seed) => {
    const run = createTrialRun(delayedVoteRequests, node, seed);
    const steps = [];
    run.listen((step) => steps.push(step));
    delayedVoteRequests.play(run, seed, {});
    const receiver = steps.findLast(({ event }) => event?.from === 'C').node;
    const start = steps.findLastIndex(({ event }) => event?.type === 'ElectionTimeout');
    const events = steps.slice(start).flatMap((step) => (step.node === receiver ? step.event : []));
    const requests = events.filter(({ from }) => from === 'C');
    const { type, success } = events[events.indexOf(requests[0]) - 1];
    return [success === false ? 'rejection' : type, requests.map((each) => each.type).join(' ')];
  });
}

const fromVoteOn = [
  'RequestVote',
  'RequestVoteReply',
  'AppendEntries',
  'rejection',
  'AppendEntries',
  'AppendEntriesReply',
];

test('requests for two terms arrive after each step, with and without PreVote', (t) => {
  t.deepEqual(
    listInterruptions(chapter.node),
    ['ElectionTimeout', 'PreVote', 'PreVoteReply', ...fromVoteOn].map((moment) => [
      moment,
      'PreVote RequestVote PreVote RequestVote',
    ]),
  );
  t.deepEqual(
    listInterruptions(figure2).slice(0, 7),
    ['ElectionTimeout', ...fromVoteOn].map((moment) => [moment, 'RequestVote RequestVote']),
  );
  t.end();
});

longTest(
  'a follower that grants a pre-vote while its log is being repaired departs from the dissertation',
  (t) => {
    const plans = planRuns(chapter, 1).filter(({ script }) => script === delayedVoteRequests);
    const listDepartures = (node) =>
      computeVerdict(chapter, node, 1, { plans }).departures.map(
        ({ check }) => check.property.name,
      );
    const { node } = preVote.find(({ name }) => name === 'conflict-is-no-contact');
    t.deepEqual(listDepartures(node), ['A pre-vote says what a vote would be']);
    t.deepEqual(listDepartures(chapter.node), []);
    t.end();
  },
);
