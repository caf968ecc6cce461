// What people made with an earlier release, commit b404fce8, must still work. That release wrote
// the files in ./b404fce8/, so after a failure, fix today's code and leave those files alone.
// A trace is a recorded run. `test` replays it against a node (by default ours), and passes if the
// node acts alike. The stepper steps through a run in the terminal.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { copyReleasedFolder } from '../apps/database/folders.ts';
import { createFolderWith } from '../apps/grader/handed-in.ts';
import { filesOf, runCli } from './files.ts';

const { storedJson } = filesOf('b404fce8');

// In the stored class, Bob handed in `solved` on time, and `faulty` late.
const solved = filesOf('0f9dca37').stored('solved/chapters/01-roles/exercise.ts.gz');
/** A node that hears from a leader no longer becomes a follower. */
const faulty = solved.replace("me.role = 'follower';", '');

const traces = [
  {
    name: 'stepper-move',
    title: "a run that the stepper saved after a reader's own move",
    // "Step 3, 150 ms: B crashes."
    printed: /^Step 3\b.*B crashes/m,
  },
  {
    name: 'challenge',
    title: 'a challenge that the stepper saved',
    printed: /^Step 3\b/m, // Its last step.
  },
  {
    name: 'api-notes',
    title: 'a trace with notes from the API',
    // The note on step 1, and the title of step 7.
    printed: /A loses power.*Two are enough/s,
  },
  {
    name: 'arrived',
    title: 'a trace with the field `arrived` in a turning point (an explained step)',
    printed: /^Step 16\b/m, // Its last step.
  },
];

for (const { name, title, printed } of traces) {
  test(`${title} can be replayed and printed`, (t) => {
    const trace = join(copyReleasedFolder(t, 'b404fce8/traces'), `${name}.trace.jsonl`);

    const replay = runCli('test', trace);
    const printout = runCli('run', trace, '--print');

    t.equal(replay.status, 0, replay.stderr);
    t.match(replay.stdout, /steps replayed, with the same states and effects/);
    t.match(printout.stdout, printed);
    t.end();
  });
}

test("the grader's failing run can be printed, and replays only against the faulty node", (t) => {
  const runs = copyReleasedFolder(t, 'b404fce8/class/runs/bob_LATE_4002_90004_exercise-1');
  const trace = join(runs, '01-roles/leader-crashes.trace.jsonl');
  const faultyFile = join(createFolderWith({ 'exercise.ts': faulty }), 'exercise.ts');

  const withFaultyNode = runCli('test', trace, faultyFile);
  const withOurNode = runCli('test', trace);
  const printout = runCli('run', trace, '--print');

  t.equal(withFaultyNode.status, 0);
  t.equal(withOurNode.status, 1, 'our node acts differently');
  t.match(printout.stdout, /^Step 57\b/m, 'the last step is printed');
  t.end();
});

/**
 * Runs `grade --continue` on a copy of a stored folder of results, which has a single student.
 * Returns the output, and that student's new row.
 */
function continueGrading(t: test.Test, resultsFolder: string, ...args: string[]) {
  const out = copyReleasedFolder(t, `b404fce8/${resultsFolder}`);
  const flags = ['--all', '--continue', '--chapter', '1', '--out', out];

  const { status, stdout, stderr } = runCli('grade', ...args, ...flags);
  const hasGraded = [0, 1].includes(status);
  t.ok(hasGraded, stderr);

  const [row] = JSON.parse(readFileSync(join(out, '.rows.json'), 'utf8'));
  return { stdout, row };
}

test("`grade --continue` keeps the seed, and grades a student's last submission", (t) => {
  const [releasedRow] = storedJson('class/.rows.json.gz');
  const onTime = createFolderWith({ 'bob_4002_90002_exercise.ts': solved });
  const late = createFolderWith({ 'bob_LATE_4002_90004_exercise-1.ts': faulty });

  const { stdout, row } = continueGrading(t, 'class', onTime, late, '--skip-types');

  t.match(stdout, /bob_4002_90002_exercise.ts in .*: replaced by bob_LATE/);
  t.equal(row.seed, releasedRow.seed);
  t.end();
});

test('a submission keeps its hash, although its program has written a file into it', (t) => {
  const [releasedRow] = storedJson('exec-class/.rows.json.gz');
  // The download is as a grading leaves it: node.sh has written log.txt.
  const download = createFolderWith({
    'ada/node.sh': 'echo again > log.txt\n',
    'ada/log.txt': 'again\n',
  });

  const flags = ['--exec', 'sh node.sh', '--allow-unsandboxed'];
  const { row } = continueGrading(t, 'exec-class', download, ...flags);

  t.equal(row.contentHash, releasedRow.contentHash);
  t.end();
});
