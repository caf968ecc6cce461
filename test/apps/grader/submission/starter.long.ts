// After a program's second timeout, the grader runs our starter in the same way, to find out
// whether the machine is to blame. Here, the workers only pretend that the program has timed out.

import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { gradeAndCloseSubmission, gradeCapstoneStages } from '../../../../apps/grader/capstone.ts';
import { loadCourse } from '../../../../apps/grader/course/course.ts';
import { NotRunError } from '../../../../apps/grader/intake/items.ts';
import { runGradingJob } from '../../../../apps/grader/jobs/worker.ts';
import { Workers } from '../../../../apps/grader/jobs/workers.ts';
import {
  openProgramAtPath,
  parseProgramCommands,
} from '../../../../apps/grader/submission/programs.ts';
import { openSubmissionAtPath } from '../../../../apps/grader/submission/submissions.ts';
import { milestones } from '../../../../chapters/capstone/teaching/milestones.ts';
import { computeScore } from '../../../../lib/grader/report/report.ts';
import { fakeClock } from '../../../lib/grader/sandbox/fake-clock.ts';
import { chapterNamed } from '../../../support.ts';
import { gradeWithArguments, solutionText } from '../../cli/solutions.ts';
import { createStubWorkers, readSubmittedText } from '../../cli/stub-workers.ts';
import { bypassPythonWrapper, installTools } from '../environment.ts';
import { playOnly } from '../few-runs.ts';
import { createFolderWith } from '../handed-in.ts';

const timedOut = { stopped: 'grading timed out', wasTooSlow: true };
const scope = { chapters: milestones, isCapstone: true, allowsUnsandboxed: true };
const goProgram = { 'raft.go': 'package main\n\nfunc main() {}\n' };
const pythonProgram = { 'raft.py': 'import sys\nfor line in sys.stdin: pass\n' };

const isMissing = (tool) =>
  !process.env.NO_SKIPS && spawnSync(tool, ['--help']).error !== undefined;

const gradeUpload = async (path, grading) =>
  gradeAndCloseSubmission(await openSubmissionAtPath(path, scope), scope, grading);

const inSandbox = { chapters: milestones, isCapstone: true, sandboxesCommands: true };

const gradeInSandbox = async (path, grading) =>
  gradeAndCloseSubmission(await openSubmissionAtPath(path, inSandbox), inSandbox, grading);

async function gradeWithExecInSandbox(path, grading) {
  const commands = parseProgramCommands({ exec: 'python3 raft.py' }, inSandbox);
  const submission = await openProgramAtPath(path, inSandbox, commands, '');
  return gradeAndCloseSubmission(submission, inSandbox, grading);
}

const gradeWithExec = (exec) => (path, grading) =>
  gradeCapstoneStages({ path, exec }, milestones, grading);

// `starts` matches the starter's command, such as "python3 /…/starters/capstone/raft.py". A script has
// no command, so for it, `starts` matches the code.
const ways = [
  {
    name: 'TypeScript',
    tool: 'node',
    files: { 'raft.ts': 'export const init = () => ({}), step = () => { for (;;); };' },
    grade: gradeUpload,
    starts: /^\/\/ .*Raft/,
  },
  {
    name: 'Python',
    tool: 'python3',
    files: pythonProgram,
    grade: gradeUpload,
    starts: /ulimit.*raft\.py$/s,
  },
  { name: 'Go', tool: 'go', files: goProgram, grade: gradeUpload, starts: /ulimit.*\.\.\/raft$/s },
  {
    name: '--exec with Python',
    tool: 'python3',
    files: pythonProgram,
    grade: gradeWithExec('python3 raft.py'),
    starts: /^python3 .*starters.capstone.raft\.py/,
  },
  {
    name: 'Python in the sandbox',
    tool: 'bwrap',
    files: pythonProgram,
    grade: gradeInSandbox,
    starts: /bwrap.*raft\.py/s,
  },
  {
    name: '--exec with Python in the sandbox',
    tool: 'bwrap',
    files: pythonProgram,
    grade: gradeWithExecInSandbox,
    starts: /bwrap.*python3 raft\.py/s,
  },
  {
    name: 'any other --exec',
    tool: 'node',
    files: { raft: '' },
    grade: gradeWithExec('./raft'),
    starts: /starter-process\.ts/,
  },
];

for (const { name, tool, files, grade, starts } of ways) {
  const skip = process.platform === 'win32' || isMissing(tool);

  test(`${name}: if our starter is on time, a timeout costs the points`, { skip }, async (t) => {
    playOnly(t, '01-roles', 'leader-crashes');
    if (files === pythonProgram) bypassPythonWrapper(t);
    // The clock stands still, so the starter can't be late.
    fakeClock(t);
    const jobs = [];
    let starterResult;
    async function run(job) {
      jobs.push(job);
      if (jobs.length <= 2) return timedOut;
      starterResult = await runGradingJob(job);
      return starterResult;
    }
    const course = await loadCourse(undefined, milestones);

    const { tests } = await grade(createFolderWith(files), {
      course,
      seed: 1,
      skipTypes: true,
      workers: { run },
    });

    t.equal(computeScore(tests).points, 0);
    t.equal(tests[0].verdict, 'grading timed out');
    t.deepEqual(
      jobs.map(({ isAlone }) => isAlone),
      [undefined, true, true],
    );
    t.match(jobs[2].submitted.command ?? readSubmittedText(jobs[2]), starts);
    t.notOk(jobs[2].skipsSandbox);
    // "In step 1, A is a follower, but A has no election timer running."
    t.match(starterResult.results[0].verdict, /^In step 1,/, 'the starter takes steps');
  });
}

test(
  'if Go cannot even build our starter in time, the submission gets no result',
  { skip: process.platform === 'win32' },
  async (t) => {
    installTools(t, { go: 'case $1 in env) echo /nowhere;; build) exec sleep 600;; esac' });
    const submission = await openSubmissionAtPath(createFolderWith(goProgram), scope);
    for (const { submitted } of submission.exercises.values()) submitted.maxBuildSeconds = 0.1;
    const course = await loadCourse(undefined, milestones);
    const grading = { course, seed: 1, workers: new Workers(0) };

    const error = await gradeAndCloseSubmission(submission, scope, grading).catch((each) => each);

    t.ok(error instanceof NotRunError);
  },
);

test('on a machine that stalls, the cell stays empty, and a platform gets no result', async (t) => {
  const stalled = createStubWorkers(() => timedOut);
  const home = createFolderWith({
    'class/ada_4001_90001_exercise.ts': solutionText(chapterNamed('01-roles')),
  });
  const grade = (...args) =>
    gradeWithArguments([join(home, 'class'), '--chapter', '1', '--skip-types', ...args], stalled);

  await grade('--all', '--out', join(home, 'graded'));

  // "ada",,,,,"NOT GRADED: This computer is too slow or too busy: …
  const summary = readFileSync(join(home, 'graded/summary.csv'), 'utf8');
  t.match(summary, /^"ada\w*",,,,,"NOT GRADED: This computer is too slow/m);

  const result = join(home, 'results.json');
  const error = await grade('--format', 'gradescope', '--out', result).catch((each) => each);

  t.ok(error instanceof NotRunError);
  t.notOk(existsSync(result));
});
