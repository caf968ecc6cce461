// `init --course` creates a teacher's folder. This test follows the README that it writes there.

import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { readPackageFile } from '../../../../lib/files/root.ts';
import { createEmptyFolder } from '../../database/folders.ts';
import { runCliIn } from '../tiny-gradings.ts';

test("the commands in a new course's README grade a class and a late student", (t) => {
  const course = createEmptyFolder(t);
  runCliIn(course, ['init', '.', '--course']);
  const readme = readFileSync(join(course, 'README.md'), 'utf8');

  // The README's commands expect these two folders. Both students hand in our solution.
  const solution = readPackageFile('chapters/03-voting/voting.ts');
  mkdirSync(join(course, 'submissions'));
  writeFileSync(join(course, 'submissions/ada.ts'), solution);
  mkdirSync(join(course, 'late'));
  writeFileSync(join(course, 'late/bob.ts'), solution);

  for (const [, command] of readme.matchAll(/`npx raft-notebook (.*?)`/g)) {
    const { status, stderr } = runCliIn(course, command.split(' '));
    t.equal(status, 0, `${command} ${stderr}`);
  }

  // A row starts like '"ada",35,35,'. Chapter 3 has 30 points, and the course's sample test has 5.
  const summary = readFileSync(join(course, 'graded/summary.csv'), 'utf8');
  t.match(summary, /ada[^,]*,35,35,[^]*bob[^,]*,35,35,/);

  // The README also gives the path of the guide for teachers, inside the installed package.
  const [, guidePath] = /`node_modules\/raft-notebook\/(.*?)`/.exec(readme);
  t.match(readPackageFile(guidePath), /^# Teach a course/);
  t.end();
});
