// The story of a log: few steps, which the stepper, a page and the notebook can show.

import test from 'tape';
import { renderLogReportPage } from '../../../apps/etcd-logs/page.ts';
import { KeyEventCollector } from '../../../apps/etcd-logs/key-events.ts';
import { buildTraceFromKeyEvents } from '../../../apps/etcd-logs/trace.ts';
import { formatTrace } from '../../../lib/trace/format.ts';
import { describeAct } from '../../../lib/trace/format-values.ts';
import { judgeLogLines, readLogLines } from './logs.ts';

async function told(name: string) {
  const story = new KeyEventCollector();
  const report = await judgeLogLines(readLogLines(name), story);
  return { report, trace: buildTraceFromKeyEvents(story, report, name) };
}

test('the log of a split network becomes a story of a few steps', async (t) => {
  const { trace } = await told('split');
  t.ok(formatTrace(trace, 'split'), 'it is a trace');
  t.deepEqual(trace.steps.map((step) => `${step.time} ${describeAct(step)}`).slice(5, 15), [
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

test('the story of a killed leader shows when it was down', async (t) => {
  const { trace } = await told('killed');
  const acts = trace.steps.map((step) => `${step.time} ${describeAct(step)}`);
  t.ok(acts.includes('549 N1 crashes'));
  t.ok(acts.includes('886 N1 restarts'));
});

test('the story of a broken log says what is wrong where it happens', async (t) => {
  const { trace, report } = await told('two-leaders');
  const { note } = trace.steps.find(({ time }) => time === 67) ?? {};
  t.match(note ?? '', /breaks Election Safety: N3 leads term 1, and N4 leads term 1\.$/);
  t.match(renderLogReportPage('log', [], trace), /<svg/, 'a page has a diagram');
  t.equal(report.events, 395);
});
