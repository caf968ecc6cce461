// A program may fail through no fault of its own: it is killed, or the disk is full. Neither must
// become a grade, but an exceeded budget must. The programs here kill themselves in place of the
// system, and the free space is faked.

import { join } from 'node:path';
import test from 'tape';
import { loadCourse } from '../../../../apps/grader/course/course.ts';
import { gradeSubmission } from '../../../../apps/grader/grade.ts';
import { runGradingJob } from '../../../../apps/grader/jobs/worker.ts';
import { isCommandInstalled } from '../../../../apps/grader/submission/toolchains.ts';
import { readPackageFile } from '../../../../lib/files/root.ts';
import { isPassed } from '../../../../lib/grader/report/report.ts';
import { UsageError } from '../../../../lib/terminal/flags.ts';
import { milestones } from '../../../../chapters/capstone/teaching/milestones.ts';
import { answerJob } from '../../cli/stub-workers.ts';
import { bypassPythonWrapper } from '../environment.ts';
import { playOnly } from '../few-runs.ts';
import { createFolderWith } from '../handed-in.ts';
import { mockFs } from '../../../mock-fs.ts';

const [elect] = milestones;
const needsLinux = { skip: process.platform !== 'linux' || !isCommandInstalled('python3') };

/** Grades shell commands, and counts the attempts. Our starter is taken to pass. */
async function grade(commands, files = {}) {
  const folder = createFolderWith(files);
  const submitted = { kind: 'program', ...commands, folder, budgetFile: join(folder, 'budget') };
  const exercises = new Map([[elect, { submitted, notes: [] }]]);

  let attempts = 0;
  async function run(job) {
    if (job.submitted !== submitted) return answerJob(job);

    attempts++;
    // Only what can be cloned arrives from a thread.
    return structuredClone(await runGradingJob(job));
  }

  const course = await loadCourse(undefined, [elect]);
  const { tests } = await gradeSubmission(
    { title: 'raft', chapters: [elect], exercises },
    { course, seed: 7, skipTypes: true, workers: { run } },
  );
  return { tests, attempts };
}

function fakeFreeMegabytes(t, megabytes) {
  const stats = { bsize: 2 ** 20, blocks: 5000, bfree: megabytes, bavail: megabytes, files: 0 };
  mockFs(t, 'statfsSync', () => stats);
}

test('a correct program that is killed once in a step keeps its points', needsLinux, async (t) => {
  playOnly(t, elect.name);
  bypassPythonWrapper(t);
  const loop = 'for line in sys.stdin:\n';
  const killOnce = `    if '"step"' in line and os.path.exists("first"): os.rename("first", "done"); os.kill(os.getpid(), 9)\n`;
  const source = readPackageFile('test/cases/capstone/correct.py').replace(
    loop,
    `import os\n${loop}${killOnce}`,
  );

  const { tests, attempts } = await grade(
    { command: 'python3 raft.py' },
    { 'raft.py': source, first: '' },
  );

  t.equal(attempts, 2);
  t.ok(tests.every(isPassed));
});

test('only a kill that no limit explains gets a second attempt', needsLinux, async (t) => {
  const cases = [
    { script: 'kill -KILL $$', expectedAttempts: 2, says: 'was killed (SIGKILL)' },
    // This is how bubblewrap passes on a SIGTERM.
    { script: 'exit 143', expectedAttempts: 2, says: 'was killed (SIGTERM)' },
    { script: 'ulimit -c 0; kill -XCPU $$', expectedAttempts: 1, says: 'limit on CPU time' },
    { script: 'echo too many >budget; kill -KILL $$', expectedAttempts: 1, says: ': too many' },
    { script: 'echo Killed >&2; exit 1', expectedAttempts: 1, says: ': Killed' },
  ];

  for (const { script, expectedAttempts, says } of cases) {
    for (const commands of [
      { command: `read -r line; ${script}` },
      { build: script, command: ':' },
    ]) {
      const { tests, attempts } = await grade(commands);

      const what = JSON.stringify(commands);
      t.equal(attempts, expectedAttempts, what);
      t.ok(
        tests.every(({ points, verdict }) => points === 0 && verdict.includes(says)),
        what,
      );
    }
  }
});

test('a build whose compiler is killed gets a second attempt', needsLinux, async (t) => {
  const build = 'echo "/go/pkg/tool/compile: signal: killed" >&2; exit 1';

  const { attempts } = await grade({ build, command: ':' });

  t.equal(attempts, 2);
});

const failingWith = (script) => [{ command: script }, { build: script, command: ':' }];

test('a failure on a full disk stops the grading', needsLinux, async (t) => {
  fakeFreeMegabytes(t, 1);

  for (const commands of failingWith('exit 1')) {
    const error = await grade(commands).catch((thrown) => thrown);

    t.equal(error.code, 'ENOSPC');
    t.ok(error instanceof UsageError, 'the command exits with 2');
  }
});

test('a program that only says that the disk is full is graded', needsLinux, async (t) => {
  fakeFreeMegabytes(t, 4000);

  for (const commands of failingWith('echo "ENOSPC: no space left on device" >&2; exit 1')) {
    const { tests } = await grade(commands);

    t.match(tests[0].verdict, /no space left on device/);
  }
});

test('a program over its budget is graded, even on a full disk', needsLinux, async (t) => {
  fakeFreeMegabytes(t, 1);

  // Several processes start at once, so each appends instead of emptying the file.
  for (const commands of failingWith('echo it wrote too much >>budget; exit 1')) {
    const { tests } = await grade(commands);

    t.match(tests[0].verdict, /it wrote too much/);
  }
});
