// `grade --solution --chapter PATH` checks an instructor's own chapter. These tests run it on the
// witness, on the example in a new course, and on copies of those with a mistake.

import { cpSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import test from 'tape';
import { loadCourse } from '../../../../apps/grader/course/course.ts';
import { Workers } from '../../../../apps/grader/jobs/workers.ts';
import { assertBlankEarnsNothing } from '../../../../apps/grader/self-check/self-check.ts';
import { loadOwnChapter } from '../../../../apps/own-chapter/load.ts';
import { planRuns } from '../../../../lib/grader/judge/plans.ts';
import { playPlan } from '../../../../lib/grader/judge/play.ts';
import { UsageError } from '../../../../lib/terminal/flags.ts';
import { sampleUnlessNightly } from '../../../tiers.ts';
import { runCliIn } from '../../cli/command.ts';
import { gradeInProcess } from '../../cli/in-process.ts';
import { playOnly } from '../few-runs.ts';
import { createFolderWith } from '../handed-in.ts';
import { messageOf } from '../message-of.ts';
import { witnessFiles, witnessFolder as witness } from '../witness.ts';

const course = createFolderWith({});
runCliIn(course, ['init', '.', '--course']);
const example = join(course, '20-commit-notice');

// The chapters on which the two build.
const baseOfExample = '06-partitions';
const baseOfWitness = '07-prevote';

/** Copies a chapter, in whose definition `overrides` replaces some fields. Returns the copy's path. */
function copyChapter(original: string, overrides = '', editSolution = (text: string) => text) {
  const folder = createFolderWith({});
  const name = basename(original);
  cpSync(original, join(folder, name), { recursive: true });

  const file = join(folder, name, 'chapter.ts');
  writeFileSync(file, readFileSync(file, 'utf8').replace(/\}\);\n$/, `${overrides}});\n`));
  const solution = join(folder, name, `${name.slice('21-'.length)}.ts`);
  writeFileSync(solution, editSolution(readFileSync(solution, 'utf8')));

  return join(folder, name);
}

function checkChapter(folder: string) {
  const flags = ['--chapter', folder, '--seed', '1', '--runs', createFolderWith({})];
  // This format skips the mutants, which surviving-mutants.long.ts tests.
  return gradeInProcess('--solution', ...flags, '--format', 'tap');
}

/** Checks a copy of a chapter, and returns the message with which the command refuses it. */
const findRefusal = (...edits) =>
  checkChapter(copyChapter(...edits)).then(
    () => 'accepted',
    (error) => (error instanceof UsageError ? error.message : Promise.reject(error)),
  );

test('the example passes', async (t) => {
  const takeWarnings = t.capture(console, 'error');

  const { ok } = await checkChapter(example);

  t.ok(ok);
  t.deepEqual(takeWarnings(), []);
});

test("a dropped goal's runs that the solution fails are named, and the chapter passes", async (t) => {
  playOnly(t, baseOfWitness, 'election-quorums');
  const takeWarnings = t.capture(console, 'error');
  // Only the goal `steady-leader` has runs with seven nodes.
  const check = `unsafe(everyStep({
    name: 'Seven', paper: 'P', says: 'S.',
    breaks: ({ state }) => (state.peers.length === 6 ? ['there are seven', 'that is too many'] : undefined),
  }), 'H.'),`;
  const files = witnessFiles((text) =>
    text.replace('without: [', "$& 'steady-leader',").replace('checks: [', `$& ${check}`),
  );

  const { ok } = await checkChapter(join(createFolderWith(files), '21-witness'));

  t.ok(ok);
  const [warning] = takeWarnings()[0].args;
  t.match(warning, /fails these inherited runs, .*\n {2}election-quorums \d+: The check 'Seven'/);
});

test('every check that the solution breaks is listed, by the name that `without` takes', async (t) => {
  playOnly(t, baseOfWitness);

  const refusal = await findRefusal(witness, 'without: [],');

  const listed = [...refusal.matchAll(/The check '(.*?)':/g)].map(([, name]) => name);
  t.deepEqual(listed.sort(), [
    'An election timeout starts an election',
    'Log Matching',
    'Only entries that match the leader count',
  ]);
  t.match(refusal, /'Log Matching':.* This is a check of safety\./);
  t.doesNotMatch(refusal, /starts an election':.* This is a check of safety\./);
});

test('a missed goal, a lost attack, and wrong scenarios are listed together', async (t) => {
  playOnly(t, baseOfExample);
  const scenario = `title: 'T', about: 'A.', nodes`;
  const refusal = await findRefusal(
    example,
    `goals: [{ name: 'never', title: 'T', paper: 'P', says: 'S.', runs: 1, nodes: () => nodes, play: () => missGoal('it is too late') }],
    attacks: [{ name: 'a trick', rule: 'announce-commit', nodes, targets: nodes, play: () => beaten({ network: 'N.', node: 'Lost.', risk: 'R.' }) }],
    scenarios: [
      { name: 'idle', ${scenario}, script() {}, outcome: { says: 'S.', nodes: { A: { role: 'leader' } } } },
      { name: 'harmless', ${scenario}, script() {}, outcome: { says: 'S.', nodes: {}, violates: 'Log Matching' } },
    ],`,
  );

  t.match(refusal, /The goal 'never': it is too late/);
  t.match(refusal, /The attack 'a trick': N\. Lost\./);
  t.match(
    refusal,
    /The scenario 'idle': A ends with role "follower", but the outcome says "leader"/,
  );
  t.match(refusal, /The scenario 'harmless': The outcome says that it violates 'Log Matching'/);
});

test('a check that throws is reported with its place, although it would cost no points', async (t) => {
  playOnly(t, baseOfWitness);
  const property = `everyStep({ name: 'Odd', paper: 'P', says: 'S.', breaks: ({ state }) => state.no.field })`;

  const refusal = await findRefusal(
    witness,
    `checks: [{ property: ${property}, stake: 'difference', harm: 'H.' }],`,
  );

  t.match(refusal, /chapter\.ts:\d+: The check 'Odd' throws/);
});

test('a rule that can do nothing, or stay as in the base, is named', async (t) => {
  playOnly(t, baseOfWitness);

  const refusal = await findRefusal(witness, 'goals: [], attacks: [], checks: [],');

  t.match(refusal, /The rule 'start-pre-vote' can stay as it is in 07-prevote/);
  t.match(refusal, /The rule 'forget-commands' can do nothing/);
  t.match(refusal, /add a goal, a check, or an attack/);
});

test('rules that are tested only against each other can all be skipped together', async (t) => {
  // These runs notice if no node applies anything.
  playOnly(t, baseOfWitness, 'recovery');
  const goal = `{ name: 'all-or-none', title: 'T', paper: 'P', says: 'S.', runs: 1, nodes: () => nodes, play(run) {
    run.timeout('W');
    const isSilent = run.cluster.inFlight.length === 0;
    run.dropAll();
    run.timeout('A');
    run.settle();
    run.timeout('A', 'heartbeat');
    run.settle();
    const { log, lastApplied } = run.stateOf('W');
    const signs = [isSilent, log.entryAt(1).command === '-', lastApplied === 0];
    if (new Set(signs).size > 1) missGoal('W is only partly a witness');
  } }`;

  const refusal = await findRefusal(witness, `goals: [${goal}], attacks: [], checks: [],`);

  t.match(refusal, /The rules .* can all be skipped together, which leaves 07-prevote/);
});

test('a chapter whose blank does not load in the sandbox is refused', async (t) => {
  playOnly(t, baseOfExample);
  // The solution runs in Node.js, which has `process.cwd`, but a submission does not.
  const refusal = await findRefusal(example, '', (text) =>
    text.replace('announcedIndex: 0', 'announcedIndex: process.cwd().length * 0'),
  );

  t.match(refusal, /The blank exercise of 20-commit-notice does not load/);
});

test('a blank that earns points is refused, with the tests that it passes', async (t) => {
  playOnly(t, baseOfExample);
  // Nobody sends a notice, so no run reaches the todo. The command would already refuse this
  // chapter because its assigned rule can do nothing.
  const copy = copyChapter(
    example,
    `given: ['announce-commit'], hints: { 'learn-from-notice': ['A?', 'B.', 'C.'] }, goals: [], attacks: [],
      scenarios: [{ name: 'idle', title: 'T', about: 'A.', nodes, script() {}, outcome: { says: 'S.', nodes: {} } }],`,
    (text) => text.replace('me.commitIndex > me.announcedIndex', 'false'),
  );
  rmSync(join(copy, 'course.ts'));
  const chapter = loadOwnChapter(copy);
  const grading = {
    course: await loadCourse(undefined, [chapter]),
    workers: new Workers(0),
    seed: 1,
  };

  const refusal = await messageOf(assertBlankEarnsNothing(chapter, grading));

  t.match(refusal, /passes these tests, so a student would get points for no work:\n[^]*Is safe/);
});

test('the example keeps every check of its base, and its rules fire in most inherited runs', (t) => {
  const { node, rubric, hints, base } = loadOwnChapter(example);
  const plans = sampleUnlessNightly(planRuns(base, 1), 2);

  const firedByRun = plans.map((plan) => {
    const fired = new Set();
    function step(state, event) {
      const result = node.step(state, event);
      for (const { rule, refused } of result.fired) if (refused === undefined) fired.add(rule);
      return result;
    }
    playPlan(plan, { init: node.init, step }, rubric, { checks: [], maxThrows: 1 });
    return fired;
  });

  t.deepEqual(rubric.checks.slice(0, -1), base.rubric.checks, 'the last check is its own');
  for (const rule of Object.keys(hints)) {
    const count = firedByRun.filter((fired) => fired.has(rule)).length;
    t.ok(count > plans.length / 2, `${rule} fires in ${count} of ${plans.length} runs`);
  }
  t.end();
});
