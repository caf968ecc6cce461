// What ordinary logs show about lost elections, about leaders that have moved on, and about a forced cluster.

import test from 'tape';
import { describeServerLogs } from './logs.ts';

const at = (second: number, ...texts: string[]) =>
  texts.map((text) => `raft2030/05/06 10:00:${String(second).padStart(2, '0')} INFO: ${text}`);

/** b2, whose log ends with term 3 at index 20, refuses a1. */
const refuses = (does: string, term: number, index: number, vote = '0', end = '') =>
  `b2 [logterm: 3, index: 20, vote: ${vote}] ${does} from a1 [logterm: ${term}, index: ${index}] at term 5${end}`;

test("a refusal gets only the reason that the voter's line shows", async (t) => {
  const lease = ': lease is not expired (remaining ticks: 4)';
  const reasons = [
    [refuses('rejected MsgVote', 3, 19), /a1 was less up-to-date.*term 3 at index 19.*index 20/],
    [refuses('rejected vote', 2, 99), /a1 was less up-to-date/],
    [refuses('rejected MsgVote', 4, 1, 'c3'), /b2 had already voted for c3 in that term/],
    [refuses('rejected MsgVote', 3, 20, 'b2'), /b2 had already voted for itself/],
    [refuses('rejected MsgVote', 3, 20), /b2 rejected a1's request for a vote at \S+ \S+\d\.\n/],
    [refuses('rejected MsgPreVote', 3, 20, 'c3'), /pre-vote.*b2 was already in term 5/],
    [refuses('ignored MsgVote', 2, 1, '0', lease), /b2 ignored.*recently heard from one/],
    [refuses('ignored MsgVote', 2, 1, '0', ': learner can not vote'), /b2 ignored.*:01\.\n/],
  ] as const;
  for (const [line, says] of reasons) {
    const text = await describeServerLogs(at(1, line));
    t.match(text, says, line);
    t.match(text, /b2 in m0\na1, only mentioned/);
  }
});

test('a rejection that both sides log is told once, and repeats are counted', async (t) => {
  const heard = ['b2', 'c3'].map((id) => `a1 received MsgVoteResp rejection from ${id} at term 5`);
  const rejects = refuses('rejected MsgVote', 3, 19);
  const text = await describeServerLogs(at(1, rejects, rejects, rejects), at(1, ...heard));
  t.equal(text.match(/b2 rejected/g)?.length, 1);
  t.match(text, /2 more times/);
  t.match(text, /c3 rejected a1's .*Only the log of c3 can show why/);
});

test('the last election of a log is lost if the candidate gives it up', async (t) => {
  const lines = [3, 4].flatMap((term) =>
    at(
      term,
      `a1 is starting a new election at term ${term - 1}`,
      `a1 received MsgVoteResp rejection from b2 at term ${term}`,
      `a1 received MsgVoteResp rejection from c3 at term ${term}`,
      `a1 became follower at term ${term}`,
    ),
  );
  t.match(
    await describeServerLogs(lines),
    /2 unsuccessful elections.*gave up on the last election.*rejected by b2 c3\./,
  );
  t.match(
    await describeServerLogs(lines.slice(0, -2)),
    /an unsuccessful election.*by b2, and its log shows nothing further/,
  );
});

test('a leadership has ended if its leader is seen in a later term', async (t) => {
  const told = (text: string) =>
    describeServerLogs([...at(0, 'a1 became leader at term 4'), ...at(9, text)]);
  const ended = /End: unknown.*By \S+ 10:00:09, a1 was in term 9\./;
  t.match(await told('a1 is starting a new election at term 9'), ended);
  t.match(
    await told('b2 [term: 8] received a MsgVote message with higher term from a1 [term: 9]'),
    ended,
  );
  t.match(await told('a1 became follower at term 4'), /a1 no longer led/);
  t.match(
    await told('b2 became candidate at term 9'),
    /don't show this leadership ending, but b2 was in term 9/,
  );
});

test('two leaders of a term are explained by a forced restart before it', async (t) => {
  const told = (forced: string, term: number) =>
    describeServerLogs(
      at(5, forced, `newRaft a1 [peers: [], term: ${term}, commit: 9]`),
      at(6, 'a1 became leader at term 3'),
      at(7, 'b2 became leader at term 3'),
    );
  const lines = [
    'forcing restart of member a1 in cluster f1 at commit index 9',
    '{"msg":"forcing restart member","cluster-id":"f1","local-member-id":"a1"}',
    'forcing restart member',
  ];
  const gap = /there was no leader|no leader is known/i;
  const stepsDown = at(
    5,
    'a1 became leader at term 3',
    'a1 stepped down to follower since quorum is not active',
  );
  for (const next of ['b2 became leader at term 4', 'raft.node: c3 elected leader b2 at term 4'])
    t.match(await describeServerLogs(stepsDown, at(9, next)), gap, 'a successor comes after a gap');
  for (const line of lines) {
    const text = await told(line, 2);
    t.match(text, /^Broken[^]*line 1 a1 was forced to start a new cluster/, line);
    t.doesNotMatch(text, gap, 'the second leader is no successor');
    t.doesNotMatch(await told(line, 3), /forced/, 'the term is older than the new cluster');
  }
});

test('of two leaders of a term, the earlier one ends the time in which nobody led', async (t) => {
  const text = await describeServerLogs([
    ...at(0, 'a1 became leader at term 2'),
    ...at(1, 'received signal; shutting down'),
    ...at(50, 'a1 became leader at term 3'),
    ...at(4, 'b2 became leader at term 3'),
  ]);
  t.match(text, /There was no leader for about 3 s/);
});

test('each warning is quoted under the nearest change only', async (t) => {
  const lines = [1, 2, 3].flatMap((term) => [
    ...at(term * 10, `a1 became leader at term ${term}`),
    ...at(term * 10 + 4, 'a1 stepped down to follower since quorum is not active'),
  ]);
  const text = await describeServerLogs([
    ...lines,
    ...at(20, 'slow fdatasync'),
    ...at(44, 'peer b2 became inactive'),
    ...at(59, 'panic: x'),
  ]);
  t.match(text, /3 lost majority/, 'a step down belongs to the term before the next win');
  t.doesNotMatch(text, /panic/);
  t.equal(text.match(/slow fdatasync/g)?.length, 1);
  t.match(text, /term 1 [^]*slow fdatasync[^]*term 2 [^]*term 3 [^]*became inactive/);
});
