// `gradeSubmission` gives jobs to workers, to check a submission's types and to run its tests, and
// turns their answers into a report. Most tests here fake those answers. A job that exceeds a limit
// on wall-clock time may only have met a busy machine, so it is repeated alone (`isAlone`).

import { chmodSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import test from 'tape';
import { formatCapstoneReport } from '../../../apps/cli/grade/capstone.ts';
import { gradeWithDiagnostics } from '../../../apps/cli/watch/answer.ts';
import { collectExerciseFacts } from '../../../apps/cli/watch/exercise.ts';
import { milestones } from '../../../chapters/capstone/teaching/milestones.ts';
import { gradeAndCloseSubmission } from '../../../apps/grader/capstone.ts';
import { loadCourse } from '../../../apps/grader/course/course.ts';
import { gradeSubmission } from '../../../apps/grader/grade.ts';
import { openSubmissionAtPath } from '../../../apps/grader/submission/submissions.ts';
import { buildGradebookRow } from '../../../apps/grader/gradebook/summary.ts';
import { runGradingJob } from '../../../apps/grader/jobs/worker.ts';
import { Workers } from '../../../apps/grader/jobs/workers.ts';
import { computeExerciseStatus } from '../../../lib/grader/exercise-status.ts';
import { reportFormats } from '../../../lib/grader/report/formats.ts';
import { validatePointsManifest } from '../../../lib/grader/report/manifest.ts';
import { isPassed } from '../../../lib/grader/report/report.ts';
import { buildPassingResult } from '../../../lib/grader/report/results.ts';
import { listGradedTests } from '../../../lib/grader/score/score.ts';
import { fakeClock } from '../../lib/grader/sandbox/fake-clock.ts';
import { chapterNamed } from '../../support.ts';
import { createFolderWith } from './handed-in.ts';
import { longTest } from '../../tiers.ts';

const roles = chapterNamed('01-roles');
const allPassed = listGradedTests(roles).map((each) => buildPassingResult(roles, each));

// These are answers that a worker may give.
const passed = { results: allPassed };
const passedButTooSlow = { results: allPassed.map((each) => ({ ...each, wasTooSlow: true })) };
const timedOut = { stopped: 'grading timed out', wasTooSlow: true };
const outOfMemory = { stopped: 'grading ran out of memory' };

/**
 * Matches "This result depends on the speed of the machine", however it is wrapped, or the mark
 * "(the clock decided)" after the name of a test.
 */
const clockWarning =
  /result\s+depends\s+on\s+the\s+speed\s+of\s+the\s+machine|\(the clock decided\)/;

/** A node whose `step` never returns. That matters only if a job is really run. */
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

/** The notes in this report's row of a class's gradebook. */
const gradebookNotesOf = (report) => buildGradebookRow('ada', 1, report, []).notes.join();

test('a job that times out, but passes alone, passes without a warning', async (t) => {
  const report = await gradeWith(({ isAlone }) => (isAlone ? passed : timedOut));

  t.ok(report.tests.every(isPassed));
  for (const [format, { write }] of Object.entries(reportFormats)) {
    t.doesNotMatch(write(report), clockWarning, format);
  }
});

test('a job that runs out of memory gets no second attempt, and no points', async (t) => {
  const { tests } = await gradeWith(({ isAlone }) => (isAlone ? passed : outOfMemory));

  t.ok(tests.every(({ points, verdict }) => points === 0 && verdict.includes('memory')));
});

longTest('if a job is too slow even alone, every format warns about the clock', async (t) => {
  // Each reading of the clock advances it by 200 ms, so the real job reaches its limit quickly.
  fakeClock(t).msPerLook = 200;

  for (const answerJob of [runGradingJob, () => timedOut, () => passedButTooSlow]) {
    const report = await gradeWith(answerJob);

    for (const [format, { write }] of Object.entries(reportFormats)) {
      t.match(write(report), clockWarning, format);
    }
    t.match(gradebookNotesOf(report), clockWarning, 'the summary of a class');
    t.match(formatCapstoneReport([roles], report, false), clockWarning, 'a capstone');
  }
});

/** Until the test ends, the command `go` is a script whose `go build` sleeps for ten minutes. */
function installSlowGo(t) {
  const tools = createFolderWith({
    go: '#!/bin/sh\ncase $1 in env) echo /nowhere;; build) exec sleep 600;; esac',
  });
  chmodSync(join(tools, 'go'), 0o755);

  const originalPath = process.env.PATH;
  process.env.PATH = tools + delimiter + originalPath;
  t.teardown(() => {
    process.env.PATH = originalPath;
  });
}

longTest(
  'if a build exceeds its time limit, every format says so',
  { skip: process.platform === 'win32' },
  async (t) => {
    installSlowGo(t);
    const scope = { chapters: milestones, isCapstone: true, allowsUnsandboxed: true };
    const folder = createFolderWith({ 'raft.go': 'package main\n\nfunc main() {}\n' });
    const submission = await openSubmissionAtPath(folder, scope);
    for (const { submitted } of submission.exercises.values()) submitted.maxBuildSeconds = 0.1;
    const course = await loadCourse(undefined, milestones);
    const grading = { course, seed: 1, workers: new Workers(0) };

    const report = await gradeAndCloseSubmission(submission, scope, grading);

    for (const [format, { write }] of Object.entries(reportFormats)) {
      t.match(write(report), /the build timed out after 0\.1 s/, format);
    }
    t.match(gradebookNotesOf(report), clockWarning);
  },
);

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
    // Being too slow adds a note, too. It must not replace the note about the type error.
    const answerJob = ({ kind }) => (kind === 'types' ? typeCheck : passedButTooSlow);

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
