// Each attack is a test with points of its own. So the gradebook of a class shows lost attacks in
// its points, and asks the teacher to check nothing about them. Its column `problem` names the
// mistake, not a test that only needs `safety`.

import test from 'tape';
import { writeExercise } from '../../../chapters/attacks/student.ts';
import { student } from '../../../chapters/attacks/students/03-voting.ts';
import { chapterNamed } from '../../../support.ts';
import { playOnly } from '../few-runs.ts';
import { gradeClass } from '../grade-class.ts';

test('an unsafe exercise earns less if it hides its rules, and has the same problem', async (t) => {
  playOnly(t, '03-voting');
  // Both submissions count a repeated vote twice, which is unsafe. `hidden` exports only `init` and
  // `step`, so the grader can't attack its rules one by one.
  const open = writeExercise(
    chapterNamed('03-voting'),
    student((attack) => attack !== 'a vote that arrives twice'),
  );
  const hidden = `${open.replace('export const voting', 'const voting')}
    export default { init: voting.init, step: voting.step };`;

  const files = { 'open.ts': open, 'hidden.ts': hidden };
  const { text, read } = await gradeClass(files, ['--chapter', '3']);
  const summary = read('summary.csv');

  // Both earn 3 points for the first goal, and `open` 10 more for the attacks that it survives.
  // '"hidden",3,30,1,14,"In step 5, …'
  t.match(summary, /^"hidden",3,30,\d+,\d+,"In step 5, /m);
  t.match(summary, /^"open",13,30,\d+,\d+,"In step 5, /m);
  t.match(summary, /"03-voting\/survives-a-vote-that-arrives-twice"/, 'an attack has a column');
  t.equal(text.match(/^(hidden|open) |^ +(hidden|open):/gm).join(''), 'hidden open ', 'no notes');
});

test('an exercise that is only slow loses points, and its problem is an attack', async (t) => {
  playOnly(t, '05-conflict-backoff');
  // The code for each rule's todos. The follower gives no useful hint about a conflict, and the
  // leader backs up one entry at a time. That is safe, but slow.
  const slow = writeExercise(chapterNamed('05-conflict-backoff'), {
    'truncate-conflict': [
      'me.log.firstConflict(append.prevLogIndex + 1, append.entries) !== undefined',
      'me.log = me.log.upTo(me.log.firstConflict(append.prevLogIndex + 1, append.entries)! - 1)',
    ],
    'check-consistency': ['return { conflictTerm: 0, conflictIndex: 0 }'],
    'jump-back': [
      'reply.prevLogIndex > (me.matchIndex[reply.from] ?? 0)',
      'me.nextIndex[reply.from] = Math.max(1, reply.prevLogIndex)',
    ],
  });

  const { read } = await gradeClass({ 'slow.ts': slow }, ['--chapter', '5']);

  // It loses four of the six attacks, which are worth 3, 3, 3, and 2 points.
  t.match(
    read('summary.csv'),
    /^"slow",29,40,\d+,\d+,"The rule check-consistency loses the attack/m,
  );
});
