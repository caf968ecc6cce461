// The native compiler passes only what TypeScript 6 passes, and sees no file that a submission must not see.

import { join, relative } from 'node:path';
import test from 'tape';
import { submittedText } from '../../../../apps/grader/intake/imports.ts';
import { root } from '../../../../lib/root.ts';
import { NativeCompiler } from '../../../../lib/grader/sandbox/native-compiler.ts';
import { passesNatively } from '../../../../lib/grader/sandbox/native-types.ts';
import { solutionText } from '../../../apps/cli/solutions.ts';
import { holding } from '../../../apps/grader/handed-in.ts';
import { chapterNamed } from '../../../support.ts';
import { longTest } from '../../../tiers.ts';

const chapter = chapterNamed('03-voting');
const passes = (text: string) => passesNatively(submittedText(chapter, text));

longTest(
  'the native compiler passes a solution, but not with a wrong type or a forbidden import',
  async (t) => {
    const solution = solutionText(chapter);
    t.ok(await passes(solution));
    t.notOk(await passes(solution.replace('me.votedFor = me.id', 'me.votedFor = 7')));
    t.notOk(await passes("export type Ours = typeof import('./voting.ts');"));
  },
);

longTest(
  'no import and no reference shows the native compiler a file of somebody else',
  async (t) => {
    const other = 'export type Secret = 1;\ndeclare global { type Leaked = 1 }\n';
    const file = join(holding({ 'other.ts': other }), 'other.ts');
    const fromOurs = `${root}/lib/${relative(join(root, 'lib'), file)}`;
    // Each of these has no mistake if the file is read.
    for (const text of [
      `import type { Secret } from '${file}'; export const one: Secret = 1;`,
      `export const one: import('${file}').Secret = 1;`,
      `/// <reference path="${file}" />\nexport const one: Leaked = 1;`,
      `/// <reference path="${fromOurs}" />\nexport const one: Leaked = 1;`,
      '/// <reference types="node" />\nexport const bytes = Buffer.alloc(1);',
    ])
      t.notOk(await passes(text), text);
  },
);

test('a request fails, and does not wait, if the compiler cannot be started', async (t) => {
  const compiler = new NativeCompiler(join(root, 'no-such-compiler'), root, () => undefined);
  t.equal(await compiler.request('initialize', '').catch(() => 'failed'), 'failed');
});
