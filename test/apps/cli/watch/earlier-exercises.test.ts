// The search for the first of a student's chapters with which a node fails, with made-up reports in place of gradings.

import test from 'tape';
import {
  findEarlierMistake,
  checkWithEarlierExercises,
} from '../../../../apps/cli/watch/earlier-exercises.ts';
import { gradedChapters } from '../../../../chapters/chapters.ts';
import { resultOf } from '../../../lib/grader/made-up.ts';

const chapter = gradedChapters[7];

/** The student's first chapters. A submission is only the number of those that it builds on. */
const ownRaft = (count: number, standIns = []) => ({
  earlierExercises: gradedChapters
    .slice(0, count)
    .map(({ name }) => ({ chapter: name, name: `${name}.ts` })),
  submission: count,
  withExercises: (some) => some.length,
  source: { file: 'at-hand.ts', earlier: [] },
  authorship: { studentRuleCount: 17, totalRuleCount: 19, standIns },
});

/** `mistakes` has the faulty rule by the number of its chapter, with 0 for the one at hand. A report blames the latest, unless it is `unknown`. */
function grading(mistakes: Record<number, string>, code = []) {
  const calls: { count: number; writesRun: boolean }[] = [];
  const regrade = async (count: number, { writesRun }) => {
    calls.push({ count, writesRun });
    if (calls.length > 20) throw new Error('the search does not end');
    const [, rule] = Object.entries(mistakes).findLast(([number]) => number <= count) ?? [];
    const failure = rule && {
      status: 'failed',
      ...(rule !== 'unknown' && { finding: { rule } }),
      problem: { says: 'It is wrong.', facts: [], rules: [rule], code },
      ...(writesRun && { trace: 'the run' }),
    };
    const todo = resultOf('a/safety', { status: 'failed', waitsForTodo: true });
    return { submission: 'ada', tests: [todo, resultOf('a/goal', failure)] };
  };
  return { regrade, calls };
}

async function searched(count: number, mistakes: Record<number, string>, code = []) {
  const { regrade, calls } = grading(mistakes, code);
  const report = await regrade(count, { writesRun: true });
  const finding = await findEarlierMistake(chapter, ownRaft(count), report, regrade);
  const lastWritten = calls.findLast(({ writesRun }) => writesRun).count;
  return { finding, gradings: calls.length - 1, lastWritten };
}

/** The first number that a finding says. */
const chapterIn = (finding) => finding && Number(/\d+/.exec(finding.problem.says));

test('wherever the faulty chapter is, a few gradings find it', async (t) => {
  for (const [count, mostGradings] of [
    [1, 1],
    [2, 2],
    [3, 3],
    [4, 3],
    [7, 4],
  ])
    for (let faulty = 1; faulty <= count; faulty++) {
      const { finding, gradings, lastWritten } = await searched(count, { [faulty]: 'unknown' });
      t.equal(chapterIn(finding), faulty, `chapter ${faulty} of ${count}`);
      t.ok(gradings <= mostGradings, `${gradings} gradings`);
      t.equal(lastWritten, count, 'the search does not overwrite the run that is shown');
    }
});

test('no earlier chapter is blamed for a todo, or for a mistake in the chapter at hand', async (t) => {
  for (const [count, mistakes, gradings] of [
    [7, {}, 0],
    [0, { 0: 'a-rule' }, 0],
    [7, { 0: 'a-rule' }, 1],
    [7, { 0: 'a-rule', 3: 'grant-vote' }, 1],
  ])
    t.deepEqual(await searched(count, mistakes), {
      finding: undefined,
      gradings,
      lastWritten: count,
    });
});

test('the first faulty chapter comes with its own rule, run, and hints, whatever fails later', async (t) => {
  for (const mistakes of [{}, { 4: 'a-rule' }, { 7: 'a-rule' }, { 6: 'grant-vote' }]) {
    const { finding } = await searched(7, { 3: 'grant-vote', ...mistakes });
    const { kind, problem, openRun, hints } = finding;
    t.deepEqual([kind, chapterIn(finding), problem.rules], ['wrong', 3, ['grant-vote']]);
    t.ok(openRun, 'its run was written');
    t.ok(hints[0].text.includes(gradedChapters[2].hints['grant-vote'][0]));
  }
});

test("the faulty chapter's code comes first, and without any, its file is named", async (t) => {
  const [its, other] = [{ file: '03-voting.ts' }, { file: '04-replication.ts' }];
  for (const [code, shown, isNamed] of [
    [[other, its], [its, other], false],
    [[other], [other], true],
  ]) {
    const { problem } = (await searched(4, { 3: 'a-rule' }, code)).finding;
    t.deepEqual([problem.code, problem.says.includes(its.file)], [shown, isNamed]);
  }
});

test('the code of a chapter is not shown if the node fails with ours in its place, too', async (t) => {
  for (const faulty of ['06-partitions.ts', 'at-hand.ts']) {
    const own = {
      ...ownRaft(7),
      withExercises: (some) => ['at-hand.ts', ...some.map(({ name }) => name)],
    };
    const regrade = async (files: string[]) => {
      const file = files.includes('02-terms.ts') ? '02-terms.ts' : faulty;
      const problem = { says: 'It is wrong.', facts: [], code: [{ file }] };
      return {
        tests: [resultOf('a/goal', files.includes(faulty) && { status: 'failed', problem })],
      };
    };
    const finding = await findEarlierMistake(
      chapter,
      own,
      await regrade(own.withExercises(own.earlierExercises)),
      regrade,
    );
    t.deepEqual(finding?.problem.code, [{ file: faulty }]);
  }
});

test('a chapter that only exposes a mistake in the one at hand is not named', async (t) => {
  const { finding } = await searched(4, { 2: 'a-rule' }, [{ file: 'at-hand.ts' }]);
  t.equal(finding.problem.says, 'It is wrong.');
});

test('a solved chapter is tried on the earlier ones, if the student has begun any', async (t) => {
  for (const [about, count, reasons, mistakes, kind] of [
    ['there are no earlier chapters', 0, [], {}, undefined],
    ['none is begun', 0, ['unwritten'], {}, undefined],
    ['one is begun, but does not fit', 0, ['unwritten', 'unfit'], {}, 'solved'],
    ['they work', 3, [], {}, 'solved'],
    ['one is faulty', 3, [], { 2: 'a-rule' }, 'wrong'],
    ['it fails without them, too', 3, [], { 0: 'a-rule' }, undefined],
  ]) {
    const standIns = reasons.map((why) => ({ chapter: '01-roles', why }));
    const finding = await checkWithEarlierExercises(
      chapter,
      ownRaft(count, standIns),
      grading(mistakes).regrade,
    );
    t.equal(finding?.kind, kind, about);
    if (finding) t.match(JSON.stringify(finding), /17\D+19/, "it says how much is the student's");
    if (kind === 'wrong') t.ok(chapterIn(finding) === 2 && finding.openRun);
  }
});
