// What `watch` chooses if it gets no arguments.

import { utimesSync } from 'node:fs';
import test from 'tape';
import { chooseWorkToResume } from '../../../../apps/cli/watch/resume.ts';
import { readPackageFile } from '../../../../lib/files/root.ts';
import { createFolderWith } from '../../grader/handed-in.ts';
import { enterProject } from '../enter-project.ts';

const [first, third] = ['chapters/01-roles/exercise.ts', 'chapters/03-voting/exercise.ts'];
const capstone = 'capstone/raft.py';
const blanks = {
  [first]: readPackageFile(first),
  // This blank no longer has the checksum of ours.
  [third]: `${readPackageFile(third)}\n// Reformatted.\n`,
  [capstone]: readPackageFile('starters/capstone/raft.py'),
};

/** The files in `saves` are edited in that order. The remaining blanks are newer still. */
function chooseAfterSaving(saves: string[]): string {
  const edited = Object.fromEntries(saves.map((file) => [file, 'my work']));
  using _ = enterProject(createFolderWith({ ...blanks, ...edited }));

  for (const [seconds, file] of saves.entries()) utimesSync(file, seconds, seconds);
  return chooseWorkToResume().reason;
}

test('the begun work that was saved last is chosen, or else the first exercise', (t) => {
  t.equal(chooseAfterSaving([]), `Chose \`watch 1\`: ${first}, the first exercise.`);
  t.equal(chooseAfterSaving([first, third]), `Chose \`watch 3\`: ${third}, which you saved last.`);
  t.match(chooseAfterSaving([capstone, third, first]), /`watch 1`/);
  t.match(chooseAfterSaving([third, capstone]), /`watch capstone`: capstone\/raft\.py/);
  t.end();
});
