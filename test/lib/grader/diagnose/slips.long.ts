// Slips in solutions that differ from ours, and slips that end a step, get their rule and their line.

import test from 'tape';
import { readMergedSolution } from '../../../../apps/grader/exercises/exercises.ts';
import { buildSubmittedFromText } from '../../../../apps/grader/intake/imports.ts';
import { createScriptRunner } from '../../../../apps/grader/jobs/runner.ts';
import { StepWatchdog } from '../../../../apps/grader/jobs/step-watchdog.ts';
import { assessNode } from '../../../../lib/grader/assess.ts';
import { buildSmokeTestOptions } from '../../../../lib/grader/judge/smoke-test.ts';
import { bundleWithSourceMap } from '../../../../lib/grader/sandbox/bundle.ts';
import { Sandbox } from '../../../../lib/grader/sandbox/sandbox.ts';
import type { Edit } from '../../../bugs/edited.ts';
import { withEdits } from '../../../bugs/edited.ts';
import { chapterNamed } from '../../../support.ts';

async function judged(chapter, edits: readonly Edit[], isDirect = true) {
  const text = withEdits(readMergedSolution(chapterNamed(chapter.name)), edits);
  const pulse = isDirect ? new StepWatchdog() : undefined;
  const runner = await createScriptRunner(buildSubmittedFromText(chapter, text), { pulse });
  const options = { ...buildSmokeTestOptions(chapter), source: { file: 'exercise.ts', text } };
  const { diagnosis, results } = await runner.use(async (node) =>
    assessNode(chapter, node, 1, options).explained({ traced: await runner.traced() }),
  );
  const result = results.find(({ isMain }) => isMain) ?? results[0];
  return { ...result, cause: diagnosis?.cause, code: text.split('\n')[result.line - 1] };
}

/** As an exercise that asks for every rule. */
const preVote = { ...chapterNamed('07-prevote'), finished: [] };
const replication = chapterNamed('04-replication');

/** The first edit is harmless, but our start-pre-vote would hide the second. */
const noContactTimer: Edit[] = [
  ['me.leaderId = null;\n    me.hearsLeader = false;', ''],
  ['act.restartContactTimer();', ''],
];

test('if either of two rules cures a run, both are named, without their harmless differences', async (t) => {
  const { cause } = await judged(preVote, noContactTimer);
  t.deepEqual([cause.rule, cause.alternative?.rule], ['follow-leader', 'start-pre-vote']);
  t.deepEqual(cause.missing, [{ type: 'restartTimer', timer: 'contact' }]);
  t.deepEqual(
    cause.alternative?.fields.map(({ name }) => name),
    ['hearsLeader'],
  );
});

test("a rule that comes finished is not blamed if one of the student's explains the run", async (t) => {
  const given = preVote.node.rules.find(({ name }) => name === 'start-pre-vote');
  const chapter = { ...preVote, finished: [given] };
  const { cause } = await judged(chapter, noContactTimer);
  t.deepEqual([cause.rule, cause.alternative], ['follow-leader', undefined]);
});

test('an endless loop has its rule and its line', async (t) => {
  const loop = 'while (me.lastApplied < me.commitIndex) me.log.entryAt(me.lastApplied);';
  const { cause, code } = await judged(replication, [['do {', `${loop}\n$&`]], false);
  t.deepEqual([cause?.rule, code?.trim()], ['apply-committed', loop]);

  // Each call while loading shifts where in an iteration the engine is interrupted.
  for (let calls = 0; calls < 4; calls++) {
    const text = `${readMergedSolution(replication).replace('do {', `${loop}\n$&`)}
      const call = () => { globalThis.called = true }; ${'call();'.repeat(calls)}`;
    const { program, map } = await bundleWithSourceMap(buildSubmittedFromText(replication, text));
    const node = await Sandbox.loadTraced(program, map);
    const behind = { ...node.init('A', ['B', 'C']), commitIndex: 1 };
    t.throws(
      () => node.step(behind, { type: 'HeartbeatTimeout' }),
      ({ locations }) => text.split('\n')[locations[0].line - 1].trim() === loop,
    );
  }
});

test('a log that is cut at NaN has its rule and its line, unless the node does not keep it', async (t) => {
  const cut = 'me.log.upTo(NaN).append([{ term: 1, command: "x=1" }]);';
  for (const isDirect of [true, false]) {
    const kept = await judged(replication, [['do {', `me.log = ${cut}\n$&`]], isDirect);
    t.deepEqual([kept.cause?.rule, kept.code?.trim()], ['apply-committed', `me.log = ${cut}`]);
    t.match(kept.verdict, /`log\.upTo` expected an index, but got NaN/);
  }
  t.equal((await judged(replication, [['do {', `${cut}\n$&`]])).status, 'passed');
});

test('a broken contract has its rule and its line', async (t) => {
  const write = 'act.persist({ log: { from: 0, entries: me.log.entriesFrom(1) } });';
  for (const isDirect of [true, false]) {
    const { verdict, details, code, problem } = await judged(
      replication,
      [['do {', `${write} $&`]],
      isDirect,
    );
    t.match(verdict, /violates the contract: .*index 0/);
    t.match(details, /apply-committed/);
    t.ok(problem?.code[0].lines.some((line) => line.includes(write)));
    t.match(code ?? '', /const applyCommitted/);
  }
});

test('of two suspects, the one whose step breaks the line is explained', async (t) => {
  const noOp = 'me.log = me.log.append([{ term: me.currentTerm, command: noOp }]);';
  const { cause, problem } = await judged(chapterNamed('06-partitions'), [
    // Harmless: the no-op goes out with the next heartbeat.
    [noOp, ''],
    ['act.restartHeartbeatTimer();', `$& ${noOp}`],
    ['me.log.termAt(majorityIndex(me)) ===', 'me.log.lastTerm ==='],
  ]);
  t.deepEqual([cause.rule, cause.alternative?.rule], ['advance-commit-index', 'become-leader']);
  t.deepEqual(problem.rules, ['advance-commit-index', 'become-leader']);
  t.deepEqual(
    problem.code.filter(({ label }) => label === 'in become-leader'),
    [],
  );
  t.equal(problem.code[0].label, 'in advance-commit-index');
  t.match(
    problem.facts.join('\n'),
    /^The cause is in advance-commit-index\. It fires when it must not/,
  );
});
