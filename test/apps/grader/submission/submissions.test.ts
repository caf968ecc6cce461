// Which exercise a submission holds, what it can import, and what is said when it holds none.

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
import { typeCheck } from '../../../../lib/grader/sandbox/type-check.ts';
import { solutionText } from '../../cli/solutions.ts';
import { chapterNamed } from '../../../support.ts';
import { createFolderWith, zipFiles } from '../handed-in.ts';
import { longTest } from '../../../tiers.ts';

const [terms, voting] = [chapterNamed('02-terms'), chapterNamed('03-voting')];
const solution = solutionText(voting);
const asked = { chapters: [voting] };
const messageOf = (promise) =>
  promise.then(
    () => 'no error',
    ({ message }) => message,
  );

/** Whether the node starts an election, or else why not. */
async function outcomeOf(submission) {
  try {
    const node = await loadSubmittedNode(submission.exercises.get(voting).submitted);
    return node.step(node.init('A', ['B', 'C']), { type: 'ElectionTimeout' }).state.role;
  } catch ({ message }) {
    return message;
  }
}

/** As the only student of a class, beside a classmate. */
async function inClass(files) {
  const { handedIn } = await openClassDownload(
    createFolderWith({ ...files, 'zoe.ts': solution }),
    'graded',
  );
  return openSubmissionInFolder('ada', handedIn[0].folder, asked);
}

test('an exercise is found under any name, in any folder, and in zip files', async (t) => {
  const names = [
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
  const zip = await zipFiles({
    'hw/exercise.ts': solution,
    '__MACOSX/hw/._exercise.ts': 'x',
    'hw/node_modules/x/exercise.ts': '',
  });
  const cases = [
    ...names.map((name) => ({ [name]: solution })),
    { 'ada/chapters/03-voting/exercise.ts': solution, 'ada/test/old/exercise.ts': 'init step' },
    { 'ada.zip': zip },
    { 'ada/hw3.ZIP': zip },
    { 'ada.zip': await zipFiles({ 'inner.zip': zip }) },
    { 'ada.ts': Buffer.from(`\uFEFF${solution}`, 'utf16le') },
    { 'ada.ts': Buffer.from(solution, 'utf16le').swap16() },
    { 'ada.ts': `\uFEFF${solution.replaceAll('\n', '\r\n')}` },
  ];
  for (const files of cases) {
    const submission = await inClass(files);
    t.equal(exerciseTextOf(submission, voting), solution, Object.keys(files)[0]);
    t.deepEqual(submission.exercises.get(voting).notes, []);
  }
});

test('of two copies, the finished one is graded, and the other is named', async (t) => {
  const blank = solution.replace('me.votedFor = me.id', "todo('start-election')");
  const submission = await inClass({ 'ada/exercise.ts': blank, 'ada/exercise (1).ts': solution });
  t.equal(exerciseTextOf(submission, voting), solution);
  t.match(submission.exercises.get(voting).notes[0], /chose exercise \(1\)\.ts over exercise\.ts/);
});

test('a path says of which chapter it is, and a folder counts for all', async (t) => {
  const home = createFolderWith({
    '03-voting/exercise.ts': solution,
    '02-terms.ts': '',
    'mine.ts': '',
  });
  const seen = async (path) => {
    const { chapters, exercises } = await openSubmissionAtPath(join(home, path), { chapters: [] });
    return [chapters.length, ...[...exercises.keys()].map(({ name }) => name)];
  };
  t.deepEqual(await seen('03-voting/exercise.ts'), [1, '03-voting']);
  t.deepEqual(await seen('03-voting'), [1, '03-voting']);
  t.deepEqual(await seen('.'), [13, '02-terms', '03-voting']);
  t.match(await messageOf(seen('mine.ts')), /can't tell which chapter the file .*mine\.ts is for/);
});

longTest(
  'a file of an earlier chapter that has moved is still ours under its old path',
  async (t) => {
    for (const path of ['../02-terms/hints.ts', 'raft-notebook/chapters/02-terms/hints.ts']) {
      const submission = await inClass({
        'ada/chapters/03-voting/exercise.ts': `import { hints } from '${path}';\nhints.valueOf();\n${solution}`,
        'ada/chapters/02-terms/hints.ts': "throw new Error('a copy of the notebook');",
      });
      t.equal(await outcomeOf(submission), 'candidate', path);
    }
  },
);

longTest('imports with any ending, and debugging code, change nothing', async (t) => {
  const debugging = (code, imports = '') =>
    imports + solution.replace('me.votedFor = me.id;', `$& ${code}`);
  for (const text of [
    solution.replaceAll(".ts';", ".js';"),
    solution.replaceAll(".ts';", "';"),
    debugging('assert(me.id); assert.deepEqual([1], [1]);', "import assert from 'node:assert';\n"),
    debugging('console.log(inspect(me, { depth: 3 }));', "import { inspect } from 'util';\n"),
    debugging(
      'console.assert(true); console.table(me); if (process.env.DEBUG) process.stderr.write("x");',
    ),
  ]) {
    const submission = await inClass({ 'ada.ts': text });
    t.equal(await outcomeOf(submission), 'candidate');
    t.deepEqual(await typeCheck(submission.exercises.get(voting).submitted), []);
  }
  const commonJs =
    'module.exports = { voting: { init: () => ({}), step: () => ({ state: { role: "candidate" } }) } };';
  t.equal(await outcomeOf(await inClass({ 'ada.cjs': commonJs })), 'candidate');
});

longTest('what a node must not do is refused with what to write instead', async (t) => {
  const doing = (code) => solution.replace('me.votedFor = me.id;', code);
  for (const [text, says] of [
    [doing('console.log(Date.now());'), /Date cannot be used: .* restart a timer/],
    [
      doing('me.votedFor = new Set();'),
      /in the state's field votedFor, but got a Set; use an array/,
    ],
    [
      doing('me.votedFor = new Map();'),
      /in the state's field votedFor, but got a Map; use an object/,
    ],
    [
      doing('me.votedFor = new (class Vote {})();'),
      /in the state's field votedFor, but got a .*instead of a class/,
    ],
    ['export class Raft { init() {} step() {} }', /export default new Raft\(\)/],
    [`const text = '${'x'.repeat(150_000)}'`, /is too long: the limit is 100,000 characters/],
    ['{\\rtf1 export', /save the code as plain text/],
  ]) {
    t.match(await outcomeOf(await inClass({ 'ada.ts': text })), says);
  }
});

longTest(
  "helpers and the student's own earlier chapter mean the same at home and in a class",
  async (t) => {
    const exercise = `import { role } from './Util';\n${solution}`
      .replaceAll('02-terms/terms.ts', '02-terms/exercise.ts')
      .replace('me.votedFor = me.id;', 'me.role = role + chapter2.mark;');
    const own = `${solutionText(terms)}\nexport const mark = '!';`;
    const helper = "export { role } from '../../shared.ts';";
    const project = {
      'ada/chapters/03-voting/exercise.ts': exercise,
      'ada/chapters/03-voting/util.ts': helper,
      'ada/chapters/02-terms/exercise.ts': own,
      'ada/shared.ts': "export const role = 'own';",
    };
    const home = createFolderWith(project);
    for (const path of ['ada/chapters/03-voting/exercise.ts', 'ada/chapters', 'ada'])
      t.equal(await outcomeOf(await openSubmissionAtPath(join(home, path), asked)), 'own!', path);
    t.equal(await outcomeOf(await inClass({ 'ada.zip': await zipFiles(project) })), 'own!');
    const canvas = {
      'ada_1_10_exercise-2.ts': exercise,
      'ada_1_11_util-2.ts': "export const role = 'own';",
      'ada_1_12_02-terms.ts': own,
    };
    t.equal(await outcomeOf(await inClass(canvas)), 'own!');
    const { 'ada_1_11_util-2.ts': util, ...others } = canvas;
    const ninth = { ...others, 'ada_1_11_util-0f8fad5b-d9cb-469f-a165-70867728950e.ts': util };
    t.equal(await outcomeOf(await inClass(ninth)), 'own!');
    t.equal(await outcomeOf(await inClass({ 'ada.tar.gz': await zipFiles(project) })), 'own!');
    const alone = await inClass({
      'ada.ts': solution.replaceAll('02-terms/terms.ts', '02-terms/exercise.ts'),
    });
    t.equal(await outcomeOf(alone), 'candidate');
    t.match(alone.exercises.get(voting).notes[0], /was not submitted/);
  },
);

test('an import in a comment is no import', async (t) => {
  const { exercises } = await inClass({
    'ada.ts': `// import { terms } from '../02-terms/exercise.ts';\n${solution}`,
  });
  t.deepEqual(exercises.get(voting).notes, []);
});

test("a submission gets neither a classmate's file, nor our solution", async (t) => {
  const from = (path) => `export { voting } from '${path}';`;
  t.match(
    await outcomeOf(await inClass({ 'ada.ts': from('./zoe.ts') })),
    /no file '.\/zoe.ts' in this submission/,
  );
  t.match(await outcomeOf(await inClass({ 'ada/exercise.ts': from('../zoe.ts') })), /no file/);
  const clone = {
    'ada/exercise.ts': from('./voting.ts'),
    'ada/voting.ts': solution,
    'ada/teaching/chapter.ts': '',
  };
  t.match(await outcomeOf(await inClass(clone)), /voting.ts cannot be imported/);
  const home = createFolderWith({ 'ada/notes.md': '', 'zoe.ts': solution });
  symlinkSync(join(home, 'zoe.ts'), join(home, 'ada/exercise.ts'));
  t.match(await messageOf(openSubmissionAtPath(join(home, 'ada'), asked)), /exercise.ts is a link/);
});

test('what cannot be graded is refused with its cause', async (t) => {
  let nested = await zipFiles({ 'exercise.ts': solution });
  const whole = nested;
  for (let depth = 0; depth < 3; depth++) nested = await zipFiles({ 'again.zip': nested });
  /** A zip file whose directory claims another number. */
  const claiming = (signature, offset, bytes, value) => {
    const copy = Buffer.from(whole);
    copy.writeUIntLE(value, copy.lastIndexOf(signature) + offset, bytes);
    return copy;
  };
  for (const [files, says] of [
    [{ 'ada.pdf': '' }, /No exercise was found in ada\. Expected exercise\.ts, .* found ada\.pdf/],
    [
      { 'ada.rar': '' },
      /ada\.rar cannot be opened, because the grader doesn't support its format\. Archives must be zip or tar\.gz/,
    ],
    [{ 'ada.zip': whole.subarray(0, 100) }, /ada\.zip cannot be unzipped/],
    [{ 'ada.zip': nested }, /nested more than 3 levels deep/],
    [{ 'ada.zip': claiming('PK\x01\x02', 24, 4, 4e9) }, /unpacks to more than 500 MB/],
    [{ 'ada.zip': claiming('PK\x05\x06', 10, 2, 40_000) }, /exceeds the limit of 30,000 files/],
    [
      { 'ada.zip': await zipFiles({ [`${'a/'.repeat(40)}exercise.ts`]: '' }) },
      /nested more than 30 levels deep/,
    ],
  ]) {
    t.match(await messageOf(inClass(files)), says);
  }
  t.match(
    await outcomeOf(await inClass({ 'ada.zip': claiming('PK\x01\x02', 24, 4, 10) })),
    /too many bytes/,
  );
  t.match(
    await outcomeOf(await inClass({ 'ada.zip': claiming('PK\x01\x02', 16, 4, 1) })),
    /corrupted/,
  );
});

test('a top folder may be called test or dist, but one beside the work is skipped', async (t) => {
  for (const top of ['test', 'dist']) {
    const zip = await zipFiles({
      'notes.txt': 'Hello',
      [`${top}/chapters/03-voting/exercise.ts`]: solution,
      [`${top}/capstone/raft.ts`]: solution,
      [`${top}/suites/02-terms.ts`]: solution,
    });
    const path = join(createFolderWith({ 'ada.zip': zip }), 'ada.zip');
    t.deepEqual(
      [...(await openSubmissionAtPath(path, { chapters: [] })).exercises.keys()],
      [voting],
    );
    const whole = { chapters: [{ ...voting, standsIn: voting }], isCapstone: true };
    t.equal(exerciseTextOf(await openSubmissionAtPath(path, whole), whole.chapters[0]), solution);
  }
});

test('code in a Markdown fence is graded, with its lines where they were', async (t) => {
  const fenced = `\`\`\`ts\n${solution}\`\`\`\n`;
  const inComment = `/*\n\`\`\`sh\nnpm test\n\`\`\`\n*/\n${solution}`;
  for (const [text, code] of [
    [fenced, `\n${solution}`],
    [`Here is my \`exercise.ts\`:\n\n${fenced}\nThanks!`, `\n\n\n${solution}`],
    [`${solution}\n\`\`\``, solution],
    [inComment, inComment],
  ])
    t.equal(exerciseTextOf(await inClass({ 'ada.ts': text }), voting), code);
  t.match(
    await outcomeOf(await inClass({ 'ada.ts': fenced + fenced })),
    /several Markdown code blocks/,
  );
});
