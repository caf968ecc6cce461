// In the grader's script `delayedVoteRequests`, A is elected and repairs B's log. With each seed,
// the delayed vote requests of a rival, C, arrive after a different step of that. The script must
// reach every such step. The zoo's `conflict-is-no-contact` is a voter that it catches.

import test from 'tape';
import { assignmentNamed } from '../../../../chapters/teaching/assignments.ts';
import { delayedVoteRequests } from '../../../../lib/trials/safety/delayed-vote-requests.ts';
import { createTrialRun } from '../../../../lib/trials/trial.ts';
import figure2 from '../../../plain/figure-2.ts';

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
