// `progress` doesn't grade an exercise that nobody has touched. Its table must not show that.

import { spawnSync } from 'node:child_process';
import { appendFileSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { gradedChapters } from '../../../chapters/chapters.ts';
import { exerciseFile } from '../../../lib/chapter/files.ts';
import { createEmptyFolder } from '../database/folders.ts';
import { cliPath, envOutsideNpm, printLoadedModules, runCliIn } from './command.ts';

function createProject(t) {
  const project = createEmptyFolder(t);
  runCliIn(project, ['init', '.', '--from', '1.0.0']);
  return project;
}

/** Runs `progress` in a new process, and tells whether it has loaded the code that grades. */
function runProgress(cwd) {
  const args = [...printLoadedModules, cliPath, 'progress'];
  const options = { cwd, env: envOutsideNpm, encoding: 'utf8' };
  const { stdout, stderr } = spawnSync(process.execPath, args, options);
  return { stdout, hasGraded: stderr.includes('progress-grading.ts') };
}

test('untouched exercises are not graded, and get the same table as if they were', (t) => {
  const project = createProject(t);

  const untouched = runProgress(project);
  for (const chapter of gradedChapters) {
    appendFileSync(join(project, exerciseFile(chapter)), '// A comment is an edit, too.\n');
  }
  const edited = runProgress(project);

  t.deepEqual([untouched.hasGraded, edited.hasGraded], [false, true]);
  t.equal(untouched.stdout, edited.stdout);
  // " 1 Roles                0 of 4    0 of 8     0 of 12"
  t.match(untouched.stdout, /Roles +0 of \d+ +0 of \d+ +0 of \d+/);
  t.end();
});

test('a mistake is reported even in an exercise that still has all of its todos', (t) => {
  const project = createProject(t);
  const file = join(project, 'chapters/01-roles/exercise.ts');
  writeFileSync(file, readFileSync(file, 'utf8').replace('export const', 'export cosnt'));

  const { stdout } = runProgress(project);

  // " 1 Roles   0 of 4   0 of 12", and then "   ✗ Your code cannot be loaded: …"
  t.match(stdout, /Roles.*\n +✗ /);
  t.end();
});
