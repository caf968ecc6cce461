// `watch` grades in two stages: first a "smoke test" of a few runs, for a quick answer, and then
// all runs. Its final result must be that of `grade`, and a new save must cancel a grading.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { formatWatchAnswer } from '../../../../apps/cli/watch/screen.ts';
import { loadCourse } from '../../../../apps/grader/course/course.ts';
import { gradeSubmission } from '../../../../apps/grader/grade.ts';
import { openSubmissionAtPath } from '../../../../apps/grader/submission/submissions.ts';
import { Workers } from '../../../../apps/grader/jobs/workers.ts';
import { chapterNamed } from '../../../support.ts';
import { createFolderWith } from '../../grader/handed-in.ts';
import { solutionText } from '../solutions.ts';

const roles = chapterNamed('01-roles');
const voting = chapterNamed('03-voting');

const folder = createFolderWith({});
const file = join(folder, 'exercise.ts');

// All gradings in this process share one worker thread. The test with the last of them stops it.
const workers = new Workers(1);

/** Grades this text, and returns the tests' results without their durations. */
async function grade(chapter, text: string, options = {}) {
  writeFileSync(file, text);
  const submission = await openSubmissionAtPath(file, { chapters: [chapter] });
  const course = await loadCourse(undefined, [chapter]);
  const { tests } = await gradeSubmission(submission, {
    course,
    workers,
    seed: 1,
    runs: { folder: join(folder, 'runs') },
    skipTypes: true,
    ...options,
  });
  return tests.map((result) => ({ ...result, milliseconds: 0 }));
}

/** Grades with the options of `watch`, which runs the node outside the sandbox. */
const gradeLikeWatch = (chapter, text: string, options) =>
  grade(chapter, text, { skipsSandbox: true, ...options });

/** Chapter 1's solution, with this code in place of the line that makes a node the leader. */
function rolesWith(code: string) {
  const importTodo = "import { todo } from '../../lib/exercise/todo.ts';\n";
  return importTodo + solutionText(roles).replace("me.role = 'leader';", code);
}

const cases = [
  { label: 'a correct node', text: solutionText(roles), smokeTestSays: /^$/ },
  {
    label: 'a node that forgets its vote',
    chapter: voting,
    text: solutionText(voting).replace('me.votedFor = request.from;', ''),
    smokeTestSays: /The cause is in grant-vote/,
  },
  {
    label: 'a node that throws',
    text: rolesWith("throw new Error('no');"),
    // "exercise.ts:53 in become-leader", then an excerpt with "> 53 │   throw new Error('no');"
    smokeTestSays: /exercise\.ts:\d+.*\n> *\d+ │ +throw/s,
  },
  { label: 'an endless loop', text: rolesWith('for (;;);'), smokeTestSays: /takes too long/ },
];

for (const { label, chapter = roles, text, smokeTestSays } of cases) {
  test(`${label} gets a smoke test, and then the result that grade gives`, async (t) => {
    const smokeTestOutputs = [];
    const onSmokeTest = ({ failure }) =>
      smokeTestOutputs.push(formatWatchAnswer({ kind: 'wrong', problem: failure }, false));

    const resultsOfWatch = await gradeLikeWatch(chapter, text, { onSmokeTest });
    const resultsOfGrade = await grade(chapter, text);

    t.deepEqual(resultsOfWatch, resultsOfGrade);
    t.match(smokeTestOutputs.at(-1), smokeTestSays);
  });
}

test('an unfinished exercise gets no smoke test, only the result that grade gives', async (t) => {
  const text = rolesWith("todo('become-leader');");
  const smokeTests = [];
  const onSmokeTest = (smokeTest) => smokeTests.push(smokeTest);

  const resultsOfWatch = await gradeLikeWatch(roles, text, { onSmokeTest });

  t.deepEqual(resultsOfWatch, await grade(roles, text));
  t.deepEqual(smokeTests, [], 'runs that stop at a todo prove nothing');
});

test('a canceled grading has no result, and the next one is not affected', async (t) => {
  // This imitates a save right after the smoke test.
  const save = new AbortController();
  const options = { signal: save.signal, onSmokeTest: () => save.abort() };

  const error = await gradeLikeWatch(voting, solutionText(voting), options).catch(
    (thrown) => thrown,
  );
  const nextResults = await grade(roles, solutionText(roles));
  await workers.stop();

  t.equal(error.name, 'AbortError');
  t.ok(nextResults.every(({ status }) => status === 'passed'));
});
