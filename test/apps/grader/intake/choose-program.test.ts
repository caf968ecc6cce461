// Finding a student's own Raft among what they have handed in.

import { join } from 'node:path';
import test from 'tape';
import { milestones } from '../../../../chapters/capstone/teaching/milestones.ts';
import { withFeatures } from '../../../../chapters/teaching/features.ts';
import { findBegunCapstoneFile } from '../../../../apps/grader/capstone.ts';
import {
  readCapstoneStarters,
  isBlankStarter,
} from '../../../../apps/grader/intake/choose-program.ts';
import { openSubmissionAtPath } from '../../../../apps/grader/submission/submissions.ts';
import { readPackageFile } from '../../../../lib/root.ts';
import { createFolderWith, zipFiles } from '../handed-in.ts';
import { longTest } from '../../../tiers.ts';

const ts = readPackageFile('test/plain/figure-2.ts');
const py = readPackageFile('test/cases/capstone/correct.py');
const go = readPackageFile('test/cases/capstone/correct.go');
const blanks = Object.fromEntries(
  readCapstoneStarters().map(([name, text]) => [`capstone/${name}`, text]),
);
const project = {
  ...blanks,
  'chapters/08-persistence/exercise.ts': readPackageFile('chapters/08-persistence/exercise.ts'),
  'chapters/08-persistence/bug.ts': readPackageFile('chapters/08-persistence/bug.ts'),
};
const capstone = { chapters: milestones, isCapstone: true };
const figure2 = { chapters: [withFeatures([])] };

/** The name of the script that is taken with its notes, or why there is none. */
async function taken(files, asked, path = 'ada.zip') {
  const home = createFolderWith({ ...files, 'ada.zip': await zipFiles(files) });
  try {
    const { exercises } = await openSubmissionAtPath(join(home, path), asked);
    const [{ submitted, notes }] = exercises.values();
    return [submitted.files.get(submitted.place).name, ...notes].join(' ');
  } catch (error) {
    return error.message;
  }
}

test('a starter is blank, also from an earlier release, reformatted, or with a comment', (t) => {
  for (const ending of ['ts', 'py', 'go']) {
    const text = readPackageFile(`test/released/6ed37a5d/starter.${ending}.txt`);
    const comment = ending === 'py' ? '#' : '//';
    t.ok(isBlankStarter(text.replaceAll('../../', 'raft-notebook/')), ending);
    t.ok(
      isBlankStarter(`${comment} Ada\n${text}`.replaceAll('\n', '\r\n').replaceAll("'", '"')),
      ending,
    );
    t.notOk(isBlankStarter(text.replace('follower', 'leader')), ending);
    const untouched = { [`raft.${ending}`]: text.replaceAll("'../../", "'raft-notebook/") };
    t.equal(
      findBegunCapstoneFile(createFolderWith(untouched)),
      undefined,
      `raft.${ending} is not begun`,
    );
  }
  t.end();
});

longTest('the program that is begun is found, for the capstone and by features', async (t) => {
  for (const asked of [capstone, figure2]) {
    for (const [files, expected] of [
      [{ ...project, 'capstone/raft.ts': ts }, /^ada.zip\/capstone\/raft.ts$/],
      [
        { ...project, 'capstone/raft.py': py },
        /^The program ada.zip\/capstone\/raft.py was not run, because the grader has no sandbox for Python.*sandboxed`.$/,
      ],
      [
        { ...blanks, 'capstone/raft.go': go },
        /^The program ada.zip\/capstone\/raft.go was not run, because the grader has no sandbox for Go/,
      ],
      [{ ...blanks, 'capstone/Raft (1).ts': ts }, /^ada.zip\/capstone\/Raft \(1\).ts$/],
      [
        { ...blanks, 'mine.py': py, 'setup.py': 'setup()' },
        /^The program ada.zip\/mine.py was not run, because the grader has no sandbox for Python/,
      ],
      [{ 'mine.ts': ts, 'plot.py': 'plot()' }, /^ada.zip\/mine.ts$/],
      [{ 'raft.ts': "export * from './node.ts';", 'node.ts': ts }, /^ada.zip\/raft.ts$/],
      [{ 'raft.ts': ts, 'raft.js': `${ts}compiled()` }, /^ada.zip\/raft.ts$/],
    ])
      t.match(await taken(files, asked), expected);
  }
});

test('of several that are begun, the longest is taken, and the others are named', async (t) => {
  const tried = blanks['capstone/raft.py'].replace('follower', 'leader');
  t.match(
    await taken({ 'raft.py': tried, 'raft.ts': ts }, capstone),
    /chose ada.zip\/raft.ts over ada.zip\/raft.py/,
  );
  t.match(
    await taken({ 'raft.py': py, 'raft.ts': 'let term;' }, capstone),
    /no sandbox for Python.*chose ada.zip\/raft.py over ada.zip\/raft.ts/,
  );
});

test('neither a starter, nor an exercise, nor a Raft of ours is taken for a capstone', async (t) => {
  const checkout = { 'chapters/chapters.ts': '', 'starters/python/node.py': py, 'lib/a.ts': ts };
  for (const files of [project, { ...blanks, ...checkout }])
    t.match(await taken(files, capstone), /No capstone was found.*no code has been added to/);
  const renamed = { 'ada.ts': project['chapters/08-persistence/exercise.ts'] };
  t.match(await taken(renamed, capstone), /No capstone was found.*found ada.zip\/ada.ts/);
});

test('by features, an exercise is still graded, and named if a capstone comes first', async (t) => {
  const solved = { ...project, 'chapters/08-persistence/exercise.ts': ts };
  t.equal(await taken(solved, figure2), 'ada.zip/chapters/08-persistence/exercise.ts');
  t.match(
    await taken({ ...solved, 'capstone/raft.ts': `${ts};` }, figure2),
    /chose \S*raft.ts over .*exercise.ts/,
  );
});

test('a file without a chapter is answered with the flag for the capstone', async (t) => {
  for (const name of ['raft.ts', 'raft.py'])
    t.match(await taken({ [name]: ts }, { chapters: [] }, name), /--chapter capstone/);
});
