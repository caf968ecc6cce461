// A tally expects a reply exactly if the rules will count it.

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

/** What is on the way to A just before the last step, and A's state after it. */
function lastStepOf(chapter, script) {
  const [moment, last] = listTraceMoments(traceOf(chapter, script)).slice(-2);
  const tally = computeTallies(moment, moment.before).find(({ state }) => state.id === 'A');
  return {
    coming: [tally.of, ...findYesesInFlight(tally, moment.world)],
    state: last.world.states.A,
  };
}

test('the pre-vote of a voter that is a term behind is on the way, and then wins', (t) => {
  const { coming, state } = lastStepOf('07-prevote', (run) => {
    run.timeout('A');
    run.roundTrip('PreVote', 'A', 'B');
    run.dropAll();
    run.timeout('A');
    run.roundTrip('PreVote', 'A', 'C');
  });
  t.deepEqual([coming, state.currentTerm], [['pre-votes', 'C'], 2]);
  t.end();
});

test('a rejection is on the way to confirm a read', (t) => {
  const { coming, state } = lastStepOf('09-clients', (run) => {
    run.timeout('A');
    run.settle();
    run.crash('B');
    run.restartEmpty('B');
    run.request('A', { command: 'x?', client: 'Ann', sequence: 1, read: 'index' });
    run.roundTrip('AppendEntries', 'A', 'B');
  });
  t.deepEqual([coming, state.waitingReads], [['read', 'B'], []]);
  t.end();
});

test('a vote behind a cut link is not on the way', (t) => {
  const { coming } = lastStepOf('03-voting', (run) => {
    run.timeout('A');
    for (const voter of ['B', 'C']) run.deliver('RequestVote', 'A', voter);
    run.cut('B', 'A');
    run.deliver('RequestVoteReply', 'C', 'A');
  });
  t.deepEqual(coming, ['votes', 'C']);
  t.end();
});

const countingRules = {
  votes: 'count-vote',
  'pre-votes': 'count-pre-vote',
  copies: 'count-acknowledgment',
  read: 'note-round',
  promises: 'count-promise',
  acceptances: 'count-acceptance',
};

longTest(
  'in the runs of all chapters, each tally expects the replies that its rule counts',
  (t) => {
    const [kinds, wrong] = [new Set(), []];
    for (const { name, scenarios } of chapters) {
      for (const scenario of scenarios) {
        const { trace } = runNamed(name, scenario.name);
        for (const { step, act, node, event, fired = [] } of trace.steps) {
          const moment = listTraceMoments(trace)[step - 1];
          const tally = computeTallies(moment, moment.before).find(
            ({ state }) => state.id === node,
          );
          if (act.type !== 'deliver' || !tally || isTallyConcluded(tally)) continue;
          const { of, counted, index, round } = tally;
          const isTooOld =
            event.lastIndex < index || event.round < round || counted.has(event.from);
          const counts = !isTooOld && fired.some(({ rule }) => rule === countingRules[of]);
          const coming = findYesesInFlight(tally, {
            ...moment.world,
            inFlight: [{ message: event }],
          });
          if (counts) kinds.add(of);
          if (counts !== coming.has(event.from)) wrong.push(`${scenario.name}, step ${step}`);
        }
      }
    }
    t.deepEqual(wrong, []);
    t.deepEqual([...kinds].sort(), Object.keys(countingRules).sort());
    t.end();
  },
);
