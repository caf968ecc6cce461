// `LinearizabilityMonitor` follows a run step by step. Its method `see` returns a contradiction at
// the first answer that makes the history (the clients' operations so far) not linearizable.

import test from 'tape';
import { randomFrom } from '../../../../lib/cluster/random.ts';
import { asPending } from '../../../../lib/checks/operation.ts';
import { randomHistory } from './random-history.ts';
import { LinearizabilityMonitor } from '../../../../lib/checks/linearizability/monitor.ts';
import { byKey, contradictionIn } from './histories.ts';
import { findLinearization } from '../../../../lib/checks/linearizability/search.ts';
import { longTest } from '../../../tiers.ts';

/** Whether the history up to this time is linearizable, by a search from scratch on each key. */
function isLinearizableUntil(history, time: number): boolean {
  const historySoFar = history
    .filter(({ invoked }) => invoked <= time)
    .map((operation) => ((operation.answered ?? 0) <= time ? operation : asPending(operation)));
  return byKey(historySoFar).every((operations) => findLinearization(operations) !== undefined);
}

longTest('in random histories, the monitor objects exactly when a full search first fails', (t) => {
  // `unknown` is the chance that no answer comes, and `broken` that the store makes a mistake.
  const settings = { clients: 4, keys: 2, operations: 15, values: 2, unknown: 0.1, broken: 0.1 };
  const wrongSeeds: number[] = [];
  let contradictions = 0;

  for (let seed = 1; seed <= 300; seed++) {
    const history = randomHistory(randomFrom(seed), settings);
    // `contradictionIn` feeds the history to a monitor.
    const reportedAt = contradictionIn(history)?.at;

    if (reportedAt === undefined) {
      if (!isLinearizableUntil(history, Infinity)) wrongSeeds.push(seed);
    } else {
      contradictions += 1;
      const isFirstFailure =
        !isLinearizableUntil(history, reportedAt) && isLinearizableUntil(history, reportedAt - 1);
      if (!isFirstFailure) wrongSeeds.push(seed);
    }
  }

  t.deepEqual(wrongSeeds, []);
  // Each outcome must occur in more than a fifth of the histories.
  t.ok(contradictions > 60 && contradictions < 240, `${contradictions} of 300 contradict`);
  t.end();
});

const requestFor = (operation) => ({ type: 'ClientRequest', ...operation });
const answerTo = (operation, result) => ({
  type: 'answer',
  applied: true,
  leaderId: null,
  ...operation,
  result,
});

test('only the first answer to an operation counts', (t) => {
  const monitor = new LinearizabilityMonitor();
  const read = { client: 'K1', sequence: 1, command: 'x?' };

  const afterRequest = monitor.see({ step: 1, event: requestFor(read) });
  const afterAnswer = monitor.see({ step: 2, effects: [answerTo(read, null)] });
  // Nobody wrote 9, so this would be a contradiction if it counted.
  const afterSecondAnswer = monitor.see({ step: 3, effects: [answerTo(read, '9')] });

  t.equal(afterRequest, undefined);
  t.equal(afterAnswer, undefined);
  t.equal(afterSecondAnswer, undefined);
  t.end();
});

test('if a run begins with x=1 applied and x=2 in the log, reads may see 1, then 2, but not 1 again', (t) => {
  const monitor = new LinearizabilityMonitor();
  monitor.start({
    id: 'A',
    peers: [],
    role: 'leader',
    lastApplied: 1,
    log: [
      { term: 1, command: 'x=1', client: 'K1', sequence: 1 },
      { term: 1, command: 'x=2', client: 'K2', sequence: 1 },
    ],
    machine: { x: '1' },
    sessions: { K1: { sequence: 1, result: '1' } },
  });
  // Shows the monitor a read of x and its answer, in two steps. Returns the contradiction, if any.
  const showRead = ({ sequence, result }) => {
    const read = { client: 'K3', sequence, command: 'x?' };
    monitor.see({ step: 2 * sequence, event: requestFor(read) });
    return monitor.see({ step: 2 * sequence + 1, effects: [answerTo(read, result)] });
  };

  const afterOldValue = showRead({ sequence: 1, result: '1' });
  const afterNewValue = showRead({ sequence: 2, result: '2' });
  const afterOldValueAgain = showRead({ sequence: 3, result: '1' });

  t.deepEqual([afterOldValue, afterNewValue], [undefined, undefined]);
  t.ok(afterOldValueAgain, 'the old value cannot come back');
  t.end();
});
