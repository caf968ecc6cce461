// `run` with an instructor's own chapter, with its handout, and with its traces. Opening a trace
// must not run the code of a chapter that the user has not named.

import {
  appendFileSync,
  cpSync,
  existsSync,
  mkdirSync,
  readFileSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { chapterNamed } from '../../support.ts';
import { createFolderWith } from '../grader/handed-in.ts';
import { witnessFiles } from '../grader/witness.ts';
import { solutionText } from './solutions.ts';
import { runCliIn } from './tiny-gradings.ts';

const traceName = 'traces/commits-with-witness.trace.jsonl';

/** The witness with its traces, and its handout. No test changes this folder. */
const course = createFolderWith(witnessFiles());
runCliIn(course, ['run', './21-witness', '--out', '21-witness/traces']);
runCliIn(course, ['init', 'handout', '--chapter', '21-witness']);

function copyHandout() {
  const project = createFolderWith({});
  cpSync(join(course, 'handout'), project, { recursive: true });
  return project;
}

test('`run` prints an own chapter, and suggests commands that take its path', (t) => {
  const { status, stdout } = runCliIn(course, ['run', './21-witness']);

  t.equal(status, 0);
  t.match(stdout, /Only A has x=1/);
  t.match(stdout, /run 21-witness --scenario commits-with-witness/);
  t.match(stdout, /grade --solution --chapter 21-witness/);
  t.end();
});

test('`--out` with a folder writes a trace and a walkthrough whose pictures exist', (t) => {
  const folder = join(course, '21-witness');

  const page = readFileSync(join(folder, 'traces/commits-with-witness.md'), 'utf8');
  // "](commits-with-witness.svg)", but not "](#term)" or "](https://raft.github.io/raft.pdf)"
  const links = [...page.matchAll(/\]\(([^#:)]+)\)/g)].map(([, link]) => link);

  t.ok(existsSync(join(folder, traceName)));
  t.ok(links.length > 0 && links.every((link) => existsSync(join(folder, 'traces', link))));
  t.end();
});

test('`--challenge` is refused for a chapter that has none', (t) => {
  const { status, stderr } = runCliIn(course, ['run', '21-witness', '--challenge']);

  t.equal(status, 2);
  t.match(stderr, /There are no challenges in Chapter 21/);
  t.end();
});

test("`--own` builds a handout's exercise on the student's earlier exercises", (t) => {
  const project = copyHandout();
  const runWithOwnCode = () => runCliIn(project, ['run', '21', '--own']).stdout;
  t.match(runWithOwnCode(), /Your code is in 0 of/);

  mkdirSync(join(project, 'chapters/03-voting'));
  const solved = solutionText(chapterNamed('03-voting'));
  writeFileSync(join(project, 'chapters/03-voting/exercise.ts'), solved);

  t.match(runWithOwnCode(), /Your code is in [1-9] of/);
  t.end();
});

test("opening a trace runs its chapter's code only if `--chapter` names the folder", (t) => {
  const project = copyHandout();
  const folder = join(project, 'chapters/21-witness');
  appendFileSync(join(folder, 'chapter.ts'), "console.error('chapter.ts has run');\n");

  for (const [cwd, trace] of [
    [project, join(folder, traceName)],
    [folder, traceName],
  ]) {
    const opened = runCliIn(cwd, ['run', trace]);
    const tested = runCliIn(cwd, ['test', trace]);

    t.deepEqual([opened.status, tested.status], [0, 2]);
    t.match(opened.stdout, /add `--chapter`[^]*Only A has x=1/);
    t.match(tested.stderr, /Add `--chapter`/);
    t.doesNotMatch(opened.stderr + tested.stderr, /chapter\.ts has run/);
  }

  t.match(runCliIn(folder, ['run', traceName, '--chapter', '.']).stderr, /chapter\.ts has run/);
  t.end();
});

test('`test` replays a trace with the solution in the folder that `--chapter` names', (t) => {
  const args = ['test', `21-witness/${traceName}`, '--chapter', '21-witness'];

  const { status, stdout } = runCliIn(course, args);

  t.equal(status, 0);
  t.match(stdout, /^ok 1 .* repeats with the rules of 21-witness/m);
  t.end();
});

test('in a handout, `run` finds the chapter by number or name, and shows the recorded run', (t) => {
  const project = copyHandout();

  for (const name of ['21', 'witness', '21-witness']) {
    const { stdout } = runCliIn(project, ['run', name]);
    // Only the solution replaces a command with "-".
    t.match(stdout, /W appends -/, name);
    t.doesNotMatch(stdout, /is not a witness/);
  }
  t.match(runCliIn(project, ['run', '21', '--step', '1']).stdout, /Chapter 21: A witness/);
  const withExercise = runCliIn(project, ['run', '21', '--exercise']).stdout;
  t.match(withExercise, /W appends x=1/);
  t.match(withExercise, /first differs from the original/);
  t.doesNotMatch(withExercise, /from ours/);
  t.end();
});
