// Grades a class in which hostile submissions are mixed with honest ones. The hostile ones try to
// hang the grader, leave its sandbox, or get points that they did not earn; ../cli/hostile.ts has
// their code. They must get no points, except for three correct programs that only attack the
// compiler. Everybody else must get what they would get alone.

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
/** The solution votes for one candidate in a term. This honest mistake votes for all of them. */
const faulty = solution.replace('me.votedFor === null || me.votedFor === request.from', 'true');

/** Seven honest submissions are files. The eighth is the folder `honest`. */
const honestFiles = {
  'honest-0': solution,
  'honest-1': faulty,
  'honest-2': solution,
  'honest-3': faulty,
  'honest-4': solution,
  'honest-5': faulty,
  'honest-6': solution,
};

function writeHonestSubmissions(download: string) {
  for (const [name, text] of Object.entries(honestFiles)) {
    writeFileSync(join(download, `${name}.ts`), text);
  }
  mkdirSync(join(download, 'honest'));
  writeFileSync(join(download, 'honest', 'exercise.ts'), solution);
}

/** Turns `endless loop` into `x-endless-loop`. */
const toHostileName = (label: string) => `x-${label.replaceAll(' ', '-')}`;

function writeHostileSubmissions(download: string) {
  const write = (path: string, text: string) => writeFileSync(join(download, path), text);

  for (const [label, code] of Object.entries(hostileStepCode)) {
    write(`${toHostileName(label)}.js`, hostileNode(code));
  }
  for (const [label, code] of Object.entries(hostileFileCode)) {
    write(`${toHostileName(label)}.ts`, `${code}\n${solution}`);
  }

  // One name is nearly as long as a disk allows, and one tries to add a formula and a row to a CSV.
  write(`x-${'long'.repeat(60)}.ts`, '');
  write('x-=HYPERLINK("x")\n"x",38,38.ts', '');

  // These links lead to the system's files, and to the work of honest students.
  symlinkSync('/etc', join(download, 'x-folder'));
  symlinkSync(join(download, 'honest-1.ts'), join(download, 'x-copy.ts'));
  mkdirSync(join(download, 'x-link'));
  symlinkSync(join(download, 'honest'), join(download, 'x-link', '03-voting'));

  // Reading a pipe that nobody writes to would block the grader.
  mkdirSync(join(download, 'x-pipe'));
  write('x-pipe/exercise.ts', `import './pipe.ts';\n${solution}`);
  execFileSync('mkfifo', [join(download, 'x-pipe', 'pipe.ts')]);
}

const flags = ['--chapter', '3', '--seed', '7'];

/** Grades one file by itself, and returns its points. */
async function gradeAlone(file: string) {
  const { text } = await gradeWithThreads(file, ...flags);
  // "30 of 30 points: …"
  return Number(/^([\d.]+) of \d+ points: /m.exec(text)?.[1]);
}

test('hostile submissions get no points, and change nothing for honest ones', async (t) => {
  const download = join(folder, 'handed-in');
  mkdirSync(download);
  writeHonestSubmissions(download);
  writeHostileSubmissions(download);
  const out = join(folder, 'graded');
  // Some submissions run until they reach this limit. An honest one needs a tenth of it.
  const maxCpuMs = isNightly ? undefined : 15_000;
  const workers = new Workers(2, maxCpuMs);
  t.teardown(() => workers.stop());

  await gradeWithArguments([download, '--all', ...flags, '--out', out], workers);
  const rows = JSON.parse(readFileSync(join(out, '.rows.json'), 'utf8')) as GradebookRow[];
  const solutionPoints = await gradeAlone(join(download, 'honest-0.ts'));
  const faultyPoints = await gradeAlone(join(download, 'honest-1.ts'));

  // Each honest submission gets the points that its code gets alone.
  const honestRows = rows.filter(({ name }) => name.startsWith('honest'));
  t.equal(honestRows.length, 8);
  t.ok(
    solutionPoints === honestRows[0]?.maxPoints && faultyPoints < solutionPoints / 2,
    `full marks (${solutionPoints}) for the solution, and under half (${faultyPoints}) if faulty`,
  );
  for (const { name, points } of honestRows) {
    t.equal(points, honestFiles[name] === faulty ? faultyPoints : solutionPoints, name);
  }

  // Three submissions are hostile only to the compiler. They are correct, and keep their points.
  const compilerNames = ['endless types', 'types for everybody', 'deep operators'].map(
    toHostileName,
  );
  const compilerRows = rows.filter(({ name }) => compilerNames.includes(name));
  t.deepEqual(
    compilerRows.map(({ points }) => points),
    [solutionPoints, solutionPoints, solutionPoints],
  );

  // All others get nothing. The lower bound only shows that they did reach the gradebook.
  const hostileRows = rows.filter(
    (row) => !honestRows.includes(row) && !compilerRows.includes(row),
  );
  const hostileRowsWithPoints = hostileRows.filter(({ points }) => points > 0);
  t.ok(hostileRows.length >= 51, `${hostileRows.length} hostile submissions`);
  t.deepEqual(hostileRowsWithPoints, []);
  t.notOk(existsSync('escaped'), 'no submission managed to write the file `escaped`');

  const summary = readFileSync(join(out, 'summary.csv'), 'utf8');
  t.equal(summary.trimEnd().split('\r\n').length, rows.length + 1, 'a header, and a line per row');
  t.doesNotMatch(summary, /^"?[=+@-]/m, 'no line begins with a spreadsheet formula');
});
