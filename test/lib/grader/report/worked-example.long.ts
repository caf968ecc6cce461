// "An example" in docs/scoring.md explains one grade by hand. This test checks its figures against
// a real grading.

import { join } from 'node:path';
import test from 'tape';
import { readPackageFile } from '../../../../lib/files/root.ts';
import { gradeInProcess } from '../../../apps/cli/in-process.ts';
import { createFolderWith } from '../../../apps/grader/handed-in.ts';
import { forgetfulVoterSource } from '../../../grading-guide.ts';

/** Lists each score in the text, such as "10 of 12 points". */
const listScores = (text: string) => text.match(/[\d.]+ of \d+ points/g);

test("the guide states Ada's total, and the total of each heading, as `grade` prints them", async (t) => {
  const [section] = /### An example.*?\n## /s.exec(readPackageFile('docs/scoring.md'));
  const folder = createFolderWith({ 'submission.ts': forgetfulVoterSource });
  const flags = ['--chapter', '3', '--seed', '1', '--skip-types', '--runs', join(folder, 'runs')];

  const { text } = await gradeInProcess(join(folder, 'submission.ts'), ...flags);

  // The output repeats the total at its end.
  t.deepEqual(listScores(section), listScores(text).slice(0, -1));
});
