// The sentences that sum up several steps.

import test from 'tape';
import { momentsOf } from '../../../../lib/story/moment/moment.ts';
import { sayChangesIn } from '../../../../lib/story/narrator/summary.ts';
import { runNamed, traceOf } from '../../../support.ts';

test('what a node did before it took its role is told before that', (t) => {
  const { trace } = runNamed('09-clients', 'no-lease-yet');
  t.match(
    sayChangesIn(momentsOf(trace).slice(0, 29)),
    /^B appends entries 1 and 2, and learns that the no-op of term 1 is committed\..* A goes down\..* B becomes leader in term 2 and appends the no-op\.$/,
  );
  t.end();
});

test('a node that comes back is also said to have gone down', (t) => {
  const { trace } = runNamed('10-snapshots', 'crash-before-snapshot');
  t.equal(sayChangesIn(momentsOf(trace).slice(14, 17)), 'B goes down and comes back.');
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
