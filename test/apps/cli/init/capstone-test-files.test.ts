// `init` gives a student an example of a test for their capstone. Every correct Raft must pass it,
// and the grader must never take it for the student's work.

import { join } from 'node:path';
import test from 'tape';
import { capstoneTestFiles } from '../../../../apps/cli/init/capstone-test-files.ts';
import { compileSuiteFile } from '../../../../apps/grader/course/suite-file.ts';
import { readCapstoneStarters } from '../../../../apps/grader/intake/choose-program.ts';
import { findBegunCapstoneFile } from '../../../../apps/grader/submission/begun-capstone.ts';
import { openTestedSubmission } from '../../../../apps/grader/submission/suite-submission.ts';
import { milestones } from '../../../../chapters/capstone/teaching/milestones.ts';
import { withFeatures } from '../../../../chapters/teaching/features.ts';
import { capstoneTestFile } from '../../../../lib/chapter/files.ts';
import { readPackageFile } from '../../../../lib/files/root.ts';
import { runSuite } from '../../../../lib/grader/tape/run-suite.ts';
import { designOf } from '../../../plain/family/design.ts';
import { nodeWith } from '../../../plain/family/node.ts';
import figure2 from '../../../plain/figure-2.ts';
import { isNightly, longTest } from '../../../tiers.ts';
import { createFolderWith, zipFiles } from '../../grader/handed-in.ts';

const [elect, replicate, , , restart] = milestones;

async function runExample(milestone, node) {
  const suite = await compileSuiteFile(join(createFolderWith(capstoneTestFiles), capstoneTestFile));
  const [result] = await runSuite(milestone, suite, node, 1);
  return result;
}

longTest('correct nodes pass the example, whatever their design', async (t) => {
  // Each seed gives a correct node with other design choices. From 300 on, they have extensions.
  const seeds = isNightly ? Array.from({ length: 400 }, (_, seed) => seed) : [0, 1, 2, 300, 301];
  const nodes = {
    'Figure 2 without a no-op': figure2,
    'our node with a no-op': withFeatures(['prevote']).node,
    ...Object.fromEntries(seeds.map((seed) => [`design ${seed}`, nodeWith(designOf(seed))])),
  };

  for (const [name, node] of Object.entries(nodes)) {
    const { status, verdict } = await runExample(restart, node);

    t.equal(status, 'passed', `${name} ${verdict ?? ''}`);
  }
});

longTest('the example gets the checks of the milestone for which it is run', async (t) => {
  const withoutDisk = {
    init: figure2.init,
    step(state, event) {
      const result = figure2.step(state, event);
      return { ...result, effects: result.effects.filter(({ type }) => type !== 'persist') };
    },
  };

  const beforeDisk = await runExample(replicate, withoutDisk);
  const withDisk = await runExample(restart, withoutDisk);

  t.equal(beforeDisk.status, 'passed', 'Replicate needs no disk');
  t.equal(withDisk.status, 'failed', 'Restart does');
});

longTest('a node that only elects fails the example, at the line that waits for it', async (t) => {
  const lines = capstoneTestFiles[capstoneTestFile].split('\n');
  const lineOfCommit = lines.findIndex((line) => line.includes("run.commit('x=1')")) + 1;

  const { status, details } = await runExample(elect, elect.node);

  t.equal(status, 'failed');
  t.equal(details, `in the test at ${capstoneTestFile}:${lineOfCommit}`);
});

/** With these two words, any other script would pass for a node. */
const ownTest = `${capstoneTestFiles[capstoneTestFile]}\nconst init = 0, step = 1;`;
const raft = readPackageFile('test/plain/figure-2.ts');
const blankStarters = Object.fromEntries(readCapstoneStarters());

const asCapstone = { chapters: [restart], isCapstone: true };
const byFeatures = { chapters: [withFeatures([])] };

/** Returns the file that counts in a zip file, followed by any note on its rivals, or the refusal. */
async function describeChoice(files, scope) {
  const zip = join(createFolderWith({ 'ada.zip': await zipFiles(files) }), 'ada.zip');
  return openTestedSubmission(zip, scope, String).then(
    ({ title, rivalsNote = '' }) => title + rivalsNote,
    (error) => error.message,
  );
}

longTest('under any name, a test is neither the work, nor a rival, nor a classmate', async (t) => {
  const names = [capstoneTestFile, 'capstone.test-1.ts', 'worries.ts', 'raft.ts', 'exercise.ts'];

  for (const name of names) {
    for (const scope of [asCapstone, byFeatures]) {
      const choice = await describeChoice({ 'mine.ts': raft, [name]: ownTest }, scope);

      t.equal(choice, join('ada.zip', 'mine.ts'), name);
    }
  }
});

test('a test does not make a capstone begun', async (t) => {
  const folder = createFolderWith({ ...blankStarters, 'raft.ts': ownTest });

  const choice = await describeChoice({ ...blankStarters, 'worries.ts': ownTest }, asCapstone);

  t.match(choice, /^No capstone was found/, 'in a submission');
  t.equal(findBegunCapstoneFile(folder), undefined, 'in a project, even if it is called raft.ts');
});

test('a node that includes a test is still the work', async (t) => {
  const files = { 'mine.ts': `${raft}\nconst { start } = underTest('capstone');` };

  const choice = await describeChoice(files, asCapstone);

  t.equal(choice, join('ada.zip', 'mine.ts'));
});
