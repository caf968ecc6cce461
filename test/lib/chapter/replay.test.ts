// How a node is compared with a recorded run.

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
import { chapterNamed, traceOf as traceOfScript } from '../../support.ts';

const chapter = chapterNamed('03-voting');
const { properties } = chapter;
const traceOf = (name: string) => recordScenario(chapter, getScenarioByName(chapter, name)).trace;

/** The same node with another last word on each step. */
const changed = (
  change: (
    result: { state: VotingState; effects: readonly Effect[] },
    event: NodeEvent,
  ) => { state: VotingState; effects: readonly Effect[] },
): RaftNode<VotingState> => ({
  init: voting.init,
  step: (state, event) => change(voting.step(state, event), event),
});

test('timers may come in any order, but a message may not leave before its write', (t) => {
  const write: Effect = { type: 'persist', fields: { currentTerm: 1 } };
  const send: Effect = { type: 'send', message: { type: 'RequestVote', from: 'A', to: 'B' } };
  const timer: Effect = { type: 'restartTimer', timer: 'election' };
  t.deepEqual(compareEffects([timer, write, send], [write, send, timer]), [[], []]);
  t.deepEqual(compareEffects([write, send], [send, write]), [[send], [send]]);
  t.end();
});

test('a node differs if it starts, acts or changes differently, or throws', (t) => {
  const early: RaftNode<VotingState> = {
    ...voting,
    init: (id, peers) => ({ ...voting.init(id, peers), currentTerm: 1 }),
  };
  t.equal(findMismatchStep(traceOf('clean-election'), early), 0);
  const broken = changed(() => {
    throw new Error('I have no idea');
  });
  t.equal(findMismatchStep(traceOf('clean-election'), broken), 1);
  const generous = voting.without('grant-vote', 'has not voted for another candidate this term');
  t.equal(findMismatchStep(traceOf('one-vote-a-term'), generous), 4);
  t.end();
});

test('a correct variant that differs from the record can still behave well', (t) => {
  // Also correct: a candidate of an older term is not answered at all.
  const silent = changed(({ state, effects }, event) => ({
    state,
    effects:
      event.type === 'RequestVote' && 'term' in event && Number(event.term) < state.currentTerm
        ? []
        : effects,
  }));
  const trace = traceOf('late-vote');
  const stale = traceOf('stale-candidate');
  t.ok(findMismatchStep(stale, silent), 'it does not answer');
  const { violation, unreached } = replayBehavior(trace, silent, properties);
  t.deepEqual([violation, unreached], [undefined, []]);
  t.equal(
    replayBehavior(stale, silent, properties).skipped.length,
    1,
    'an act that finds no message is skipped',
  );
  t.end();
});

test('a trace that names another node, message, copy, or state does not replay', async (t) => {
  const { header, steps } = traceOfScript('03-voting', (run) => {
    run.timeout('A');
    run.duplicate('RequestVote', 'A', 'B');
    run.deliver('RequestVote', 'A', 'B');
  });
  const mismatchAfter = (at, change) =>
    findReplayMismatch({ header, steps: steps.with(at, { ...steps[at], ...change }) }, voting)
      ?.field;
  t.equal(mismatchAfter(2, { time: 999 }), undefined);
  t.equal(mismatchAfter(2, { node: 'C' }), 'node');
  t.equal(mismatchAfter(2, { message: 2 }), 'message');
  t.equal(mismatchAfter(1, { copy: 9 }), 'copy');
  t.equal(mismatchAfter(2, { others: { C: { role: 'leader' } } }), 'others');
});
