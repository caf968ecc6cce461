// Follows the README of a new course.

import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { readPackageFile } from '../../../../lib/root.ts';
import { createEmptyFolder } from '../../database/folders.ts';
import { runCliIn } from '../short-gradings.ts';

test("the commands in a new course's README grade a class and a late student", (t) => {
  const home = createEmptyFolder(t);
  const read = (name: string) => readFileSync(join(home, name), 'utf8');
  runCliIn(home, ['init', '.', '--course']);
  for (const [folder, file] of Object.entries({ submissions: 'ada.ts', late: 'bob.ts' })) {
    mkdirSync(join(home, folder));
    writeFileSync(join(home, folder, file), readPackageFile('chapters/03-voting/voting.ts'));
  }
  for (const [, command] of read('README.md').matchAll(/`npx raft-notebook (.*?)`/g)) {
    const { status, stderr } = runCliIn(home, command.split(' '));
    t.equal(status, 0, `${command} ${stderr}`);
  }
  t.match(read('graded/summary.csv'), /ada[^,]*,35,35,[^]*bob[^,]*,35,35,/);
  const [, guide] = /`node_modules\/raft-notebook\/(.*?)`/.exec(read('README.md'));
  t.match(readPackageFile(guide), /^# Teach a course/);
  t.end();
});
