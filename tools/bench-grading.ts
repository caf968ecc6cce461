// Measures how long it takes to grade a correct chapter 11, beside an earlier commit on the same machine.

import { execFileSync, spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { chapterFrom } from '../cli/choose-chapter.ts';
import { solutionText } from '../grading/exercises.ts';
import { root } from '../lib/root.ts';

const baseline = '140f19b3';
const rounds = 3;

/** Makes a process say how much memory it has needed, with all of its threads. */
const reporter = `if (require('node:worker_threads').isMainThread)
  process.on('exit', () => console.log('maxRSS', process.resourceUsage().maxRSS));`;

export function benchGrading(): void {
  const folder = mkdtempSync(join(tmpdir(), 'raft-bench-'));
  try {
    const earlier = join(folder, baseline);
    mkdirSync(earlier);
    execFileSync('git', ['archive', '--output', `${earlier}.tar`, baseline], { cwd: root });
    execFileSync('tar', ['-xf', `${earlier}.tar`], { cwd: earlier });
    symlinkSync(join(root, 'node_modules'), join(earlier, 'node_modules'), 'junction');
    writeFileSync(join(folder, 'reporter.cjs'), reporter);
    writeFileSync(join(folder, '11-membership.ts'), solutionText(chapterFrom('11')));
    console.log(`\nGrading a correct chapter 11, median of ${rounds} rounds:`);
    // In turns, so that a busy machine slows down both.
    const all = Array.from({ length: rounds }, () =>
      [earlier, root].map((each) => measure(each, folder)),
    );
    const [before = NaN, now = NaN] = [baseline, 'this checkout'].map((name, place) => {
      const seconds = median(all.map((round) => round[place]?.seconds ?? NaN));
      const megabytes = Math.max(...all.map((round) => round[place]?.megabytes ?? NaN));
      console.log(
        `  ${name.padEnd(24)} ${seconds.toFixed(1)} s, at most ${Math.round(megabytes)} MB`,
      );
      return seconds;
    });
    console.log(`  ${(before / now).toFixed(2)} times as fast`);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

const median = (values: readonly number[]) =>
  values.toSorted((a, b) => a - b)[values.length >> 1] ?? NaN;

function measure(checkout: string, folder: string) {
  const required = ['--require', join(folder, 'reporter.cjs'), '--require', 'tsx/cjs'];
  const grading = [
    'cli/grade.ts',
    join(folder, '11-membership.ts'),
    '--seed',
    '1',
    '--runs',
    folder,
  ];
  const begun = performance.now();
  const { status, stdout, stderr } = spawnSync(process.execPath, [...required, ...grading], {
    cwd: checkout,
    encoding: 'utf8',
  });
  if (status !== 0)
    throw new Error(`the solution does not pass in ${checkout}: ${stdout}${stderr}`);
  const kibibytes = Number(/^maxRSS (\d+)/m.exec(stdout)?.[1]);
  return { seconds: (performance.now() - begun) / 1000, megabytes: (kibibytes * 1024) / 1e6 };
}
