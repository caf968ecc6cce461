// Every npm script does its job, no generated file is out of date, and a newcomer's first change works. SCRIPTS=hint,zoo tries only some.

import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import test from 'tape';
import { readPackageFile } from '../../lib/root.ts';
import { copyCheckout } from './checkout.ts';
import { tries } from './scripts.ts';

const copy = mkdtempSync(join(tmpdir(), 'raft-scripts-'));
test.onFinish(() => rmSync(copy, { recursive: true, force: true }));
copyCheckout(copy);

for (const script of process.env.SCRIPTS?.split(',') ?? Object.keys(tries))
  test(`npm run ${script} does its job`, { timeout: 600_000 }, (t) => tries[script](t, copy));

test('the first change in CONTRIBUTING fails its test, and then passes it', (t) => {
  const steps = readPackageFile('CONTRIBUTING.md').match(/^1\. [^]*?\n\n/m)[0];
  const [testFile, pair, list, command, source, word, synonyms] = steps
    .split('`')
    .filter((_, place) => place % 2 === 1);
  const edit = (file, from, to) =>
    writeFileSync(join(copy, file), readPackageFile(file).replace(from, to));
  const run = () => spawnSync(command, { cwd: copy, shell: true, encoding: 'utf8' }).stdout;
  edit(testFile, new RegExp(`synonym[^]*?${list} = \\[`), `$&${pair}`);
  t.match(run(), /^\d+ passed, [1-9]\d* failed$/m);
  edit(source, synonyms, `${synonyms.slice(0, -1)} ${word}'`);
  t.match(run(), /^\d+ passed, 0 failed$/m);
  t.end();
});
