// A save counts in every file that a verdict depends on, but not in what a check writes, and a watch outlives its folder.

import { spawn } from 'node:child_process';
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import test from 'tape';
import { chapterNamed } from '../../../support.ts';
import { copyCheckout } from '../../../tools/checkout.ts';
import { createFolderWith } from '../../grader/handed-in.ts';
import { cliPath, envOutsideNpm, startWatchIn } from '../command.ts';
import { solutionText } from '../solutions.ts';
import { withMarks } from './marks.js';

for (const [file, redirect] of [
  ['result.md', '>'],
  ['watch.log', '| tee'],
])
  test(
    `watch ${redirect} ${file} checks once for each save`,
    { skip: process.platform === 'win32' },
    async (t) => {
      const solution = solutionText(chapterNamed('01-roles'));
      const folder = createFolderWith({ 'exercise.ts': solution, [file]: '' });
      const command = `"${process.execPath}" "${cliPath}" watch 1 exercise.ts ${redirect} ${file}`;
      const options = {
        cwd: folder,
        env: withMarks(envOutsideNpm),
        stdio: 'ignore',
        detached: true,
      } as const;
      const { pid } = spawn('sh', ['-c', command], options);
      t.teardown(() => process.kill(-pid));
      const count = (text: RegExp) =>
        readFileSync(join(folder, file), 'utf8').match(text)?.length ?? 0;
      // A check also says so when it shows the result of its smoke test.
      const checks = () => count(/Checking(?!.*\W*No problems so far)/g);
      for (const saves of [1, 2]) {
        while (count(/<checked/g) < saves && checks() <= saves) await setTimeout(20);
        t.deepEqual([checks(), count(/is solved/g)], [saves, saves]);
        writeFileSync(join(folder, 'exercise.ts'), solution);
      }
      const [first, second] = readFileSync(join(folder, file), 'utf8').match(/--seed \d+/g);
      t.equal(second, first, 'all saves have one seed');
    },
  );

test(
  'watch goes on after the folder that it runs in was deleted and restored',
  { skip: process.platform === 'win32' },
  async (t) => {
    const folder = createFolderWith({ 'exercise.ts': 'export const (' });
    const { until } = startWatchIn(t, folder, ['1', 'exercise.ts']);
    await until('export const (');
    rmSync(folder, { recursive: true });
    await until('no longer exists');
    mkdirSync(folder);
    writeFileSync(join(folder, 'exercise.ts'), solutionText(chapterNamed('01-roles')));
    t.match(await until('is solved'), /no longer exists.*is solved/s);
  },
);

test('in a checkout, watch follows the points, our library, and a helper in another folder', async (t) => {
  const checkout = createFolderWith({ 'mine/helper.ts': 'export {};' });
  copyCheckout(checkout);
  const edit = (file: string, from: string, to: string) =>
    writeFileSync(
      join(checkout, file),
      readFileSync(join(checkout, file), 'utf8').replace(from, to),
    );
  writeFileSync(
    join(checkout, 'chapters/01-roles/exercise.ts'),
    `import '../../mine/helper.ts';\n${solutionText(chapterNamed('01-roles'))}`,
  );
  const { until } = startWatchIn(t, checkout, ['1'], {}, join(checkout, 'bin/raft-notebook.js'));
  await until('is solved');
  edit('chapters/points.json', '"safety": 10', '"safety": 90');
  await until('100 of 100 points');
  edit('lib/node/contract.ts', 'interface NodeState {', '$& added: number;');
  await until('Type error');
  edit('mine/helper.ts', '{};', 'const (');
  t.match(await until('export const ('), /helper\.ts:1/);
});
