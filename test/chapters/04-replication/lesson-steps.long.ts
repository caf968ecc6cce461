// Lesson 4 invites the student to write a few rules after each of its three steps, and promises
// which attacks the exercise will then survive.

import test from 'tape';
import { chapter } from '../../../chapters/04-replication/teaching/chapter.ts';
import { readPackageFile } from '../../../lib/files/root.ts';
import { judgeAttacks } from '../../../lib/grader/judge/attacks.ts';
import { loadExercise } from '../../bugs/edited.ts';
import { writeExercise } from '../attacks/student.ts';
import { student } from '../attacks/students/04-replication.ts';

/** What each invitation promises, and how many of the ten attacks that adds up to. */
const steps = [
  { promise: /first six attacks/, survived: 6 },
  { promise: /next two\sattacks/, survived: 6 + 2 },
  { promise: /last two attacks/, survived: 6 + 2 + 2 },
];

test('after each step of lesson 4, the rules that it has asked for survive the attacks that it promises', async (t) => {
  const lesson = readPackageFile('chapters/04-replication/README.md');
  // An invitation is the text under a heading such as "### Write the rules for step 1".
  const invitations = lesson.match(/(?<=^### Write the rules for step \d\n\n)[^]*?(?=^#)/gm);
  const solvedRules = Object.entries(student(() => true));

  for (const [index, { promise, survived }] of steps.entries()) {
    // The student solves only the rules that the invitations have named so far.
    const readSoFar = invitations.slice(0, index + 1).join('');
    const code = Object.fromEntries(solvedRules.filter(([rule]) => readSoFar.includes(rule)));
    const text = writeExercise(chapter, code);

    const outcomes = judgeAttacks(chapter, await loadExercise(chapter, text), text);

    t.match(invitations[index], promise);
    t.equal(outcomes.filter(({ status }) => status === 'survived').length, survived);
  }
});
