// Classroom 50 publishes the files of a course, so its format must not be used with hidden tests.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { UsageError } from '../../../../lib/terminal/flags.ts';
import { createFolderWith } from '../../grader/handed-in.ts';
import { gradeInProcess } from '../in-process.ts';

const suite = `import test from 'tape';
import { underTest } from 'raft-notebook';
const { start } = underTest(3);
test('canary', async (t) => t.ok(start('A', 'B', 'C').leader()));`;

test('the format of Classroom 50 refuses a course with a hidden test, without naming it', async (t) => {
  const course = createFolderWith({
    'course.json': JSON.stringify({ hidden: ['03-voting/canary'] }),
    'points.json': JSON.stringify({ '03-voting': { safety: 1, canary: 1 } }),
    '03-voting/course.ts': suite,
  });
  const result = join(course, 'result.json');
  const args = ['--solution', '--course', course, '--chapter', '3', '--out', result];

  const error = await gradeInProcess(...args, '--format', 'classroom50').catch((each) => each);

  t.ok(error instanceof UsageError);
  t.match(error.message, /^Classroom 50 publishes/);
  t.doesNotMatch(error.message, /canary/);
  t.notOk(existsSync(result));
});
