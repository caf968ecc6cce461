// What clients are told is judged as Maelstrom's protocol defines it, and within a budget.

import test from 'tape';
import type { MessageBody } from '../../../../apps/stress/judge/recording.ts';
import {
  summarizeStressRun,
  computeStressVerdict,
} from '../../../../apps/stress/report/summary.ts';
import type { Mail } from './script.ts';
import { scriptWithTwoEntries, Script } from './script.ts';
import { longTest } from '../../../tiers.ts';

const ask = (run: Script, client: string, body: MessageBody) =>
  run.deliver(run.call(client, 'n1', { key: 7, ...body }));

const tell = (run: Script, { from, body }: Mail, answer: MessageBody) =>
  run.deliver(
    run.send('n1', from, { type: `${String(body.type)}_ok`, in_reply_to: body.msg_id, ...answer }),
  );

/** Operations one after the other, each by a client of its own. */
function judged(...operations: [request: MessageBody, answer?: MessageBody][]) {
  const run = new Script();
  operations.forEach(([request, answer = {}], at) =>
    tell(run, ask(run, `c${at + 1}`, request), answer),
  );
  return run.judge.finding?.says;
}

const read = { type: 'read' };
const write = (value: number) => ({ type: 'write', value });
const cas = (from: number, to: number) => ({ type: 'cas', from, to });
const error = (code: number) => ({ type: 'error', code });

test('a stale read is explained by the newer value', (t) => {
  t.equal(
    judged([write(1)], [write(2)], [read, { value: 1 }]),
    'c3 asked to read key 7 and was told "1" by n1, although c2 had already written 2, and no write explains why the value changed.',
  );
  t.end();
});

test('after a definite error a write has not happened, and after any other it may have', (t) => {
  for (const code of [1, 10, 11, 12, 14, 20, 21, 22, 30])
    t.match(
      judged([write(1), error(code)], [read, { value: 1 }]) ?? '',
      /was told that the write had failed/,
      `${code}`,
    );
  for (const code of [0, 13, 15, 1000])
    for (const seen of [{ value: 1 }, error(20)])
      t.equal(judged([write(1), error(code)], [read, seen]), undefined, `${code}`);
  t.end();
});

test('a missing key and a failed comparison are results', (t) => {
  t.equal(judged([read, error(20)], [read, { value: null }], [cas(1, 2), error(20)]), undefined);
  t.equal(judged([write(1)], [cas(3, 4), error(22)], [cas(1, 2)], [read, { value: 2 }]), undefined);
  t.ok(judged([write(1)], [read, error(20)]));
  t.ok(judged([write(1)], [cas(1, 2), error(22)]));
  t.ok(judged([write(1)], [cas(1, 2)], [cas(1, 3)]));
  t.end();
});

test('a write that is refused after it has been read is noticed', (t) => {
  const run = new Script();
  const refused = ask(run, 'c1', write(1));
  tell(run, ask(run, 'c2', read), { value: 1 });
  t.equal(run.broken, 'nothing');
  tell(run, refused, error(11));
  t.equal(run.broken, 'Linearizability');
  t.end();
});

test('an answer after the client has given up leaves the outcome unknown', (t) => {
  const run = new Script();
  const slow = ask(run, 'c1', write(1));
  run.see({ type: 'give-up', sent: slow.line });
  tell(run, slow, {});
  tell(run, ask(run, 'c2', read), error(20));
  tell(run, ask(run, 'c2', read), { value: 1 });
  t.equal(run.broken, 'nothing');
  t.end();
});

longTest('with too many operations at once, the answer is undecided', (t) => {
  const run = new Script();
  const writes = Array.from({ length: 30 }, (_, at) => ask(run, `c${at + 2}`, write(at + 1)));
  for (const request of writes) tell(run, request, {});
  for (const value of [1, 2]) tell(run, ask(run, 'c1', read), { value });
  run.see({ type: 'end', reason: 'done' });
  t.equal(computeStressVerdict(run.judge), 'undecided');
  t.match(
    summarizeStressRun(run.judge, () => '')[0]?.lines[0]?.[1] ?? '',
    /^Linearizability could not be decided for 1 key/,
  );
  t.end();
});

test('a cluster that never serves again is reported, with the nodes that hang', (t) => {
  const run = new Script().elect('n1', 1, 'n2 n3');
  run.see({ type: 'calm' }, 20);
  run.see({ type: 'send', from: 'n1', to: 'n2', body: { type: 'request_vote', term: 2 } }, 500);
  run.see({ type: 'end', reason: 'no-service' }, 10_020);
  t.equal(
    run.judge.finding?.says,
    'No write succeeded in the 10 s after the last fault, and n2 and n3 stopped answering requests, as if deadlocked.',
  );
  t.end();
});

test('after a wrong answer, a heartbeat that was accepted without its previous entry is named as the cause', (t) => {
  const run = scriptWithTwoEntries();
  run.store('n1', 'n3', 1, [2, 1], [], 2);
  t.equal(run.broken, 'nothing');
  tell(run, ask(run, 'c1', read), { value: 1 });
  t.equal(run.broken, 'A follower checks the previous entry');
  t.match(run.judge.finding?.says ?? '', /^n3 accepted a heartbeat .*\. Later, c1 asked to read/);
  t.match(run.judge.finding?.wrong ?? '', /^No order of the clients' operations/, 'the heading');
  t.end();
});
