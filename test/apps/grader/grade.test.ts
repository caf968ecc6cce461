// What the jobs of a submission come to: a second attempt if the clock stops one, and the notes of the report.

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
import { describePartialCredit } from '../../../lib/grader/report/partial-credit.ts';
import { isPassed } from '../../../lib/grader/report/report.ts';
import { buildPassingResult } from '../../../lib/grader/report/results.ts';
import { listGradedTests } from '../../../lib/grader/score/score.ts';
import { fakeClock } from '../../lib/grader/sandbox/fake-clock.ts';
import { chapterNamed } from '../../support.ts';
import { createFolderWith } from './handed-in.ts';
import { longTest } from '../../tiers.ts';

const roles = chapterNamed('01-roles');
const allPassed = listGradedTests(roles).map((each) => buildPassingResult(roles, each));
const byClock = { stopped: 'grading timed out', wasTooSlow: true };
const saysClock = /result\s+depends\s+on\s+the\s+speed\s+of\s+the\s+machine|\(the clock decided\)/;

const looping = `export const init = (id, peers) => ({ id, peers, role: 'follower' });
export function step() { for (;;); }`;

/** The report on a looping node, if `run` does its jobs. */
async function reportBy(run, skipTypes = true, listener = {}) {
  const file = join(createFolderWith({ 'raft.ts': looping }), 'raft.ts');
  const submission = await openSubmissionAtPath(file, { chapters: [roles] });
  const course = await loadCourse(undefined, [roles]);
  return gradeSubmission(submission, {
    course,
    seed: 1,
    skipTypes,
    ...listener,
    workers: { run: async (job) => run(job) },
  });
}

test('after the clock has stopped a job, only a second attempt alone counts', async (t) => {
  const report = await reportBy(({ isAlone }) => (isAlone ? { results: allPassed } : byClock));
  t.ok(report.tests.every(isPassed));
  for (const { write } of Object.values(reportFormats)) t.doesNotMatch(write(report), saysClock);
});

test('any other limit gives no second attempt, and no points', async (t) => {
  const { tests } = await reportBy(({ isAlone }) =>
    isAlone ? { results: allPassed } : { stopped: 'grading ran out of memory' },
  );
  t.ok(tests.every(({ points, verdict }) => points === 0 && verdict.includes('memory')));
});

longTest('if the clock stops it again, every format says that the clock decided', async (t) => {
  fakeClock(t).msPerLook = 200;
  const underLoad = { results: allPassed.map((each) => ({ ...each, wasTooSlow: true })) };
  for (const run of [runGradingJob, () => byClock, () => underLoad]) {
    const report = await reportBy(run);
    for (const [name, { write }] of Object.entries(reportFormats))
      t.match(write(report), saysClock, name);
    t.match(
      buildGradebookRow('ada', 1, report, []).notes.join(),
      saysClock,
      'the summary of a class',
    );
    t.match(formatCapstoneReport([roles], report, false), saysClock, 'a capstone');
  }
});

longTest(
  'a slow build gets a result that says so',
  { skip: process.platform === 'win32' },
  async (t) => {
    const tools = createFolderWith({
      go: '#!/bin/sh\ncase $1 in env) echo /nowhere;; build) exec sleep 600;; esac',
    });
    chmodSync(join(tools, 'go'), 0o755);
    const { PATH } = process.env;
    process.env.PATH = tools + delimiter + PATH;
    t.teardown(() => void (process.env.PATH = PATH));
    const asked = { chapters: milestones, isCapstone: true, allowsUnsandboxed: true };
    const folder = createFolderWith({ 'raft.go': 'package main\n\nfunc main() {}\n' });
    const submission = await openSubmissionAtPath(folder, asked);
    for (const { submitted } of submission.exercises.values()) submitted.maxBuildSeconds = 0.1;
    const course = await loadCourse(undefined, milestones);
    const grading = { course, seed: 1, workers: new Workers(0) };
    const report = await gradeAndCloseSubmission(submission, asked, grading);
    for (const [name, { write }] of Object.entries(reportFormats))
      t.match(write(report), /the build timed out after 0\.1 s/, name);
    t.match(buildGradebookRow('ada', 1, report, []).notes.join(), saysClock);
  },
);

test('only a type error marks a result as having one, and it costs nothing', async (t) => {
  const marked = async (types) => {
    const run = ({ kind }) =>
      kind === 'types'
        ? types
        : { results: allPassed.map((each) => ({ ...each, wasTooSlow: true })) };
    const { tests } = await reportBy(run, false);
    t.ok(tests.every(isPassed));
    return tests.filter(({ hasTypeError }) => hasTypeError).map(({ id, notes }) => [id, notes[1]]);
  };
  t.deepEqual(
    await marked({
      mistakes: [{ kind: 'slip', file: 'raft.ts', line: 2, expression: 'x', message: 'no' }],
    }),
    [['01-roles/paper', 'Type error in raft.ts:2, at `x`: no']],
  );
  t.deepEqual(await marked({ mistakes: [] }), []);
  t.deepEqual(await marked(byClock), []);
});

test('if the type checker does not finish, the exercise keeps its points, but is not solved', async (t) => {
  for (const [types, kind] of [
    [{ failed: 'a bug of ours' }, 'typeCheckerCrash'],
    [byClock, 'typeCheckerCrash'],
    [{ mistakes: [] }, 'solved'],
  ]) {
    const run = (job) => (job.kind === 'types' ? types : { results: allPassed });
    const checked = await gradeWithDiagnostics({}, (told) => reportBy(run, false, told));
    t.ok(checked.report.tests.every(isPassed));
    t.equal(
      computeExerciseStatus(collectExerciseFacts({ ...checked, text: '', attacks: [] })).kind,
      kind,
    );
  }
});

test('a course that hides safety still explains partial credit, in every format', async (t) => {
  const attacks = [{ name: 'a secret', rule: 'vote', status: 'survived' }];
  const results = allPassed.map((each) =>
    each.id === '01-roles/safety'
      ? { ...each, status: 'failed', attacks, notes: [describePartialCredit(attacks), 'A secret.'] }
      : { ...each, share: 0.5, ...(each.id === '01-roles/paper' && { status: 'failed' }) },
  );
  const course = { ...(await loadCourse(undefined, [roles])), hidden: ['01-roles/safety'] };
  const report = await reportBy(() => ({ results }), true, { course });
  const { tests } = JSON.parse(reportFormats.gradescope.write(report));
  const shown = (name) =>
    name === 'gradescope'
      ? JSON.stringify(tests.filter(({ visibility }) => visibility === 'visible'))
      : reportFormats[name].write(report);
  for (const name of Object.keys(reportFormats)) {
    t.match(shown(name), /survives 1 of 1 attacks/, name);
    t.doesNotMatch(shown(name), /secret/, name);
  }
  t.match(JSON.stringify(tests), /secret/, 'the instructor sees the other notes');
});
