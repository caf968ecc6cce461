// What is said about a trace is what the trace shows: no invented cause, and no false alarm.

import test from 'tape';
import { checkEtcdTraces } from '../../../apps/etcd-logs/merge.ts';
import { renderLogReportPage } from '../../../apps/etcd-logs/page.ts';
import { KeyEventCollector } from '../../../apps/etcd-logs/key-events.ts';
import { summarizeEtcdTraces } from '../../../apps/etcd-logs/summary.ts';
import { buildTraceFromKeyEvents } from '../../../apps/etcd-logs/trace.ts';
import { judgeLogLines, readLogLines, toLineSource, summaryToText } from './logs.ts';
import { longTest } from '../../tiers.ts';

interface More {
  readonly log?: number;
  readonly commit?: number;
  readonly voters?: string;
  readonly msg?: object;
}

const event = (nid: number, name: string, role: string, term: number, more: More = {}) => {
  const { log = 0, commit = 0, voters = '1 2 3', msg } = more;
  const state = { term, vote: role === 'Follower' ? '0' : `${nid}`, commit };
  const conf = [voters.split(' '), []];
  return JSON.stringify({ name, nid: `${nid}`, role: `State${role}`, state, log, conf, msg });
};

const message = (type: string, from: number, to: number, term: number, more = {}) => ({
  msg: {
    type,
    term,
    from: `${from}`,
    to: `${to}`,
    entries: 0,
    logTerm: 0,
    index: 0,
    commit: 0,
    reject: false,
    ...more,
  },
});

const stands = (nid: number, term: number, more?: More) =>
  event(nid, 'BecomeCandidate', 'Candidate', term, more);
const wins = (nid: number, term: number, more?: More) =>
  event(nid, 'BecomeLeader', 'Leader', term, more);

/** N1 leads term 1, and N2 hears from it in line 5. */
const beginning = [
  event(1, 'InitState', 'Follower', 0),
  stands(1, 1),
  wins(1, 1),
  event(1, 'SendAppendEntriesRequest', 'Leader', 1, message('MsgHeartbeat', 1, 2, 1)),
  event(2, 'ReceiveAppendEntriesRequest', 'Follower', 1, message('MsgHeartbeat', 1, 2, 1)),
];

async function whyAfter(...lines: string[]) {
  const { timeline } = await judgeLogLines([...beginning, ...lines]);
  return timeline.leaderships.map((reign) => timeline.describeElectionCause(reign)).at(-1) ?? '';
}

test('a leader without events during an election was silent', async (t) => {
  t.equal(
    await whyAfter(stands(2, 2), wins(2, 2), event(1, 'Ready', 'Leader', 1)),
    'N1 was silent: the log has no events from it between line 4 and line 8',
  );
  t.equal(
    await whyAfter(stands(2, 2), wins(2, 2)),
    'N1 was silent: the log has no events from it after line 4',
  );
});

test('a leader that votes for its successor is said to have done just that', async (t) => {
  const votes = event(1, 'SendRequestVoteResponse', 'Follower', 2, message('MsgVoteResp', 1, 2, 2));
  t.match(
    await whyAfter(stands(2, 2), votes, wins(2, 2)),
    /while N1 was running, and N1 voted for N2/,
  );
});

test('a leader that was removed is not said to have stopped', async (t) => {
  const rest = { voters: '2 3' };
  t.equal(
    await whyAfter(stands(2, 2, rest), wins(2, 2, rest)),
    'N1 had been removed from the voters',
  );
});

test('a leader that loses its majority and wins again is known to have led', async (t) => {
  const why = await whyAfter(event(1, 'BecomeFollower', 'Follower', 1), stands(1, 2), wins(1, 2));
  t.match(why, /^N1 had led until line 6/);
});

test('a snapshot counts with its index in either field', async (t) => {
  for (const field of ['entries', 'index']) {
    const { violations } = await judgeLogLines([
      event(
        2,
        'ReceiveAppendEntriesRequest',
        'Follower',
        1,
        message('MsgSnap', 1, 2, 1, { [field]: 4 }),
      ),
      event(2, 'Ready', 'Follower', 1, { log: 4, commit: 4 }),
    ]);
    t.deepEqual([...violations.keys()], [], field);
  }
});

test('only a node that was removed may come back with an empty disk', async (t) => {
  const stored = { log: 3, ...message('MsgAppResp', 2, 1, 1, { index: 3 }) };
  const broken = async (voters: string) => {
    const { violations } = await judgeLogLines([
      event(2, 'SendAppendEntriesResponse', 'Follower', 1, stored),
      event(1, 'ReceiveAppendEntriesResponse', 'Leader', 1, stored),
      event(1, 'Ready', 'Leader', 1, { log: 3, voters }),
      event(1, 'Ready', 'Leader', 1, { log: 3 }),
      event(2, 'InitState', 'Follower', 0),
      event(2, 'BecomeFollower', 'Follower', 0),
    ]);
    return [...violations.keys()];
  };
  t.deepEqual(await broken('1 3'), []);
  t.deepEqual(await broken('1 2 3'), ['A node restarts from its disk']);
});

test('a page shows a split network that a node joins later', async (t) => {
  const story = new KeyEventCollector();
  const report = await judgeLogLines(
    [...readLogLines('split'), event(6, 'InitState', 'Follower', 0)],
    story,
  );
  t.match(renderLogReportPage('log', [], buildTraceFromKeyEvents(story, report, 'log')), /<svg/);
});

test("zap's console format is read, and its other lines are no damage", async (t) => {
  const prefix = '2030-05-06T07:08:09.000Z\tDEBUG\tmain.go:1\t';
  const report = await judgeLogLines([
    `${prefix}hello`,
    ...beginning.map((line) => `${prefix}trace\t{"event": ${line}}`),
  ]);
  t.deepEqual([report.events, report.unreadableCount], [5, 0]);
});

/** A recorded log as each node would have written it by itself. */
function byNode(name: string, hasTimes: boolean): string[][] {
  const files = new Map<string, string[]>();
  readLogLines(name).forEach((line, index) => {
    const { event: each }: { event: { nid: string } } = JSON.parse(line);
    const text = JSON.stringify({ ts: hasTimes ? 1.9e9 + index / 1000 : undefined, event: each });
    files.set(each.nid, [...(files.get(each.nid) ?? []), text]);
  });
  return [...files.keys()].sort().map((nid) => files.get(nid) ?? []);
}

async function told(files: readonly (readonly string[])[]) {
  const { report } = await checkEtcdTraces(
    files.map((lines, index) => toLineSource(`n${index + 1}`, lines)),
    true,
  );
  return summaryToText(summarizeEtcdTraces(report));
}

test('the files of several nodes are merged, and lines keep their own numbers', async (t) => {
  const files = byNode('killed', true);
  const line = (files[1]?.findIndex((each) => each.includes('BecomeLeader')) ?? 0) + 1;
  const text = await told(files);
  t.match(text, new RegExp(`term 2 N2 leads from line ${line} of n2`));
  t.match(text, /N1 was down: it did nothing after line \d+ of n1/);
});

longTest('files that were joined are merged too', async (t) => {
  const text = await told([byNode('split', true).flat()]);
  t.match(text, /term 1 N4[^]*term 2 N3.*\nWhy: N4 was cut off from N3: 12 of its messages/);
  t.doesNotMatch(text, /Broken/);
});

longTest('without times, merged files are still checked, and causes are unknown', async (t) => {
  for (const name of ['killed', 'split']) {
    const text = await told(byNode(name, false));
    t.match(text, /Why: unknown, because no timestamps/, name);
    t.doesNotMatch(text, /Broken/, name);
  }
  t.match(await told(byNode('two-leaders', false)), /Broken: Election Safety/);
});

test('the log of one node does not tell what another one did', async (t) => {
  t.match(
    await told(byNode('killed', true).slice(1, 2)),
    /Why: unknown, because the log has no events from N1/,
  );
});

test('two runs of the same nodes are not merged', async (t) => {
  t.match(
    await told([readLogLines('killed'), readLogLines('split')]).catch(String),
    /both have events from node N\d/,
  );
});

test('without times, a node that comes back empty may have been removed meanwhile', async (t) => {
  const stored = { log: 3, ...message('MsgAppResp', 2, 1, 1, { index: 3 }) };
  const text = await told([
    [
      event(1, 'ReceiveAppendEntriesResponse', 'Leader', 1, stored),
      event(1, 'Ready', 'Leader', 1, { log: 3, voters: '1 3' }),
    ],
    [
      event(2, 'SendAppendEntriesResponse', 'Follower', 1, stored),
      event(2, 'InitState', 'Follower', 0),
    ],
  ]);
  t.doesNotMatch(text, /Broken/);
});
