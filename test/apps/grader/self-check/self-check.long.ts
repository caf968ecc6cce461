// `grade --solution --chapter PATH` checks an instructor's own chapter. These tests run it on the
// witness, on the example in a new course, and on copies of those with a mistake.

import { cpSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import test from 'tape';
import { loadCourse } from '../../../../apps/grader/course/course.ts';
import { Workers } from '../../../../apps/grader/jobs/workers.ts';
import { assertBlankEarnsNothing } from '../../../../apps/grader/self-check/self-check.ts';
import { loadOwnChapter } from '../../../../apps/own-chapter/load.ts';
import { packageRoot } from '../../../../lib/files/root.ts';
import { planRuns } from '../../../../lib/grader/judge/plans.ts';
import { playPlan } from '../../../../lib/grader/judge/play.ts';
import { runCliIn } from '../../cli/command.ts';
import { createFolderWith } from '../handed-in.ts';
import { witnessFiles } from '../witness.ts';

const witness = join(packageRoot, 'test/cases/own-chapter/21-witness');
const course = createFolderWith({});
runCliIn(course, ['init', '.', '--course']);
const example = join(course, '20-commit-notice');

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

function checkCopy(...edits) {
  const copy = copyChapter(...edits);
  const args = ['grade', '--solution', '--chapter', `./${basename(copy)}`, '--seed', '1'];
  // This format skips the mutants, which surviving-mutants.long.ts tests.
  return runCliIn(dirname(copy), [...args, '--format', 'tap']);
}

test('the example passes', (t) => {
  const { status, stderr } = checkCopy(example);

  t.equal(status, 0, stderr);
  t.doesNotMatch(stderr, /fails these inherited runs/);
  t.end();
});

test("a dropped goal's runs that the solution fails are named, and the chapter passes", (t) => {
  // Only the goal `steady-leader` has runs with seven nodes.
  const check = `unsafe(everyStep({
    name: 'Seven', paper: 'P', says: 'S.',
    breaks: ({ state }) => (state.peers.length === 6 ? ['there are seven', 'that is too many'] : undefined),
  }), 'H.'),`;
  const files = witnessFiles((text) =>
    text.replace('without: [', "$& 'steady-leader',").replace('checks: [', `$& ${check}`),
  );

  const { status, stderr } = checkCopy(join(createFolderWith(files), '21-witness'));

  t.equal(status, 0, stderr);
  t.match(stderr, /fails these inherited runs, .*\n {2}election-quorums \d+: The check 'Seven'/);
  t.end();
});

test('every check that the solution breaks is listed, by the name that `without` takes', (t) => {
  const { status, stderr } = checkCopy(witness, 'without: [],');

  const listed = [...stderr.matchAll(/The check '(.*?)':/g)].map(([, name]) => name);
  t.equal(status, 2);
  t.deepEqual(listed.sort(), [
    'An election timeout starts an election',
    'Log Matching',
    'Only entries that match the leader count',
  ]);
  t.match(stderr, /'Log Matching':.* This is a check of safety\./);
  t.doesNotMatch(stderr, /starts an election':.* This is a check of safety\./);
  t.end();
});

test('a missed goal, a lost attack, and wrong scenarios are listed together', (t) => {
  const scenario = `title: 'T', about: 'A.', nodes`;
  const { status, stderr } = checkCopy(
    example,
    `goals: [{ name: 'never', title: 'T', paper: 'P', says: 'S.', runs: 1, nodes: () => nodes, play: () => missGoal('it is too late') }],
    attacks: [{ name: 'a trick', rule: 'announce-commit', nodes, targets: nodes, play: () => beaten({ network: 'N.', node: 'Lost.', risk: 'R.' }) }],
    scenarios: [
      { name: 'idle', ${scenario}, script() {}, outcome: { says: 'S.', nodes: { A: { role: 'leader' } } } },
      { name: 'harmless', ${scenario}, script() {}, outcome: { says: 'S.', nodes: {}, violates: 'Log Matching' } },
    ],`,
  );

  t.equal(status, 2);
  t.match(stderr, /The goal 'never': it is too late/);
  t.match(stderr, /The attack 'a trick': N\. Lost\./);
  t.match(
    stderr,
    /The scenario 'idle': A ends with role "follower", but the outcome says "leader"/,
  );
  t.match(stderr, /The scenario 'harmless': The outcome says that it violates 'Log Matching'/);
  t.end();
});

test('a check that throws is reported with its place, although it would cost no points', (t) => {
  const property = `everyStep({ name: 'Odd', paper: 'P', says: 'S.', breaks: ({ state }) => state.no.field })`;

  const { status, stderr } = checkCopy(
    witness,
    `checks: [{ property: ${property}, stake: 'difference', harm: 'H.' }],`,
  );

  t.equal(status, 2);
  t.match(stderr, /chapter\.ts:\d+: The check 'Odd' throws/);
  t.end();
});

test('a rule that can do nothing, or stay as in the base, is named', (t) => {
  const { status, stderr } = checkCopy(witness, 'goals: [], attacks: [], checks: [],');

  t.equal(status, 2);
  t.match(stderr, /The rule 'start-pre-vote' can stay as it is in 07-prevote/);
  t.match(stderr, /The rule 'forget-commands' can do nothing/);
  t.match(stderr, /add a goal, a check, or an attack/);
  t.end();
});

test('rules that are tested only against each other can all be skipped together', (t) => {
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

  const { status, stderr } = checkCopy(witness, `goals: [${goal}], attacks: [], checks: [],`);

  t.equal(status, 2);
  t.match(stderr, /The rules .* can all be skipped together, which leaves 07-prevote/);
  t.end();
});

test('a chapter whose blank does not load in the sandbox is refused', (t) => {
  // The solution runs in Node.js, which has `process.cwd`, but a submission does not.
  const { status, stderr } = checkCopy(example, '', (text) =>
    text.replace('announcedIndex: 0', 'announcedIndex: process.cwd().length * 0'),
  );

  t.equal(status, 2);
  t.match(stderr, /The blank exercise of 20-commit-notice does not load/);
  t.end();
});

test('a blank that earns points is refused, with the tests that it passes', async (t) => {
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
  const workers = new Workers();
  t.teardown(() => workers.stop());
  const grading = { course: await loadCourse(undefined, [chapter]), workers, seed: 1 };

  const refusal = await assertBlankEarnsNothing(chapter, grading).catch((error) => error.message);

  t.match(refusal, /passes these tests, so a student would get points for no work:\n[^]*Is safe/);
});

test('the example keeps every check of its base, and its rules fire in most inherited runs', (t) => {
  const { node, rubric, hints, base } = loadOwnChapter(example);
  const plans = planRuns(base, 1);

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
