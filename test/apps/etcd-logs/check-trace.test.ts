// Logs of etcd's Raft library: what breaks a property is found, and nothing else is.

import test from 'tape';
import type { LogCheckReport } from '../../../apps/etcd-logs/check-trace.ts';
import { summarizeEtcdTraces } from '../../../apps/etcd-logs/summary.ts';
import { judgeLogLines, readLogLines } from './logs.ts';
import { longTest } from '../../tiers.ts';

const broken = ({ violations }: LogCheckReport): readonly string[] =>
  [...violations.values()].map(
    ({ property, earlier, later }) =>
      `${property}: line ${earlier.step}: ${earlier.says}; line ${later.step}: ${later.says}`,
  );

const leadersIn = ({ timeline }: LogCheckReport): readonly string[] =>
  timeline.leaderships.map(
    (reign) =>
      `${reign.leader.term} ${reign.leader.node}: ${timeline.describeElectionCause(reign)}`,
  );

test('a leader that is killed is followed by another one', async (t) => {
  const report = await judgeLogLines(readLogLines('killed'));
  t.deepEqual(broken(report), []);
  t.deepEqual(leadersIn(report), [
    '1 N1: N1 had not heard from any leader',
    '2 N2: N1 was down: it did nothing after line 549 until it restarted at line 884',
  ]);
});

test('a leader that is cut off is followed by another one', async (t) => {
  const report = await judgeLogLines(readLogLines('split'));
  t.deepEqual(broken(report), []);
  t.equal(
    leadersIn(report)[1],
    '2 N3: N4 was cut off from N3: 12 of its messages did not arrive after line 938',
  );
});

test('two leaders of one term are found, and the vote that led to them', async (t) => {
  const report = await judgeLogLines(readLogLines('two-leaders'));
  const [first, second] = summarizeEtcdTraces(report);
  t.equal(first?.heading, 'Broken: Election Safety (§5.2, Fig. 3)');
  t.deepEqual(first?.lines, [
    ['line 59', 'N3 leads term 1'],
    ['line 67', 'N4 leads term 1'],
  ]);
  t.equal(second?.heading, 'Also broken: One vote per term (§5.2, Fig. 2 votedFor)');
});

test('a leader whose votes were refused is found', async (t) => {
  const refused = (line: string) => line.replace('"reject":false', '"reject":true');
  const lines = readLogLines('killed').map((line, index) => (index < 23 ? refused(line) : line));
  t.ok((await judgeLogLines(lines)).violations.has('A leader has a majority'));
});

longTest('damaged and missing lines hide nothing else, and accuse nobody', async (t) => {
  const lines = readLogLines('split');
  const damaged = lines.flatMap((line, index) =>
    index % 50 === 7 ? [line.slice(0, 60)] : index % 50 === 20 ? [] : [line],
  );
  const report = await judgeLogLines(damaged);
  t.deepEqual(broken(report), []);
  t.deepEqual(
    report.timeline.leaderships.map(({ leader }) => leader.node),
    ['N4', 'N3'],
  );
  t.equal(report.unreadableCount, 48);
  t.equal(report.unreadable[0]?.line, 8);
  t.ok(report.gaps >= 47, `${report.gaps} gaps`);
  // Without these lines, the leader seems to commit what nobody has acknowledged.
  const silent = lines.filter((line) => !line.includes('"ReceiveAppendEntriesResponse"'));
  t.deepEqual(broken(await judgeLogLines(silent)), []);
  const found = await judgeLogLines(readLogLines('two-leaders').filter((_, index) => index !== 5));
  t.ok(found.violations.has('Election Safety'));
});
