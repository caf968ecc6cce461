// Mutates two correct answers to each exercise, and compares the mutants that are still solved with survivors.ts.

import test from 'tape';
import { fillInExercise } from '../../../apps/grader/exercises/exercises.ts';
import { buildSubmittedFromText } from '../../../apps/grader/intake/imports.ts';
import { tryInNextChapter } from '../../../apps/grader/next-chapter.ts';
import { gradedChapters } from '../../../chapters/chapters.ts';
import { assignmentNamed } from '../../../chapters/teaching/assignments.ts';
import { nextChapterCheckFor } from '../../../chapters/teaching/exercises/next-chapter.ts';
import { exerciseFile } from '../../../lib/chapter/files.ts';
import type { Chapter } from '../../../lib/chapter/scenario.ts';
import { assessNode } from '../../../lib/grader/assess.ts';
import { judgeAttacks } from '../../../lib/grader/judge/attacks.ts';
import { isPassed } from '../../../lib/grader/report/report.ts';
import { findTypeMistakes } from '../../../lib/grader/sandbox/type-mistakes.ts';
import { settleForSafeNode } from '../../../lib/grader/score/attack-credit.ts';
import { readPackageFile } from '../../../lib/root.ts';
import { createInProcessWorkers } from '../../apps/cli/in-process.ts';
import { loadExercise } from '../../bugs/edited.ts';
import { inThisPart } from '../../tiers.ts';
import { studentOf } from '../attacks/student-of.ts';
import { writeExercise } from '../attacks/student.ts';
import { mutateAnswer } from './mutate.ts';
import { survivors } from './survivors.ts';

const workers = createInProcessWorkers({ skipsSandbox: true });

/** The stages of `watch`, with the workshop's seed. Types don't count, because a student would silence such an error and keep the mistake. */
async function isSolved(chapter: Chapter, text: string): Promise<boolean> {
  const node = await loadExercise(chapter, text);
  const attacks = judgeAttacks(chapter, node, text);
  if (attacks.some((each) => settleForSafeNode(each).loss)) return false;
  const tests = assessNode(assignmentNamed(chapter.name), node, 1, {
    attacks,
    stopsAtFailure: true,
  });
  if (!tests.unexplained().every(isPassed)) return false;
  const check = nextChapterCheckFor(chapter);
  if (!check) return true;
  const exercises = new Map([
    [chapter, { submitted: buildSubmittedFromText(chapter, text), notes: [] }],
  ]);
  const submission = { title: chapter.name, chapters: [chapter], exercises };
  return (await tryInNextChapter(check, submission, { workers })) === undefined;
}

for (const chapter of inThisPart(gradedChapters)) {
  test(`${chapter.name}: a mutant of a correct answer is solved only if we know why`, async (t) => {
    const exercise = readPackageFile(exerciseFile(chapter));
    const student = await studentOf(chapter);
    const repairedCode = student(() => true);
    const ours = fillInExercise(chapter, exercise).text;
    const students = writeExercise(chapter, repairedCode);
    for (const answer of [ours, students]) {
      t.deepEqual(
        findTypeMistakes(buildSubmittedFromText(chapter, answer)),
        [],
        'the answer has no type error',
      );
      t.ok(await isSolved(chapter, answer), 'the answer is solved without a mutation');
    }

    const solved: string[] = [];
    let played = 0;
    for (const [prefix, answer] of [
      ['', ours],
      ['student ', students],
    ]) {
      for (const [name, text] of mutateAnswer(exercise, answer)) {
        // A survivor plays every run, which is slow, so we don't find the same one twice.
        if (solved.includes(name)) continue;
        played += 1;
        if (await isSolved(chapter, text)) solved.push(prefix + name);
      }
    }
    t.ok(solved.length < played, `${solved.length} of ${played} mutants are solved`);

    const listed = Object.keys(survivors[chapter.name] ?? {});
    for (const name of solved) t.ok(listed.includes(name), `survivors.ts explains ${name}`);
    const stale = listed.filter((name) => !solved.includes(name));
    t.deepEqual(stale, [], 'survivors.ts has no stale entry');
  });
}
