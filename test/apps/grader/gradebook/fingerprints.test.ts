// What makes a stored result out of date.

import test from 'tape';
import { loadCourse } from '../../../../apps/grader/course/course.ts';
import { hashGrading } from '../../../../apps/grader/gradebook/fingerprints.ts';
import { milestones } from '../../../../chapters/capstone/teaching/milestones.ts';

test('a grading depends on the command, but not on where the grader is installed', async (t) => {
  const settings = { asked: { chapters: milestones }, course: await loadCourse(undefined, []) };
  const hash = (command: string, home: string) =>
    hashGrading({ ...settings, commands: { command, loop: `python3 ${home}/start-over.py` } }, 1);
  t.equal(await hash('python3 a.py', '/here'), await hash('python3 a.py', '/there'));
  t.notEqual(await hash('python3 a.py', '/here'), await hash('python3 b.py', '/here'));
});
