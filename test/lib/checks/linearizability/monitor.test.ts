// The watch says at each answer what the checker says of the history so far.

import test from 'tape';
import { randomFrom } from '../../../../lib/cluster/random.ts';
import { asPending } from '../../../../lib/checks/operation.ts';
import { randomHistory } from './random-history.ts';
import { LinearizabilityMonitor } from '../../../../lib/checks/linearizability/monitor.ts';
import { byKey, contradictionIn } from './histories.ts';
import { findLinearization } from '../../../../lib/checks/linearizability/search.ts';
import { longTest } from '../../../tiers.ts';

longTest(
  'a watch finds each contradiction at the answer at which the checker first sees one',
  (t) => {
    const wrong: number[] = [];
    let contradictions = 0;
    for (let seed = 1; seed <= 300; seed++) {
      const settings = {
        clients: 4,
        keys: 2,
        operations: 15,
        values: 2,
        unknown: 0.1,
        broken: 0.1,
      };
      const history = randomHistory(randomFrom(seed), settings);
      const at = contradictionIn(history)?.at;
      const until = (position: number) =>
        history
          .filter(({ invoked }) => invoked <= position)
          .map((operation) =>
            (operation.answered ?? 0) <= position ? operation : asPending(operation),
          );
      const holds = (position: number) =>
        byKey(until(position)).every((operations) => findLinearization(operations) !== undefined);
      if (at !== undefined) contradictions += 1;
      const isRight = at === undefined ? holds(Infinity) : !holds(at) && holds(at - 1);
      if (!isRight) wrong.push(seed);
    }
    t.deepEqual(wrong, []);
    t.ok(contradictions > 60 && contradictions < 240, `${contradictions} of 300 contradict`);
    t.end();
  },
);

test('only the first answer to an operation counts', (t) => {
  const about = { client: 'K1', sequence: 1, command: 'x?' };
  const answer = { type: 'answer', applied: true, leaderId: null, ...about } as const;
  const watch = new LinearizabilityMonitor();
  t.equal(watch.see({ step: 1, event: { type: 'ClientRequest', ...about } }), undefined);
  t.equal(watch.see({ step: 2, effects: [{ ...answer, result: null }] }), undefined);
  t.equal(watch.see({ step: 3, effects: [{ ...answer, result: '9' }] }), undefined);
  t.end();
});

test('a run may begin with data, and while a command is under way', (t) => {
  const watch = new LinearizabilityMonitor();
  const state = {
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
  } as const;
  watch.start(state);
  const read = (sequence: number, result: string) => {
    const about = { client: 'K3', sequence, command: 'x?' };
    watch.see({ step: 2 * sequence, event: { type: 'ClientRequest', ...about } });
    const answer = { type: 'answer', applied: true, leaderId: null, ...about, result } as const;
    return watch.see({ step: 2 * sequence + 1, effects: [answer] });
  };
  t.deepEqual([read(1, '1'), read(2, '2')], [undefined, undefined]);
  t.ok(read(3, '1'), 'the old value cannot come back');
  t.end();
});
