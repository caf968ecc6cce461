// Nothing may go untested by accident. `npm test` runs a file only if its name ends in a tier
// (.test.ts, .long.ts, or .nightly.ts), and tries an npm script only if scripts.ts lists it.

import test from 'tape';
import { readPackageFile } from '../../lib/files/root.ts';
import { listProjectFilesIn } from '../../apps/generate/walkthroughs/files.ts';
import { tiers } from '../../tools/test-files.ts';
import { triedElsewhere, tries } from './scripts.ts';

test('every file with tests has a tier in its name', (t) => {
  // A course.ts is an instructor's suite, which the grader runs.
  const files = listProjectFilesIn('test').filter(
    (file) => file.endsWith('.ts') && !file.endsWith('/course.ts'),
  );
  const startOfTest = /^(test|longTest|visit)\(/m;

  const withTests = files.filter((file) => startOfTest.test(readPackageFile(file)));
  const withoutTier = withTests.filter(
    (file) => !tiers.some((tier) => file.endsWith(`.${tier}.ts`)),
  );

  t.ok(withTests.length > 200, 'the pattern still finds the test files');
  t.deepEqual(withoutTier, []);
  t.end();
});

test('CI tries every npm script', (t) => {
  const { scripts } = JSON.parse(readPackageFile('package.json'));

  const tried = Object.keys({ ...tries, ...triedElsewhere });

  t.deepEqual(tried.sort(), Object.keys(scripts).sort(), 'if not, add it to test/tools/scripts.ts');
  t.end();
});
