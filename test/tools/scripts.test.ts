// No test is left out of all tiers, and no npm script is added without a test.

import test from 'tape';
import { readPackageFile } from '../../lib/root.ts';
import { listProjectFilesIn } from '../../apps/website/markdown/files.ts';
import { tiers } from '../../tools/test-files.ts';
import { triedElsewhere, tries } from './scripts.ts';

test('every file with tests belongs to a tier', (t) => {
  const files = listProjectFilesIn('test').filter((file) => file.endsWith('.ts'));
  const withTests = files.filter((file) => /^(test|longTest|visit)\(/m.test(readPackageFile(file)));
  t.ok(withTests.length > 200);
  t.deepEqual(
    withTests.filter((file) => !tiers.some((tier) => file.endsWith(`.${tier}.ts`))),
    [],
  );
  t.end();
});

test('CI tries every npm script', (t) => {
  t.deepEqual(
    Object.keys({ ...tries, ...triedElsewhere }).sort(),
    Object.keys(JSON.parse(readPackageFile('package.json')).scripts).sort(),
    'if not, add it to test/tools/scripts.ts',
  );
  t.end();
});
