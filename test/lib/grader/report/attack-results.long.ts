// These tests check what attacks earn and cost. Chapter 3 has 30 points: 12 for its 7 attacks, 3
// for its first goal, and 15 for `safety` and the tests that need it.

import { existsSync } from 'node:fs';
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
import { assignPoints, validatePointsManifest } from '../../../../lib/grader/report/manifest.ts';
import type { TestResult } from '../../../../lib/grader/report/report.ts';
import { isPassed, computeScore, findMainFailure } from '../../../../lib/grader/report/report.ts';
import { graded } from '../../../../tools/zoo.ts';
import { withTinyGradings } from '../../../apps/cli/tiny-gradings.ts';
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

test('an attempt earns at least as much as a todo', async (t) => {
  // The other rules survive their 4 attacks, which are worth 2 + 2 + 1 + 1 points.
  const cases = [
    { condition: undefined, points: 6 },
    { condition: 'false', points: 6 },
    // This condition throws.
    { condition: 'reply.no.such', points: 6 },
    // This survives a fifth attack, and reaches the first goal.
    { condition: 'reply.voteGranted', points: 6 + 2 + 3 },
  ];

  for (const { condition, points } of cases) {
    const node = await loadExercise(voting, writeWithCountVote(condition));

    t.equal(graded({ chapter: voting.name, node }).points, points, condition);
  }
});

/** Maps the name of each failed test, without its chapter, to its result. */
const failuresOf = ({ tests }) =>
  new Map<string, TestResult>(
    tests.filter((each) => !isPassed(each)).map((each) => [each.id.split('/')[1], each]),
  );

const hideRules = ({ init, step }) => ({ init, step });

test('an unsafe node keeps its first goal and its survived attacks, and the rest waits', (t) => {
  const report = grade(votesTwice, 3);

  const failures = failuresOf(report);
  const waiting = [...failures.keys()].filter((name) => failures.get(name).waitsForSafety);
  const section = report.tests.filter((each) => each.section === 'safety');
  t.equal(report.points, 3 + 12 - 2);
  t.deepEqual(waiting, ['recovery', 'scattered-terms', 'steady-leader', 'even-split', 'paper']);
  t.match(failures.get('recovery').verdict, /waits for the safety test/);
  t.deepEqual(computeScore(section), { points: 0, maxPoints: 15 });
  t.match(failures.get('survives-two-candidates-in-one-term').verdict, /rule grant-vote loses/);
  t.equal(findMainFailure(report.tests), failures.get('safety'));
  t.end();
});

test('a goal that is missed says so, even if it also needs safety', (t) => {
  const neverVotes = voting.node.edited('grant-vote', (rule) => ({ ...rule, on: [] }));

  const failures = failuresOf(grade(neverVotes, 3));

  t.ok(failures.has('safety'));
  t.notOk(failures.get('recovery').waitsForSafety);
  t.end();
});

test('while a todo is left, the tests of the whole node name every unwritten rule', async (t) => {
  const { 'grant-vote': _, 'count-vote': __, ...otherRules } = correctCode;
  const text = writeExercise(voting, otherRules);
  const source = { file: 'exercise.ts', text };

  const results = assessNode(voting, await loadExercise(voting, text), 1, { source }).unexplained();

  const ofWholeNode = results.filter(({ section }) => section !== 'attacks');
  t.deepEqual(
    ofWholeNode.map(({ verdict, waitsForTodo }) => [verdict, waitsForTodo]),
    Array(7).fill(['Not written yet: grant-vote, count-vote.', true]),
  );
  t.equal(results.filter(isPassed).length, 3, 'the attacks on the other two rules');
});

test('a todo that nothing reaches costs no points', (t) => {
  const source = { file: 'ada.ts', text: "const unused = () => todo('count-vote');" };

  const results = assessNode(voting, voting.node, 1, { source }).unexplained();

  t.ok(results.every(isPassed));
  t.end();
});

test('a node in another language earns the attacks with safety, and its goals as run', (t) => {
  const gradeUnattacked = (node) =>
    assessNode(voting, { ...node, isExternal: true }, 1).unexplained();

  const ofSafeNode = gradeUnattacked(voting.node);
  const ofUnsafeNode = gradeUnattacked(votesTwice);

  t.ok(ofSafeNode.every(isPassed));
  t.match(ofSafeNode.at(-1).details, /^Not played/);
  t.deepEqual(
    ofUnsafeNode.filter(isPassed).map(({ id }) => id),
    voting.rubric.goals.map(({ name }) => `03-voting/${name}`),
  );
  t.match(ofUnsafeNode.at(-1).verdict, /^Not played/);
  t.notOk(ofUnsafeNode.some(({ section }) => section === 'safety'));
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

  await withTinyGradings(() =>
    judgeJob(job, (message) => kindsOfMessages.push(...Object.keys(message))),
  );

  // The interim message has the results of the full grading. There is no 'smokeTest' before it.
  t.deepEqual(kindsOfMessages, ['attacks', 'interim']);
});

/**
 * Grades our own node, which is safe, with a single attack named "a trap". In it, B gets a request
 * for its vote in step 2, and then `finish` decides the outcome: `beaten` makes the node lose.
 */
function gradeWithTrap(finish, options = {}, node = voting.node) {
  const play = (run) => {
    run.timeout('A');
    run.deliver('RequestVote', 'A', 'B');
    finish(run);
  };
  const chapter = { ...voting, attacks: [{ ...voting.attacks[0], name: 'a trap', play }] };

  const { results } = assessNode(chapter, node, 1, options).explained();
  const written = { [voting.name]: { safety: 28, 'survives-a-trap': 2 } };
  const points = resolveAssignmentPoints([chapter], validatePointsManifest(written, 'points.json'));
  return {
    submission: 'ours',
    tests: assignPoints(points, [voting.name], results),
  };
}

/** What the student is told about the loss. */
const story = { network: 'A asks.', node: 'Your B answers.', risk: 'C is left out.' };

test('a safe node that loses an attack fails only its test, and gets the story and a saved run', (t) => {
  const folder = createFolderWith({});
  const showAttack = ({ trace, step }, name) => writeRunTraceText(trace, { folder }, step, name);

  const report = gradeWithTrap(() => beaten(story), { showAttack });

  t.deepEqual([...failuresOf(report).keys()], ['survives-a-trap']);
  //   │ The rule grant-vote loses the attack "a trap".
  //   │
  //   │ A asks. Your B answers. C is left out.
  // See this run: npx raft-notebook run …/03-voting/survives-a-trap.trace.jsonl --step 2
  t.match(
    reportFormats.text.write(report),
    /"a trap"[^]*C is left out\.\nSee this run: .* --step 2/,
  );
  t.ok(existsSync(join(folder, '03-voting/survives-a-trap.trace.jsonl')));
  t.end();
});

test('a safe node fails the test of an attack that is only slower, also with hidden rules', (t) => {
  for (const node of [voting.node, hideRules(voting.node)]) {
    const report = gradeWithTrap(() => beaten({ ...story, isOnlySlower: true }), {}, node);

    t.deepEqual([...failuresOf(report).keys()], ['survives-a-trap']);
  }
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
    const safety = tests.find(({ id }) => id === '03-voting/safety');
    const statuses = safety.attacks.map(({ status }) => status);
    t.deepEqual(statuses, Array(7).fill('survived'));
  }
  t.end();
});

test('a node with hidden rules earns the attacks only together with safety', (t) => {
  t.equal(grade(hideRules(voting.node), 3).points, 30);
  t.equal(grade(hideRules(votesTwice), 3).points, 3, 'only the first goal');
  t.end();
});

test('an assignment that is a set of features, and not a chapter, has no attacks', (t) => {
  const figure2 = assignmentNamed('figure-2');

  t.deepEqual(judgeAttacks(figure2, figure2.node), []);
  t.end();
});

test('a rule that loops, floods, or leaves an absurd state loses only its own attack', async (t) => {
  const cases = [
    { action: 'for (;;);', reason: /takes too long.*endless loop/ },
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
