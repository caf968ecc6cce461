// `npm run grade` where there is nothing to grade: a student gets a result, and an instructor a message.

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

const wrong = join(folder, 'submission');

const out = join(folder, 'results', 'results.json');
const asked = ['--chapter', '3', '--format', 'gradescope', '--out', out];

test('a submission without an exercise gets a result that says what was expected', async (t) => {
  const cases: [path: string, problem: RegExp][] = [
    [
      wrong,
      /No exercise was found in submission\. Expected exercise\.ts, .* found my-voting\.md, my-voting\.py\.$/,
    ],
    [
      join(wrong, 'my-voting.md'),
      /is not a TypeScript, JavaScript, or zip file\. .* `--exec` to give the command that starts it\.$/,
    ],
    [join(wrong, 'exercise.ts'), /The file or folder .*exercise\.ts does not exist\.$/],
  ];
  for (const [path, problem] of cases) {
    rmSync(out, { force: true });
    const { ok, text } = await gradeBriefly(path, ...asked);
    t.notOk(ok, 'so that the command exits with 1');
    t.match(text, /^0 of \d+ points: 0 passed, 0 failed, \d+ never ran\.$/m);
    const results = JSON.parse(readFileSync(out, 'utf8')) as Record<string, unknown>;
    t.equal(results.score, 0);
    t.match(String(results.output), problem);
    t.ok(Array.isArray(results.tests) && results.tests.length > 0, 'every test is listed');
  }
});

test('if the chapter or the file for the result is missing, it is a mistake', async (t) => {
  rmSync(out, { force: true });
  const cases: [args: string[], says: RegExp][] = [
    [[wrong, '--chapter', '3'], /No exercise was found/],
    [[join(folder, 'nowhere'), ...asked], /The file or folder .*nowhere does not exist/],
    [[join(folder, 'my-voting.ts'), '--chapter', '3', '--out', wrong], /is a folder/],
    [[join(folder, 'my-voting.ts'), '--out', out], /Specify one chapter with `--chapter N`/],
  ];
  for (const [args, says] of cases) {
    const error: unknown = await gradeBriefly(...args).catch((error: unknown) => error);
    t.ok(error instanceof UsageError, 'so that the command exits with 2');
    t.match(String(error), says);
  }
  t.notOk(existsSync(out));
});
