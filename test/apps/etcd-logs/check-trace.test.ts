// The checker of etcd traces (a line of JSON for each event in etcd's Raft library) finds what
// breaks a property of Raft, and nothing else. The inputs are the recorded traces in
// docs/etcd-logs, so the expected nodes and line numbers are facts about those files.

import test from 'tape';
import { summarizeEtcdTraces } from '../../../apps/etcd-logs/summary.ts';
import { judgeLogLines, readLogLines } from './logs.ts';
import { longTest } from '../../tiers.ts';

const listViolations = ({ violations }) =>
  [...violations.values()].map(
    ({ property, earlier, later }) =>
      `${property}: line ${earlier.step}: ${earlier.says}; line ${later.step}: ${later.says}`,
  );

/** For each leader: "<term> <node>: <why its election began>". */
const listLeaders = ({ timeline }) =>
  timeline.leaderships.map((leadership) => {
    const { term, node } = leadership.leader;
    return `${term} ${node}: ${timeline.describeElectionCause(leadership)}`;
  });

test('a killed leader breaks nothing, and is named as the cause of the next election', async (t) => {
  const report = await judgeLogLines(readLogLines('killed'));

  t.deepEqual(listViolations(report), []);
  t.deepEqual(listLeaders(report), [
    '1 N1: N1 had not heard from any leader',
    '2 N2: N1 was down: it did nothing after line 549 until it restarted at line 884',
  ]);
});

test('a network split breaks nothing, and is named as the cause of the next election', async (t) => {
  const report = await judgeLogLines(readLogLines('split'));

  t.deepEqual(listViolations(report), []);
  t.equal(
    listLeaders(report)[1],
    '2 N3: N4 was cut off from N3: 12 of its messages did not arrive after line 938',
  );
});

test('two leaders of one term are reported first, and then the double vote behind them', async (t) => {
  const report = await judgeLogLines(readLogLines('two-leaders'));

  const [first, second] = summarizeEtcdTraces(report);

  t.equal(first?.heading, 'Broken: Election Safety (§5.2, Fig. 3)');
  t.deepEqual(first?.lines, [
    ['line 59', 'N3 leads term 1'],
    ['line 67', 'N4 leads term 1'],
  ]);
  t.equal(second?.heading, 'Also broken: One vote per term (§5.2, Fig. 2 votedFor)');
});

test('a node that becomes leader although the voters rejected it is reported', async (t) => {
  // All three nodes send their votes for N1 within the first 23 lines. N1 wins in line 25.
  const lines = readLogLines('killed').map((line, index) =>
    index < 23 ? line.replace('"reject":false', '"reject":true') : line,
  );

  const { violations } = await judgeLogLines(lines);

  t.ok(violations.has('A leader has a majority'));
});

longTest('truncated and missing lines are counted, and raise no false alarm', async (t) => {
  // In each block of 50 lines, the 8th is truncated and the 21st is dropped. The trace has 2,373
  // lines, so that makes 48 of each.
  const damaged = readLogLines('split').flatMap((line, index) => {
    if (index % 50 === 7) return [line.slice(0, 60)];
    if (index % 50 === 20) return [];
    return [line];
  });

  const report = await judgeLogLines(damaged);

  const leaders = report.timeline.leaderships.map(({ leader }) => leader.node);
  t.deepEqual(listViolations(report), []);
  t.deepEqual(leaders, ['N4', 'N3']);
  t.equal(report.unreadableCount, 48);
  t.equal(report.unreadable[0]?.line, 8);
  t.ok(report.gaps >= 47, `at most one dropped line goes unnoticed: ${report.gaps} gaps`);
});

longTest('a trace without the replies to AppendEntries raises no false alarm', async (t) => {
  // Without these lines, the leader seems to commit what nobody has acknowledged.
  const lines = readLogLines('split').filter(
    (line) => !line.includes('"ReceiveAppendEntriesResponse"'),
  );

  const report = await judgeLogLines(lines);

  t.deepEqual(listViolations(report), []);
});

longTest('two leaders of one term are found although an earlier line is missing', async (t) => {
  const lines = readLogLines('two-leaders').toSpliced(5, 1);

  const { violations } = await judgeLogLines(lines);

  t.ok(violations.has('Election Safety'));
});
