// An attack is a scripted run that exposes a mistake in one rule. These tests check what attacks
// earn and cost. Chapter 3 has 7 attacks and 30 points, of which the test `safety` has 15. A node
// that fails `safety` gets 1/8 of the other 15 for each attack that it survives. A safe node that
// loses an attack fails the test `paper`, which has 2 points, unless it is merely slower there.

import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { grade } from '../../../../apps/api/grade.ts';
import { readMergedSolution } from '../../../../apps/generate/exercises/exercises.ts';
import { buildSubmittedFromText } from '../../../../apps/grader/intake/imports.ts';
import { judgeJob } from '../../../../apps/grader/jobs/judge-job.ts';
import { loadSubmittedNode } from '../../../../apps/grader/submission/load.ts';
import { resolveAssignmentPoints } from '../../../../apps/grader/course/points.ts';
import { writeRunTraceText } from '../../../../apps/grader/debug/write-run.ts';
import { assignmentNamed } from '../../../../chapters/teaching/assignments.ts';
import { beaten } from '../../../../lib/chapter/attack.ts';
import { assessNode } from '../../../../lib/grader/assess.ts';
import { judgeAttacks } from '../../../../lib/grader/judge/attacks.ts';
import { reportFormats } from '../../../../lib/grader/report/formats.ts';
import { assignPoints } from '../../../../lib/grader/report/manifest.ts';
import { isPassed, computeScore } from '../../../../lib/grader/report/report.ts';
import { gradeInProcess } from '../../../apps/cli/in-process.ts';
import { createFolderWith } from '../../../apps/grader/handed-in.ts';
import { loadExercise } from '../../../bugs/edited.ts';
import { writeExercise } from '../../../chapters/attacks/student.ts';
import { student } from '../../../chapters/attacks/students/03-voting.ts';

const voting = assignmentNamed('03-voting');
const votesTwice = voting.node.without(
  'grant-vote',
  'has not voted for another candidate this term',
);

/** For each rule, the correct code for its todos. */
const correctCode = student(() => true);

/** A solution that is correct except for the condition of count-vote, which may be left a todo. */
function writeWithCountVote(condition?: string) {
  const { 'count-vote': _, ...otherRules } = correctCode;
  return writeExercise(
    voting,
    condition ? { ...otherRules, 'count-vote': [condition] } : otherRules,
  );
}

test('an attempt earns at least as much as a todo, and the same from the command and the API', async (t) => {
  const folder = createFolderWith({});
  const file = join(folder, 'exercise.ts');
  const flags = ['--chapter', '3', '--skip-types', '--runs', folder];
  // The other rules survive their 4 attacks, which earns 4/8 of 15 points.
  const cases = [
    { condition: undefined, points: 7.5 },
    { condition: 'false', points: 7.5 },
    // This condition throws.
    { condition: 'reply.no.such', points: 7.5 },
    // This survives a fifth attack. 5/8 of 15 is 9.375, but each test's points are rounded down.
    { condition: 'reply.voteGranted', points: 9.36 },
  ];

  for (const { condition, points } of cases) {
    const exercise = writeWithCountVote(condition);
    writeFileSync(file, exercise);

    const fromCommand = await gradeInProcess(file, ...flags);
    const fromApi = grade(await loadExercise(voting, exercise), 3);

    t.match(fromCommand.text, new RegExp(`^${points} of 30 points`, 'm'), condition);
    t.equal(fromApi.points, points);
  }
});

test('every format explains partial credit, and only once', (t) => {
  const report = grade(votesTwice, 3);

  // "The node survives 6 of 7 attacks. … each of the other built-in tests earns 6/8 of its points,
  // whether that test passes or fails."
  const survived = `${voting.attacks.length - 1} of ${voting.attacks.length} attacks`;
  const explanation = new RegExp(
    `survives ${survived}[^]*? 6/8 of its points,\\s+whether that test passes or fails`,
  );
  for (const [name, { write }] of Object.entries(reportFormats)) {
    const output = write(report);

    t.match(output, explanation, name);
    // TAP repeats a chapter's main failure for the reporters that skip subtests.
    if (name !== 'tap') t.equal(output.match(/of \d+ attacks/g).length, 1, name);
  }

  for (const { write } of [reportFormats.text, reportFormats.html]) {
    t.match(write(report), /^[^✓✗]*6\/8/, 'the explanation comes before the first ✓ or ✗');
  }
  t.end();
});

test('attacks are reported first, and a lost attack makes the smoke test unnecessary', async (t) => {
  // The `tells…` flags ask for early results. A smoke test is a few quick runs.
  const job = {
    kind: 'runs',
    chapter: voting.name,
    submitted: buildSubmittedFromText(voting, writeWithCountVote('true')),
    seed: 1,
    tellsSmokeTest: true,
    tellsAttacks: true,
    skipsSandbox: true,
  };
  const kindsOfMessages = [];

  await judgeJob(job, (message) => kindsOfMessages.push(...Object.keys(message)));

  // The interim message has the results of the full grading. There is no 'smokeTest' before it.
  t.deepEqual(kindsOfMessages, ['attacks', 'interim']);
});

/**
 * Grades our own node, which is safe, with a single attack named "a trap". In it, B gets a request
 * for its vote in step 2, and then `finish` decides the outcome: `beaten` makes the node lose.
 */
function gradeWithTrap(finish, options = {}) {
  const play = (run) => {
    run.timeout('A');
    run.deliver('RequestVote', 'A', 'B');
    finish(run);
  };
  const chapter = { ...voting, attacks: [{ ...voting.attacks[0], name: 'a trap', play }] };

  const { results } = assessNode(chapter, voting.node, 1, options).explained();
  return {
    submission: 'ours',
    tests: assignPoints(resolveAssignmentPoints([voting]), [voting.name], results),
  };
}

/** What the student is told about the loss. */
const story = { network: 'A asks.', node: 'Your B answers.', risk: 'C is left out.' };

test('a safe node that loses an attack fails paper, and gets the story and a saved run', (t) => {
  const folder = createFolderWith({});
  const showAttack = ({ trace, step }) => writeRunTraceText(trace, { folder }, step);

  const report = gradeWithTrap(() => beaten(story), { showAttack });

  t.equal(computeScore(report.tests).points, 30 - 2);
  //   │ The node loses the attack "a trap".
  //   │
  //   │ A asks. Your B answers. C is left out.
  // See this run: npx raft-notebook run …/03-voting/attack.trace.jsonl --step 2
  t.match(
    reportFormats.text.write(report),
    /"a trap"[^]*C is left out\.\nSee this run: .* --step 2/,
  );
  t.ok(existsSync(join(folder, '03-voting/attack.trace.jsonl')));
  t.end();
});

test('a safe node that is only slower in an attack passes, with a note, and a TODO in TAP', (t) => {
  const report = gradeWithTrap(() => beaten({ ...story, isOnlySlower: true }));

  t.ok(report.tests.every(isPassed));
  // 'Note: The node loses the attack "a trap". A asks. …', and at the end, "30 of 30 points".
  t.match(reportFormats.text.write(report), /Note: The node loses the attack "a trap"[^]*30 of 30/);
  // The attack follows the chapter's 7 tests:
  //       1..8
  //       …
  //       not ok 8 - Attack: a trap # TODO only slower
  //   ok 1 - 03-voting
  t.match(reportFormats.tap.write(report), /1\.\.8\n[^]*not ok 8 - Attack: a trap # TODO.*\nok 1/);
  t.end();
});

test("a correct node keeps all points if an attack's script cannot go on", (t) => {
  const deliverUnsentMessage = (run) => run.deliver('Other', 'B', 'A');

  const report = gradeWithTrap(deliverUnsentMessage);

  t.equal(computeScore(report.tests).points, 30);
  t.end();
});

test('a correct node keeps all points if an attacked rule has another name', (t) => {
  const renameRule = (node, from, name) => node.edited(from, (rule) => ({ ...rule, name }));
  const renamed = renameRule(voting.node, 'count-vote', 'tally');
  // Here, the attacks on count-vote get a rule that does something else.
  const misleading = renameRule(renamed, 'refuse-stale-candidate', 'count-vote');

  // An attack is disputed if the rule loses among ours, but the student's whole node survives.
  const outcomes = judgeAttacks(voting, misleading);
  t.ok(outcomes.some(({ status }) => status === 'disputed'));

  for (const node of [renamed, misleading]) {
    const { points, tests } = grade(node, 3);

    t.equal(points, 30);
    const safety = tests.at(-1);
    const statuses = safety.attacks.map(({ status }) => status);
    t.deepEqual(statuses, Array(7).fill('survived'));
  }
  t.end();
});

test('a node without rules faces no attacks', (t) => {
  const withoutRules = { init: voting.node.init, step: voting.node.step };

  t.deepEqual(judgeAttacks(voting, withoutRules), []);
  t.end();
});

test('an assignment that is a set of features, and not a chapter, has no attacks', (t) => {
  const figure2 = assignmentNamed('figure-2');

  t.deepEqual(judgeAttacks(figure2, figure2.node), []);
  t.end();
});

test('a rule that loops, floods, or leaves an absurd state loses only its own attack', async (t) => {
  const cases = [
    { action: 'for (;;);', reason: /takes too long/ },
    {
      action: "for (let i = 0; i < 900; i++) act.broadcast({ type: 'RequestVote', term: 1 })",
      reason: /never stop sending/,
    },
    // "currentTerm is 1000000000000, which is not a possible value in this run."
    {
      action: 'me.currentTerm = 1e12',
      reason: /currentTerm is \d+, which is not a possible value/,
    },
    { action: "me.role = 'king'", reason: /`role` must be/ },
  ];

  for (const { action, reason } of cases) {
    const text = writeExercise(voting, { ...correctCode, 'grant-vote': ['true', action] });
    const node = await loadSubmittedNode(buildSubmittedFromText(voting, text));

    const [onGrantVote, ...onOtherRules] = judgeAttacks(voting, node, text);

    t.match(onGrantVote.loss.story.node, reason);
    t.ok(onOtherRules.every(({ status }) => status === 'survived'));
  }
});

test('an absurd commitIndex ends an attack, before our rules try to apply that many entries', async (t) => {
  const chapter = assignmentNamed('04-replication');
  // Every assignment to commitIndex now adds a trillion.
  const text = readMergedSolution(chapter).replaceAll('me.commitIndex = ', '$&1e12 + ');
  const node = await loadSubmittedNode(buildSubmittedFromText(chapter, text));

  const outcomes = judgeAttacks(chapter, node);

  const reasons = outcomes.map(({ loss }) => loss?.story.node ?? '');
  const absurdValue = /commitIndex is \d+, which is not a possible value/;
  t.ok(reasons.some((reason) => absurdValue.test(reason)));
});

test('a disputed attack counts as lost if the node is unsafe and its rule is blamed', (t) => {
  // Pretend that attacks on two rules are disputed: the rule loses among ours, but the whole node
  // survives. The node's real mistake is in grant-vote.
  const lost = judgeAttacks(voting, votesTwice).find(({ status }) => status === 'lost');
  const attacks = ['count-vote', 'grant-vote'].map((rule) => ({
    attack: { ...lost.attack, rule },
    status: 'disputed',
    loss: lost.loss,
  }));

  const { results } = assessNode(voting, votesTwice, 1, { attacks }).explained();

  const [onCountVote, onGrantVote] = results.flatMap((result) => result.attacks ?? []);
  t.deepEqual([onCountVote.status, onGrantVote.status], ['disputed', 'lost']);
  t.ok(onGrantVote.problem?.story && onGrantVote.run, 'it comes with its story and its run');
  t.end();
});
