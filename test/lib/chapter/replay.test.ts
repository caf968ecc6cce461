// Tests the two ways to compare a node with a trace (a recorded run). An exact replay finds the
// first step whose state or effects differ. A replay of behavior asks only that the node violates
// no property and reaches the same outcome.

import test from 'tape';
import type { VotingState } from '../../../chapters/03-voting/voting.ts';
import { voting } from '../../../chapters/03-voting/voting.ts';
import type { Effect, NodeEvent, RaftNode } from '../../../lib/node/contract.ts';
import { compareEffects } from '../../../lib/chapter/compare-effects.ts';
import {
  findMismatchStep,
  findReplayMismatch,
  replayBehavior,
} from '../../../lib/chapter/replay.ts';
import { recordScenario, getScenarioByName } from '../../../lib/chapter/scenario.ts';
import { chapterNamed, traceOf } from '../../support.ts';

const chapter = chapterNamed('03-voting');

/** Records one of chapter 3's scripted runs with our own node, `voting`. */
const record = (name: string) => recordScenario(chapter, getScenarioByName(chapter, name)).trace;

type StepResult = { state: VotingState; effects: readonly Effect[] };

/** Our node, except that the result of each step passes through `change`. */
const votingWith = (
  change: (result: StepResult, event: NodeEvent) => StepResult,
): RaftNode<VotingState> => ({
  init: voting.init,
  step: (state, event) => change(voting.step(state, event), event),
});

test('timers may come in any order, but a message may not leave before its write', (t) => {
  const write: Effect = { type: 'persist', fields: { currentTerm: 1 } };
  const send: Effect = { type: 'send', message: { type: 'RequestVote', from: 'A', to: 'B' } };
  const timer: Effect = { type: 'restartTimer', timer: 'election' };

  // compareEffects(expected, actual) returns [only in expected, only in actual]. A message that
  // leaves too early is in both lists.
  t.deepEqual(compareEffects([timer, write, send], [write, send, timer]), [[], []]);
  t.deepEqual(compareEffects([write, send], [send, write]), [[send], [send]]);
  t.end();
});

test('a node with another initial state differs at step 0', (t) => {
  const startsInTerm1: RaftNode<VotingState> = {
    ...voting,
    init: (id, peers) => ({ ...voting.init(id, peers), currentTerm: 1 }),
  };

  t.equal(findMismatchStep(record('clean-election'), startsInTerm1), 0);
  t.end();
});

test('a node that always throws differs at step 1', (t) => {
  const throwing = votingWith(() => {
    throw new Error('I have no idea');
  });

  t.equal(findMismatchStep(record('clean-election'), throwing), 1);
  t.end();
});

test('a node that votes twice in a term differs at the step of its second vote', (t) => {
  const votesTwice = voting.without('grant-vote', 'has not voted for another candidate this term');

  // A and B time out in steps 1 and 2. Their requests reach C in steps 3 and 4.
  t.equal(findMismatchStep(record('one-vote-a-term'), votesTwice), 4);
  t.end();
});

test('a correct node that differs from a trace still passes a replay of behavior', (t) => {
  // Our node refuses a candidate of an older term. It is also correct not to reply at all.
  const silent = votingWith(({ state, effects }, event) => {
    const isStaleRequest =
      event.type === 'RequestVote' && 'term' in event && Number(event.term) < state.currentTerm;
    return { state, effects: isStaleRequest ? [] : effects };
  });
  const lateVote = record('late-vote');
  const staleCandidate = record('stale-candidate');

  const mismatchStep = findMismatchStep(staleCandidate, silent);
  const { violation, unreached } = replayBehavior(lateVote, silent, chapter.properties);
  const { skipped } = replayBehavior(staleCandidate, silent, chapter.properties);

  t.ok(mismatchStep, 'an exact replay notices the missing refusal');
  t.deepEqual([violation, unreached], [undefined, []], 'no violation, and the outcome is reached');
  t.equal(skipped.length, 1, 'the delivery of the missing refusal is skipped');
  t.end();
});

test('if a field of a recorded step is falsified, an exact replay names that field', async (t) => {
  const { header, steps } = traceOf('03-voting', (run) => {
    run.timeout('A');
    run.duplicate('RequestVote', 'A', 'B');
    run.deliver('RequestVote', 'A', 'B');
  });
  // The positions of the last two steps in `steps`.
  const duplication = 1;
  const delivery = 2;
  const mismatchedField = (index, falsified) => {
    const editedSteps = steps.with(index, { ...steps[index], ...falsified });
    return findReplayMismatch({ header, steps: editedSteps }, voting)?.field;
  };

  t.equal(mismatchedField(delivery, { time: 999 }), undefined, 'the time is not compared');
  t.equal(mismatchedField(delivery, { node: 'C' }), 'node');
  // `message` and `copy` are numbers that identify messages, and `others` has other nodes' changes.
  t.equal(mismatchedField(delivery, { message: 2 }), 'message');
  t.equal(mismatchedField(duplication, { copy: 9 }), 'copy');
  t.equal(mismatchedField(delivery, { others: { C: { role: 'leader' } } }), 'others');
});
