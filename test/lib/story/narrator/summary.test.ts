// The sentences that sum up several steps.

import test from 'tape';
import { momentsOf } from '../../../../lib/story/moment/moment.ts';
import { sayChangesIn } from '../../../../lib/story/narrator/summary.ts';
import { runNamed, traceOf } from '../../../support.ts';

test('the no-op of an earlier term names its term', (t) => {
  const { trace } = runNamed('09-clients', 'no-lease-yet');
  t.match(
    sayChangesIn(momentsOf(trace).slice(0, 29)),
    /B becomes leader in term 2, appends entries 1 to 3, and commits the no-op of term 1\./,
  );
  t.end();
});

test('a leader that is elected after a later term has begun is said to be late', (t) => {
  const { trace } = runNamed('12-paxos', 'duel');
  t.match(
    sayChangesIn(momentsOf(trace).slice(10, 16)),
    /term 4\. Only then, B becomes leader in term 2/,
  );
  t.end();
});

test('a leader comes before the candidate of a later term, even if it appends afterward', (t) => {
  const script = (run) => {
    run.timeout('A');
    run.settle();
    run.timeout('B');
    run.request('A', 'x=1');
  };
  t.equal(
    sayChangesIn(momentsOf(traceOf('04-replication', script, ['A', 'B']))),
    'A becomes leader in term 1 and appends x=1. B becomes a candidate in term 2.',
  );
  t.end();
});
