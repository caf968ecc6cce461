// Measures how long the commands take, beside an earlier commit on the same machine.

import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { chapterFrom } from '../cli/choose-chapter.ts';
import { solutionText } from '../grading/exercises.ts';
import { root, textOf } from '../lib/root.ts';

const baseline = '140f19b3';

/** A command line, and the folder in which it is typed. */
type Typed = readonly [folder: string, line: string];

export function benchCommands(): void {
  const folder = mkdtempSync(join(tmpdir(), 'raft-bench-'));
  try {
    const [earlier, installed] = [checkOut(folder), install(folder)];
    const grading = (chapter: string) => {
      const file = join(folder, `${chapter}.ts`);
      writeFileSync(file, solutionText(chapterFrom(chapter)));
      return `"${file}" --seed 1 --runs "${folder}"`;
    };
    const [voting, membership] = [grading('03-voting'), grading('11-membership')];
    const [bin, script] = ['node bin/raft-notebook.js', 'npm run grade --'];
    compare(
      'Opening chapter 3',
      7,
      [earlier, 'npx tsx chapters/03-voting/run.ts --print --scenario clean-election'],
      {
        installed: [installed, `${bin} run 3 --print --scenario clean-election`],
      },
    );
    compare('Grading a correct chapter 3', 7, [earlier, `${script} ${voting}`], {
      installed: [installed, `${bin} grade ${voting}`],
      'npm run grade': [root, `${script} ${voting}`],
    });
    compare('Grading a correct chapter 11', 3, [earlier, `${script} ${membership}`], {
      'npm run grade': [root, `${script} ${membership}`],
    });
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

function checkOut(folder: string): string {
  const earlier = join(folder, baseline);
  mkdirSync(earlier);
  execFileSync('git', ['archive', '--output', `${earlier}.tar`, baseline], { cwd: root });
  execFileSync('tar', ['-xf', `${earlier}.tar`], { cwd: earlier });
  symlinkSync(join(root, 'node_modules'), join(earlier, 'node_modules'), 'junction');
  return earlier;
}

/** The files of the package, as npm would install them. */
function install(folder: string): string {
  const installed = join(folder, 'installed');
  execFileSync(process.execPath, [join(root, 'bin/refresh.js')]);
  const { files } = JSON.parse(textOf('package.json')) as { files: string[] };
  for (const part of ['package.json', ...files.filter((each) => !each.startsWith('!'))]) {
    cpSync(join(root, part), join(installed, part), { recursive: true });
  }
  symlinkSync(join(root, 'node_modules'), join(installed, 'node_modules'), 'junction');
  return installed;
}

function compare(what: string, rounds: number, before: Typed, now: Record<string, Typed>): void {
  console.log(`\n${what}, median of ${rounds} rounds:`);
  const all = Object.entries({ [baseline]: before, ...now });
  // In turns, so that a busy machine slows down all of them.
  const times = Array.from({ length: rounds }, () => all.map(([, typed]) => secondsOf(typed)));
  const medians = all.map((_, place) => median(times.map((round) => round[place] ?? NaN)));
  all.forEach(([name], place) => {
    const [slow = NaN, seconds = NaN] = [medians[0], medians[place]];
    const ratio = place === 0 ? '' : `, ${(slow / seconds).toFixed(2)} times as fast`;
    console.log(`  ${name.padEnd(24)} ${seconds.toFixed(2)} s${ratio}`);
  });
}

const median = (values: number[]): number =>
  values.toSorted((a, b) => a - b)[values.length >> 1] ?? NaN;

function secondsOf([cwd, line]: Typed): number {
  const env = { ...process.env, INIT_CWD: cwd };
  const begun = performance.now();
  const { status, stdout, stderr } = spawnSync(line, { cwd, env, shell: true, encoding: 'utf8' });
  if (status !== 0) throw new Error(`${line} fails in ${cwd}: ${stdout}${stderr}`);
  return (performance.now() - begun) / 1000;
}
