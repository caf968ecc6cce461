// A student works on the capstone, a Raft written from scratch, with `grade`, `watch`, and
// `progress`. It has five stages, called milestones: Elect, Replicate, Repair, Commit safely, and
// Restart. `nodeAfter(n)` is the source of a node that passes only the first n of them.

import { spawnSync } from 'node:child_process';
import {
  appendFileSync,
  cpSync,
  readdirSync,
  readFileSync,
  rmSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { grade } from '../../../../apps/api/grade.ts';
import { packageRoot } from '../../../../lib/files/root.ts';
import {
  countingVotesTwice,
  forgettingTimer,
  loaded,
  nodeAfter,
  withoutTypeCheck,
} from '../../../chapters/capstone/partial.ts';
import { startWatchIn } from '../command.ts';
import { runCliIn, tinyGradingEnv, withTinyGradings } from '../tiny-gradings.ts';
import { createFolderWith } from '../../grader/handed-in.ts';
import { typeError } from '../../../phrases.ts';

const blankProject = createFolderWith({});
runCliIn(blankProject, ['init', '.']);

/** Returns a new student's project, with the untouched starter files in its folder `capstone`. */
function createProject(): string {
  const project = createFolderWith({});
  cpSync(blankProject, project, { recursive: true });
  return project;
}

function saveNode(project: string, source: string) {
  const text = withoutTypeCheck(source).replaceAll('../../', 'raft-notebook/');
  writeFileSync(join(project, 'capstone/raft.ts'), text);
}

function createProjectWithNode(source: string): string {
  const project = createProject();
  saveNode(project, source);
  return project;
}

const runCommand = (cwd: string, line: string) => runCliIn(cwd, line.split(' '));

test('a folder named capstone that holds an exercise is graded like any other folder', (t) => {
  const folder = createFolderWith({});
  const exercise = join(packageRoot, 'chapters/01-roles/exercise.ts');
  cpSync(exercise, join(folder, 'capstone/01-roles/exercise.ts'));

  const { stdout } = runCommand(folder, 'grade capstone --skip-types');

  t.match(stdout, /01-roles: 0 of/);
  t.end();
});

test('without a folder capstone, `grade capstone` suggests `init`, which works', (t) => {
  const emptyFolder = createFolderWith({});

  const refusal = runCommand(emptyFolder, 'grade capstone');
  const init = runCommand(emptyFolder, 'init .');

  t.equal(refusal.status, 2);
  t.match(refusal.stderr, /npx raft-notebook init \./);
  t.equal(init.status, 0);
  t.end();
});

// `edit` is a comment that makes the file the student's choice. TypeScript is the default.
// `triedBefore` are files that the student has worked on earlier, and that must not be graded.
const languages = [
  { file: 'raft.ts', tool: 'node', edit: '', triedBefore: [] },
  { file: 'raft.py', tool: 'python3', edit: '# A', triedBefore: ['raft.ts'] },
  { file: 'raft.go', tool: 'go', edit: '// A', triedBefore: ['raft.ts', 'raft.py'] },
];
const syntaxError = '\n) oops\n';

/** Returns a project in which this language's starter file is the latest one to be edited. */
function createProjectIn({ file, edit, triedBefore }): string {
  const project = createProject();
  const aMinuteAgo = new Date(Date.now() - 60_000);
  for (const name of triedBefore) {
    appendFileSync(join(project, 'capstone', name), syntaxError);
    utimesSync(join(project, 'capstone', name), aMinuteAgo, aMinuteAgo);
  }
  appendFileSync(join(project, 'capstone', file), edit);
  return project;
}

for (const language of languages) {
  const { file, tool } = language;
  const skip = spawnSync('sh', ['-c', `command -v ${tool}`]).status !== 0;

  test(`\`watch\` finds the blank ${file}, and says what to write first`, { skip }, (t) => {
    const project = createProjectIn(language);

    const { status, stdout } = runCommand(project, 'watch capstone --once');

    t.equal(status, 1);
    t.ok(stdout.split('\n').includes(join('capstone', file)), stdout);
    // "0 of 5 reached · Milestone 1, Elect: 0 of 60 points", then the missing field (which may be
    // wrapped), and then "Message and field names: npx raft-notebook notebook figure-2".
    t.match(
      stdout,
      /0 of 5 reached · Milestone 1, Elect[^]*needs\s+the\s+field\s+`currentTerm`[^]*notebook figure-2\n/,
    );
    t.doesNotMatch(stdout, typeError);
    t.doesNotMatch(stdout, /Replicate/, 'the second milestone is not mentioned yet');
    t.end();
  });

  test(`a syntax error in ${file} is shown with its line`, { skip }, (t) => {
    const project = createProjectIn(language);
    appendFileSync(join(project, 'capstone', file), syntaxError);

    const { stdout } = runCommand(project, 'watch capstone --once');

    // capstone/raft.ts:28
    //   27 │
    // > 28 │ ) oops
    t.match(stdout, RegExp(`\\ncapstone.${file}:\\d+\\n[^]*\\n> *\\d+ │ \\) oops\\n$`));
    t.end();
  });
}

test('the report is about the first unsafe milestone, and offers a command that shows the run', (t) => {
  const project = createProjectWithNode(nodeAfter(3));

  const { status, stdout } = runCommand(project, 'grade capstone --skip-types --seed 1');

  t.equal(status, 1);
  t.match(stdout, /^✓ Elect\n✓ Replicate\n✓ Repair\n[^]*Milestone 4, Commit safely/);
  // '│ That breaks "A leader commits by an entry of its own term"', then the steps, of which ▶
  // marks one (its number, a node, and the message that it gets), and then the command.
  t.match(stdout, /│ That breaks "[^]*│ ▶ +\d+ +. +gets [^]*See this run/);
  t.match(stdout, /\n\? Restart: 0 of \d+ points\. Not counted yet/, 'the node has no disk');

  // "See this run: npx raft-notebook run graded/runs/capstone/commit-safely/safety.….trace.jsonl
  // capstone/raft.ts --step 9"
  const [, command = ''] = /See this run: npx raft-notebook (.*)/.exec(stdout) ?? [];
  const printedRun = runCommand(project, `${command} --print`).stdout;

  t.match(command, /\.trace\.jsonl capstone\/raft\.ts --step \d+$/);
  t.match(printedRun, /A leader commits by an entry of its own term/);

  const [, harmCommand = ''] = /do the harm: npx raft-notebook (.*)/.exec(stdout) ?? [];
  t.match(runCommand(project, `${harmCommand} --print`).stdout, /Leader Completeness/, harmCommand);
  t.match(runCommand(project, 'hint capstone').stdout, /^Milestone 4, Commit safely/);

  saveNode(project, nodeAfter(4));
  const afterRepair = runCommand(project, `${command} --print`);

  t.equal(afterRepair.status, 0, 'the same command runs after a repair');
  t.notEqual(afterRepair.stdout, printedRun, 'and plays the new code');
  t.end();
});

test('for a teacher or a platform, the printed command names no node', (t) => {
  const project = createProjectWithNode(countingVotesTwice(nodeAfter(1)));
  cpSync(join(project, 'capstone/raft.ts'), join(project, 'class/ada/raft.ts'));
  const course = createFolderWith({ 'course.json': '{}' });
  const gradeElect = (args: string) =>
    runCommand(project, `grade elect ${args} --skip-types --seed 1`).stdout;
  const read = (file: string) => readFileSync(join(project, file), 'utf8');

  gradeElect('capstone/raft.ts --out result.txt');
  gradeElect('class --all');
  const tap = gradeElect('capstone/raft.ts --format tap');
  const reports = {
    '--out': read('result.txt'),
    '--all': read('graded/ada.txt'),
    '--course': gradeElect(`capstone/raft.ts --course ${course}`),
  };

  // "run graded/runs/capstone/elect/safety.trace.jsonl --step 4"
  for (const [flag, report] of Object.entries(reports)) {
    t.match(report, /run \S+\.trace\.jsonl --step \d/, flag);
  }
  t.match(tap, /not ok \d+ - Elect: Is safe/);
  t.doesNotMatch(tap, /run \S+\.trace\.jsonl/, 'TAP has no such command at all');
  t.end();
});

test('`grade` and the API go on beyond a safety bug, but `watch` stops, and has no total', async (t) => {
  const source = countingVotesTwice(nodeAfter(2));
  const project = createProjectWithNode(source);

  const graded = runCommand(project, 'grade capstone --skip-types --seed 1').stdout;
  const watched = runCommand(project, 'watch capstone --once').stdout;
  const byApi = await withTinyGradings(async () => grade(loaded(source), 'capstone'));

  // "✗ Elect: 25 of 60 points. Not reached yet.", and a line for each of the other milestones.
  const lines = graded.split('\n').slice(0, 5);
  const points = lines.map((line) => Number(/: (\d+) of/.exec(line)[1]));
  t.deepEqual(
    points.map((each) => each > 0),
    [true, true, false, false, false],
  );
  t.match(graded, /the next step, Elect[^]*\? capstone-repair: not counted until it passes "/);
  t.equal(byApi.points, points[0] + points[1]);
  t.match(graded, RegExp(`\\n${byApi.points} of 430 points`));

  t.match(watched, /for Elect alone[^]*Milestone 1, Elect: \d+ of 60 points/);
  t.doesNotMatch(watched, /of 430|Replicate/);
});

test('a safe departure from the paper costs points, but the next milestone is graded', (t) => {
  // In this node, a leader that steps down starts no election timer.
  const project = createProjectWithNode(forgettingTimer(nodeAfter(1)));

  const { status, stdout } = runCommand(project, 'grade capstone capstone/raft.ts --skip-types');

  t.equal(status, 1);
  // "✗ Elect: 55 of 60 points. A test fails, but you can move on."
  t.match(
    stdout,
    /^✗ Elect: 55 of 60 points\. .*move on\.\n[^]*See this run[^]*Milestone 2, Replicate/,
  );
  // The node has no log, so Elect's 55 points are also the total: "55 of 430 points".
  t.match(
    stdout,
    /\? capstone-repair to capstone-restart: never ran; Replicate comes first\n55 of .* \d+ waiting,/,
  );
  t.end();
});

test('a milestone that is named is graded by itself, even if an earlier one would fail', (t) => {
  const project = createProjectWithNode(nodeAfter(1));

  const elect = runCommand(project, 'grade capstone elect --skip-types');
  const repair = runCommand(project, 'watch capstone repair --once');

  t.equal(elect.status, 0);
  t.match(elect.stdout, /passes Elect\. No other milestone was checked/);
  // "0 passed, 8 failed, 0 never ran. … Milestone 3, Repair … the state needs the field `log`"
  t.match(repair.stdout, / 0 never ran[^]*Milestone 3, Repair[^]*needs the field `log`/);
  t.end();
});

test('`watch` moves on one save after a milestone passes, and `progress` counts it', async (t) => {
  const project = createProjectWithNode('');
  const { child, until } = startWatchIn(t, project, ['capstone'], tinyGradingEnv);
  await until('Graded with');

  // The save that passes Elect reports only that success, and no failure of the next milestone.
  saveNode(project, nodeAfter(1));
  const afterSuccess = await until('Save again');

  t.match(afterSuccess, /Your node passes Elect\.\n +Next is Replicate/);
  t.notOk(afterSuccess.includes('Milestone 2'), afterSuccess);

  // The next save shows what Replicate needs.
  saveNode(project, `${nodeAfter(1)}\n// On to the log.`);
  const afterNextSave = await until('Milestone 2');
  child.kill();

  t.match(afterNextSave, /✓ Elect[^]*the state needs the field `log`/);

  // `progress` checks every chapter in the project, so keeping only the first one saves time.
  for (const name of readdirSync(join(project, 'chapters')).slice(1)) {
    rmSync(join(project, 'chapters', name), { recursive: true });
  }
  const progress = runCommand(project, 'progress');

  t.match(progress.stdout, /Capstone: 1 of 5 milestones\. To work on "Replicate"/);
});

test('an extension from --features is checked after the five milestones', (t) => {
  // This is a whole Raft, but its leader doesn't step down if it hears from no majority.
  const project = createProjectWithNode(nodeAfter(5));

  const { status, stdout } = runCommand(project, 'watch capstone --once --features check-quorum');

  t.equal(status, 1);
  // "✓ Restart\n✗ Extensions: 125 of 130 points. … ✗ Raft: A leader that hears too few nodes …"
  t.match(
    stdout,
    /✓ Restart\n[^]*Extensions[^]*figure-2\+check-quorum[^]*✗ Raft: A leader that hears too few/,
  );
  t.end();
});
