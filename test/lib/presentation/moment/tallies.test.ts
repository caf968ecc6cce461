// A tally is a node's count toward a majority, such as "2 of 3 votes". `findYesesInFlight()` finds
// the nodes whose replies are on the way to it. It must expect a reply exactly if the node's rules
// will count that reply.

import test from 'tape';
import { chapters } from '../../../../chapters/chapters.ts';
import { listTraceMoments } from '../../../../lib/presentation/moment/moment.ts';
import {
  findYesesInFlight,
  isTallyConcluded,
  computeTallies,
} from '../../../../lib/presentation/moment/tallies.ts';
import { runNamed, traceOf } from '../../../support.ts';
import { longTest } from '../../../tiers.ts';

const findTally = (moment, node) =>
  computeTallies(moment, moment.before).find(({ state }) => state.id === node);

/**
 * Plays a script whose last step delivers a reply to A. `expects` describes A's tally before that
 * step, as [what it counts, ...the nodes whose replies it expects]. `stateAfter` is A's last state.
 */
function playUpToReply(chapter, script) {
  const [before, after] = listTraceMoments(traceOf(chapter, script)).slice(-2);
  const tally = findTally(before, 'A');
  return {
    expects: [tally.of, ...findYesesInFlight(tally, before.world)],
    stateAfter: after.world.states.A,
  };
}

test('a tally expects the pre-vote of a voter that is a term behind', (t) => {
  const { expects, stateAfter } = playUpToReply('07-prevote', (run) => {
    // A moves to term 1, but C never hears of it.
    run.timeout('A');
    run.roundTrip('PreVote', 'A', 'B');
    run.dropAll();

    run.timeout('A');
    run.roundTrip('PreVote', 'A', 'C');
  });

  t.deepEqual(
    [expects, stateAfter.currentTerm],
    [['pre-votes', 'C'], 2],
    "C's pre-vote is expected, and it lets A start term 2",
  );
  t.end();
});

test('the tally of a read expects a rejection, which also confirms the leader', (t) => {
  const { expects, stateAfter } = playUpToReply('09-clients', (run) => {
    run.timeout('A');
    run.settle();
    // B loses its log, so it will reject A's next AppendEntries.
    run.crash('B');
    run.restartEmpty('B');

    run.request('A', { command: 'x?', client: 'Ann', sequence: 1, read: 'index' });
    run.roundTrip('AppendEntries', 'A', 'B');
  });

  t.deepEqual(
    [expects, stateAfter.waitingReads],
    [['read', 'B'], []],
    "B's reply is expected, and after it no read waits",
  );
  t.end();
});

test('a tally does not expect a vote whose link is cut', (t) => {
  const { expects } = playUpToReply('03-voting', (run) => {
    run.timeout('A');
    for (const voter of ['B', 'C']) run.deliver('RequestVote', 'A', voter);
    run.cut('B', 'A');
    run.deliver('RequestVoteReply', 'C', 'A');
  });

  t.deepEqual(expects, ['votes', 'C']);
  t.end();
});

/** For each kind of tally, the rule that fires when a node counts a reply. */
const countingRules = {
  votes: 'count-vote',
  'pre-votes': 'count-pre-vote',
  copies: 'count-acknowledgment',
  read: 'note-round',
  promises: 'count-promise',
  acceptances: 'count-acceptance',
};

/** Whether the message that this step delivered added its sender to the tally. */
function addsToTally({ event, fired = [] }, { of, counted, index, round }) {
  // The rule may also fire for a reply about an earlier entry or round, or for a repeated one.
  const isTooOld = event.lastIndex < index || event.round < round || counted.has(event.from);
  return !isTooOld && fired.some(({ rule }) => rule === countingRules[of]);
}

longTest("in all chapters' runs, a tally expects exactly the replies that then count", (t) => {
  const kindsCounted = new Set();
  const mismatches = [];

  for (const { name, scenarios } of chapters) {
    for (const scenario of scenarios) {
      const { trace } = runNamed(name, scenario.name);
      for (const record of trace.steps) {
        const { step, act, node, event } = record;
        const before = listTraceMoments(trace)[step - 1];
        const tally = findTally(before, node);
        if (act.type !== 'deliver' || !tally || isTallyConcluded(tally)) continue;

        const withOnlyThisMessage = { ...before.world, inFlight: [{ message: event }] };
        const isExpected = findYesesInFlight(tally, withOnlyThisMessage).has(event.from);
        const isCounted = addsToTally(record, tally);

        if (isCounted) kindsCounted.add(tally.of);
        if (isCounted !== isExpected) mismatches.push(`${scenario.name}, step ${step}`);
      }
    }
  }

  t.deepEqual(mismatches, []);
  t.deepEqual([...kindsCounted].sort(), Object.keys(countingRules).sort(), 'every kind occurs');
  t.end();
});
