// "An example" in docs/scoring.md explains one grade by hand. These tests check its figures
// against a real grading, and that a worse mistake costs more than a slip.

import { join } from 'node:path';
import test from 'tape';
import { readPackageFile } from '../../../../lib/files/root.ts';
import { gradeInProcess } from '../../../apps/cli/in-process.ts';
import { createFolderWith } from '../../../apps/grader/handed-in.ts';
import { forgetfulVoterSource } from '../../../grading-guide.ts';

/** Grades a submission for chapter 3 with the page's seed, and returns what `grade` prints. */
async function gradeSource(source: string): Promise<string> {
  const folder = createFolderWith({ 'submission.ts': source });
  const flags = ['--chapter', '3', '--seed', '1', '--skip-types', '--runs', join(folder, 'runs')];
  const { text } = await gradeInProcess(join(folder, 'submission.ts'), ...flags);
  return text;
}

/** Lists each score in the text, such as "10 of 12 points". */
const listScores = (text: string) => text.match(/[\d.]+ of \d+ points/g);

test("the guide states Ada's total, and the total of each heading, as `grade` prints them", async (t) => {
  const [section] = /### An example.*?\n## /s.exec(readPackageFile('docs/scoring.md'));

  const output = await gradeSource(forgetfulVoterSource);

  // The output repeats the total at its end.
  t.deepEqual(listScores(section), listScores(output).slice(0, -1));
});

test('a grant-vote that always throws earns less than one slip in count-vote', async (t) => {
  const solution = readPackageFile('chapters/03-voting/voting.ts');
  const alwaysThrows = solution.replace(
    'me.votedFor === null || me.votedFor === request.from',
    "{ throw new Error('oops'); }",
  );
  const countsVoteTwice = solution.replace(/.*the voter has not been counted yet.*\n/, '');

  const [afterThrow] = listScores(await gradeSource(alwaysThrows));
  const [afterSlip] = listScores(await gradeSource(countsVoteTwice));

  // Each loses one attack, and fails `safety`. The first also elects nobody, which costs 3 points.
  t.equal(afterThrow, '10 of 30 points');
  t.equal(afterSlip, '13 of 30 points');
});
