// Each chapter has a tape suite in suites/, which a teacher may copy. A copy from an earlier
// release must still pass with today's API and solution. The copies are in <commit>/suites/.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import '../../bin/refresh.js';
import { compileSuiteFile } from '../../apps/grader/course/suite-file.ts';
import { assignmentNamed } from '../../chapters/teaching/assignments.ts';
import { runSuite } from '../../lib/grader/suite.ts';
import { readPackageFile } from '../../lib/root.ts';
import { withShortGradings } from '../apps/cli/short-gradings.ts';
import { copyReleasedFolder } from '../apps/database/folders.ts';
import { isNightly } from '../tiers.ts';
import { filesOf } from './files.ts';

/** True if today's suite contains all of the old one, from the call of `underTest` on. */
function isPartOfTodaysSuite(chapter: string, oldSource: string): boolean {
  const oldTests = oldSource.slice(oldSource.indexOf('= underTest('));
  return readPackageFile(`suites/${chapter}.ts`).includes(oldTests);
}

for (const release of [
  '0f9dca37',
  '957ba086',
  '5a701095',
  '710965f8',
  '37762a6f',
  'c46c0178',
  '7a7560fe',
  'fa617059',
]) {
  const { chapterNames, pathOf, stored } = filesOf(release);

  test(`a copy of a tape suite of ${release} passes`, async (t) => {
    const folder = copyReleasedFolder(t, `${release}/suites`);
    // The suites from chapter 10 on use the same API, and take most of the time.
    const chapters = chapterNames().filter((name) => isNightly || name < '10');

    for (const chapter of chapters) {
      // A suite that has not changed is stored, and tested, with the release before.
      if (!existsSync(pathOf(`suites/${chapter}.ts.gz`))) continue;

      // test/suites.long.ts runs today's suites.
      const source = stored(`suites/${chapter}.ts.gz`);
      if (isPartOfTodaysSuite(chapter, source)) {
        t.skip(`${chapter} is a part of today's suite`);
        continue;
      }

      // What can break here is a name that the suite uses, so gradings with a few runs are enough.
      // test/suites.long.ts plays all runs with this node.
      const assignment = assignmentNamed(chapter);
      const suite = await compileSuiteFile(join(folder, `${chapter}.ts`));
      const seed = 1;
      const results = await withShortGradings(() =>
        runSuite(assignment, suite, assignment.node, seed),
      );

      const testCount = source.match(/^ *test\(/gm).length;
      const failed = results.filter(({ status }) => status !== 'passed');
      t.deepEqual(
        [results.length, failed],
        [testCount, []],
        `${chapter}: each test has a result, and none fails`,
      );
    }
  });
}
