// What attacks earn and cost, from an exercise to its points in every format.

import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { grade } from '../../../../apps/api/grade.ts';
import { readMergedSolution } from '../../../../apps/grader/exercises/exercises.ts';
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
const { 'count-vote': _, ...otherRules } = student(() => true);
const counting = (code?: string) =>
  writeExercise(voting, { ...otherRules, ...(code && { 'count-vote': [code] }) });

test('an attempt earns at least as much as a todo, and the same from the command and the API', async (t) => {
  const folder = createFolderWith({});
  for (const [code, points] of [
    [undefined, 7.5],
    ['false', 7.5],
    ['reply.no.such', 7.5],
    ['reply.voteGranted', 9.36],
  ] as const) {
    const file = join(folder, 'exercise.ts');
    writeFileSync(file, counting(code));
    const { text } = await gradeInProcess(file, '--chapter', '3', '--skip-types', '--runs', folder);
    t.match(text, new RegExp(`^${points} of 30 points`, 'm'), code);
    t.equal(grade(await loadExercise(voting, counting(code)), 3).points, points);
  }
});

test('every format says how partial points came about, once', (t) => {
  const generous = voting.node.without(
    'grant-vote',
    'has not voted for another candidate this term',
  );
  const report = grade(generous, 3);
  const share = `${voting.attacks.length - 1} of ${voting.attacks.length} attacks`;
  for (const [name, { write }] of Object.entries(reportFormats)) {
    t.match(
      write(report),
      RegExp(`survives ${share}[^]*? 6/8 of its points,\\s+whether that test passes or fails`),
      name,
    );
    // TAP repeats a chapter's main failure for the reporters that skip subtests.
    if (name !== 'tap') t.equal(write(report).match(/of \d+ attacks/g).length, 1, name);
  }
  for (const { write } of [reportFormats.text, reportFormats.html])
    t.match(write(report), /^[^✓✗]*6\/8/, 'it comes before the points that it explains');
  t.end();
});

test('somebody who waits hears of the attacks first, and a story replaces the smoke test', async (t) => {
  const submitted = buildSubmittedFromText(voting, counting('true'));
  const job = {
    kind: 'runs',
    chapter: voting.name,
    submitted,
    seed: 1,
    tellsSmokeTest: true,
    tellsAttacks: true,
  };
  const told = [];
  await judgeJob({ ...job, skipsSandbox: true }, (each) => told.push(...Object.keys(each)));
  t.deepEqual(told, ['attacks', 'interim']);
});

/** The report on our own node, which is safe, if its only attack ends in this way. */
function reportAfter(end, options = {}) {
  const play = (run) => {
    run.timeout('A');
    run.deliver('RequestVote', 'A', 'B');
    end(run);
  };
  const chapter = { ...voting, attacks: [{ ...voting.attacks[0], name: 'a trap', play }] };
  const { results } = assessNode(chapter, voting.node, 1, options).explained();
  return {
    submission: 'ours',
    tests: assignPoints(resolveAssignmentPoints([voting]), [voting.name], results),
  };
}

const story = { network: 'A asks.', node: 'Your B answers.', risk: 'C is left out.' };

test('a safe node that comes to harm fails paper, with the story and its run', (t) => {
  const folder = createFolderWith({});
  const showAttack = ({ trace, step }) => writeRunTraceText(trace, { folder }, step);
  const report = reportAfter(() => beaten(story), { showAttack });
  t.equal(computeScore(report.tests).points, 28);
  t.match(
    reportFormats.text.write(report),
    /"a trap"[^]*C is left out\.\nSee this run: .* --step 2/,
  );
  t.ok(existsSync(join(folder, '03-voting/attack.trace.jsonl')));
  t.end();
});

test('a safe node that is only slower passes, with a note and a TODO', (t) => {
  const report = reportAfter(() => beaten({ ...story, isOnlySlower: true }));
  t.ok(report.tests.every(isPassed));
  t.match(reportFormats.text.write(report), /Note: The node loses the attack "a trap"[^]*30 of 30/);
  t.match(reportFormats.tap.write(report), /1\.\.8\n[^]*not ok 8 - Attack: a trap # TODO.*\nok 1/);
  t.end();
});

test('a correct node keeps full marks if a script cannot go on, or a rule is renamed', (t) => {
  t.equal(computeScore(reportAfter((run) => run.deliver('Other', 'B', 'A')).tests).points, 30);
  const renamed = voting.node.edited('count-vote', (rule) => ({ ...rule, name: 'tally' }));
  const swapped = renamed.edited('refuse-stale-candidate', (rule) => ({
    ...rule,
    name: 'count-vote',
  }));
  t.ok(judgeAttacks(voting, swapped).some(({ status }) => status === 'disputed'));
  for (const node of [renamed, swapped]) {
    const { points, tests } = grade(node, 3);
    t.equal(points, 30);
    t.deepEqual(
      tests.at(-1).attacks.map(({ status }) => status),
      Array(7).fill('survived'),
    );
  }
  t.end();
});

test('a node without our rules, and a choice of features, face no attacks', (t) => {
  t.deepEqual(judgeAttacks(voting, { init: voting.node.init, step: voting.node.step }), []);
  const features = assignmentNamed('figure-2');
  t.deepEqual(judgeAttacks(features, features.node), []);
  t.end();
});

test('a rule that loops, floods, or leaves an absurd state loses only its own attack', async (t) => {
  const flood = "for (let i = 0; i < 900; i++) act.broadcast({ type: 'RequestVote', term: 1 })";
  for (const [code, why] of [
    ['for (;;);', /takes too long/],
    [flood, /never stop sending/],
    ['me.currentTerm = 1e12', /currentTerm is \d+, which is not a possible value/],
    ["me.role = 'king'", /`role` must be/],
  ] as const) {
    const text = writeExercise(voting, { ...student(() => true), 'grant-vote': ['true', code] });
    const [first, ...rest] = judgeAttacks(
      voting,
      await loadSubmittedNode(buildSubmittedFromText(voting, text)),
      text,
    );
    t.match(first.loss.story.node, why);
    t.ok(rest.every(({ status }) => status === 'survived'));
  }
});

test('our rules do not apply entries up to an absurd commitIndex', async (t) => {
  const chapter = assignmentNamed('04-replication');
  const text = readMergedSolution(chapter).replaceAll('me.commitIndex = ', '$&1e12 + ');
  const outcomes = judgeAttacks(
    chapter,
    await loadSubmittedNode(buildSubmittedFromText(chapter, text)),
  );
  t.ok(
    outcomes.some(({ loss }) =>
      /commitIndex is \d+, which is not a possible value/.test(loss?.story.node ?? ''),
    ),
  );
});

test('a disputed attack is told once safety fails and the diagnosis blames its rule', async (t) => {
  const node = voting.node.without('grant-vote', 'has not voted for another candidate this term');
  const lost = judgeAttacks(voting, node).find(({ status }) => status === 'lost');
  const attacks = ['count-vote', 'grant-vote'].map((rule) => ({
    attack: { ...lost.attack, rule },
    status: 'disputed',
    loss: lost.loss,
  }));
  const { results } = assessNode(voting, node, 1, { attacks }).explained();
  const [other, blamed] = results.flatMap((each) => each.attacks ?? []);
  t.deepEqual([other.status, blamed.status], ['disputed', 'lost']);
  t.ok(blamed.problem?.story && blamed.run, 'with its story and its run');
});
