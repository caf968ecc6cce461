// A student's exercise can be built on the student's own earlier exercises, in place of our
// solutions. If that node fails, `watch` grades it again with only the first few of them, to find
// the first faulty chapter. In these tests, the gradings are made up.

import test from 'tape';
import {
  findEarlierMistake,
  checkWithEarlierExercises,
} from '../../../../apps/cli/watch/blame-earlier-exercise.ts';
import { gradedChapters } from '../../../../chapters/chapters.ts';
import { resultOf } from '../../../lib/grader/made-up.ts';

/** Chapter 8, which has seven earlier chapters. */
const watchedChapter = gradedChapters[7];

/**
 * A student with exercises for the first `count` chapters. In place of code, a submission is just
 * the number of earlier exercises that it builds on. `standIns` says where our code is used.
 */
const fakeStudentRaft = (count: number, standIns = []) => ({
  earlierExercises: gradedChapters
    .slice(0, count)
    .map(({ name }) => ({ chapter: name, name: `${name}.ts` })),
  submission: count,
  withExercises: (exercises) => exercises.length,
  source: { file: 'at-hand.ts', earlier: [] },
  authorship: { studentRuleCount: 17, totalRuleCount: 19, standIns },
});

/**
 * Makes up a grader. `mistakes` maps the number of each faulty chapter to its faulty rule, where 0
 * stands for the watched chapter. A submission fails if it includes a mistake. The report blames
 * the one with the highest number, and quotes `code`. For the rule 'unknown', it has no `finding`.
 */
function createFakeGrader(mistakes: Record<number, string>, code = []) {
  const calls: { count: number; writesRun: boolean }[] = [];

  async function regrade(count: number, { writesRun }) {
    calls.push({ count, writesRun });
    if (calls.length > 20) throw new Error('the search does not end');

    const included = Object.entries(mistakes).filter(([number]) => Number(number) <= count);
    const [, rule] = included.at(-1) ?? [];
    const failure = rule && {
      status: 'failed',
      ...(rule !== 'unknown' && { finding: { rule } }),
      problem: { says: 'It is wrong.', facts: [], rules: [rule], code },
      ...(writesRun && { trace: 'the run' }),
    };
    // Every report also has a test that fails only because of a todo, which must not count.
    const todo = resultOf('a/safety', { status: 'failed', waitsForTodo: true });
    return { submission: 'ada', tests: [todo, resultOf('a/goal', failure)] };
  }
  return { regrade, calls };
}

/**
 * Grades with `count` earlier exercises, and then searches for a faulty one. `gradings` is how many
 * the search took. `lastWritten` is the submission whose run was the last to be saved to a file.
 */
async function gradeAndSearch(count: number, mistakes: Record<number, string>, code = []) {
  const { regrade, calls } = createFakeGrader(mistakes, code);
  const report = await regrade(count, { writesRun: true });

  const finding = await findEarlierMistake(watchedChapter, fakeStudentRaft(count), report, regrade);

  const lastWritten = calls.findLast(({ writesRun }) => writesRun).count;
  return { finding, gradings: calls.length - 1, lastWritten };
}

/** Takes the number from "Your node fails with your chapter 2 code …". */
const blamedChapterOf = (finding) => finding && Number(/\d+/.exec(finding.problem.says));

test('wherever the faulty chapter is, a few gradings find it', async (t) => {
  // The search grades once without any earlier exercise, and then bisects: 1 + ⌈log₂ count⌉.
  const cases = [
    { count: 1, maxGradings: 1 },
    { count: 2, maxGradings: 2 },
    { count: 3, maxGradings: 3 },
    { count: 4, maxGradings: 3 },
    { count: 7, maxGradings: 4 },
  ];

  for (const { count, maxGradings } of cases) {
    for (let faulty = 1; faulty <= count; faulty++) {
      const { finding, gradings, lastWritten } = await gradeAndSearch(count, {
        [faulty]: 'unknown',
      });

      t.equal(blamedChapterOf(finding), faulty, `chapter ${faulty} of ${count}`);
      t.ok(gradings <= maxGradings, `${gradings} gradings`);
      t.equal(lastWritten, count, 'the search does not overwrite the run that is shown');
    }
  }
});

test('no earlier chapter is blamed for a todo, or for a mistake in the watched chapter', async (t) => {
  const cases = [
    // With only a todo, or without earlier exercises, there is nothing to search.
    { count: 7, mistakes: {}, gradings: 0 },
    { count: 0, mistakes: { 0: 'a-rule' }, gradings: 0 },
    // One grading shows that the node also fails without the earlier exercises.
    { count: 7, mistakes: { 0: 'a-rule' }, gradings: 1 },
    { count: 7, mistakes: { 0: 'a-rule', 3: 'grant-vote' }, gradings: 1 },
  ];

  for (const { count, mistakes, gradings } of cases) {
    const result = await gradeAndSearch(count, mistakes);

    t.deepEqual(result, { finding: undefined, gradings, lastWritten: count });
  }
});

test('of several faulty chapters, the first is shown, with its own rule, run, and hints', async (t) => {
  const [firstHintOfChapter3] = gradedChapters[2].hints['grant-vote'];

  for (const laterMistakes of [{}, { 4: 'a-rule' }, { 7: 'a-rule' }, { 6: 'grant-vote' }]) {
    const { finding } = await gradeAndSearch(7, { 3: 'grant-vote', ...laterMistakes });

    const { kind, problem, openRun, hints } = finding;
    t.deepEqual(
      [kind, blamedChapterOf(finding), problem.rules],
      ['wrong', 3, ['grant-vote']],
      "it is a failure of chapter 3's grant-vote",
    );
    t.ok(openRun, 'its run was written');
    t.ok(hints[0].text.includes(firstHintOfChapter3));
  }
});

test("the faulty chapter's code is quoted first, and if there is none, its file is named", async (t) => {
  const faulty = { file: '03-voting.ts' };
  const other = { file: '04-replication.ts' };
  const cases = [
    { inReport: [other, faulty], shown: [faulty, other], namesFile: false },
    { inReport: [other], shown: [other], namesFile: true },
  ];

  for (const { inReport, shown, namesFile } of cases) {
    const { finding } = await gradeAndSearch(4, { 3: 'a-rule' }, inReport);

    const { code, says } = finding.problem;
    t.deepEqual([code, says.includes(faulty.file)], [shown, namesFile]);
  }
});

test("a chapter's code is not quoted if the node also fails without that exercise", async (t) => {
  // Here, a submission is the list of the student's files. at-hand.ts is the watched exercise.
  const studentRaft = {
    ...fakeStudentRaft(7),
    withExercises: (exercises) => ['at-hand.ts', ...exercises.map(({ name }) => name)],
  };
  const allFiles = studentRaft.withExercises(studentRaft.earlierExercises);

  for (const faultyFile of ['06-partitions.ts', 'at-hand.ts']) {
    // This grader fails whatever includes the faulty file, but quotes chapter 2 if it can.
    const regrade = async (files: string[]) => {
      const quotedFile = files.includes('02-terms.ts') ? '02-terms.ts' : faultyFile;
      const problem = { says: 'It is wrong.', facts: [], code: [{ file: quotedFile }] };
      const failure = files.includes(faultyFile) ? { status: 'failed', problem } : {};
      return { tests: [resultOf('a/goal', failure)] };
    };
    const report = await regrade(allFiles);

    const finding = await findEarlierMistake(watchedChapter, studentRaft, report, regrade);

    t.deepEqual(finding?.problem.code, [{ file: faultyFile }]);
  }
});

test('an earlier chapter is not named if it only exposes a mistake in the watched one', async (t) => {
  // The node fails only with chapter 2, but the report quotes the watched exercise.
  const { finding } = await gradeAndSearch(4, { 2: 'a-rule' }, [{ file: 'at-hand.ts' }]);

  t.equal(finding.problem.says, 'It is wrong.', "the report's own sentence is unchanged");
});

test('a solved exercise is tried on the earlier ones, if the student has begun any', async (t) => {
  // `count` is the number of usable earlier exercises, and `reasons` says why others are missing.
  // `kind` is that of the expected finding, or undefined if there is nothing to add.
  const cases = [
    { label: 'there are no earlier chapters', count: 0, kind: undefined },
    { label: 'none is begun', count: 0, reasons: ['unwritten'], kind: undefined },
    {
      label: 'one is begun, but unusable',
      count: 0,
      reasons: ['unwritten', 'unfit'],
      kind: 'solved',
    },
    { label: 'they work', count: 3, kind: 'solved' },
    { label: 'chapter 2 is faulty', count: 3, mistakes: { 2: 'a-rule' }, kind: 'wrong' },
    { label: 'it fails without them, too', count: 3, mistakes: { 0: 'a-rule' }, kind: undefined },
  ];

  for (const { label, count, reasons = [], mistakes = {}, kind } of cases) {
    const standIns = reasons.map((why) => ({ chapter: '01-roles', why }));
    const studentRaft = fakeStudentRaft(count, standIns);
    const { regrade } = createFakeGrader(mistakes);

    const finding = await checkWithEarlierExercises(watchedChapter, studentRaft, regrade);

    t.equal(finding?.kind, kind, label);
    if (finding) t.match(JSON.stringify(finding), /Your code is in 17 of this node's 19 rules/);
    if (kind === 'wrong') {
      t.ok(blamedChapterOf(finding) === 2 && finding.openRun, 'chapter 2 is blamed, with a run');
    }
  }
});
