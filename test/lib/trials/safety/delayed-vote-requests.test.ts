// In the grader's script `delayedVoteRequests`, A is elected and repairs B's log. With each seed,
// the delayed vote requests of a rival, C, arrive after a different step of that. The script must
// reach every such step, and catch a voter that grants a request at the wrong moment.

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

function recordSteps(node, seed) {
  const run = createTrialRun(delayedVoteRequests, node, seed);
  const steps = [];
  run.listen((step) => steps.push(step));
  delayedVoteRequests.play(run, seed, {});
  return steps;
}

/**
 * Describes where C's delayed requests interrupt a run. Returns a pair: the event that their
 * receiver handled just before them, and their types, as in `['rejection', 'PreVote RequestVote']`.
 */
function describeInterruption(steps) {
  const receiver = steps.findLast(({ event }) => event?.from === 'C').node;

  // The steps before A's last election only set up the logs.
  const electionStart = steps.findLastIndex(({ event }) => event?.type === 'ElectionTimeout');
  const events = steps
    .slice(electionStart)
    .filter(({ node }) => node === receiver)
    .map(({ event }) => event);

  const requests = events.filter(({ from }) => from === 'C');
  const previous = events[events.indexOf(requests[0]) - 1];
  const previousName = previous.success === false ? 'rejection' : previous.type;
  return [previousName, requests.map(({ type }) => type).join(' ')];
}

/** The interruptions of all runs, in the order of their seeds. */
const listInterruptions = (node) =>
  Array.from({ length: delayedVoteRequests.runs }, (_, seed) =>
    describeInterruption(recordSteps(node, seed)),
  );

/** The round trips between A and B: the vote, rejected entries, and accepted entries. */
const voteAndRepair = [
  ...['RequestVote', 'RequestVoteReply'],
  ...['AppendEntries', 'rejection'],
  ...['AppendEntries', 'AppendEntriesReply'],
];

test("with PreVote, C's requests for two terms arrive after each step", (t) => {
  const events = ['ElectionTimeout', 'PreVote', 'PreVoteReply', ...voteAndRepair];

  const interruptions = listInterruptions(chapter.node);

  const expected = events.map((event) => [event, 'PreVote RequestVote PreVote RequestVote']);
  t.deepEqual(interruptions, expected);
  t.end();
});

test("without PreVote, C's requests for two terms arrive after each step", (t) => {
  const events = ['ElectionTimeout', ...voteAndRepair];

  // This election is two steps shorter, so the last two seeds come after the repair.
  const interruptions = listInterruptions(figure2).slice(0, events.length);

  const expected = events.map((event) => [event, 'RequestVote RequestVote']);
  t.deepEqual(interruptions, expected);
  t.end();
});

longTest(
  'a follower that grants a pre-vote while its log is being repaired departs from the dissertation',
  (t) => {
    // This follower doesn't count an AppendEntries that it rejects as contact with the leader.
    const { node: faulty } = preVote.find(({ name }) => name === 'conflict-is-no-contact');
    const plans = planRuns(chapter, 1).filter(({ script }) => script === delayedVoteRequests);
    function listDepartures(node) {
      const { departures } = computeVerdict(chapter, node, 1, { plans });
      return departures.map(({ check }) => check.property.name);
    }

    t.deepEqual(listDepartures(faulty), ['A pre-vote says what a vote would be']);
    t.deepEqual(listDepartures(chapter.node), []);
    t.end();
  },
);
