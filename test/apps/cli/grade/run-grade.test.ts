// `watch` may run a student's own exercise directly, but `grade` runs other people's code.

import { join } from 'node:path';
import test from 'tape';
import { createFolderWith } from '../../grader/handed-in.ts';
import { gradeWithStub } from '../stub-gradings.ts';

test('`grade` asks for the sandbox, for one submission and for a class', async (t) => {
  const folder = createFolderWith({ 'class/ada.ts': 'export const node = {};' });
  const flags = ['--chapter', '3', '--skip-types'];

  const one = await gradeWithStub(join(folder, 'class/ada.ts'), ...flags);
  const all = await gradeWithStub(
    join(folder, 'class'),
    '--all',
    '--out',
    join(folder, 'out'),
    ...flags,
  );

  for (const { jobs } of [one, all]) {
    t.deepEqual([...new Set(jobs.map(({ skipsSandbox }) => skipsSandbox))], [false]);
  }
});
