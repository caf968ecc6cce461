// A log of events from etcd's Raft library is condensed into a trace, our format for a recorded
// run, with only the few steps that are worth showing. The inputs are the recorded logs in
// docs/etcd-logs. The `time` of a step is a line number in that log.

import test from 'tape';
import { renderLogReportPage } from '../../../apps/etcd-logs/page.ts';
import { KeyEventCollector } from '../../../apps/etcd-logs/key-events.ts';
import { buildTraceFromKeyEvents } from '../../../apps/etcd-logs/trace.ts';
import { formatTrace } from '../../../lib/trace/format.ts';
import { describeAct } from '../../../lib/trace/format-values.ts';
import { judgeLogLines, readLogLines } from './logs.ts';

async function condenseLog(name) {
  const collector = new KeyEventCollector();
  const report = await judgeLogLines(readLogLines(name), collector);
  return { report, trace: buildTraceFromKeyEvents(collector, report, name) };
}

/** For each step: "<line number> <what happens>". */
const describeSteps = (trace) => trace.steps.map((step) => `${step.time} ${describeAct(step)}`);

test('the 2,373 lines about a network split become a valid trace of 25 steps', async (t) => {
  const { trace } = await condenseLog('split');

  t.doesNotThrow(() => formatTrace(trace, 'split'), 'the trace is valid');
  // These steps lead from the deciding vote for the first leader to its stepping down.
  t.deepEqual(describeSteps(trace).slice(5, 15), [
    '42 N4 receives RequestVoteReply (term 1, voteGranted true) from N2',
    '891 N4 commits up to 4',
    '938 The network splits: N4 N5 | N1 N2 N3',
    '1069 The log of N4 grows to 7, but N4 commits only up to 4',
    '1082 N3 stands for election in term 2',
    '1097 N1 receives RequestVote (term 2) from N3',
    '1100 N2 receives RequestVote (term 2) from N3',
    '1108 N3 receives RequestVoteReply (term 2, voteGranted true) from N2',
    '1145 N3 commits up to 5',
    '1230 N4 stepped down because it no longer heard from a majority',
  ]);
  t.equal(trace.steps.length, 25);
});

test('the trace of a killed leader has steps for its crash and its restart', async (t) => {
  const { trace } = await condenseLog('killed');

  const steps = describeSteps(trace);
  t.ok(steps.includes('549 N1 crashes'));
  t.ok(steps.includes('886 N1 restarts'));
});

test('the step in which a second leader wins the same term has a note that says so', async (t) => {
  const { trace, report } = await condenseLog('two-leaders');

  // N4 becomes the second leader in line 67.
  const note = trace.steps.find(({ time }) => time === 67)?.note ?? '';
  t.match(note, /breaks Election Safety: N3 leads term 1, and N4 leads term 1\.$/);
  t.match(renderLogReportPage('log', [], trace), /<svg/, 'the page has a diagram');
  // Of the log's 400 lines, five only load the stored voters, and don't count as events.
  t.equal(report.events, 395, 'the check goes on after the violation');
});
