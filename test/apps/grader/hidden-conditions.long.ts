// A verdict may name a condition of the solution that an answer lacks. Students read verdicts, so
// it must not do that if a task in an instructor's chapter hides the condition.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { readPackageFile } from '../../../lib/files/root.ts';
import { gradeInProcess } from '../cli/in-process.ts';
import { createFolderWith } from './handed-in.ts';

const solution = readPackageFile('starters/own-chapter/commit-notice.ts');
const definition = readPackageFile('starters/own-chapter/chapter.ts');

const gullible = solution.replace(/'the log has that entry':.*\n/, '');

/** Returns the report on one line, and the folder that has the failing runs. */
async function gradeAnswer(answer: string, moreFields: string, chapterSolution = solution) {
  const folder = createFolderWith({
    '20-commit-notice/commit-notice.ts': chapterSolution,
    '20-commit-notice/chapter.ts': definition.replace('  hints: {', `${moreFields}\n  hints: {`),
    'ada.ts': answer,
  });
  const chapter = join(folder, '20-commit-notice');
  const runs = join(folder, 'runs');
  const flags = ['--chapter', chapter, '--seed', '1', '--runs', runs];
  const { text } = await gradeInProcess(join(folder, 'ada.ts'), ...flags);
  return { report: text.replace(/[\s│]+/g, ' '), runs: join(runs, '20-commit-notice') };
}

const formatTask = (rule: string) =>
  `tasks: { '${rule}': { purpose: 'Notices work.', when: { 'may act': [] } } },`;

test('a verdict names a condition that an answer lacks, unless a task hides that name', async (t) => {
  const withoutTask = await gradeAnswer(gullible, '');
  const withTask = await gradeAnswer(gullible, formatTask('learn-from-notice'));

  t.match(withoutTask.report, /checks 'the log has that entry'/);
  t.match(withTask.report, /It fires when it must not\./);
  t.doesNotMatch(withTask.report, /the log has that entry/);
});

test('a verdict with two suspect rules keeps the name hidden, too', async (t) => {
  const withTwoMistakes = gullible.replace(/'is the leader':.*\n/, '');

  const { report } = await gradeAnswer(withTwoMistakes, formatTask('learn-from-notice'));

  t.match(report, /The cause is in learn-from-notice .* might instead be in announce-commit/);
  t.doesNotMatch(report, /the log has that entry/);
});

test("an attack's trace names the condition at which the solution refuses, unless it is hidden", async (t) => {
  // A step records a failed condition only if its rule has an `otherwise`.
  const refusing = solution.replace('  then(me, event, act) {', '  otherwise() {},\n$&');
  // In this attack, A and B run the solution.
  const file = 'survives-a-notice-about-an-older-entry-than-the-node-has.trace.jsonl';

  const withoutTask = await gradeAnswer(gullible, '', refusing);
  const withTask = await gradeAnswer(gullible, formatTask('announce-commit'), refusing);

  t.match(readFileSync(join(withoutTask.runs, file), 'utf8'), /"refused":"is the leader"/);
  t.doesNotMatch(readFileSync(join(withTask.runs, file), 'utf8'), /"refused":"is the leader"/);
});
