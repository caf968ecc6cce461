// A verdict may name a condition of the solution that an answer lacks. Students read verdicts, so
// it must not do that if a task in an instructor's chapter hides the condition.

import { join } from 'node:path';
import test from 'tape';
import { readPackageFile } from '../../../lib/files/root.ts';
import { gradeInProcess } from '../cli/in-process.ts';
import { createFolderWith } from './handed-in.ts';

const solution = readPackageFile('starters/own-chapter/commit-notice.ts');
const definition = readPackageFile('starters/own-chapter/chapter.ts');

/** Grades an answer that believes any notice, and returns the report on one line. */
async function gradeGullibleAnswer(moreFields: string): Promise<string> {
  const folder = createFolderWith({
    '20-commit-notice/commit-notice.ts': solution,
    '20-commit-notice/chapter.ts': definition.replace('  hints: {', `${moreFields}\n  hints: {`),
    'ada.ts': solution.replace(/'the log has that entry':.*\n/, ''),
  });
  const chapter = join(folder, '20-commit-notice');
  const { text } = await gradeInProcess(
    join(folder, 'ada.ts'),
    '--chapter',
    chapter,
    '--seed',
    '1',
  );
  return text.replace(/[\s│]+/g, ' ');
}

test('a verdict names a condition that an answer lacks, unless a task hides that name', async (t) => {
  const task = "{ purpose: 'A node handles a notice.', when: { 'may commit': [] } }";

  const withoutTask = await gradeGullibleAnswer('');
  const withTask = await gradeGullibleAnswer(`tasks: { 'learn-from-notice': ${task} },`);

  t.match(withoutTask, /checks 'the log has that entry'/);
  t.match(withTask, /It fires when it must not\./);
  t.doesNotMatch(withTask, /the log has that entry/);
});
