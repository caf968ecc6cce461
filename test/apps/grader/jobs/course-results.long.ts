// A course can add its own tests, and hide some of them from students. What a student's node does
// in one test must not affect another test, or reveal the input of a hidden test.

import { join } from 'node:path';
import test from 'tape';
import { readMergedSolution } from '../../../../apps/generate/exercises/exercises.ts';
import { buildSubmittedFromText } from '../../../../apps/grader/intake/imports.ts';
import type { GradingJob } from '../../../../apps/grader/jobs/job.ts';
import { judgeJob } from '../../../../apps/grader/jobs/judge-job.ts';
import { needsPython3 } from '../../../capabilities.ts';
import { pythonWith } from '../../../plain/python.ts';
import { chapterNamed } from '../../../support.ts';
import { bypassPythonWrapper } from '../environment.ts';
import { playOnly } from '../few-runs.ts';
import { createFolderWith } from '../handed-in.ts';

const roles = chapterNamed('01-roles');

/** Only the test `secret` has a node called SECRET, and only `open` lets one with a peer Y step. */
const course = `import test from 'tape';
import { underTest } from 'raft-notebook';
const { start } = underTest(1);
test('secret', async (t) => {
  start('X', 'Y', 'Z');
  for (let n = 0; n < 9; n++) t.doesNotThrow(() => start('X', 'SECRET', 'N' + n).timeout('X'));
});
test('open', async () => { start('X', 'Y', 'Z').timeout('X'); start('X', 'Y', 'N0'); });`;

/** Grades a program with the course's two tests, of which `secret` is hidden by default. */
async function gradeWithCourse(submitted: GradingJob['submitted'], hidden = ['01-roles/secret']) {
  const suite = join(createFolderWith({ 'course.ts': course }), 'course.ts');
  const job = { kind: 'runs', chapter: roles.name, seed: 1, waived: [], tellsCrash: true };
  const interimMessages = [];

  const { results } = await judgeJob({ ...job, submitted, suite, hidden }, (message) =>
    interimMessages.push(message),
  );

  // The results of the course's tests come last.
  const [secret, open] = results.slice(-2);
  const visibleText = JSON.stringify(results.filter((result) => result !== secret));
  return { secret, open, visibleText, interimMessages };
}

/** Our Python starter, which solves chapter 1, with a statement inserted before `anchor`. */
const insertIntoStarter = (statement: string, anchor: string) =>
  pythonWith('starters/python/node.py', [[anchor, `    ${statement}\n${anchor}`]]);
const endOfInit = '    return {"id": id';
const endOfStep = '    return effects';

test('a program that cannot start in one test passes the next', needsPython3, async (t) => {
  playOnly(t, roles.name);
  bypassPythonWrapper(t);
  const program = insertIntoStarter('assert "SECRET" not in peers, peers', endOfInit);

  const { secret, open, visibleText } = await gradeWithCourse(program);
  const withNothingHidden = await gradeWithCourse(program, []);

  // "AssertionError: ['SECRET', 'N0']"
  t.match(JSON.stringify(secret), /AssertionError.*SECRET/);
  t.equal(open.status, 'passed');
  t.doesNotMatch(visibleText, /SECRET/);
  t.equal(withNothingHidden.open.status, 'passed', 'also if both tests are visible');
});

test('what a program prints in a hidden test is in no other result', needsPython3, async (t) => {
  playOnly(t, roles.name);
  bypassPythonWrapper(t);
  // It prints its state in `secret`, and exits in `open`. A crash's result quotes what was printed.
  const statement = 'sys.exit(1) if "Y" in state["peers"] else print(state, file=sys.stderr)';
  const program = insertIntoStarter(statement, endOfStep);

  const { open, visibleText } = await gradeWithCourse(program);

  t.equal(open.status, 'failed');
  t.doesNotMatch(visibleText, /SECRET/);
});

test('a crash in a hidden test is not reported in an interim message', needsPython3, async (t) => {
  playOnly(t, roles.name);
  bypassPythonWrapper(t);
  const program = insertIntoStarter('assert "SECRET" not in state["peers"]', endOfStep);

  const { secret, interimMessages } = await gradeWithCourse(program);

  t.equal(secret.status, 'failed');
  t.notOk(interimMessages.some((message) => 'crash' in message));
});

test('a node that runs out of memory in a hidden test still passes a visible one', async (t) => {
  playOnly(t, roles.name);
  // This is the solution, except that it allocates 100 MB when it starts an election in `secret`.
  const text = readMergedSolution(roles).replace(
    "me.role = 'candidate';",
    "$& if (me.peers.includes('SECRET')) new ArrayBuffer(1e8);",
  );

  const { secret, open } = await gradeWithCourse(buildSubmittedFromText(roles, text));

  t.deepEqual([secret.status, open.status], ['failed', 'passed']);
});

test('a violation in a hidden test fails safety, which names only the check', async (t) => {
  playOnly(t, '03-voting');
  const voting = chapterNamed('03-voting');
  // The node forgets its vote only in a cluster with SECRET, which none of our own runs has.
  const text = readMergedSolution(voting).replace(
    'me.votedFor = request.from;',
    "if (!me.peers.includes('SECRET')) $&",
  );
  const twoVotes = `import test from 'tape';
    import { underTest } from 'raft-notebook';
    const { start } = underTest(3);
    test('Two rivals', async () => {
      const run = start('SECRET', 'B', 'C');
      for (const id of ['SECRET', 'B']) run.timeout(id);
      for (const id of ['SECRET', 'B']) run.deliver('RequestVote', id, 'C');
    });`;
  const suite = join(createFolderWith({ 'course.ts': twoVotes }), 'course.ts');
  const submitted = buildSubmittedFromText(voting, text);
  const job = { kind: 'runs', chapter: voting.name, seed: 1, waived: [], submitted, suite };
  const gradeHiding = async (hidden) => (await judgeJob({ ...job, hidden })).results;
  const safetyIn = (results) => results.find(({ id }) => id === '03-voting/safety');

  const results = await gradeHiding(['03-voting/two-rivals']);
  const withNothingHidden = await gradeHiding([]);

  t.equal(safetyIn(results).status, 'failed');
  t.equal(
    safetyIn(results).verdict,
    'The node breaks "A vote counts for one candidate" in a hidden test of the course.',
  );
  t.match(results.at(-1).details, /SECRET/, 'the instructor keeps the details');
  t.doesNotMatch(JSON.stringify(results.slice(0, -1)), /SECRET|Two rivals/);
  t.match(safetyIn(withNothingHidden).verdict, /in the course's test "Voting: Two rivals"/);
  t.ok(withNothingHidden.at(-1).isMain, 'the test with the run is shown first');
});
