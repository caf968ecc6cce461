// The two stages of `watch` end with the result of `grade`, whatever a save brings.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { formatWatchAnswer } from '../../../../apps/cli/watch/screen.ts';
import { chapter as roles } from '../../../../chapters/01-roles/teaching/chapter.ts';
import { chapter as voting } from '../../../../chapters/03-voting/teaching/chapter.ts';
import { loadCourse } from '../../../../apps/grader/course/course.ts';
import { gradeSubmission } from '../../../../apps/grader/grade.ts';
import { openSubmissionAtPath } from '../../../../apps/grader/submission/submissions.ts';
import { Workers } from '../../../../apps/grader/jobs/workers.ts';
import { startWatchIn } from '../command.ts';
import { createFolderWith } from '../../grader/handed-in.ts';
import { solutionText } from '../solutions.ts';

const folder = createFolderWith({});
const file = join(folder, 'exercise.ts');
const workers = new Workers(1);

/** The tests of a report, without their times. */
async function graded(chapter, text: string, options = {}) {
  writeFileSync(file, text);
  const submission = await openSubmissionAtPath(file, { chapters: [chapter] });
  const course = await loadCourse(undefined, [chapter]);
  const runs = { folder: join(folder, 'runs') };
  const { tests } = await gradeSubmission(submission, {
    course,
    workers,
    seed: 1,
    runs,
    skipTypes: true,
    ...options,
  });
  return tests.map((each) => ({ ...each, milliseconds: 0 }));
}

const vote = 'me.votedFor = request.from;';
const lead = "me.role = 'leader';";
const todo = "import { todo } from '../../lib/exercise/todo.ts';\n";
const voter = (code: string) => todo + solutionText(voting).replace(vote, code);
const leader = (code: string) => solutionText(roles).replace(lead, code);

for (const [what, chapter, text, firstSays] of [
  ['a correct node', voting, voter(vote), /^$/],
  ['a mistake', voting, voter(''), /The cause is in grant-vote/],
  ['an exception', voting, voter("throw new Error('no');"), /exercise\.ts:\d+.*\n> *\d+ │ +throw/s],
  ['an unfinished exercise', voting, voter("todo('grant-vote');"), /^$/],
  ['an endless loop', roles, leader('for (;;);'), /the node takes too long/],
] as const) {
  test(`${what} gets a smoke test, and then the result that grade gives`, async (t) => {
    const smokeTests = [];
    const onSmokeTest = ({ failure }) =>
      smokeTests.push(formatWatchAnswer({ kind: 'wrong', problem: failure }, false));
    const watched = await graded(chapter, text, { skipsSandbox: true, onSmokeTest });
    t.deepEqual(watched, await graded(chapter, text));
    t.match(smokeTests.at(-1), firstSays);
  });
}

test('a cancelled grading has no result, and the next one is not affected', async (t) => {
  const save = new AbortController();
  const following = { skipsSandbox: true, signal: save.signal, onSmokeTest: () => save.abort() };
  t.equal(await graded(voting, voter(vote), following).catch(({ name }) => name), 'AbortError');
  t.ok((await graded(roles, leader(lead))).every(({ status }) => status === 'passed'));
  await workers.stop();
});

test('watch says that it checks, and a save ends the check of an endless loop', async (t) => {
  writeFileSync(file, leader('for (;;);'));
  const { until } = startWatchIn(t, folder, ['1', file]);
  await until('Checking');
  writeFileSync(file, leader(lead));
  const said = await until('is solved');
  const last = said.slice(said.lastIndexOf('Checking'));
  t.match(last, /No problems so far[^]*points[^]*is solved/);
  t.doesNotMatch(last, /too long/);
});
