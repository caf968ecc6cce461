// `loadTrusted` loads a file outside the sandbox: a course's tests, or a node for a real cluster.
// Such a file can import raft-notebook, even from a folder in which the package is not installed.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import test from 'tape';
import { Client } from '../../../../apps/database/client.ts';
import { Log } from '../../../../lib/node/log.ts';
import { compileTrusted, loadTrusted } from '../../../../lib/grader/in-process/trusted.ts';
import { createFolderWith } from '../../../apps/grader/handed-in.ts';
import { scratchFolder } from '../../../apps/stress/command.ts';
import { longTest } from '../../../tiers.ts';

test('each kind of public import path gives a trusted file the same object that we use', async (t) => {
  const file = join(scratchFolder(t), 'own.ts');
  const cases = [
    { path: 'raft-notebook', ours: Log },
    { path: 'raft-notebook/lib/node/log.ts', ours: Log },
    // `exports` in package.json maps these paths to files that are elsewhere.
    { path: 'raft-notebook/host/client.ts', ours: Client },
    { path: 'raft-notebook/tools/client.ts', ours: Client },
  ];

  for (const { path, ours } of cases) {
    writeFileSync(file, `export { ${ours.name} as theirs } from '${path}';`);

    const { theirs } = await loadTrusted(file);

    t.equal(theirs, ours, path);
  }
});

test('a file named course.TS loads as TypeScript, even with a Markdown fence around it', async (t) => {
  const file = join(scratchFolder(t), 'course.TS');
  writeFileSync(file, '```ts\nexport const one: number = 1;\n```\n');

  const loaded = await loadTrusted(file);

  t.equal(loaded.one, 1);
});

const loadMainOf = (files) => loadTrusted(join(createFolderWith(files), 'main.ts'));

test('a file may use TypeScript that Node.js cannot strip', async (t) => {
  const { values } = await loadMainOf({
    'tsconfig.json': '{ "compilerOptions": { "experimentalDecorators": true } }',
    'roles.ts': 'export enum Role { Follower, Leader }\nexport type Term = number;',
    'main.ts': `import { Role, Term } from './roles';
      import { RaftNode, Log } from 'raft-notebook';
      import path = require('node:path');
      namespace Limits { export const term: Term = 7; }
      const decorated = [];
      const note = (_, name) => void decorated.push(name);
      class Peer { constructor(readonly id: string) {} @note vote() {} }
      export const values = [Role[1], Limits.term, new Peer('A').id, path.extname('a.b'), decorated];`,
  });

  t.deepEqual(values, ['Leader', 7, 'A', '.b', ['vote']]);
});

test('a file may mix CommonJS with ES syntax, whatever its package.json says', async (t) => {
  for (const type of ['commonjs', 'module']) {
    const { values } = await loadMainOf({
      'package.json': JSON.stringify({ type }),
      'old.cjs': '#!/usr/bin/env node\nexports.name = require("node:path").basename(__filename);',
      'helpers/index.mts': 'export default 1;',
      'two.ts': 'export const two = 2;',
      'cases/3.json': '3',
      'four.csv': '4',
      'main.ts': `import one from './helpers/index.mts';
        import { two } from './two.js';
        import four from './four.csv' with { type: 'text' };
        const __dirname = import.meta.dirname;
        const three = require('./cases/' + (one + two) + '.json');
        export const values = [one, two, three, four, require('./old.cjs').name];`,
    });

    t.deepEqual(values, [1, 2, 3, '4', 'old.cjs'], type);
  }
});

test('import() loads a helper, our package, and a package that require cannot load', async (t) => {
  const { loading } = await loadMainOf({
    'node_modules/late/package.json': '{ "type": "module", "exports": { "import": "./a.js" } }',
    'node_modules/late/a.js': 'export default await 2;',
    'helper.ts': 'export enum Count { One = 1 }',
    'main.ts': `export const loading =
      Promise.all([import('./helper.ts'), import('late'), import('raft-notebook')]);`,
  });

  const [helper, late, ours] = await loading;

  t.deepEqual([helper.Count.One, late.default], [1, 2]);
  t.equal(ours.Log, Log);
});

test('each run has its own copy of a helper, also in a cycle of imports', async (t) => {
  const folder = createFolderWith({
    'main.ts': "import { next } from './counter.ts'; export const step = 5; export { next };",
    'counter.ts': `import { step } from './main.ts';
      export let count = 0;
      export const next = () => (count += step);`,
  });
  const run = await compileTrusted(join(folder, 'main.ts'));

  const [first, second] = [run({}), run({})];

  t.deepEqual([first.next(), first.next(), second.next()], [5, 10, 5]);
});

test('a syntax error, a missing file, or a missing export is reported with its line', async (t) => {
  const cases = [
    { line: 'const a = = 1;', says: /Unexpected "="/ },
    { line: "import './gone.ts';", says: /Could not resolve "\.\/gone\.ts"/ },
    {
      line: "import { too } from './two.ts'; too();",
      says: /No matching export .* for import "too"/,
    },
  ];

  for (const { line, says } of cases) {
    const files = { 'two.ts': 'export const two = 2;', 'main.ts': `type A = 1;\n\n${line}` };

    const error = await loadMainOf(files).catch((thrown) => thrown);

    t.match(error.message, says);
    t.equal(error.location.line, 3);
  }
});

longTest('a file that is saved and loaded again and again leaves no memory behind', async (t) => {
  setFlagsFromString('--expose-gc');
  const collectGarbage = runInNewContext('gc');
  const file = join(scratchFolder(t), 'own.ts');
  const versionBytes = 200_000;
  const saves = 30;

  const measureAfter = async (firstVersion, count) => {
    for (let version = firstVersion; version < firstVersion + count; version++) {
      const text = `${version}`.padEnd(versionBytes, '.');
      writeFileSync(file, `export const read = () => '${text}';`);
      const { read } = await loadTrusted(file);
      if (read() !== text) t.fail(`version ${version} was not loaded`);
    }
    await setImmediate();
    // Unlike an ordinary collection, this also empties V8's cache of compiled code.
    collectGarbage({ type: 'major', execution: 'sync', flavor: 'last-resort' });
    const { heapUsed, external } = process.memoryUsage();
    return heapUsed + external;
  };
  const before = await measureAfter(0, 5);
  const after = await measureAfter(5, saves);

  // Keeping each version, even only as text, would take at least `saves * versionBytes`.
  t.ok(after - before < (saves * versionBytes) / 4, `it has grown by ${after - before} bytes`);
});
