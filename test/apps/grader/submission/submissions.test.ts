// A submission is whatever one student hands in: a file, a folder, or an archive. These tests check
// which file the grader takes as the exercise, what that file may import, and what the student is
// told if it can't be graded. The student is Ada, and she hands in chapter 3 (voting).

import { symlinkSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { openClassDownload } from '../../../../apps/grader/intake/class-download.ts';
import { loadSubmittedNode } from '../../../../apps/grader/submission/load.ts';
import {
  openSubmissionAtPath,
  openSubmissionInFolder,
  exerciseTextOf,
} from '../../../../apps/grader/submission/submissions.ts';
import { typeCheck } from '../../../../lib/type-check/type-check.ts';
import { solutionText } from '../../cli/solutions.ts';
import { chapterNamed } from '../../../support.ts';
import { createFolderWith, zipFiles } from '../handed-in.ts';
import { messageOf } from '../message-of.ts';
import { longTest } from '../../../tiers.ts';
import { needsSymlinks } from '../../../capabilities.ts';

const terms = chapterNamed('02-terms');
const voting = chapterNamed('03-voting');
const solution = solutionText(voting);

// What is being graded. Without a chapter, the path of the submission decides.
const votingScope = { chapters: [voting] };
const noChapterScope = { chapters: [] };

/** The line of the solution that runs when a node starts an election. Tests put their code here. */
const voteForSelf = 'me.votedFor = me.id;';

/** Opens Ada's files as part of a class's download, in which Zoe has handed in the solution. */
async function openInClass(adasFiles) {
  const download = createFolderWith({ ...adasFiles, 'zoe.ts': solution });
  const { handedIn } = await openClassDownload(download, 'graded');
  return openSubmissionInFolder('ada', handedIn[0].folder, votingScope);
}

/**
 * Loads the node, and lets its election timer run out. Returns its new role, which is 'candidate'
 * if all is well, or else the message of the error.
 */
async function tryElection(submission) {
  try {
    const node = await loadSubmittedNode(submission.exercises.get(voting).submitted);
    const { state } = node.step(node.init('A', ['B', 'C']), { type: 'ElectionTimeout' });
    return state.role;
  } catch (error) {
    return error.message;
  }
}

const tryElectionInClass = async (adasFiles) => tryElection(await openInClass(adasFiles));

/** What the grader tells the student about how it found the exercise. */
const notesOf = (submission) => submission.exercises.get(voting).notes;

// Finding the exercise

test('the exercise is found, without a note, under any name, in any folder, and in zip files', async (t) => {
  const paths = [
    'ada.TS',
    'ada.ts.txt',
    'ada.mts',
    'ada.tsx',
    'ada/Exercise.ts',
    'ada/exercise (1).ts',
    'ada/exercise-1.ts',
    'ada/exercise.txt',
    'ada/hw3/raft.ts',
    'ada/raft-main/chapters/03-voting/exercise.ts',
    'ada/03-Voting.ts',
  ];
  const zipWithClutter = await zipFiles({
    'hw/exercise.ts': solution,
    '__MACOSX/hw/._exercise.ts': 'x',
    'hw/node_modules/x/exercise.ts': '',
  });
  const cases = [
    ...paths.map((path) => ({ [path]: solution })),
    // A file in a test folder is no rival, although it mentions a node's functions.
    { 'ada/chapters/03-voting/exercise.ts': solution, 'ada/test/old/exercise.ts': 'init step' },
    { 'ada.zip': zipWithClutter },
    { 'ada/hw3.ZIP': zipWithClutter },
    { 'ada.zip': await zipFiles({ 'inner.zip': zipWithClutter }) },
    // Little-endian and big-endian UTF-16, with a byte order mark.
    { 'ada.ts': Buffer.from(`\uFEFF${solution}`, 'utf16le') },
    { 'ada.ts': Buffer.from(`\uFEFF${solution}`, 'utf16le').swap16() },
    // UTF-8 with a byte order mark and Windows line endings.
    { 'ada.ts': `\uFEFF${solution.replaceAll('\n', '\r\n')}` },
  ];

  for (const files of cases) {
    const submission = await openInClass(files);

    const [label] = Object.keys(files);
    t.equal(exerciseTextOf(submission, voting), solution, label);
    t.deepEqual(notesOf(submission), [], label);
  }
});

test('if no chapter is given, the path decides which chapters are graded', async (t) => {
  const project = createFolderWith({
    '03-voting/exercise.ts': solution,
    '02-terms.ts': '',
    'mine.ts': '',
  });
  /** Returns the number of graded chapters, and then the name of each that has an exercise. */
  const listChapters = async (path) => {
    const { chapters, exercises } = await openSubmissionAtPath(join(project, path), noChapterScope);
    const namesWithExercise = [...exercises.keys()].map(({ name }) => name);
    return [chapters.length, ...namesWithExercise];
  };

  t.deepEqual(await listChapters('03-voting/exercise.ts'), [1, '03-voting']);
  t.deepEqual(await listChapters('03-voting'), [1, '03-voting']);

  // A folder that names no chapter is graded for all 13, but such a file is refused.
  t.deepEqual(await listChapters('.'), [13, '02-terms', '03-voting']);
  // "The grader can't tell which chapter the file mine.ts is for."
  t.match(
    await messageOf(listChapters('mine.ts')),
    /can't tell which chapter the file .*mine\.ts is for/,
  );
});

test('a folder named test or dist is searched if it holds the whole project', async (t) => {
  // Like a stage of the capstone, a task with `standsIn` takes a whole Raft instead of an exercise.
  const capstoneStage = { ...voting, standsIn: voting };
  const capstoneScope = { chapters: [capstoneStage], isCapstone: true };

  for (const topFolder of ['test', 'dist']) {
    const zip = await zipFiles({
      'notes.txt': 'Hello',
      [`${topFolder}/chapters/03-voting/exercise.ts`]: solution,
      [`${topFolder}/capstone/raft.ts`]: solution,
      // Next to the work, a folder of tests is skipped, so this is no exercise for chapter 2.
      [`${topFolder}/suites/02-terms.ts`]: solution,
    });
    const path = join(createFolderWith({ 'ada.zip': zip }), 'ada.zip');

    const forChapters = await openSubmissionAtPath(path, noChapterScope);
    const forCapstone = await openSubmissionAtPath(path, capstoneScope);

    t.deepEqual([...forChapters.exercises.keys()], [voting], topFolder);
    t.equal(exerciseTextOf(forCapstone, capstoneStage), solution, topFolder);
  }
});

const fencedSolution = `\`\`\`ts\n${solution}\`\`\`\n`;

test('code in a Markdown code block is graded, and keeps its line numbers', async (t) => {
  const withBlockInComment = `/*\n\`\`\`sh\nnpm test\n\`\`\`\n*/\n${solution}`;
  // Each line before the code becomes a blank line.
  const cases = [
    { label: 'only the block', text: fencedSolution, code: `\n${solution}` },
    {
      label: 'prose around the block',
      text: `Here is my \`exercise.ts\`:\n\n${fencedSolution}\nThanks!`,
      code: `\n\n\n${solution}`,
    },
    { label: 'only a closing fence', text: `${solution}\n\`\`\``, code: solution },
    { label: 'a block in a comment stays', text: withBlockInComment, code: withBlockInComment },
  ];

  for (const { label, text, code } of cases) {
    const submission = await openInClass({ 'ada.ts': text });

    t.equal(exerciseTextOf(submission, voting), code, label);
  }
});

// What an exercise may import

longTest(
  "an import of chapter 2's hints.ts by its old path gets our file, not the student's copy",
  async (t) => {
    // Our file is at 02-terms/teaching/hints.ts, but a student's project may have the older layout.
    for (const oldPath of ['../02-terms/hints.ts', 'raft-notebook/chapters/02-terms/hints.ts']) {
      const files = {
        'ada/chapters/03-voting/exercise.ts': `import { hints } from '${oldPath}';\nhints.valueOf();\n${solution}`,
        'ada/chapters/02-terms/hints.ts': "throw new Error('a copy of the notebook');",
      };

      t.equal(await tryElectionInClass(files), 'candidate', oldPath);
    }
  },
);

longTest(
  'an exercise with other import endings or debugging code runs, and has no type errors',
  async (t) => {
    const addDebugging = (code, imports = '') =>
      imports + solution.replace(voteForSelf, `${voteForSelf} ${code}`);
    const cases = {
      'imports that end in .js': solution.replaceAll(".ts';", ".js';"),
      'imports without an ending': solution.replaceAll(".ts';", "';"),
      'node:assert': addDebugging(
        'assert(me.id); assert.deepEqual([1], [1]);',
        "import assert from 'node:assert';\n",
      ),
      'util.inspect': addDebugging(
        'console.log(inspect(me, { depth: 3 }));',
        "import { inspect } from 'util';\n",
      ),
      'console and process': addDebugging(
        'console.assert(true); console.table(me); if (process.env.DEBUG) process.stderr.write("x");',
      ),
    };

    for (const [label, text] of Object.entries(cases)) {
      const submission = await openInClass({ 'ada.ts': text });

      t.equal(await tryElection(submission), 'candidate', label);
      t.deepEqual(await typeCheck(submission.exercises.get(voting).submitted), [], label);
    }
  },
);

longTest('a node in a CommonJS module runs', async (t) => {
  const commonJs =
    'module.exports = { voting: { init: () => ({}), step: () => ({ state: { role: "candidate" } }) } };';

  t.equal(await tryElectionInClass({ 'ada.cjs': commonJs }), 'candidate');
});

/** Makes the solution import the student's exercise of chapter 2, instead of our solution of it. */
const importOwnChapter2 = (text) => text.replaceAll('02-terms/terms.ts', '02-terms/exercise.ts');

// In an election, this exercise sets its role to 'own' from Ada's helper, plus '!' from her
// chapter 2. So the role 'own!' proves that both of her files were loaded. It imports util.ts with
// a capital U, which works on macOS and Windows.
const exerciseWithImports = importOwnChapter2(
  `import { role } from './Util';\n${solution}`,
).replace(voteForSelf, 'me.role = role + chapter2.mark;');
const ownHelper = "export const role = 'own';";
const ownChapter2 = `${solutionText(terms)}\nexport const mark = '!';`;

const projectWithImports = {
  'ada/chapters/03-voting/exercise.ts': exerciseWithImports,
  'ada/chapters/03-voting/util.ts': "export { role } from '../../shared.ts';",
  'ada/chapters/02-terms/exercise.ts': ownChapter2,
  'ada/shared.ts': ownHelper,
};

longTest(
  "the student's helpers and earlier chapter are loaded, whichever part of the project is named",
  async (t) => {
    const folder = createFolderWith(projectWithImports);

    for (const path of ['ada/chapters/03-voting/exercise.ts', 'ada/chapters', 'ada']) {
      const submission = await openSubmissionAtPath(join(folder, path), votingScope);

      t.equal(await tryElection(submission), 'own!', path);
    }
  },
);

longTest("the student's helpers and earlier chapter are loaded from a zip file", async (t) => {
  const zip = await zipFiles(projectWithImports);

  t.equal(await tryElectionInClass({ 'ada.zip': zip }), 'own!');
  t.equal(await tryElectionInClass({ 'ada.tar.gz': zip }), 'own!', 'even if it is misnamed');
});

longTest(
  "the student's helpers and earlier chapter are loaded although Canvas renamed them",
  async (t) => {
    // Canvas puts the student and two IDs before each name. After the name of a file that was
    // uploaded again, it adds a number or a UUID.
    const helperNames = [
      'ada_1_11_util-2.ts',
      'ada_1_11_util-0f8fad5b-d9cb-469f-a165-70867728950e.ts',
    ];

    for (const helperName of helperNames) {
      const files = {
        'ada_1_10_exercise-2.ts': exerciseWithImports,
        [helperName]: ownHelper,
        'ada_1_12_02-terms.ts': ownChapter2,
      };

      t.equal(await tryElectionInClass(files), 'own!', helperName);
    }
  },
);

longTest(
  'if an imported earlier exercise is missing, our solution replaces it, with a note',
  async (t) => {
    const submission = await openInClass({ 'ada.ts': importOwnChapter2(solution) });

    t.equal(await tryElection(submission), 'candidate');
    t.match(notesOf(submission)[0], /imports 02-terms\/exercise\.ts, which was not submitted/);
  },
);

test('a commented-out import of an earlier exercise gets no note that it is missing', async (t) => {
  const text = `// import { terms } from '../02-terms/exercise.ts';\n${solution}`;

  const submission = await openInClass({ 'ada.ts': text });

  t.deepEqual(notesOf(submission), []);
});

/** An exercise that only passes on the node from another file. */
const reexportFrom = (path) => `export { voting } from '${path}';`;

test("an exercise can't import a classmate's file", async (t) => {
  const fromSameFolder = await tryElectionInClass({ 'ada.ts': reexportFrom('./zoe.ts') });
  const fromSubfolder = await tryElectionInClass({ 'ada/exercise.ts': reexportFrom('../zoe.ts') });

  t.match(fromSameFolder, /no file '.\/zoe.ts' in this submission/);
  t.match(fromSubfolder, /no file '\.\.\/zoe\.ts' in this submission/);
});

test("an exercise can't import our solution from a copy of the chapter's folder", async (t) => {
  const copyOfChapter = {
    'ada/exercise.ts': reexportFrom('./voting.ts'),
    'ada/voting.ts': solution,
    'ada/teaching/chapter.ts': '',
  };

  t.match(await tryElectionInClass(copyOfChapter), /voting.ts cannot be imported/);
});

test(
  "an exercise that is a symbolic link to a classmate's file is refused",
  needsSymlinks,
  async (t) => {
    const folder = createFolderWith({ 'ada/notes.md': '', 'zoe.ts': solution });
    symlinkSync(join(folder, 'zoe.ts'), join(folder, 'ada/exercise.ts'));

    const message = await messageOf(openSubmissionAtPath(join(folder, 'ada'), votingScope));

    t.match(message, /exercise.ts is a link/);
  },
);

// What can't be graded

longTest("code that can't run as a node gets an error that says what to change", async (t) => {
  const replaceVote = (code) => solution.replace(voteForSelf, code);
  const cases = [
    {
      text: replaceVote('console.log(Date.now());'),
      // "Date cannot be used: a node has no clock. To wait for something, restart a timer instead"
      error: /Date cannot be used: .* restart a timer/,
    },
    {
      text: replaceVote('me.votedFor = new Set();'),
      error: /in the state's field votedFor, but got a Set; use an array/,
    },
    {
      text: replaceVote('me.votedFor = new Map();'),
      error: /in the state's field votedFor, but got a Map; use an object/,
    },
    {
      text: replaceVote('me.votedFor = new (class Vote {})();'),
      // The message ends with "use an object literal, { … }, instead of a class".
      error: /in the state's field votedFor, but got a class instance; .* instead of a class/,
    },
    { text: 'export class Raft { init() {} step() {} }', error: /export default new Raft\(\)/ },
    {
      text: `const text = '${'x'.repeat(150_000)}'`,
      error: /is too long: the limit is 100,000 characters/,
    },
    // This is how a document in Rich Text Format begins.
    { text: '{\\rtf1 export', error: /save the code as plain text/ },
  ];

  for (const { text, error } of cases) {
    t.match(await tryElectionInClass({ 'ada.ts': text }), error);
  }
});

test('a file with two Markdown code blocks is refused', async (t) => {
  const message = await tryElectionInClass({ 'ada.ts': fencedSolution + fencedSolution });

  t.match(message, /several Markdown code blocks/);
});

/** Numbers in a zip file's directory. Each is at an offset from the signature of its record. */
const zipFields = {
  checksum: { signature: 'PK\x01\x02', offset: 16, bytes: 4 },
  unpackedSize: { signature: 'PK\x01\x02', offset: 24, bytes: 4 },
  fileCount: { signature: 'PK\x05\x06', offset: 10, bytes: 2 },
};

/** Returns a copy of a zip file, in which one of `zipFields` has a false value. */
function falsifyZip(zip, { signature, offset, bytes }, value) {
  const copy = Buffer.from(zip);
  copy.writeUIntLE(value, copy.lastIndexOf(signature) + offset, bytes);
  return copy;
}

test("a submission that can't be opened is refused with the reason", async (t) => {
  const zip = await zipFiles({ 'exercise.ts': solution });
  let fourNestedZips = zip;
  for (let wrappers = 0; wrappers < 3; wrappers++) {
    fourNestedZips = await zipFiles({ 'again.zip': fourNestedZips });
  }
  const cases = [
    {
      files: { 'ada.pdf': '' },
      // "… Expected exercise.ts, 03-voting/exercise.ts, or 03-voting.ts, but found ada.pdf."
      error: /No exercise was found in ada\. Expected exercise\.ts, .* found ada\.pdf/,
    },
    {
      files: { 'ada.rar': '' },
      error:
        /ada\.rar cannot be opened, because the grader doesn't support its format\. Archives must be zip or tar\.gz/,
    },
    { files: { 'ada.zip': zip.subarray(0, 100) }, error: /ada\.zip cannot be unzipped/ },
    { files: { 'ada.zip': fourNestedZips }, error: /nested more than 3 levels deep/ },
    {
      files: { 'ada.zip': falsifyZip(zip, zipFields.unpackedSize, 4e9) },
      error: /unpacks to more than 500 MB/,
    },
    {
      files: { 'ada.zip': falsifyZip(zip, zipFields.fileCount, 40_000) },
      error: /exceeds the limit of 30,000 files/,
    },
    {
      files: { 'ada.zip': await zipFiles({ [`${'a/'.repeat(40)}exercise.ts`]: '' }) },
      error: /nested more than 30 levels deep/,
    },
  ];

  for (const { files, error } of cases) {
    t.match(await messageOf(openInClass(files)), error);
  }
});

test('an exercise fails to load if its zip file understates its size, or has a wrong checksum', async (t) => {
  const zip = await zipFiles({ 'exercise.ts': solution });
  const withWrongSize = falsifyZip(zip, zipFields.unpackedSize, 10);
  const withWrongChecksum = falsifyZip(zip, zipFields.checksum, 1);

  t.match(
    await tryElectionInClass({ 'ada.zip': withWrongSize }),
    /cannot be unzipped: too many bytes/,
  );
  t.match(
    await tryElectionInClass({ 'ada.zip': withWrongChecksum }),
    /exercise\.ts is corrupted inside the zip file/,
  );
});
