// Measures the time and the memory that it takes to grade a class of TypeScript capstones.

import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Row } from '../../apps/grader/summary.ts';
import { root } from '../../lib/root.ts';
import { nodeAfter } from '../../test/chapters/capstone/partial.ts';
import { costOf } from './process.ts';

/** How many milestones each of ten students passes. Most stop early, because a whole Raft takes the longest to grade. */
const mix = [1, 2, 1, 1, 5, 1, 1, 2, 1, 1];

export async function benchCapstones(count: number): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), 'raft-bench-'));
  try {
    mkdirSync(join(folder, 'class'));
    const passed = Array.from({ length: count }, (_, place) => mix[place % mix.length] ?? 1);
    for (const [place, milestones] of passed.entries()) {
      // No two are the same, so nothing that is remembered of one helps with another.
      const text = `${nodeAfter(milestones)}\nexport const student = ${place};\n`;
      writeFileSync(join(folder, `class/student${place}.ts`), text);
    }
    console.log(`Grading ${count} capstones, with their types:`);
    for (const each of new Set(passed))
      console.log(
        `  ${passed.filter((other) => other === each).length} pass ${each} of 5 milestones`,
      );
    execFileSync(process.execPath, [join(root, 'bin/refresh.js')]);
    const line = 'grade class --all --chapter capstone --seed 1 --out out';
    const args = [join(root, 'bin/raft-notebook.js'), ...line.split(' ')];
    const { seconds, cpuSeconds, megabytes } = await costOf(args, folder, 1);
    const onLinux = `, ${cpuSeconds.toFixed(0)} s of CPU, at most ${megabytes.toFixed(0)} MB`;
    console.log(`  ${seconds.toFixed(0)} s${megabytes > 0 ? onLinux : ''}`);
    const rows = JSON.parse(readFileSync(join(folder, 'out/.rows.json'), 'utf8')) as Row[];
    const scores = new Set(rows.map(({ points, maxPoints }) => `${points} of ${maxPoints}`));
    console.log(`  Points: ${[...scores].join(', ')}`);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
