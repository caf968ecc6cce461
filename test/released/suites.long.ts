// A tape suite that somebody has copied from a release still passes with our solution.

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
    // The suites of later chapters use the same API, and take most of the time.
    for (const chapter of chapterNames().filter((name) => isNightly || name < '10')) {
      // A suite that has not changed is stored, and tested, with the release before.
      if (!existsSync(pathOf(`suites/${chapter}.ts.gz`))) continue;
      const text = stored(`suites/${chapter}.ts.gz`);
      // test/suites.long.ts runs those that have at most gained tests.
      if (
        readPackageFile(`suites/${chapter}.ts`).includes(text.slice(text.indexOf('= underTest(')))
      ) {
        t.skip(`${chapter} is a part of today's suite`);
        continue;
      }
      const assignment = assignmentNamed(chapter);
      const suite = await compileSuiteFile(join(folder, `${chapter}.ts`));
      // What can break here is a name in the suite. test/suites.long.ts plays all runs with this node.
      const results = await withShortGradings(() =>
        runSuite(assignment, suite, assignment.node, 1),
      );
      const failed = results.filter(({ status }) => status !== 'passed');
      t.deepEqual([results.length, failed], [text.match(/^ *test\(/gm).length, []], chapter);
    }
  });
}
