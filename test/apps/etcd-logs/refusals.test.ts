// What the summary of ordinary logs, which etcd servers print by default, says about refused votes,
// lost elections, leaders that have moved on, and two leaders of one term. The members here have
// the IDs a1, b2, and c3. Each argument of `describeServerLogs` is a file, named m0, m1, and so on.

import test from 'tape';
import { describeServerLogs } from './logs.ts';
import { noEndOfLeadership, regex } from '../../phrases.ts';

/** Log lines with these messages, all written this many seconds after 10:00. */
const at = (second, ...messages) =>
  messages.map((text) => `raft2030/05/06 10:00:${String(second).padStart(2, '0')} INFO: ${text}`);

/**
 * The message in which b2 refuses to vote for a1 in term 5. The Raft log of b2 ends with term 3 at
 * index 20, and `lastTerm` and `lastIndex` describe that of a1. A vote for '0' is no vote.
 */
const b2Refuses = ({ action, lastTerm, lastIndex, votedFor = '0', suffix = '' }) =>
  `b2 [logterm: 3, index: 20, vote: ${votedFor}] ${action} from a1 [logterm: ${lastTerm}, index: ${lastIndex}] at term 5${suffix}`;

test("a refused vote gets only the reason that the voter's line shows", async (t) => {
  const cases = [
    {
      refusal: { action: 'rejected MsgVote', lastTerm: 3, lastIndex: 19 },
      // "… a1 was less up-to-date (§5.4.1). It ended with term 3 at index 19, while b2's ended with
      // term 3 at index 20."
      expected: /a1 was less up-to-date.*term 3 at index 19.*index 20/,
    },
    {
      // This log is longer, but its last term is older. The line has another wording, too.
      refusal: { action: 'rejected vote', lastTerm: 2, lastIndex: 99 },
      expected: /a1 was less up-to-date/,
    },
    {
      refusal: { action: 'rejected MsgVote', lastTerm: 4, lastIndex: 1, votedFor: 'c3' },
      expected: /b2 had already voted for c3 in that term/,
    },
    {
      refusal: { action: 'rejected MsgVote', lastTerm: 3, lastIndex: 20, votedFor: 'b2' },
      expected: /b2 had already voted for itself/,
    },
    {
      // The line shows no reason, so the sentence ends with the time: "… at 2030-05-06 10:00:01."
      refusal: { action: 'rejected MsgVote', lastTerm: 3, lastIndex: 20 },
      expected: /b2 rejected a1's request for a vote at \S+ \S+\d\.\n/,
    },
    {
      // The vote for c3 is not the reason: "… pre-vote at …: b2 was already in term 5, and the
      // request was not for a later term."
      refusal: { action: 'rejected MsgPreVote', lastTerm: 3, lastIndex: 20, votedFor: 'c3' },
      expected: /pre-vote.*b2 was already in term 5/,
    },
    {
      refusal: {
        action: 'ignored MsgVote',
        lastTerm: 2,
        lastIndex: 1,
        suffix: ': lease is not expired (remaining ticks: 4)',
      },
      // "b2 ignored a1's request …: b2 was the leader, or had recently heard from one"
      expected: /b2 ignored.*recently heard from one/,
    },
    {
      refusal: {
        action: 'ignored MsgVote',
        lastTerm: 2,
        lastIndex: 1,
        suffix: ': learner can not vote',
      },
      // No reason follows: "b2 ignored a1's request for a vote at 2030-05-06 10:00:01."
      expected: /b2 ignored.*:01\.\n/,
    },
  ];

  for (const { refusal, expected } of cases) {
    const line = b2Refuses(refusal);

    const summary = await describeServerLogs(at(1, line));

    t.match(summary, expected, line);
    t.match(summary, /b2 in m0\na1, only mentioned/, "the file is b2's, not a1's");
  }
});

test('a rejection that both sides log is reported once, and repeats are counted', async (t) => {
  const rejection = b2Refuses({ action: 'rejected MsgVote', lastTerm: 3, lastIndex: 19 });
  const logOfB2 = at(1, rejection, rejection, rejection);
  const logOfA1 = at(
    1,
    'a1 received MsgVoteResp rejection from b2 at term 5',
    'a1 received MsgVoteResp rejection from c3 at term 5',
  );

  const summary = await describeServerLogs(logOfB2, logOfA1);

  t.equal(summary.match(/b2 rejected/g)?.length, 1);
  t.match(summary, /That happened 2 more times/);
  // "c3 rejected a1's request for a vote at …, according to a1. Only the log of c3 can show why."
  t.match(summary, /c3 rejected a1's .*Only the log of c3 can show why/);
});

test("a log's last election counts as lost only if the candidate gives it up", async (t) => {
  const loseElection = (term) => [
    `a1 is starting a new election at term ${term - 1}`,
    `a1 received MsgVoteResp rejection from b2 at term ${term}`,
    `a1 received MsgVoteResp rejection from c3 at term ${term}`,
    `a1 became follower at term ${term}`,
  ];
  const lines = [...at(3, ...loseElection(3)), ...at(4, ...loseElection(4))];

  const ofWholeLog = await describeServerLogs(lines);
  const withoutLastTwoLines = await describeServerLogs(lines.slice(0, -2));

  // "a1 started 2 unsuccessful elections, the first at …. It gave up on the last election at …,
  // after being rejected by b2 c3."
  t.match(
    ofWholeLog,
    /2 unsuccessful elections.*gave up on the last election.*rejected by b2 c3\./,
  );
  // "a1 started an unsuccessful election at …. In the next election, at …, it was rejected by b2,
  // and its log shows nothing further."
  t.match(
    withoutLastTwoLines,
    /an unsuccessful election.*by b2, and its log shows nothing further/,
  );
});

/** Summarizes a log in which a1 wins term 4, and this message follows at 10:00:09. */
const summarizeWinAnd = (message) =>
  describeServerLogs([...at(0, 'a1 became leader at term 4'), ...at(9, message)]);

test('a leadership has ended if any line shows the leader in a later term', async (t) => {
  for (const message of [
    'a1 is starting a new election at term 9',
    'b2 [term: 8] received a MsgVote message with higher term from a1 [term: 9]',
  ]) {
    const summary = await summarizeWinAnd(message);

    // "End: unknown. These logs don't show why a1 stopped leading. By 2030-05-06 10:00:09, a1 was
    // in term 9."
    t.match(summary, /End: unknown.*By \S+ 10:00:09, a1 was in term 9\./, message);
  }
});

test('a leadership has ended if the leader becomes a follower in its own term', async (t) => {
  const summary = await summarizeWinAnd('a1 became follower at term 4');

  t.match(summary, /a1 no longer led/);
});

test('a later term of another member is mentioned, but ends no leadership', async (t) => {
  const summary = await summarizeWinAnd('b2 became candidate at term 9');

  t.match(summary, regex`${noEndOfLeadership}, but b2 was in term 9`);
});

/** "There was no leader for about 4 s", or "No leader is known for about 4 s" */
const timeWithoutLeader = /there was no leader|no leader is known/i;

test('the time between a leader and the leader of the next term is reported', async (t) => {
  const logOfA1 = at(
    5,
    'a1 became leader at term 3',
    'a1 stepped down to follower since quorum is not active',
  );

  for (const next of ['b2 became leader at term 4', 'raft.node: c3 elected leader b2 at term 4']) {
    const summary = await describeServerLogs(logOfA1, at(9, next));

    t.match(summary, timeWithoutLeader, next);
  }
});

test('two leaders of a term are explained by a forced restart in an earlier term', async (t) => {
  // etcd logs one of these if it is started with --force-new-cluster.
  const forcedMessages = [
    'forcing restart of member a1 in cluster f1 at commit index 9',
    '{"msg":"forcing restart member","cluster-id":"f1","local-member-id":"a1"}',
    'forcing restart member',
  ];
  const summarizeRestart = (forcedMessage, { term }) =>
    describeServerLogs(
      at(5, forcedMessage, `newRaft a1 [peers: [], term: ${term}, commit: 9]`),
      at(6, 'a1 became leader at term 3'),
      at(7, 'b2 became leader at term 3'),
    );

  for (const message of forcedMessages) {
    const forcedEarlier = await summarizeRestart(message, { term: 2 });
    const forcedInSameTerm = await summarizeRestart(message, { term: 3 });

    // "Broken: Election Safety … line 1 a1 was forced to start a new cluster (--force-new-cluster)"
    t.match(forcedEarlier, /^Broken[^]*line 1 a1 was forced to start a new cluster/, message);
    t.doesNotMatch(forcedEarlier, timeWithoutLeader, 'the second leader is no successor');
    t.doesNotMatch(forcedInSameTerm, /forced/, 'term 3 began before the restart');
  }
});

test('of two leaders of a term, the earlier one ends the time without a leader', async (t) => {
  const summary = await describeServerLogs([
    ...at(0, 'a1 became leader at term 2'),
    ...at(1, 'received signal; shutting down'),
    ...at(50, 'a1 became leader at term 3'),
    ...at(4, 'b2 became leader at term 3'),
  ]);

  // The shutdown is at second 1, and b2 wins at second 4.
  t.match(summary, /There was no leader for about 3 s/);
});

test('a warning is quoted only under the nearest change of leader, if one is near', async (t) => {
  // a1 leads term 1 from second 10 to 14, term 2 from 20 to 24, and term 3 from 30 to 34.
  const leaderships = [1, 2, 3].flatMap((term) => [
    ...at(term * 10, `a1 became leader at term ${term}`),
    ...at(term * 10 + 4, 'a1 stepped down to follower since quorum is not active'),
  ]);
  // A warning is near if it is within 15 s.
  const warnings = [
    ...at(20, 'slow fdatasync'), // near all three changes, but nearest to the first
    ...at(44, 'peer b2 became inactive'), // 10 s after the last change
    '2030-05-06 10:00:59.000000 C | panic: x', // 25 s after it
  ];

  const summary = await describeServerLogs([...leaderships, ...warnings]);

  t.match(summary, /3 lost majority/, 'a step down belongs to the term before the next win');
  t.doesNotMatch(summary, /panic/);
  t.equal(summary.match(/slow fdatasync/g)?.length, 1);
  // Each term has a paragraph that begins like "term 1 a1 leads from …", and ends with its quotes.
  t.match(summary, /term 1 [^]*slow fdatasync[^]*term 2 [^]*term 3 [^]*became inactive/);
});
