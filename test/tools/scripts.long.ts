// Runs each npm script as scripts.ts describes, which also finds generated files that are out of
// date, and follows the steps that CONTRIBUTING.md gives a newcomer. Both write only in a copy of
// the checkout. To try only some scripts, set a variable such as SCRIPTS=hint,zoo.

import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import test from 'tape';
import { readPackageFile } from '../../lib/files/root.ts';
import { copyCheckout } from './checkout.ts';
import { tries } from './scripts.ts';

const copy = mkdtempSync(join(tmpdir(), 'raft-scripts-'));
test.onFinish(() => rmSync(copy, { recursive: true, force: true }));
copyCheckout(copy);

for (const script of process.env.SCRIPTS?.split(',') ?? Object.keys(tries))
  test(`npm run ${script} does its job`, { timeout: 600_000 }, (t) => tries[script](t, copy));

/** Writes a file of the checkout into the copy, with one replacement. */
function editCopy(file, from, to) {
  writeFileSync(join(copy, file), readPackageFile(file).replace(from, to));
}

const runInCopy = (command) =>
  spawnSync(command, { cwd: copy, shell: true, encoding: 'utf8' }).stdout;

test('the first change in CONTRIBUTING fails its test, and then passes it', (t) => {
  // The page's first numbered list adds a synonym to the website's search. Everything that this
  // test needs is in its code spans, in this order.
  const [steps] = readPackageFile('CONTRIBUTING.md').match(/^1\. [^]*?\n\n/m);
  const [
    testFile,
    newPair, // ['boss', 'leader'],
    listName, // pairs
    testCommand, // npm test -- find-sections
    sourceFile,
    newWord, // boss
    quotedSynonyms, // 'leader master primary'
  ] = steps.split('`').filter((_, index) => index % 2 === 1);

  // Add the pair after the first `pairs = [` that follows the word "synonym".
  editCopy(testFile, new RegExp(`synonym[^]*?${listName} = \\[`), `$&${newPair}`);
  const outputBeforeFix = runInCopy(testCommand);

  // "22 passed, 2 failed"
  t.match(outputBeforeFix, /^\d+ passed, [1-9]\d* failed$/m);

  // Add the word before the closing quote.
  editCopy(sourceFile, quotedSynonyms, `${quotedSynonyms.slice(0, -1)} ${newWord}'`);
  const outputAfterFix = runInCopy(testCommand);

  // "24 passed, 0 failed"
  t.match(outputAfterFix, /^\d+ passed, 0 failed$/m);
  t.end();
});
