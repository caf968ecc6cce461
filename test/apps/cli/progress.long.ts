// `progress` doesn't grade an exercise that nobody has touched. Its table must not show that.

import { appendFileSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { gradedChapters } from '../../../chapters/chapters.ts';
import { exerciseFile } from '../../../lib/chapter/files.ts';
import { createEmptyFolder } from '../database/folders.ts';
import { runCliIn } from './command.ts';
import * as stubbed from './stub-gradings.ts';

function createProject(t) {
  const project = createEmptyFolder(t);
  runCliIn(project, ['init', '.', '--from', '1.0.0']);
  return project;
}

test('untouched exercises are not graded, and get the same table as if they were', (t) => {
  const project = createProject(t);
  const edit = (chapter) =>
    appendFileSync(join(project, exerciseFile(chapter)), '// A comment is an edit, too.\n');

  const untouched = stubbed.runCliIn(project, ['progress']);
  edit(gradedChapters[0]);
  const afterOneEdit = stubbed.runCliIn(project, ['progress']);
  gradedChapters.forEach(edit);
  const edited = runCliIn(project, ['progress']);

  const listGraded = ({ jobs }) => jobs.map(({ chapter }) => chapter);
  t.deepEqual([listGraded(untouched), listGraded(afterOneEdit)], [[], ['01-roles']]);
  t.equal(untouched.stdout, edited.stdout);
  // " 1 Roles                0 of 4    0 of 8     0 of 12"
  t.match(untouched.stdout, /Roles +0 of \d+ +0 of \d+ +0 of \d+/);
  t.end();
});

test('a mistake is reported even in an exercise that still has all of its todos', (t) => {
  const project = createProject(t);
  const file = join(project, 'chapters/01-roles/exercise.ts');
  writeFileSync(file, readFileSync(file, 'utf8').replace('export const', 'export cosnt'));

  const { stdout } = runCliIn(project, ['progress']);

  // " 1 Roles   0 of 4   0 of 12", and then "   ✗ Your code cannot be loaded: …"
  t.match(stdout, /Roles.*\n +✗ /);
  t.end();
});
