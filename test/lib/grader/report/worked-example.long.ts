// "How points are computed" in docs/grading.md says that partial credit counts lost attacks, and
// not how bad a mistake is. This test grades the two submissions that the page compares, and checks
// the figures that it states for them. Each is chapter 3's solution with one mistake.

import { join } from 'node:path';
import test from 'tape';
import { readPackageFile } from '../../../../lib/files/root.ts';
import { gradeInProcess } from '../../../apps/cli/in-process.ts';
import { createFolderWith } from '../../../apps/grader/handed-in.ts';

const solution = readPackageFile('chapters/03-voting/voting.ts');

/** The condition of grant-vote throws, so the node never grants a vote. */
const alwaysThrows = solution.replace(
  'me.votedFor === null || me.votedFor === request.from',
  "{ throw new Error('oops'); }",
);

/** count-vote lacks one condition, so it counts a duplicated vote twice. */
const countsVoteTwice = solution.replace(/.*the voter has not been counted yet.*\n/, '');

const [section] = /## How points are computed.*?\n## /s.exec(readPackageFile('docs/grading.md'));
// "Each of these two submissions survives 6 of 7 attacks, and earns 11.25 of 30 points"
const [, statedAttacks, statedPoints] =
  /two submissions (survives \d+ of \d+ attacks), and earns ([\d.]+ of \d+ points)/.exec(section);

/** Grades a submission for chapter 3 with the page's seed, and returns what `grade` prints. */
async function gradeSource(source: string): Promise<string> {
  const folder = createFolderWith({ 'submission.ts': source });
  const flags = ['--chapter', '3', '--seed', '1', '--skip-types', '--runs', join(folder, 'runs')];
  const { text } = await gradeInProcess(join(folder, 'submission.ts'), ...flags);
  return text;
}

test('a grant-vote that always throws earns as much as one slip in count-vote', async (t) => {
  const cases = [
    // This node elects nobody, so it fails all five goals, as well as `paper` and `safety`.
    { name: 'grant-vote throws', source: alwaysThrows, tests: '0 passed, 7 failed' },
    // This node passes all five goals.
    { name: 'count-vote slips', source: countsVoteTwice, tests: '5 passed, 2 failed' },
  ];

  for (const { name, source, tests } of cases) {
    const output = await gradeSource(source);

    // Such as "11.25 of 30 points: 5 passed, 2 failed"
    const [total] = /^[\d.]+ of \d+ points: \d+ passed, \d+ failed/m.exec(output) ?? [];
    const [attacks] = /survives \d+ of \d+ attacks/.exec(output) ?? [];
    t.equal(total, `${statedPoints}: ${tests}`, `${name}: the points are as the page states`);
    t.equal(attacks, statedAttacks, `${name}: the attacks are as the page states`);
  }
});
