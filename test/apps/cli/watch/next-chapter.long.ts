// Some mistakes in chapters 4 and 6 show only once the next chapter builds on them. So before
// `watch` or `progress` calls these solved, it runs our solution to the next chapter on top of the
// student's code. A failure must not reveal that solution, since it is the student's next exercise.

import { stripVTControlCharacters } from 'node:util';
import test from 'tape';
import { withProblemAsFinding } from '../../../../apps/cli/watch/stepper.ts';
import { buildSubmittedFromText } from '../../../../apps/grader/intake/imports.ts';
import {
  buildNextChapterSubmission,
  tryInNextChapter,
} from '../../../../apps/grader/next-chapter.ts';
import { nextChapterCheckFor } from '../../../../chapters/teaching/exercises/next-chapter.ts';
import { exerciseFile, chapterRulesFile } from '../../../../lib/chapter/files.ts';
import { listGaps } from '../../../../lib/exercise/gaps.ts';
import { conditionsAndActionsOf, findRuleInModule } from '../../../../lib/exercise/rule-source.ts';
import { hideExerciseSpoilers } from '../../../../lib/stepper/exercise.ts';
import { printedStepLines } from '../../../../lib/stepper/print-step.ts';
import { buildLoadedRun } from '../../../../lib/stepper/loaded-run.ts';
import { readPackageModule } from '../../../../lib/stepper/sources.ts';
import { whyLines } from '../../../../lib/stepper/why.ts';
import { parseTrace } from '../../../../lib/trace/format.ts';
import { chapterNamed } from '../../../support.ts';
import { createFolderWith } from '../../grader/handed-in.ts';
import { solvedExerciseOf, commitsToLogEnd, onlySetsRole } from '../exposed-later.ts';
import { answerJob, stubFailure } from '../stub-workers.ts';
import { doJob, passAll, showProgressIn, watchOnceIn } from './once.ts';

// `commitsToLogEnd` (chapter 4) lets a follower commit entries that the leader hasn't confirmed.
// In `onlySetsRole` (chapter 6), a leader that steps down doesn't call `stopLeading`.
const chapter4 = chapterNamed('04-replication');
const chapter6 = chapterNamed('06-partitions');

/** Two tests need the same grading of chapter 5, whose diagnosis takes seconds. */
const resultsByExercise = new Map();

/** Grades the next chapter on top of an exercise. The exercise's own tests pass without a run. */
function playNextChapter(job) {
  const [exercise] = job.submitted.carried ?? [];
  return exercise
    ? resultsByExercise.getOrInsertComputed(exercise.text, () => doJob(job))
    : passAll(job);
}

/** Tries an exercise in the next chapter, as `watch` does. */
function tryNextChapter(chapter, text: string) {
  const exercises = new Map([[chapter, { submitted: buildSubmittedFromText(chapter, text) }]]);
  const workers = { run: playNextChapter };
  return tryInNextChapter(nextChapterCheckFor(chapter), { exercises }, { workers });
}

test('an exercise is tried in the next chapter only if all of its code would run there', (t) => {
  // `edit` has the arguments for `replace`, which is applied to the solved exercise.
  const cases = [
    { label: 'chapter 4, unchanged', chapter: chapter4, edit: ['', ''], isTried: true },
    { label: 'chapter 6, unchanged', chapter: chapter6, edit: ['', ''], isTried: true },
    {
      label: 'an added field in the state',
      chapter: chapter6,
      edit: ['heardFrom: []', '$&, mine: 0'],
      isTried: true,
    },
    {
      label: 'an added rule',
      chapter: chapter6,
      edit: ['    stepDown,', "$& rule({ name: 'forget', then() {} }),"],
      isTried: false,
    },
    {
      label: 'stepDown swapped with the next rule in the list',
      chapter: chapter6,
      edit: [/( {4}stepDown,)(\n.*)/, '$2$1'],
      isTried: false,
    },
    {
      label: 'a rule that is not exported',
      chapter: chapter6,
      edit: ['export const stepDown', 'const stepDown'],
      isTried: false,
    },
    {
      label: 'a renamed node, whose init is lost',
      chapter: chapter6,
      edit: ['const partitions', 'const mine'],
      isTried: false,
    },
    {
      label: 'a change to the action of check-consistency, which chapter 5 replaces',
      chapter: chapter4,
      edit: ['act.reply(replyTo(', 'me.mine = 0; $&'],
      isTried: false,
    },
  ];

  for (const { label, chapter, edit, isTried } of cases) {
    const exercise = solvedExerciseOf(chapter.name).replace(...edit);
    const submitted = buildSubmittedFromText(chapter, exercise);

    const combined = buildNextChapterSubmission(nextChapterCheckFor(chapter), submitted);

    t.equal(combined !== undefined, isTried, label);
  }
  t.end();
});

/** Lists the next exercise's rules and conditions that are in the output, but not the text. */
const findSpoiledNames = (output: string, chapter, studentText: string) =>
  listGaps(nextChapterCheckFor(chapter).next)
    .flatMap(({ rule }) => [rule, ...rule.conditions])
    .filter(({ name }) => output.includes(name) && !studentText.includes(name));

test('watch shows a mistake that chapter 5 exposes, at no cost, and without spoilers', async (t) => {
  const project = createFolderWith({ 'exercise.ts': commitsToLogEnd });

  const { status, output } = await watchOnceIn(project, ['4', 'exercise.ts'], playNextChapter);

  t.equal(status, 1);
  // "45 of 45 points", then "✗ Not solved yet: your rules fail when combined with our code for
  // chapter 5.", and later "exercise.ts:103 in learn-commit-index".
  t.match(output, /(\d+) of \1 points\s+✗ Not solved yet.*exercise.ts:\d+ in learn-commit-index/s);
  // A table with the heading "after step 39  term  #1 …", and a row "▶ C  follower    3 …".
  t.match(output, /after step \d+ +term.*▶ \w +follower/s, 'the cluster is drawn');
  t.deepEqual(findSpoiledNames(output, chapter4, commitsToLogEnd), []);
});

test("the wrong commit index is exposed even if it is only in the rule's action", async (t) => {
  // `commitsToLogEnd` has this mistake in both the condition and the action of learn-commit-index.
  const exercise = solvedExerciseOf(chapter4.name).replace(
    '= Math.min(append.leaderCommit, lastIndexOf(append))',
    '= Math.min(append.leaderCommit, me.log.lastIndex)',
  );

  const { rules, code } = await tryNextChapter(chapter4, exercise);

  t.deepEqual([rules, code[0].file], [['learn-commit-index'], 'exercise.ts']);
});

/** Returns all that the stepper, our viewer for runs, can show: each step and its explanation. */
function printEveryStep(loadedRun) {
  const columns = 1000;
  const lines = loadedRun.stops.flatMap((stop) => [
    ...printedStepLines(loadedRun, stop, columns),
    ...whyLines(loadedRun, stop, columns),
  ]);
  return lines.join('\n');
}

/**
 * Lists the condition names and the lines of code in our solution to the next exercise. It leaves
 * out those that also occur in the student's text, or in a rule that the exercise supplies.
 */
function listSecrets(nextChapter, studentText: string) {
  const solution = readPackageModule(chapterRulesFile(nextChapter.name));
  const listTextsOf = ({ name, conditions }) => [
    ...conditions.map((condition) => condition.name),
    ...conditionsAndActionsOf(findRuleInModule(name, solution)).flatMap(({ lines }) => lines),
  ];
  const rulesToWrite = listGaps(nextChapter).map((gap) => gap.rule);
  const suppliedRules = nextChapter.node.rules.filter((rule) => !rulesToWrite.includes(rule));
  const publicText = [studentText, ...suppliedRules.flatMap(listTextsOf)].join('\n');

  return rulesToWrite
    .flatMap(listTextsOf)
    .map((text) => text.trim())
    .filter((text) => !publicText.includes(text));
}

for (const { chapter, text, rule } of [
  { chapter: chapter4, text: commitsToLogEnd, rule: 'learn-commit-index' },
  { chapter: chapter6, text: onlySetsRole, rule: 'step-down' },
]) {
  test(`the run that exposes ${rule} shows its code, and none of the next exercise`, async (t) => {
    const check = nextChapterCheckFor(chapter);

    const { run, ...problem } = await tryNextChapter(chapter, text);

    t.deepEqual(
      [problem.rules, problem.code[0].file],
      [[rule], 'exercise.ts'],
      "it blames the rule, and quotes the student's file",
    );
    t.deepEqual(findSpoiledNames(JSON.stringify(problem), chapter, text), []);

    // The failing run is opened as `watch` opens it in the stepper.
    const trace = withProblemAsFinding(problem, parseTrace(run.trace, 'the run'), run.step);
    const runWithSpoilers = buildLoadedRun(check.next, trace);
    const runForStudent = hideExerciseSpoilers(runWithSpoilers, await run.exercise());
    const shown = stripVTControlCharacters(printEveryStep(runForStudent));
    const secrets = listSecrets(check.next, text);
    const findSecretsIn = (output) => secrets.filter((secret) => output.includes(secret));

    // "  exercise.ts:124"
    t.match(shown, /^ +exercise\.ts:\d+/m, "the student's code is shown");
    t.deepEqual(findSecretsIn(shown), []);
    // A hidden condition is shown as "a condition that is yours to find".
    t.doesNotMatch(
      shown,
      /check-consistency did not apply.*yours to find/,
      'the condition of check-consistency, from chapter 4, is not hidden',
    );
    if (chapter === chapter4) {
      const unhidden = printEveryStep(runWithSpoilers);
      t.notDeepEqual(findSecretsIn(unhidden), [], 'without hiding, the secrets would show');
    }
  });
}

/** Passes every grading without running it, but blames the student's exercise in chapter 5. */
function failInChapter5(job) {
  if (job.chapter !== '05-conflict-backoff') return passAll(job);

  const [exercise] = job.submitted.carried;
  const problem = { says: 'It is unsafe.', facts: [], code: [{ file: exercise.name }] };
  return answerJob(job, { safety: { ...stubFailure, isMain: true, problem } });
}

test('progress says why each exercise is not solved, and only notes a harmless type error', async (t) => {
  const project = createFolderWith({
    'chapters/01-roles/exercise.ts': `${solvedExerciseOf('01-roles')}\nexport const count = () => Math.flor(1);`,
    'chapters/03-voting/exercise.ts': '',
    // The untyped parameter must not hide the failure in chapter 5.
    [exerciseFile(chapter4)]: `${commitsToLogEnd}\nexport const same = (value) => value;`,
    [exerciseFile(chapter6)]:
      `${solvedExerciseOf(chapter6.name)}\nexport const count: number = 'three';`,
    // The rule adoptNewerTerm persists the field `vote` in place of `votedFor`.
    'chapters/08-persistence/exercise.ts': solvedExerciseOf('08-persistence').replace(
      /(const adoptNewerTerm.*?)votedFor:/s,
      '$1vote:',
    ),
  });

  const { output, jobs } = await showProgressIn(project, (job) =>
    job.kind === 'types' || job.chapter === '03-voting' ? doJob(job) : failInChapter5(job),
  );

  const gradings = jobs.filter(({ kind }) => kind === 'runs');
  t.deepEqual(
    gradings.map(({ chapter, seed }) => [parseInt(chapter), seed]),
    [1, 3, 4, 5, 6, 7, 8].map((chapter) => [chapter, 1]),
    'chapters 4 and 6 are also tried in the next chapter, and all with the same seed',
  );
  // Each chapter has a row of counts, and a remark below. Only a solved row ends in "✓ solved".
  const expectedParts = [
    // " 1 Roles … 4 of 4", then "✗ Type error: Here, `Math.flor` should be `Math.floor`. …"
    /\d\n +✗ Type error.*\n/,
    // " 3 Voting  0 of 4 …", then "✗ Your code cannot be loaded: …"
    / 3 Voting +0 of .*\n +✗ .*\n/,
    // " 4 Replication  6 of 6 …", then "✗ Not solved yet: …"
    / 4 \D+(\d+) of \1 .*\d\n +✗ Not solved yet.*\n/,
    // " 6 Partitions … ✓ solved", then "Note: Type error in …, at `count`: …"
    / 6 .*✓ solved\n +Note: Type error.*`count`.*\n/,
    // " 8 Persistence … 11 of 11", then "✗ Type error: The persisted state has no field `vote`, …"
    / 8 .*\d\n +✗ Type error: .*`vote`.*\n+/,
    // "Next: npx raft-notebook watch 1"
    /Next: .*watch 1/,
  ];
  t.match(output, RegExp(expectedParts.map((part) => part.source).join('')));
});
