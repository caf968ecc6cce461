// etcd's ordinary logs: who led when, what ended each leadership, and what is not known.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { detectLogFileKind } from '../../../apps/etcd-logs/kinds.ts';
import { toLineSource, describeServerLogs } from './logs.ts';

type Said = readonly [second: number, text: string];
type Format = (clock: string, text: string) => string;

const plain: Format = (clock, text) => `raft2030/05/06 ${clock} INFO: ${text}`;
const json: Format = (clock, msg) =>
  JSON.stringify({ level: 'info', ts: `2030-05-06T${clock}.000Z`, msg });

const written = (said: readonly Said[], format = plain) =>
  said.map(([second, text]) => format(`10:00:${String(second).padStart(2, '0')}`, text));

const told = (...files: (readonly Said[])[]) =>
  describeServerLogs(...files.map((said) => written(said)));

const leads: Said = [0, 'a1 became leader at term 2'];

const elected = (second: number, term: number): Said[] => [
  [second, `b2 is starting a new election at term ${term - 1}`],
  [second, `b2 became candidate at term ${term}`],
  [second, `raft.node: b2 lost leader a1 at term ${term}`],
  [second, `b2 received MsgVoteResp from b2 at term ${term}`],
  [second + 1, `b2 received MsgVoteResp rejection from d4 at term ${term}`],
  [second + 2, `b2 received MsgVoteResp from c3 at term ${term}`],
  [second + 2, `b2 became leader at term ${term}`],
];

test('every format tells the same story, even if the log begins with the loss of a leader', async (t) => {
  const formats: Record<string, Format> = {
    plain,
    json,
    capnslog: (clock, text) => `2030-05-06 ${clock}.000001 I | raft: ${text}`,
    console: (clock, text) => `2030-05-06T${clock}.000+0200\tinfo\traft/raft.go:1\t${text}`,
    journald: (clock, text) => `May  6 ${clock} host etcd[7]: ${text}`,
    colored: (clock, text) => `\u001b[32mMay  6 ${clock} host etcd[7]: \u001b[0m${text}`,
    pasted: (clock, text) => plain(clock, text).replaceAll(' ', '\u00a0'),
    docker: (clock, text) => JSON.stringify({ log: json(clock, text) }),
    epoch: (clock, msg) => JSON.stringify({ ts: Date.parse(`2030-05-06T${clock}Z`) / 1000, msg }),
  };
  for (const [name, format] of Object.entries(formats)) {
    const text = await describeServerLogs(written(elected(5, 3), format));
    t.match(
      text,
      /term 2 a1 led.*\nEnd: silent leader\. b2 timed out.*\nThere was no leader for about 2(\.0)? s/,
      name,
    );
    t.match(
      text,
      /term 3 b2 leads from .*10:00:07.*, with votes from b2 c3\nThe logs don't show this leadership ending/,
      name,
    );
  }
});

test('each end of a leadership is named by what the leader has logged', async (t) => {
  const ends: Record<string, Said[]> = {
    'lost majority': [[4, 'a1 stepped down to follower since quorum is not active']],
    shutdown: [[4, 'received signal; shutting down']],
    restart: [[4, 'newRaft a1 [peers: [], term: 2, commit: 5, applied: 0]']],
    removal: [[4, 'a1 switched to configuration voters=(178 195)']],
    'newer term': [
      [6, 'a1 [term: 2] received a MsgAppResp message with higher term from b2 [term: 3]'],
    ],
    'silent leader': [
      [20, 'a1 [term: 2] received a MsgVote message with higher term from b2 [term: 3]'],
    ],
  };
  t.match(await told(elected(5, 3), [leads, ...ends.restart]), /a1 restarted/);
  for (const [trigger, said] of Object.entries(ends))
    t.match(
      await told(elected(5, 3), [leads, ...said]),
      new RegExp(`1 loss of leadership\n1 ${trigger} \\(term 2\\)`),
      trigger,
    );
});

test('a transfer is told from a transfer at shutdown, and from one that came to nothing', async (t) => {
  const asks: Said = [5, 'a1 [term 2] starts to transfer leadership to b2'];
  const takes: Said[] = [
    [5, 'b2 [term 2] received MsgTimeoutNow from a1 and starts an election'],
    ...elected(5, 3),
  ];
  t.match(await told([leads, asks], takes), /End: transfer\. a1 handed its leadership to b2/);
  const leaving = await told(
    [leads, [5, 'received terminated signal, shutting down...'], asks],
    takes,
  );
  t.match(
    leaving,
    /End: transfer at shutdown\. a1 was shutting down, and handed its leadership to b2 at \S+ \S+\.\n/,
    'no signal is guessed',
  );
  t.match(await told([leads, asks], elected(9, 3)), /End: silent leader/);
});

test('a win that a newer term has overtaken is listed, but is no further loss', async (t) => {
  const logs: Said[][] = [
    [leads, [9, 'a1 became leader at term 5']],
    [
      ...elected(5, 3),
      [7, 'b2 [term: 3] received a MsgAppResp message with higher term from c3 [term: 4]'],
    ],
  ];
  t.match(
    await told(...logs),
    /2 losses of leadership/,
    'unless a log shows that it was overtaken',
  );
  const text = await told(...logs, [[4, 'c3 became candidate at term 4']]);
  t.match(text, /about 4 s.*\nlesson .*\nterm 3 b2 won at .* but stepped down/);
  t.match(text, /1 loss of leadership/);
});

test('a member that times out by itself ends no leadership', async (t) => {
  const alone: Said[] = [
    [3, 'c3 is starting a new election at term 2'],
    [3, 'c3 became pre-candidate at term 2'],
    [3, 'raft.node: c3 lost leader a1 at term 2'],
  ];
  const text = await told([leads], alone);
  t.match(text, /don't show whether a1 continued to lead/);
  t.doesNotMatch(text, /loss of leadership/);
  const back: Said[] = [...alone, [4, 'raft.node: c3 elected leader a1 at term 2']];
  t.match(
    await told([leads], back, elected(30, 3)),
    /b2 timed out.*\nThere was no leader for about 2 s/,
  );
});

test('a follower alone does not tell why the leader changed', async (t) => {
  const text = await told([
    [0, 'raft.node: c3 elected leader a1 at term 2'],
    [5, 'c3 [term: 2] received a MsgVote message with higher term from b2 [term: 3]'],
    [5, 'raft.node: c3 changed leader from a1 to b2 at term 3'],
  ]);
  t.match(text, /End: unknown\. b2 started an election in term 3/);
  t.match(text, /What these logs cannot show/);
});

test('terms give the order when clocks disagree', async (t) => {
  const text = await told(elected(5, 3), [[50, leads[1]]]);
  t.match(text, /term 2 a1[^]*term 3 b2/);
});

test('two leaders of one term are broken, but two clusters are refused', async (t) => {
  const other: Said = [9, 'b2 became leader at term 2'];
  t.match(await told([leads], [other]), /^Broken: Election Safety/);
  const apart = told(
    [[0, 'starting member a1 in cluster f1'], leads],
    [[0, 'starting member b2 in cluster f2'], other],
  );
  t.match(await apart.catch(String), /two clusters/);
  const anew = told([leads, [5, 'newRaft a1 [peers: [], term: 0, commit: 0]']], [other]);
  t.match(await anew.catch(String), /a1 starts over with term 0/);
});

test('the log of another system is named', async (t) => {
  const logs = {
    Consul: '[WARN] agent.server.raft: heartbeat timeout reached, starting election',
    HashiCorp: '[INFO] raft: entering leader state',
    CockroachDB:
      'I300506 10:00:00.1 7 raft/raft.go:1 [n1,s1,r7/1:/Table/3] 1 became leader at term 6',
    'no lines about elections':
      '2030-05-06 10:00:00.1 W | etcdserver: read-only range request took too long',
    'the input is empty': '',
  };
  for (const [says, line] of Object.entries(logs)) {
    const kind = await detectLogFileKind(toLineSource('log', [line]));
    t.ok('says' in kind && kind.says.includes(says), says);
  }
});

test('real logs of etcd 3.4 in JSON, with pre-votes, show a killed leader and a move-leader', async (t) => {
  const linesOf = (name: string) => readFileSync(join(__dirname, 'zap', name), 'utf8').split('\n');
  const text = await describeServerLogs(...['m1.jsonl', 'm2.jsonl', 'm3.jsonl'].map(linesOf));
  t.match(text, /2 losses of leadership\s+1\s+silent leader \(term 2\)\s+1\s+transfer \(term 3\)/);
});
