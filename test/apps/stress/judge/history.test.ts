// The judge of `stress` checks that the answers to the clients of a key-value store are
// linearizable. The clients speak Maelstrom's protocol: `read`, `write`, and `cas` (compare and
// set). A Script is a hand-written run. Its `broken` names the rule that the judge found broken.

import test from 'tape';
import type { MessageBody } from '../../../../apps/stress/judge/recording.ts';
import {
  summarizeStressRun,
  computeStressVerdict,
} from '../../../../apps/stress/report/summary.ts';
import type { Mail } from './script.ts';
import { scriptWithTwoEntries, Script } from './script.ts';
import { longTest } from '../../../tiers.ts';

const read = { type: 'read' };
const write = (value: number) => ({ type: 'write', value });
const cas = (from: number, to: number) => ({ type: 'cas', from, to });
const error = (code: number) => ({ type: 'error', code });

const temporarilyUnavailable = error(11);
const keyDoesNotExist = error(20);
const preconditionFailed = error(22);

/** A client's request about key 7 reaches n1. */
const sendRequest = (run: Script, client: string, request: MessageBody) =>
  run.deliver(run.call(client, 'n1', { key: 7, ...request }));

/** n1's answer reaches the client. It is a success, unless `answer` has a type of its own. */
function sendAnswer(run: Script, { from: client, body }: Mail, answer: MessageBody = {}) {
  const success = { type: `${String(body.type)}_ok`, in_reply_to: body.msg_id };
  run.deliver(run.send('n1', client, { ...success, ...answer }));
}

/** A request that is answered at once. */
function perform(run: Script, client: string, request: MessageBody, answer?: MessageBody) {
  sendAnswer(run, sendRequest(run, client, request), answer);
}

/**
 * The clients c1, c2, and so on perform one operation each, without overlap. An operation is a
 * request and its answer, which is a plain success if it is left out. Returns the judge's
 * description of the violation, if there is one.
 */
function findViolation(...operations: [request: MessageBody, answer?: MessageBody][]) {
  const run = new Script();
  for (const [position, [request, answer]] of operations.entries()) {
    perform(run, `c${position + 1}`, request, answer);
  }
  return run.judge.finding?.says;
}

test('a stale read is reported, along with the newer write', (t) => {
  const violation = findViolation([write(1)], [write(2)], [read, { value: 1 }]);

  t.equal(
    violation,
    'c3 asked to read key 7 and was told "1" by n1, although c2 had already written 2, and no write explains why the value changed.',
  );
  t.end();
});

test('a write that got a definite error must not be read later', (t) => {
  // Maelstrom's protocol says that with these codes, the operation has not happened.
  const definiteCodes = [1, 10, 11, 12, 14, 20, 21, 22, 30];

  for (const code of definiteCodes) {
    const violation = findViolation([write(1), error(code)], [read, { value: 1 }]);

    t.match(violation ?? '', /was told that the write had failed/, `code ${code}`);
  }
  t.end();
});

test('a write that got any other error may or may not have happened', (t) => {
  // A timeout (0), a crash (13), and two codes that the protocol does not define.
  const indefiniteCodes = [0, 13, 15, 1000];

  for (const code of indefiniteCodes) {
    for (const answerToRead of [{ value: 1 }, keyDoesNotExist]) {
      const violation = findViolation([write(1), error(code)], [read, answerToRead]);

      t.equal(violation, undefined, `code ${code}`);
    }
  }
  t.end();
});

test('answers about a missing key or a failed comparison are accepted if they are true', (t) => {
  t.equal(
    findViolation([read, keyDoesNotExist], [read, { value: null }], [cas(1, 2), keyDoesNotExist]),
    undefined,
    'three ways to say that the key was never written',
  );
  t.equal(
    findViolation([write(1)], [cas(3, 4), preconditionFailed], [cas(1, 2)], [read, { value: 2 }]),
    undefined,
    'only the cas from the current value succeeds',
  );
  t.end();
});

test('a false answer about a missing key or a comparison is a violation', (t) => {
  t.ok(findViolation([write(1)], [read, keyDoesNotExist]), 'the key exists');
  t.ok(findViolation([write(1)], [cas(1, 2), preconditionFailed]), 'the cas must succeed');
  t.ok(findViolation([write(1)], [cas(1, 2)], [cas(1, 3)]), 'the second cas must fail');
  t.end();
});

test('refusing a write after another client has read its value is a violation', (t) => {
  const run = new Script();

  const pendingWrite = sendRequest(run, 'c1', write(1));
  perform(run, 'c2', read, { value: 1 });
  t.equal(run.broken, 'nothing');

  sendAnswer(run, pendingWrite, temporarilyUnavailable);
  t.equal(run.broken, 'Linearizability');
  t.end();
});

test('a write that is confirmed after its client has given up may still take effect later', (t) => {
  const run = new Script();
  const slowWrite = sendRequest(run, 'c1', write(1));
  run.see({ type: 'give-up', sent: slowWrite.line });
  sendAnswer(run, slowWrite);

  // If the late confirmation counted, the first of these reads would be stale.
  perform(run, 'c2', read, keyDoesNotExist);
  perform(run, 'c2', read, { value: 1 });

  t.equal(run.broken, 'nothing');
  t.end();
});

longTest('with 30 overlapping writes, the search gives up, and the verdict is undecided', (t) => {
  const run = new Script();
  const writes = Array.from({ length: 30 }, (_, n) => sendRequest(run, `c${n + 2}`, write(n + 1)));
  for (const request of writes) sendAnswer(run, request);

  // No order of the writes explains both reads, but there are too many orders to rule out.
  perform(run, 'c1', read, { value: 1 });
  perform(run, 'c1', read, { value: 2 });
  run.see({ type: 'end', reason: 'done' });

  t.equal(computeStressVerdict(run.judge), 'undecided');
  const [firstSection] = summarizeStressRun(run.judge, () => '');
  const [, firstText] = firstSection.lines[0];
  t.match(firstText, /^Linearizability could not be decided for 1 key/);
  t.end();
});

test('a cluster that never serves again is reported, with the nodes that have gone silent', (t) => {
  const run = new Script().elect('n1', 1, 'n2 n3');

  // The second argument is the time in ms. The faults end at 'calm', and then only n1 sends.
  run.see({ type: 'calm' }, 20);
  run.see({ type: 'send', from: 'n1', to: 'n2', body: { type: 'request_vote', term: 2 } }, 500);
  run.see({ type: 'end', reason: 'no-service' }, 10_020);

  t.equal(
    run.judge.finding?.says,
    'No write succeeded in the 10 s after the last fault, and n2 and n3 stopped answering requests, as if deadlocked.',
  );
  t.end();
});

test('a wrongly accepted heartbeat is reported only once a client gets a wrong answer', (t) => {
  const run = scriptWithTwoEntries();

  // n3 has no entries, but accepts a heartbeat with prevLogIndex 2 and leaderCommit 2. That may do
  // no harm, so the judge only remembers it.
  run.store('n1', 'n3', 1, [2, 1], [], 2);
  t.equal(run.broken, 'nothing');

  // Nobody has written this value.
  perform(run, 'c1', read, { value: 1 });
  t.equal(run.broken, 'A follower checks the previous entry');
  // "n3 accepted a heartbeat that follows entry 2 of term 1, although … Later, c1 asked to read …"
  t.match(run.judge.finding?.says ?? '', /^n3 accepted a heartbeat .*\. Later, c1 asked to read/);
  t.match(run.judge.finding?.wrong ?? '', /^No order of the clients' operations/, 'the heading');
  t.end();
});
