// Loading a student's work from a zip file or from one exercise.

import test from 'tape';
import { gradedChapters as chapters } from '../../../../../chapters/chapters.ts';
import { readPackageFile } from '../../../../../lib/root.ts';
import { exerciseFile } from '../../../../../lib/chapter/files.ts';
import { readExercisesFromFile } from '../../../../../apps/website/browser/workshop/load-exercises.ts';
import { zipExercises } from '../../../../../apps/website/browser/workshop/exercise-zip.ts';
import { UnloadableFileError } from '../../../../../apps/website/browser/workshop/exercise-files.ts';
import * as handedIn from '../../../grader/handed-in.ts';

const code = "// é\nimport { Log } from '../../lib/node/log.ts';\nnodeFromRules({});\n";
const voting = 'chapters/03-voting/exercise.ts';

const zipOf = (files) => handedIn.zipFiles(files, 0);

/** What is loaded while chapter 1 is open, or the message. */
const loaded = (content, name = 'work.zip') =>
  readExercisesFromFile(new File([content], name), '01-roles').then(Object.fromEntries, (error) => {
    if (error instanceof UnloadableFileError) return error.message;
    throw error;
  });

test('a download loads again as it was', async (t) => {
  const work = { '03-voting': code, '11-membership': `${code}// more`, capstone: 'not finished' };
  t.deepEqual(await loaded(await zipExercises(new Map(Object.entries(work)))), work);
});

test('work loads after macOS or Windows has zipped it again', async (t) => {
  const mac = await zipOf({
    'raft-work 2/.DS_Store': '\0\0\0\x01Bud1',
    [`raft-work 2/${voting}`]: code,
    '__MACOSX/raft-work 2/chapters/03-voting/._exercise.ts': '\0\x05\x16\x07',
  });
  // Windows PowerShell writes backslashes, and Notepad a BOM and carriage returns.
  const saved = `\uFEFF${code.replaceAll('\n', '\r\n')}`;
  const windows = await zipOf({ 'chapters/03-voting/Exercise.ts.txt': saved });
  const utf16 = await zipOf({ [voting]: Buffer.from(saved, 'utf16le') });
  const backslashes = Buffer.from(
    windows.toString('latin1').replaceAll('s/03-voting/', 's\\03-voting\\'),
    'latin1',
  );
  const project = await zipOf({
    [`my-raft/${voting}`]: code.replace('../../', 'raft-notebook/'),
    'my-raft/chapters/03-voting/bug.ts': 'a bug',
    [`my-raft/node_modules/raft-notebook/${voting}`]: 'ours',
  });
  for (const zip of [mac, windows, utf16, backslashes, project])
    t.deepEqual(await loaded(zip), { '03-voting': code });
  t.deepEqual(await loaded(await zipOf({ 'exercise.ts': code }), '03-voting.zip'), {
    '03-voting': code,
  });
});

test('one exercise goes to its own chapter, whichever is open', async (t) => {
  for (const chapter of chapters) {
    const text = readPackageFile(exerciseFile(chapter));
    t.deepEqual(await loaded(text, 'exercise (1).ts'), { [chapter.name]: text });
  }
  const withoutComments = readPackageFile('chapters/05-conflict-backoff/exercise.ts').replace(
    /^\/\/.*\n/gm,
    '',
  );
  t.deepEqual(await loaded(withoutComments, 'exercise.ts'), {
    '05-conflict-backoff': withoutComments,
  });
  t.deepEqual(await loaded(code, '03-voting.ts'), { '03-voting': code });
  t.deepEqual(await loaded(code, 'raft.ts'), { capstone: code });
  t.deepEqual(await loaded(code, 'mine.ts'), { '01-roles': code });
});

test('a file that cannot be loaded gets one message with the cause', async (t) => {
  const good = await zipOf({ [voting]: code });
  const flipped = Buffer.from(good.toString('latin1').replace('Log', 'Leg'), 'latin1');
  for (const zip of ['', 'text', good.subarray(0, 100), flipped])
    t.equal(await loaded(zip), 'The file work.zip is damaged or is not a zip file.');
  t.match(
    await loaded(await zipOf({ 'notes.txt': code })),
    /^No exercise was found in work\.zip\. Expected a file such as/,
  );
  t.match(
    await loaded(await zipOf({ [voting]: code, 'chapters/03-voting/exercise copy.ts': 'other' })),
    /two versions of chapter 3: .*exercise.ts and .*exercise copy.ts/,
  );
  t.match(await loaded(await zipOf({ [voting]: 'x'.repeat(100_001) })), /is too long/);
  t.match(await loaded(`{\\rtf1 ${code}`, 'exercise.ts'), /is not plain text/);
  for (const [content, name] of [
    ['', 'raft.ts'],
    ['Buy milk.', 'notes.txt'],
    ['%PDF', 'paper.pdf'],
    [code, 'raft.py'],
  ])
    t.equal(await loaded(content, name), `The file ${name} is neither a zip file nor an exercise.`);
});

test('work loads from a top folder called test or dist, and from a Markdown fence', async (t) => {
  for (const top of ['test', 'dist']) {
    const zip = await zipOf({
      [`${top}/${voting}`]: code,
      [`${top}/suites/02-terms.ts`]: 'ours',
      [`__MACOSX/${top}/chapters/03-voting/._exercise.ts`]: '\0',
    });
    t.deepEqual(await loaded(zip), { '03-voting': code });
  }
  t.deepEqual(await loaded(`\`\`\`ts\n${code}\`\`\``, '03-voting.ts'), {
    '03-voting': `\n${code}`,
  });
});
