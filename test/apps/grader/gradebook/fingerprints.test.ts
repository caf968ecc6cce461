// `grade --all --continue` keeps a stored result only while `hashGrading`, a hash of the grading's
// settings, stays the same.

import test from 'tape';
import { loadCourse } from '../../../../apps/grader/course/course.ts';
import { hashGrading } from '../../../../apps/grader/gradebook/fingerprints.ts';
import { milestones } from '../../../../chapters/capstone/teaching/milestones.ts';

test("the hash depends on the node's command, but not on where the grader is installed", async (t) => {
  const settings = { asked: { chapters: milestones }, course: await loadCourse(undefined, []) };
  const seed = 1;
  const hashWith = ({ command, installedIn }) => {
    // `loop` restarts a program that crashes, with a script from the grader's installation.
    const loop = `python3 ${installedIn}/start-over.py`;
    return hashGrading({ ...settings, commands: { command, loop } }, seed);
  };

  const original = await hashWith({ command: 'python3 a.py', installedIn: '/here' });
  const moved = await hashWith({ command: 'python3 a.py', installedIn: '/there' });
  const withOtherCommand = await hashWith({ command: 'python3 b.py', installedIn: '/here' });

  t.equal(original, moved);
  t.notEqual(original, withOtherCommand);
});
