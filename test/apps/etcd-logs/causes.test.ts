// The checker of etcd traces (a line of JSON for each event in etcd's Raft library) says why each
// election began, and which properties are broken. It must invent no cause and raise no false
// alarm, also if it has to merge the files of several nodes. It calls node 1 "N1".
// 'killed', 'split', and 'two-leaders' are recorded traces in docs/etcd-logs.

import test from 'tape';
import { checkEtcdTraces } from '../../../apps/etcd-logs/merge.ts';
import { renderLogReportPage } from '../../../apps/etcd-logs/page.ts';
import { KeyEventCollector } from '../../../apps/etcd-logs/key-events.ts';
import { summarizeEtcdTraces } from '../../../apps/etcd-logs/summary.ts';
import { buildTraceFromKeyEvents } from '../../../apps/etcd-logs/trace.ts';
import { judgeLogLines, readLogLines, toLineSource, summaryToText } from './logs.ts';
import { longTest } from '../../tiers.ts';

/** A line of a trace. `log` is the node's last index, and `msg` is what it sends or receives. */
function event(nodeId, name, role, term, { log = 0, commit = 0, voters = '1 2 3', msg } = {}) {
  const state = { term, vote: role === 'Follower' ? '0' : `${nodeId}`, commit };
  const conf = [voters.split(' '), []];
  return JSON.stringify({ name, nid: `${nodeId}`, role: `State${role}`, state, log, conf, msg });
}

const message = (type, { from, to, term, ...fields }) => ({
  type,
  term,
  from: `${from}`,
  to: `${to}`,
  entries: 0,
  logTerm: 0,
  index: 0,
  commit: 0,
  reject: false,
  ...fields,
});

const becomesCandidate = (nodeId, { term, voters }) =>
  event(nodeId, 'BecomeCandidate', 'Candidate', term, { voters });

const becomesLeader = (nodeId, { term, voters }) =>
  event(nodeId, 'BecomeLeader', 'Leader', term, { voters });

const heartbeat = message('MsgHeartbeat', { from: 1, to: 2, term: 1 });

/** Five lines: N1 wins term 1, and sends a heartbeat in line 4, which N2 receives in line 5. */
const firstTerm = [
  event(1, 'InitState', 'Follower', 0),
  becomesCandidate(1, { term: 1 }),
  becomesLeader(1, { term: 1 }),
  event(1, 'SendAppendEntriesRequest', 'Leader', 1, { msg: heartbeat }),
  event(2, 'ReceiveAppendEntriesRequest', 'Follower', 1, { msg: heartbeat }),
];

/** Checks `firstTerm` followed by these lines, and returns the cause of the last election. */
async function explainLastElection(lines) {
  const { timeline } = await judgeLogLines([...firstTerm, ...lines]);
  const causes = timeline.leaderships.map((each) => timeline.describeElectionCause(each));
  return causes.at(-1) ?? '';
}

async function listBrokenProperties(lines) {
  const { violations } = await judgeLogLines(lines);
  return [...violations.keys()];
}

test('a leader without events during the next election is called silent', async (t) => {
  const election = [becomesCandidate(2, { term: 2 }), becomesLeader(2, { term: 2 })];

  const ifItReturns = await explainLastElection([...election, event(1, 'Ready', 'Leader', 1)]);
  const ifItStaysAway = await explainLastElection(election);

  t.equal(ifItReturns, 'N1 was silent: the log has no events from it between line 4 and line 8');
  t.equal(ifItStaysAway, 'N1 was silent: the log has no events from it after line 4');
});

test('a leader that votes for its successor is said to have been running', async (t) => {
  const vote = message('MsgVoteResp', { from: 1, to: 2, term: 2 });

  const cause = await explainLastElection([
    becomesCandidate(2, { term: 2 }),
    event(1, 'SendRequestVoteResponse', 'Follower', 2, { msg: vote }),
    becomesLeader(2, { term: 2 }),
  ]);

  t.match(cause, /while N1 was running, and N1 voted for N2/);
});

test('a leader that is no longer a voter is said to have been removed', async (t) => {
  const cause = await explainLastElection([
    becomesCandidate(2, { term: 2, voters: '2 3' }),
    becomesLeader(2, { term: 2, voters: '2 3' }),
  ]);

  t.equal(cause, 'N1 had been removed from the voters');
});

test('a leader that steps down and wins again is said to have led before', async (t) => {
  const cause = await explainLastElection([
    event(1, 'BecomeFollower', 'Follower', 1), // line 6
    becomesCandidate(1, { term: 2 }),
    becomesLeader(1, { term: 2 }),
  ]);

  t.match(cause, /^N1 had led until line 6/);
});

test('a follower may commit a snapshot whose index is in `entries` or in `index`', async (t) => {
  // Traces differ in which of the two fields they use.
  for (const field of ['entries', 'index']) {
    const snapshot = message('MsgSnap', { from: 1, to: 2, term: 1, [field]: 4 });

    const broken = await listBrokenProperties([
      event(2, 'ReceiveAppendEntriesRequest', 'Follower', 1, { msg: snapshot }),
      event(2, 'Ready', 'Follower', 1, { log: 4, commit: 4 }),
    ]);

    t.deepEqual(broken, [], field);
  }
});

/** The details of an event in which N2 tells N1 that it has stored three entries. */
const storedThree = { log: 3, msg: message('MsgAppResp', { from: 2, to: 1, term: 1, index: 3 }) };

test('only a node that was removed may come back with an empty disk', async (t) => {
  const restartEmpty = ({ votersMeanwhile }) => [
    event(2, 'SendAppendEntriesResponse', 'Follower', 1, storedThree),
    event(1, 'ReceiveAppendEntriesResponse', 'Leader', 1, storedThree),
    event(1, 'Ready', 'Leader', 1, { log: 3, voters: votersMeanwhile }),
    event(1, 'Ready', 'Leader', 1, { log: 3, voters: '1 2 3' }),
    // N2 starts again, with term 0 and no entries.
    event(2, 'InitState', 'Follower', 0),
    event(2, 'BecomeFollower', 'Follower', 0),
  ];

  const ifRemoved = await listBrokenProperties(restartEmpty({ votersMeanwhile: '1 3' }));
  const ifNotRemoved = await listBrokenProperties(restartEmpty({ votersMeanwhile: '1 2 3' }));

  t.deepEqual(ifRemoved, []);
  t.deepEqual(ifNotRemoved, ['A node restarts from its disk']);
});

test('the page has a diagram even if a new node appears after a network split', async (t) => {
  const lines = [...readLogLines('split'), event(6, 'InitState', 'Follower', 0)];
  const collector = new KeyEventCollector();

  const report = await judgeLogLines(lines, collector);
  const page = renderLogReportPage('log', [], buildTraceFromKeyEvents(collector, report, 'log'));

  t.match(page, /<svg/);
});

test("events are read in the console format of zap, etcd's logger, amid other lines", async (t) => {
  const prefix = '2030-05-06T07:08:09.000Z\tDEBUG\tmain.go:1\t';
  const eventLines = firstTerm.map((line) => `${prefix}trace\t{"event": ${line}}`);

  const report = await judgeLogLines([`${prefix}hello`, ...eventLines]);

  t.deepEqual([report.events, report.unreadableCount], [5, 0], 'five events, no unreadable line');
});

/** Splits a recorded trace into a file for each node, N1's first. Timestamps are 1 ms apart. */
function splitByNode(name, { hasTimes }) {
  const linesByNode = new Map();
  for (const [index, line] of readLogLines(name).entries()) {
    const recorded = JSON.parse(line).event;
    const epochSeconds = 1.9e9 + index / 1000;
    const text = JSON.stringify({ ts: hasTimes ? epochSeconds : undefined, event: recorded });
    linesByNode.set(recorded.nid, [...(linesByNode.get(recorded.nid) ?? []), text]);
  }
  return [...linesByNode.keys()].sort().map((nodeId) => linesByNode.get(nodeId));
}

/** Checks files with these lines together, under the names n1, n2, and so on. */
async function summarizeFiles(files) {
  const sources = files.map((lines, index) => toLineSource(`n${index + 1}`, lines));
  const { report } = await checkEtcdTraces(sources, true);
  return summaryToText(summarizeEtcdTraces(report));
}

test('the files of several nodes are merged, and each is cited by its own line numbers', async (t) => {
  const files = splitByNode('killed', { hasTimes: true });
  const lineOfWin = files[1].findIndex((line) => line.includes('BecomeLeader')) + 1;

  const summary = await summarizeFiles(files);

  t.match(summary, new RegExp(`term 2 N2 leads from line ${lineOfWin} of n2`));
  // "N1 was down: it did nothing after line 263 of n1 until it restarted at line 264 of n1."
  t.match(summary, /N1 was down: it did nothing after line \d+ of n1/);
});

longTest("a file that has one node's lines after another's is put in order", async (t) => {
  const concatenated = splitByNode('split', { hasTimes: true }).flat();

  const summary = await summarizeFiles([concatenated]);

  // term 1 N4 leads from line 1440, …
  // term 2 N3 leads from line …, elected by N1 N2 N3
  // Why: N4 was cut off from N3: 12 of its messages did not arrive after line 807.
  t.match(summary, /term 1 N4[^]*term 2 N3.*\nWhy: N4 was cut off from N3: 12 of its messages/);
  t.doesNotMatch(summary, /Broken/);
});

longTest('files without timestamps raise no false alarm, but causes are unknown', async (t) => {
  for (const name of ['killed', 'split']) {
    const summary = await summarizeFiles(splitByNode(name, { hasTimes: false }));

    t.match(summary, /Why: unknown, because no timestamps/, name);
    t.doesNotMatch(summary, /Broken/, name);
  }
});

longTest('two leaders of one term are found in files without timestamps', async (t) => {
  const summary = await summarizeFiles(splitByNode('two-leaders', { hasTimes: false }));

  t.match(summary, /Broken: Election Safety/);
});

test("with only the new leader's file, the cause of its election is unknown", async (t) => {
  const fileOfN2 = splitByNode('killed', { hasTimes: true })[1];

  const summary = await summarizeFiles([fileOfN2]);

  t.match(summary, /Why: unknown, because the log has no events from N1/);
});

test('two files from different runs of the same nodes are refused', async (t) => {
  const error = await summarizeFiles([readLogLines('killed'), readLogLines('split')]).catch(String);

  // "The files n1 and n2 both have events from node N1, and no timestamps show that …"
  t.match(error, /both have events from node N\d/);
});

test('without timestamps, a node that restarts empty is excused by a removal at any time', async (t) => {
  // Nothing shows whether N1 removes N2 before or after N2 restarts.
  const fileOfN1 = [
    event(1, 'ReceiveAppendEntriesResponse', 'Leader', 1, storedThree),
    event(1, 'Ready', 'Leader', 1, { log: 3, voters: '1 3' }),
  ];
  const fileOfN2 = [
    event(2, 'SendAppendEntriesResponse', 'Follower', 1, storedThree),
    event(2, 'InitState', 'Follower', 0),
  ];

  const summary = await summarizeFiles([fileOfN1, fileOfN2]);

  t.doesNotMatch(summary, /Broken/);
});
