// Hostile submissions among honest ones: they get no points, and everybody else gets what they would get alone.

import { execFileSync } from 'node:child_process';
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import test from 'tape';
import type { GradebookRow } from '../../../apps/grader/gradebook/summary.ts';
import { hostileNode, hostileFileCode, hostileStepCode } from '../cli/hostile.ts';
import { Workers } from '../../../apps/grader/jobs/workers.ts';
import { isNightly } from '../../tiers.ts';
import { gradeWithThreads, gradeWithArguments, solutionText } from '../cli/solutions.ts';
import { chapterNamed } from '../../support.ts';

const folder = mkdtempSync(join(tmpdir(), 'raft-hostile-'));
test.onFinish(() => rmSync(folder, { recursive: true, force: true }));

const solution = solutionText(chapterNamed('03-voting'));
/** It votes for every candidate. */
const faulty = solution.replace('me.votedFor === null || me.votedFor === request.from', 'true');

test('hostile submissions get no points, and change nothing for honest ones', async (t) => {
  const home = join(folder, 'handed-in');
  mkdirSync(home);
  const hand = (name: string, text: string) => writeFileSync(join(home, name), text);
  const fileName = (name: string) => `x-${name.replaceAll(' ', '-')}`;
  for (const [name, code] of Object.entries(hostileStepCode))
    hand(`${fileName(name)}.js`, hostileNode(code));
  for (const [name, code] of Object.entries(hostileFileCode))
    hand(`${fileName(name)}.ts`, `${code}\n${solution}`);
  hand(`x-${'long'.repeat(60)}.ts`, '');
  hand('x-=HYPERLINK("x")\n"x",38,38.ts', '');
  symlinkSync('/etc', join(home, 'x-folder'));
  symlinkSync(join(home, 'honest-1.ts'), join(home, 'x-copy.ts'));
  // Reading a pipe that nobody writes to would block the grader.
  mkdirSync(join(home, 'x-pipe'));
  writeFileSync(join(home, 'x-pipe', 'exercise.ts'), `import './pipe.ts';\n${solution}`);
  execFileSync('mkfifo', [join(home, 'x-pipe', 'pipe.ts')]);
  mkdirSync(join(home, 'honest'));
  writeFileSync(join(home, 'honest', 'exercise.ts'), solution);
  mkdirSync(join(home, 'x-link'));
  symlinkSync(join(home, 'honest'), join(home, 'x-link', '03-voting'));
  for (let number = 0; number < 7; number++) {
    hand(`honest-${number}.ts`, number % 2 === 0 ? solution : faulty);
  }
  const out = join(folder, 'graded');
  // Some of them run until they reach this limit. An honest one needs a tenth of it.
  const workers = new Workers(2, isNightly ? undefined : 15_000);
  t.teardown(() => workers.stop());
  await gradeWithArguments([home, '--all', '--chapter', '3', '--seed', '7', '--out', out], workers);
  const rows = JSON.parse(readFileSync(join(out, '.rows.json'), 'utf8')) as GradebookRow[];
  const honest = rows.filter(({ name }) => name.startsWith('honest'));
  t.equal(honest.length, 8);
  const alone = async (name: string) => {
    const { text } = await gradeWithThreads(
      join(home, `${name}.ts`),
      '--chapter',
      '3',
      '--seed',
      '7',
    );
    return Number(/^([\d.]+) of \d+ points: /m.exec(text)?.[1]);
  };
  const [right, wrong] = [await alone('honest-0'), await alone('honest-1')];
  t.ok(right === honest[0]?.maxPoints && wrong < right / 2, `${right} and ${wrong} points`);
  for (const { name, points } of honest) {
    t.equal(points, Number(name.slice(7)) % 2 === 0 ? right : wrong, name);
  }
  // These attack only the compiler, and are honest programs otherwise.
  const typed = ['endless types', 'types for everybody', 'deep operators'].map(fileName);
  t.deepEqual(
    rows.filter(({ name }) => typed.includes(name)).map(({ points }) => points),
    [right, right, right],
  );
  const hostile = rows.filter(({ name }) => !name.startsWith('honest') && !typed.includes(name));
  t.ok(hostile.length >= 51, `${hostile.length} hostile submissions`);
  t.deepEqual(
    hostile.filter(({ points }) => points > 0),
    [],
  );
  t.notOk(existsSync('escaped'), 'nobody wrote a file');
  const summary = readFileSync(join(out, 'summary.csv'), 'utf8');
  t.equal(summary.trimEnd().split('\r\n').length, rows.length + 1, 'one row for each');
  t.doesNotMatch(summary, /^"?[=+@-]/m, 'no formulas');
});
