// What a node does in one of a course's tests stays out of the others.

import { join } from 'node:path';
import test from 'tape';
import { readMergedSolution } from '../../../../apps/grader/exercises/exercises.ts';
import { buildSubmittedFromText } from '../../../../apps/grader/intake/imports.ts';
import type { GradingJob } from '../../../../apps/grader/jobs/job.ts';
import { judgeJob } from '../../../../apps/grader/jobs/judge-job.ts';
import { isCommandInstalled } from '../../../../apps/grader/submission/toolchains.ts';
import { pythonWith } from '../../../plain/python.ts';
import { chapterNamed } from '../../../support.ts';
import { withShortGradings } from '../../cli/short-gradings.ts';
import { createFolderWith } from '../handed-in.ts';

const roles = chapterNamed('01-roles');
const course = `import test from 'tape';
import { underTest } from 'raft-notebook';
const { start } = underTest(1);
test('secret', async (t) => {
  start('X', 'Y', 'Z');
  for (let n = 0; n < 9; n++) t.doesNotThrow(() => start('X', 'SECRET', 'N' + n).timeout('X'));
});
test('open', async () => { start('X', 'Y', 'Z').timeout('X'); start('X', 'Y', 'N0'); });`;

async function judged(submitted: GradingJob['submitted'], hidden = ['01-roles/secret']) {
  const suite = join(createFolderWith({ 'course.ts': course }), 'course.ts');
  const job = { kind: 'runs', chapter: roles.name, seed: 1, waived: [], tellsCrash: true };
  const early = [];
  const { results } = await withShortGradings(() =>
    judgeJob({ ...job, submitted, suite, hidden }, (told) => early.push(told)),
  );
  const [secret] = results.splice(-2, 1);
  return { secret, open: results.at(-1), shown: JSON.stringify(results), early };
}

const needsPython = { skip: !isCommandInstalled('python3') };
const starterWith = (code: string, before: string) =>
  pythonWith('starters/python/node.py', [[before, `    ${code}\n${before}`]]);

test('a program that cannot start in one test passes the next', needsPython, async (t) => {
  const program = starterWith('assert "SECRET" not in peers, peers', '    return {"id": id');
  const { secret, open, shown } = await judged(program);
  t.match(JSON.stringify(secret), /AssertionError.*SECRET/);
  t.equal(open.status, 'passed');
  t.doesNotMatch(shown, /SECRET/);
  t.equal((await judged(program, [])).open.status, 'passed', 'also if both are visible');
});

test('what a program prints in a hidden test is in no other verdict', needsPython, async (t) => {
  const code = 'sys.exit(1) if "Y" in state["peers"] else print(state, file=sys.stderr)';
  const { open, shown } = await judged(starterWith(code, '    return effects'));
  t.equal(open.status, 'failed');
  t.doesNotMatch(shown, /SECRET/);
});

test('a crash in a hidden test is not told early', needsPython, async (t) => {
  const code = 'assert "SECRET" not in state["peers"]';
  const { secret, early } = await judged(starterWith(code, '    return effects'));
  t.equal(secret.status, 'failed');
  t.notOk(early.some((told) => 'crash' in told));
});

test('a hidden test uses up none of the limits of a visible one', async (t) => {
  const text = readMergedSolution(roles).replace(
    "me.role = 'candidate';",
    "$& if (me.peers.includes('SECRET')) new ArrayBuffer(1e8);",
  );
  const { secret, open } = await judged(buildSubmittedFromText(roles, text));
  t.deepEqual([secret.status, open.status], ['failed', 'passed']);
});
