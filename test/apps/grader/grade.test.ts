// `gradeSubmission` gives jobs to workers, to check a submission's types and to run its tests, and
// turns their answers into a report. These tests fake those answers. A job that exceeds a limit
// on wall-clock time may only have met a busy machine, so it is repeated alone (`isAlone`). If
// that times out, too, a third job runs our starter, as submission/starter.long.ts shows.

import { join } from 'node:path';
import test from 'tape';
import { gradeWithDiagnostics } from '../../../apps/cli/watch/answer.ts';
import { collectExerciseFacts } from '../../../apps/cli/watch/exercise.ts';
import { loadCourse } from '../../../apps/grader/course/course.ts';
import { gradeSubmission } from '../../../apps/grader/grade.ts';
import { NotRunError } from '../../../apps/grader/intake/items.ts';
import { openSubmissionAtPath } from '../../../apps/grader/submission/submissions.ts';
import { computeExerciseStatus } from '../../../lib/grader/exercise-status.ts';
import { validatePointsManifest } from '../../../lib/grader/report/manifest.ts';
import { isPassed } from '../../../lib/grader/report/report.ts';
import { buildPassingResult } from '../../../lib/grader/report/results.ts';
import { listGradedTests } from '../../../lib/grader/score/score.ts';
import { chapterNamed } from '../../support.ts';
import { createFolderWith } from './handed-in.ts';

const roles = chapterNamed('01-roles');
const allPassed = listGradedTests(roles).map((each) => buildPassingResult(roles, each));

// These are answers that a worker may give.
const passed = { results: allPassed };
const passedButTooSlow = { results: allPassed.map((each) => ({ ...each, wasTooSlow: true })) };
const timedOut = { stopped: 'grading timed out', wasTooSlow: true };
const outOfMemory = { stopped: 'grading ran out of memory' };

const loopingNode = `export const init = (id, peers) => ({ id, peers, role: 'follower' });
export function step() { for (;;); }`;

/** Grades `loopingNode` for chapter 1, with `answerJob` in place of the workers. */
async function gradeWith(answerJob, options = {}) {
  const file = join(createFolderWith({ 'raft.ts': loopingNode }), 'raft.ts');
  const submission = await openSubmissionAtPath(file, { chapters: [roles] });
  const course = await loadCourse(undefined, [roles]);
  return gradeSubmission(submission, {
    course,
    seed: 1,
    skipTypes: true,
    ...options,
    workers: { run: async (job) => answerJob(job) },
  });
}

const isStudentsJob = ({ submitted }) => submitted.files.get(submitted.place).text === loopingNode;

test('a job that times out, but passes alone, passes', async (t) => {
  const report = await gradeWith(({ isAlone }) => (isAlone ? passed : timedOut));

  t.ok(report.tests.every(isPassed));
});

test('a job that runs out of memory gets no second attempt, and no points', async (t) => {
  const { tests } = await gradeWith(({ isAlone }) => (isAlone ? passed : outOfMemory));

  t.ok(tests.every(({ points, verdict }) => points === 0 && verdict.includes('memory')));
});

test('if our starter times out, too, the submission gets no result', async (t) => {
  for (const answer of [timedOut, passedButTooSlow]) {
    const error = await gradeWith(() => answer).catch((thrown) => thrown);

    t.ok(error instanceof NotRunError);
  }
});

test('if the grader fails on our starter, the timeout does not become a grade', async (t) => {
  const answerJob = (job) => (isStudentsJob(job) ? timedOut : { failed: 'a bug of ours' });

  const error = await gradeWith(answerJob).catch((thrown) => thrown);

  t.equal(error.message, 'a bug of ours');
});

test('a type error is noted on one test, and costs no points', async (t) => {
  const typeError = { kind: 'slip', file: 'raft.ts', line: 2, expression: 'x', message: 'no' };
  // `expected` has the ID and the note of each test that reports a type error.
  const cases = [
    {
      typeCheck: { mistakes: [typeError] },
      expected: [['01-roles/paper', 'Type error in raft.ts:2, at `x`: no']],
    },
    { typeCheck: { mistakes: [] }, expected: [] },
    { typeCheck: timedOut, expected: [] },
  ];

  for (const { typeCheck, expected } of cases) {
    const answerJob = ({ kind }) => (kind === 'types' ? typeCheck : passed);

    const { tests } = await gradeWith(answerJob, { skipTypes: false });

    const idsAndNotes = tests.flatMap(({ id, notes = [] }) =>
      notes.filter((note) => note.startsWith('Type error')).map((note) => [id, note]),
    );
    t.ok(tests.every(isPassed));
    t.deepEqual(idsAndNotes, expected);
  }
});

test('if the type checker does not finish, the tests pass, but the exercise is not solved', async (t) => {
  const cases = [
    { typeCheck: { failed: 'a bug of ours' }, expectedStatus: 'typeCheckerCrash' },
    { typeCheck: timedOut, expectedStatus: 'typeCheckerCrash' },
    { typeCheck: { mistakes: [] }, expectedStatus: 'solved' },
  ];

  for (const { typeCheck, expectedStatus } of cases) {
    const answerJob = ({ kind }) => (kind === 'types' ? typeCheck : passed);

    // The command `watch` grades like this, and then shows the exercise's status.
    const graded = await gradeWithDiagnostics({}, (listeners) =>
      gradeWith(answerJob, { skipTypes: false, ...listeners }),
    );
    const status = computeExerciseStatus(
      collectExerciseFacts({ ...graded, text: '', attacks: [] }),
    );

    t.ok(graded.report.tests.every(isPassed));
    t.equal(status.kind, expectedStatus);
  }
});

test("while a todo is left, a course's tests fail, and say what is unwritten", async (t) => {
  const waiting = { status: 'failed', verdict: 'Not written yet: vote.', waitsForTodo: true };
  const results = allPassed.map((each) => ({ ...each, ...waiting }));
  const points = validatePointsManifest({ [roles.name]: { safety: 4, own: 2 } }, 'points.json');
  const course = { ...(await loadCourse(undefined, [roles])), points };

  const { tests } = await gradeWith(() => ({ results }), { course });

  const { status, verdict, waitsForTodo } = tests.find(({ id }) => id === '01-roles/own');
  t.deepEqual({ status, verdict, waitsForTodo }, waiting);
});
