// `grade` when there is nothing to grade. If it runs as an autograder (with a chapter and a file
// for the result), a bad submission gets a result with 0 points. If the command itself is at
// fault, its user gets a usage error instead.

import { existsSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { UsageError } from '../../../../lib/terminal/flags.ts';
import { createFolderWith } from '../../grader/handed-in.ts';
import { gradeBriefly } from '../short-gradings.ts';

const folder = createFolderWith({
  'submission/my-voting.py': '',
  'submission/my-voting.md': '',
  'my-voting.ts': '',
});

const folderWithoutExercise = join(folder, 'submission');
const fileWithoutChapter = join(folder, 'my-voting.ts');

const resultFile = join(folder, 'results', 'results.json');
const autograderFlags = ['--chapter', '3', '--format', 'gradescope', '--out', resultFile];

test('a submission without an exercise gets 0 points, and is told what was expected', async (t) => {
  const cases = [
    {
      path: folderWithoutExercise,
      // The wildcard stands for "03-voting/exercise.ts, or 03-voting.ts, but".
      problem:
        /No exercise was found in submission\. Expected exercise\.ts, .* found my-voting\.md, my-voting\.py\.$/,
    },
    {
      path: join(folderWithoutExercise, 'my-voting.md'),
      // The wildcard stands for "To grade a program in another language, pass its folder, and use".
      problem:
        /is not a TypeScript, JavaScript, Python, Go, or zip file\. .* `--exec` to give the command that starts it\.$/,
    },
    {
      // The folder exists, so it is the student who has left out the file.
      path: join(folderWithoutExercise, 'exercise.ts'),
      // "The file or folder exercise.ts does not exist."
      problem: /The file or folder .*exercise\.ts does not exist\.$/,
    },
  ];

  for (const { path, problem } of cases) {
    rmSync(resultFile, { force: true });

    const { ok, text } = await gradeBriefly(path, ...autograderFlags);

    t.notOk(ok, 'so that the command exits with 1');
    // "0 of 30 points: 0 passed, 0 failed, 7 never ran."
    t.match(text, /^0 of \d+ points: 0 passed, 0 failed, \d+ never ran\.$/m);

    const results = JSON.parse(readFileSync(resultFile, 'utf8'));
    t.equal(results.score, 0);
    t.match(String(results.output), problem);
    t.ok(Array.isArray(results.tests) && results.tests.length > 0, 'the tests are still listed');
  }
});

test('a wrong path, or a missing --chapter or --out, is a usage error with no result', async (t) => {
  rmSync(resultFile, { force: true });
  const cases = [
    // Without --out, there is no result in which to report the missing exercise.
    { args: [folderWithoutExercise, '--chapter', '3'], message: /No exercise was found/ },
    {
      args: [join(folder, 'nowhere'), ...autograderFlags],
      // "The file or folder nowhere does not exist."
      message: /The file or folder .*nowhere does not exist/,
    },
    {
      args: [fileWithoutChapter, '--chapter', '3', '--out', folderWithoutExercise],
      message: /because that is a folder\. Without `--all`, `--out` must be a file/,
    },
    {
      args: [fileWithoutChapter, '--out', resultFile],
      message: /Specify one chapter with `--chapter N`/,
    },
  ];

  for (const { args, message } of cases) {
    const error = await gradeBriefly(...args).catch((thrown) => thrown);

    t.ok(error instanceof UsageError, 'so that the command exits with 2');
    t.match(String(error), message);
  }
  t.notOk(existsSync(resultFile), 'no result is written');
});
