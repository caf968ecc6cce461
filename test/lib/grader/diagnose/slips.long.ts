// When a submission fails, the grader names the rule and the line that are to blame. These tests
// cover the hard cases: two rules that could each be the cause, and mistakes that abort a step.
// Each submission is our solution to a chapter's exercise, with a few edits.

import test from 'tape';
import { readMergedSolution } from '../../../../apps/generate/exercises/exercises.ts';
import { buildSubmittedFromText } from '../../../../apps/grader/intake/imports.ts';
import { createScriptRunner } from '../../../../apps/grader/jobs/runner.ts';
import { StepWatchdog } from '../../../../apps/grader/jobs/step-watchdog.ts';
import { chooseHints } from '../../../../lib/exercise/hints.ts';
import { assessNode } from '../../../../lib/grader/assess.ts';
import type { Edit } from '../../../bugs/edited.ts';
import { withEdits } from '../../../bugs/edited.ts';
import { chapterNamed } from '../../../support.ts';
import { planNamedRuns } from '../witness.ts';

/** The runs that expose the mistakes below. */
const witnessesByChapter = {
  '04-replication': ['redirect 0'],
  '06-partitions': ['small-repairs 11'],
  '07-prevote': ['longer-but-older 0', 'late-heartbeats 0'],
};

/** The text of a line, without its indentation. Lines count from 1. */
const lineAt = (text, line) => text.split('\n')[line - 1]?.trim();

/**
 * Plays the chapter's witnesses with our solution after these edits. Returns the main test result,
 * together with the cause that the grader found, and the text of the line that it blames.
 */
async function gradeWithEdits(chapter, edits: readonly Edit[], { forceSandbox = false } = {}) {
  const text = withEdits(readMergedSolution(chapterNamed(chapter.name)), edits);
  // A node may run outside the sandbox only if it has a watchdog, which reveals an endless step.
  const pulse = forceSandbox ? undefined : new StepWatchdog();
  const runner = await createScriptRunner(buildSubmittedFromText(chapter, text), { pulse });

  const plans = planNamedRuns(chapter, ...witnessesByChapter[chapter.name]);
  const options = { plans, source: { file: 'exercise.ts', text } };
  const { diagnosis, results } = await runner.use(async (node) =>
    assessNode(chapter, node, 1, options).explained({ traced: await runner.traced() }),
  );

  const result = results.find(({ isMain }) => isMain) ?? results[0];
  return { ...result, cause: diagnosis?.cause, blamedLine: lineAt(text, result.line) };
}

const replication = chapterNamed('04-replication');

/** Chapter 7 as if its exercise supplied no rule, so that every rule counts as the student's. */
const preVote = { ...chapterNamed('07-prevote'), finished: [] };

/** Puts code at the start of apply-committed in chapter 4, whose body begins with `do {`. */
const atStartOfApplyCommitted = (code: string): Edit[] => [['do {', `${code}\ndo {`]];

/** The failing run passes again if either of these two rules is replaced with ours. */
const neverLosesContact: Edit[] = [
  // start-pre-vote no longer forgets the leader. Alone, that is harmless.
  ['me.leaderId = null;\n    me.hearsLeader = false;', ''],
  // follow-leader no longer starts the timer that would clear `hearsLeader`.
  ['act.restartContactTimer();', ''],
];

test('if either of two rules could be the cause, both are named, without their harmless differences', async (t) => {
  const { cause } = await gradeWithEdits(preVote, neverLosesContact);

  t.deepEqual([cause.rule, cause.alternative?.rule], ['follow-leader', 'start-pre-vote']);
  t.deepEqual(cause.missing, [{ type: 'restartTimer', timer: 'contact' }]);
  const blamedFields = cause.alternative?.fields.map(({ name }) => name);
  t.deepEqual(blamedFields, ['hearsLeader'], 'leaderId differs, too, but does not matter');
});

test("a rule that the exercise supplies is not blamed if a student's rule explains the failure", async (t) => {
  const startPreVote = preVote.node.rules.find(({ name }) => name === 'start-pre-vote');
  const chapter = { ...preVote, finished: [startPreVote] };

  const { cause } = await gradeWithEdits(chapter, neverLosesContact);

  t.deepEqual([cause.rule, cause.alternative], ['follow-leader', undefined]);
});

/** It never raises lastApplied. */
const endlessLoop = 'while (me.lastApplied < me.commitIndex) me.log.entryAt(me.lastApplied);';

for (const loop of [endlessLoop, 'while (true) {}']) {
  test(`the verdict on "${loop}" asks about a loop, and marks no line and has no hint`, async (t) => {
    const edits = atStartOfApplyCommitted(loop);

    const result = await gradeWithEdits(replication, edits, { forceSandbox: true });

    const { cause, verdict, problem } = result;
    t.equal(cause?.rule, 'apply-committed');
    t.match(verdict, /takes too long.*Is there an endless loop\?$/);
    t.match(result.blamedLine, /applyCommitted|apply-committed|then\(/, 'the place is the rule');
    t.ok(problem.code.length > 0 && problem.code.every(({ markedLine }) => !markedLine));
    t.deepEqual([chooseHints(problem, replication), problem.answer], [[], undefined]);
    t.equal(chooseHints({ rules: problem.rules }, replication).length, 3, 'the rule has hints');
  });
}

const logCutAtNaN = 'me.log.upTo(NaN).append([{ term: 1, command: "x=1" }]);';

test('storing a log that was cut at NaN is blamed on its rule and its line', async (t) => {
  const statement = `me.log = ${logCutAtNaN}`;
  const edits = atStartOfApplyCommitted(statement);

  for (const forceSandbox of [false, true]) {
    const result = await gradeWithEdits(replication, edits, { forceSandbox });

    t.deepEqual([result.cause?.rule, result.blamedLine], ['apply-committed', statement]);
    t.match(result.verdict, /`log\.upTo` expected an index, but got NaN/);
  }
});

test('a node that cuts a log at NaN passes if it discards the result', async (t) => {
  const { status } = await gradeWithEdits(replication, atStartOfApplyCommitted(logCutAtNaN));

  t.equal(status, 'passed');
});

test('a write at log index 0 is blamed on its rule, and the quoted code shows the write', async (t) => {
  const write = 'act.persist({ log: { from: 0, entries: me.log.entriesFrom(1) } });';
  const edits = atStartOfApplyCommitted(write);

  for (const forceSandbox of [false, true]) {
    const result = await gradeWithEdits(replication, edits, { forceSandbox });

    // "the node violates the contract: a `persist` effect writes an entry at index 0, but …"
    t.match(result.verdict, /violates the contract: .*index 0/);
    t.ok(result.details.includes('apply-committed'), 'the details name the rule');
    const quotesWrite = result.problem?.code[0].lines.some((line) => line.includes(write));
    t.ok(quotesWrite, 'the quoted code shows the write');
    t.match(result.blamedLine ?? '', /const applyCommitted/, 'the line is where the rule begins');
  }
});

test('of two suspect rules, only the one that takes the wrong step is quoted and explained', async (t) => {
  const appendNoOp = 'me.log = me.log.append([{ term: me.currentTerm, command: noOp }]);';
  const edits: Edit[] = [
    // become-leader appends its no-op later. That is harmless: the next heartbeat carries it.
    [appendNoOp, ''],
    ['act.restartHeartbeatTimer();', `act.restartHeartbeatTimer(); ${appendNoOp}`],
    // advance-commit-index checks the term of the last entry, not of the one that it commits.
    ['me.log.termAt(majorityIndex(me)) ===', 'me.log.lastTerm ==='],
  ];

  const { cause, problem } = await gradeWithEdits(chapterNamed('06-partitions'), edits);

  t.deepEqual([cause.rule, cause.alternative?.rule], ['advance-commit-index', 'become-leader']);
  t.deepEqual(problem.rules, ['advance-commit-index', 'become-leader']);
  const quotesOfBecomeLeader = problem.code.filter(({ label }) => label === 'in become-leader');
  t.deepEqual(quotesOfBecomeLeader, []);
  t.equal(problem.code[0].label, 'in advance-commit-index');
  t.match(
    problem.facts.join('\n'),
    /^The cause is in advance-commit-index\. It fires when it must not/,
  );
});
