// What ordinary logs show about trouble: warnings, elections in vain, and lines that only look like trouble.
// `recorded/` has runs of etcd 3.4.23 with `--logger zap --pre-vote`, without the lines about other things. `cases/` is made up.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { listFilesRecursively } from '../../../apps/website/markdown/files.ts';
import { detectLogFileKind } from '../../../apps/etcd-logs/kinds.ts';
import { toLineSource, describeServerLogs } from './logs.ts';

const linesOf = (...path: string[]) =>
  readFileSync(join(__dirname, ...path), 'utf8')
    .trimEnd()
    .split('\n');

const caseOf = (name: string) => linesOf('cases', `${name}.txt`);

const recorded = (run: string) =>
  listFilesRecursively(join(__dirname, 'recorded', run)).map((file) =>
    linesOf('recorded', run, file),
  );

const at = (second: number, msg: string, fields = {}) =>
  JSON.stringify({
    level: 'info',
    ts: new Date(Date.UTC(2030, 0, 5, 10, 0, second)),
    msg,
    ...fields,
  });

const leads = at(0, 'a1 became leader at term 2');

const takesOver = [
  at(100, 'b2 is starting a new election at term 2'),
  at(101, 'b2 became leader at term 3'),
];

test('a killed leader is silent, and the others lose their connections to it', async (t) => {
  const text = await describeServerLogs(...recorded('crash'));
  t.match(text, /1 loss of leadership\n1 silent leader/);
  t.match(text, /"lost TCP.*remote-peer-id: 74c63977ec220921, error: unexpected EOF/);
  t.doesNotMatch(text, /disk|majority|remov|[Uu]nsuccessful|broken link/);
});

test('a slow sync is quoted, although it is logged after the election', async (t) => {
  const text = await describeServerLogs(...recorded('slow'));
  t.match(text, /term 2 d1bba65456e4a08d leads.*\nEnd: silent leader/);
  t.match(
    text,
    /"slow fdatasync" \(took: 3\.0\d+s\), logged by d1bba65456e4a08d.*\nlesson slow disk/,
  );
  t.doesNotMatch(text, /lost TCP|majority|remov|[Uu]nsuccessful/);
  const restart = /restarted/;
  t.doesNotMatch(text, restart);
  const starts = at(50, 'newRaft a1 [peers: [], term: 2, commit: 9]');
  t.match(await describeServerLogs([leads, starts], takesOver), restart);
});

test('with two of three members killed, the third finds no majority until one is back', async (t) => {
  const text = await describeServerLogs(...recorded('majority'));
  t.match(text, /End: lost majority.*\nThere was no leader for about 11\.2 s/);
  t.match(
    text,
    /6 unsuccessful elections.*did not hear from a majority of the 3 voters.*It won term 3/,
  );
  t.doesNotMatch(text, /disk|remov|broken link/);
});

test('a new member that gets a snapshot is no trouble', async (t) => {
  const text = await describeServerLogs(...recorded('snapshot'));
  t.match(text, /4cf1c5c2b80dfef3 in m3/);
  t.match(text, /term 2 .*\nThe logs don't show this leadership ending\.\nWhat these logs cannot/);
});

test('only "removed member" is a removal', async (t) => {
  t.match(
    await describeServerLogs(caseOf('snapshot-called-removal')),
    /silent leader.*\nThere was no leader for about 1\.0 s/,
  );
  const told = (msg: string) =>
    describeServerLogs([leads, at(99, msg, { 'removed-remote-peer-id': 'a1' })], takesOver);
  t.match(await told('removed member'), /End: removal/);
  t.match(await told('skipped removing already removed member'), /End: silent leader/);
});

test('the temporary etcd of k3s is left out, but a cluster that an operator forces is not', async (t) => {
  const lines = caseOf('k3s-restart-called-broken');
  const text = await describeServerLogs(lines);
  t.doesNotMatch(text, /Broken|term 6 aaa1/);
  t.match(text, /Left out: a temporary etcd\n.*\nlines 3 to 7 of m0/);
  const forced = lines.slice(2, -1);
  const announced = 'Jan 05 10:02:00 host-a k3s[33]: msg="Starting temporary etcd to reconcile"';
  t.doesNotMatch(
    await describeServerLogs([...lines.slice(0, 2), announced, ...forced]),
    /Broken/,
    'cut off',
  );
  t.match(await describeServerLogs(lines.slice(0, -1)), /^Broken/, 'no sign of k3s');
  t.match(
    await describeServerLogs([...lines, ...forced]),
    /^Broken/,
    'forced after the temporary one',
  );
  const later = 'Jan 05 10:03:00 host-a k3s[33]: aaa1 became leader at term 7';
  t.match(await describeServerLogs([...lines, later]), /term 7 aaa1 leads/);
});

test("a member's journal is not taken for a client's", async (t) => {
  const lines = caseOf('k3s-member-called-client');
  const kind = async (some: string[]) => (await detectLogFileKind(toLineSource('log', some))).is;
  t.equal(await kind(lines), 'ordinary');
  t.match(
    await describeServerLogs(lines),
    /name no leader\.\n.*\n"prober detected unhealthy status"/,
  );
  t.equal(await kind([lines[0], lines[3]]), 'quiet');
  t.equal(await kind([lines[0], 'error: etcdserver: request timed out']), 'other');
});

test('pre-votes in vain are listed, and end no leadership', async (t) => {
  const text = await describeServerLogs(caseOf('pre-vote-outages-invisible'));
  t.equal(
    text.match(/bbb2 started an unsuccessful election.*aaa1 again.*about 20\.0 s/g)?.length,
    4,
  );
  t.match(text, /lesson broken link/);
  t.doesNotMatch(text, /majority|loss of leadership/);
});

test('a missing majority is reported only as far as the lines show it', async (t) => {
  const election = (second: number, ...answers: string[]) =>
    [
      'b2 is starting a new election at term 2',
      'b2 received MsgPreVoteResp from b2 at term 2',
      'b2 [logterm: 2, index: 9] sent MsgPreVote request to a1 at term 2',
      'b2 [logterm: 2, index: 9] sent MsgPreVote request to c3 at term 2',
      ...answers,
    ].map((msg) => at(second, msg));
  const alone = [...election(5), ...election(7), ...election(9)];
  const text = await describeServerLogs([leads], alone);
  t.match(
    text,
    /2 unsuccessful elections.*did not hear from a majority of the 3 voters.*doesn't show how the next election/,
  );
  t.doesNotMatch(text, /There was no leader/);
  t.doesNotMatch(
    await describeServerLogs([leads], election(5)),
    /[Uu]nsuccessful|majority/,
    'the log just ends',
  );
  const filtered = alone.filter((line) => !line.includes('received'));
  t.doesNotMatch(await describeServerLogs(filtered), /majority/, 'the answers were filtered out');
  const refused = election(5, 'b2 received MsgPreVoteResp rejection from c3 at term 2');
  t.doesNotMatch(
    await describeServerLogs([...refused, ...election(7)]),
    /majority/,
    'a refusal is an answer',
  );
});

test('warnings are quoted without blame, and only near a change of leader', async (t) => {
  t.match(
    await describeServerLogs(caseOf('slow-disk-ignored')),
    /may or may not be the cause:\n"slow fdatasync" \(took: 3\.1s\).*\n"leader failed to send out heartbeat.*\nlesson slow disk/,
  );
  const told = (second: number, took: string) =>
    describeServerLogs([leads, at(second, 'slow fdatasync', { took })], takesOver);
  t.doesNotMatch(await told(50, '3s'), /fdatasync/);
  t.doesNotMatch(await told(170, '3s'), /fdatasync/);
  t.match(await told(170, '1m12.5s'), /fdatasync/, 'it began before the change');
});

test('panics and the warnings of older versions are quoted', async (t) => {
  const plain = (text: string) => `2030-01-05 10:01:39.000000 W | ${text}`;
  const quotes = {
    '"panic: runtime error: oops"': 'panic: runtime error: oops',
    '"failed to commit"': at(99, 'failed to commit', { level: 'panic' }),
    '"failed to save"': '2030-01-05T10:01:39.000Z\tpanic\twal/wal.go:1\tfailed to save\t{}',
    'lesson lost disk': at(
      99,
      'tocommit(9) is out of range [lastIndex(0)]. Was the raft log lost?',
    ),
    '"sync duration of 2.5s': plain('wal: sync duration of 2.5s, expected less than 1s'),
    '"peer c3 became inactive"': plain('rafthttp: peer c3 became inactive'),
  };
  for (const [quote, line] of Object.entries(quotes))
    t.ok((await describeServerLogs([leads, line], takesOver)).includes(quote), quote);
  const recovered = plain('runtime.go:79] Observed a panic: oops');
  t.doesNotMatch(await describeServerLogs([leads, recovered], takesOver), /panic/);
});
