// "Load work" in the workshop (the editor in the browser) takes a zip file or a single exercise.
// It must find out which chapter each text belongs to, or say why the file can't be loaded.

import test from 'tape';
import { gradedChapters } from '../../../../../chapters/chapters.ts';
import { readPackageFile } from '../../../../../lib/files/root.ts';
import { exerciseFile } from '../../../../../lib/chapter/files.ts';
import { readExercisesFromFile } from '../../../../../apps/website/browser/workshop/load-exercises.ts';
import { zipExercises } from '../../../../../apps/website/browser/workshop/exercise-zip.ts';
import { UnloadableFileError } from '../../../../../apps/website/browser/workshop/exercise-files.ts';
import { zipFiles } from '../../../grader/handed-in.ts';

/** Code that looks like an exercise, but names no chapter. The é tests the decoding. */
const code = "// é\nimport { Log } from '../../lib/node/log.ts';\nnodeFromRules({});\n";
const votingPath = 'chapters/03-voting/exercise.ts';

/** Zips without compression, so that a test can edit the archive's bytes. */
const zipOf = (files) => zipFiles(files, 0);

/** Loads a file while chapter 1 is open. Returns the texts by chapter, or the error message. */
async function load(content, fileName = 'work.zip') {
  try {
    const texts = await readExercisesFromFile(new File([content], fileName), '01-roles');
    return Object.fromEntries(texts);
  } catch (error) {
    if (error instanceof UnloadableFileError) return error.message;
    throw error;
  }
}

test('a downloaded zip file loads again as it was', async (t) => {
  const work = { '03-voting': code, '11-membership': `${code}// more`, capstone: 'not finished' };

  const zip = await zipExercises(new Map(Object.entries(work)));

  t.deepEqual(await load(zip), work);
});

test('work loads after macOS or Windows has zipped it again', async (t) => {
  // Notepad writes a byte order mark and carriage returns, and may add .txt to the name.
  const fromNotepad = `\uFEFF${code.replaceAll('\n', '\r\n')}`;
  const windowsZip = await zipOf({ 'chapters/03-voting/Exercise.ts.txt': fromNotepad });
  const zips = {
    "with the Finder's hidden files": await zipOf({
      'raft-work 2/.DS_Store': '\0\0\0\x01Bud1',
      [`raft-work 2/${votingPath}`]: code,
      '__MACOSX/raft-work 2/chapters/03-voting/._exercise.ts': '\0\x05\x16\x07',
    }),
    'saved by Notepad': windowsZip,
    'saved as UTF-16': await zipOf({ [votingPath]: Buffer.from(fromNotepad, 'utf16le') }),
    "with PowerShell's backslashes in the paths": Buffer.from(
      windowsZip.toString('latin1').replaceAll('s/03-voting/', 's\\03-voting\\'),
      'latin1',
    ),
  };

  for (const [label, zip] of Object.entries(zips)) {
    t.deepEqual(await load(zip), { '03-voting': code }, label);
  }
});

test('UTF-16 without a byte order mark is refused, alone or in a zip file', async (t) => {
  const bytes = Buffer.from(code, 'utf16le');

  const fromFile = await load(bytes, 'exercise.ts');
  const fromZip = await load(await zipOf({ [votingPath]: bytes }));

  for (const message of [fromFile, fromZip]) {
    t.match(message, /exercise\.ts seems to be in UTF-16 without a byte order mark/);
  }
});

test("of a zipped project, only the student's exercise loads, with relative imports", async (t) => {
  const project = await zipOf({
    [`my-raft/${votingPath}`]: code.replace('../../', 'raft-notebook/'),
    'my-raft/chapters/03-voting/bug.ts': 'a bug',
    [`my-raft/node_modules/raft-notebook/${votingPath}`]: 'ours',
  });

  t.deepEqual(await load(project), { '03-voting': code });
});

test("a bare exercise.ts in a zip file goes to the chapter in the zip file's name", async (t) => {
  const zip = await zipOf({ 'exercise.ts': code });

  t.deepEqual(await load(zip, '03-voting.zip'), { '03-voting': code });
});

test('a single exercise goes to the chapter that its first comment names', async (t) => {
  for (const chapter of gradedChapters) {
    const text = readPackageFile(exerciseFile(chapter));

    t.deepEqual(await load(text, 'exercise (1).ts'), { [chapter.name]: text });
  }
});

test('an exercise without comments goes to the chapter whose type it uses', async (t) => {
  // The clue that is left is `nodeFromRules<ConflictBackoff>`.
  const exercise = readPackageFile('chapters/05-conflict-backoff/exercise.ts');
  const withoutComments = exercise.replace(/^\/\/.*\n/gm, '');

  const loaded = await load(withoutComments, 'exercise.ts');

  t.deepEqual(loaded, { '05-conflict-backoff': withoutComments });
});

test("code that names no chapter goes by its file's name, or else to the open chapter", async (t) => {
  t.deepEqual(await load(code, '03-voting.ts'), { '03-voting': code });
  t.deepEqual(await load(code, 'raft.ts'), { capstone: code });
  t.deepEqual(await load(code, 'mine.ts'), { '01-roles': code });
});

test('a damaged zip file is refused with the same message, whatever the damage', async (t) => {
  const intact = await zipOf({ [votingPath]: code });
  const damaged = {
    empty: '',
    'plain text': 'text',
    'cut off': intact.subarray(0, 100),
    'a wrong checksum': Buffer.from(intact.toString('latin1').replace('Log', 'Leg'), 'latin1'),
  };

  for (const [label, zip] of Object.entries(damaged)) {
    t.equal(await load(zip), 'The file work.zip is damaged or is not a zip file.', label);
  }
});

test('a zip file without an exercise is refused', async (t) => {
  const zip = await zipOf({ 'notes.txt': code });

  t.match(await load(zip), /^No exercise was found in work\.zip\. Expected a file such as/);
});

test('a zip file with two versions of a chapter is refused, and both are named', async (t) => {
  const zip = await zipOf({ [votingPath]: code, 'chapters/03-voting/exercise copy.ts': 'other' });

  // "… chapters/03-voting/exercise.ts and chapters/03-voting/exercise copy.ts. Remove one of …"
  t.match(await load(zip), /two versions of chapter 3: .*exercise.ts and .*exercise copy.ts/);
});

test('an exercise of more than 100,000 characters is refused', async (t) => {
  const zip = await zipOf({ [votingPath]: 'x'.repeat(100_001) });

  t.match(await load(zip), /exercise\.ts is too long/);
});

test('an exercise that was saved as rich text is refused', async (t) => {
  t.match(await load(`{\\rtf1 ${code}`, 'exercise.ts'), /exercise\.ts is not plain text/);
});

test('a file that is empty, is not code, or has the wrong extension is refused', async (t) => {
  const files = { 'raft.ts': '', 'notes.txt': 'Buy milk.', 'paper.pdf': '%PDF', 'raft.py': code };

  for (const [name, content] of Object.entries(files)) {
    t.equal(await load(content, name), `The file ${name} is neither a zip file nor an exercise.`);
  }
});

test('work loads from a zip file whose top folder is called test or dist', async (t) => {
  for (const top of ['test', 'dist']) {
    const zip = await zipOf({
      [`${top}/${votingPath}`]: code,
      // These two must still be ignored.
      [`${top}/suites/02-terms.ts`]: 'ours',
      [`__MACOSX/${top}/chapters/03-voting/._exercise.ts`]: '\0',
    });

    t.deepEqual(await load(zip), { '03-voting': code }, top);
  }
});

test('code in a Markdown fence loads without the fence, and keeps its line numbers', async (t) => {
  const fenced = '```ts\n' + code + '```';

  t.deepEqual(await load(fenced, '03-voting.ts'), { '03-voting': `\n${code}` });
});
