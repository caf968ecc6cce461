// Mutation testing of the exercises' grading. A mutant is a correct answer with one small edit. If
// the grader still calls it solved, it is a survivor, and survivors.ts must say why that is right.
// A new survivor that is really wrong needs a new attack instead.

import test from 'tape';
import { solveExercise } from '../solve-exercise.ts';
import { buildSubmittedFromText } from '../../../apps/grader/intake/imports.ts';
import { tryInNextChapter } from '../../../apps/grader/next-chapter.ts';
import { mutateAnswer } from '../../../apps/grader/self-check/mutate.ts';
import { gradedChapters } from '../../../chapters/chapters.ts';
import { assignmentNamed } from '../../../chapters/teaching/assignments.ts';
import { nextChapterCheckFor } from '../../../chapters/teaching/exercises/next-chapter.ts';
import { exerciseFile } from '../../../lib/chapter/files.ts';
import type { Chapter } from '../../../lib/chapter/scenario.ts';
import { assessNode } from '../../../lib/grader/assess.ts';
import { judgeAttacks } from '../../../lib/grader/judge/attacks.ts';
import { isPassed } from '../../../lib/grader/report/report.ts';
import { findTypeMistakes } from '../../../lib/type-check/type-mistakes.ts';
import { settleForSafeNode } from '../../../lib/grader/score/attacks.ts';
import { readPackageFile } from '../../../lib/files/root.ts';
import { createInProcessWorkers } from '../../apps/cli/in-process.ts';
import { loadExercise } from '../../bugs/edited.ts';
import { inThisPart } from '../../tiers.ts';
import { studentOf } from '../attacks/student-of.ts';
import { writeExercise } from '../attacks/student.ts';
import { survivors } from './survivors.ts';

const workers = createInProcessWorkers({ skipsSandbox: true });

/**
 * Goes through the stages of `watch`, with the seed of the browser's editor. Types don't count,
 * because a student would silence such an error and keep the mistake.
 */
async function isSolved(chapter: Chapter, text: string): Promise<boolean> {
  const node = await loadExercise(chapter, text);

  // First, the node must survive the attacks.
  const attacks = judgeAttacks(chapter, node, text);
  if (attacks.some((outcome) => settleForSafeNode(outcome).loss)) return false;

  // Then it must pass the chapter's graded runs.
  const tests = assessNode(assignmentNamed(chapter.name), node, 1, {
    attacks,
    stopsAtFailure: true,
  });
  if (!tests.unexplained().every(isPassed)) return false;

  // Finally, some exercises are also tried as part of the next chapter.
  const check = nextChapterCheckFor(chapter);
  if (!check) return true;
  const exercises = new Map([
    [chapter, { submitted: buildSubmittedFromText(chapter, text), notes: [] }],
  ]);
  const submission = { title: chapter.name, chapters: [chapter], exercises };
  const failure = await tryInNextChapter(check, submission, { workers });
  return failure === undefined;
}

/** The answer of the chapter's simulated student, after repairing the mistake of every attack. */
async function writeStudentAnswer(chapter: Chapter): Promise<string> {
  const student = await studentOf(chapter);
  const repairedCode = student(() => true);
  return writeExercise(chapter, repairedCode);
}

for (const chapter of inThisPart(gradedChapters)) {
  test(`${chapter.name}: the mutants that count as solved are those in survivors.ts`, async (t) => {
    const exercise = readPackageFile(exerciseFile(chapter));
    // survivors.ts tells the mutants of the two answers apart by this prefix.
    const answers = [
      { prefix: '', answer: solveExercise(chapter, exercise) },
      { prefix: 'student ', answer: await writeStudentAnswer(chapter) },
    ];
    for (const { answer } of answers) {
      const typeErrors = findTypeMistakes(buildSubmittedFromText(chapter, answer));
      t.deepEqual(typeErrors, [], 'the answer has no type error');
      t.ok(await isSolved(chapter, answer), 'the answer is solved without a mutation');
    }

    const solved: string[] = [];
    let played = 0;
    for (const { prefix, answer } of answers) {
      for (const [name, text] of mutateAnswer(exercise, answer)) {
        // A survivor plays every run, which is slow. So the student's mutant is skipped if the same
        // edit of our solution has survived.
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
