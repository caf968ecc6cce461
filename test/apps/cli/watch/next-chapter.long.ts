// Chapters 4 and 6 are tried inside our next chapter before they are called solved.

import { stripVTControlCharacters } from 'node:util';
import test from 'tape';
import { withProblemAsFinding } from '../../../../apps/cli/watch/stepper.ts';
import { buildSubmittedFromText } from '../../../../apps/grader/intake/imports.ts';
import {
  buildNextChapterSubmission,
  tryInNextChapter,
} from '../../../../apps/grader/next-chapter.ts';
import { Workers } from '../../../../apps/grader/jobs/workers.ts';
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
import { runCliIn as typedWithAllRuns } from '../command.ts';
import { runCliIn } from '../short-gradings.ts';
import { solvedExerciseOf, commitsToLogEnd, onlySetsRole } from '../exposed-later.ts';

const [four, six] = ['04-replication', '06-partitions'].map((name) => chapterNamed(name));

test('an exercise is tried only if all of its own code runs in the next chapter', (t) => {
  for (const [about, chapter, from, to, isTried] of [
    ['chapter 4', four, '', '', true],
    ['chapter 6', six, '', '', true],
    ['state of its own', six, 'heardFrom: []', '$&, mine: 0', true],
    ['an added rule', six, '    stepDown,', "$& rule({ name: 'forget', then() {} }),", false],
    ['another order', six, /( {4}stepDown,)(\n.*)/, '$2$1', false],
    ['a rule that is not exported', six, 'export const stepDown', 'const stepDown', false],
    ['a renamed node, whose init is lost', six, 'const partitions', 'const mine', false],
    ['a changed action that ours replaces', four, 'act.reply(replyTo(', 'me.mine = 0; $&', false],
  ]) {
    const own = buildSubmittedFromText(chapter, solvedExerciseOf(chapter.name).replace(from, to));
    t.equal(
      buildNextChapterSubmission(nextChapterCheckFor(chapter), own) !== undefined,
      isTried,
      about,
    );
  }
  t.end();
});

/** The rules and conditions of the next exercise that are said, although the student's text doesn't have them. */
const spoilersIn = (said: string, chapter, text: string) =>
  listGaps(nextChapterCheckFor(chapter).next)
    .flatMap(({ rule }) => [rule, ...rule.conditions])
    .filter(({ name }) => said.includes(name) && !text.includes(name));

test('watch shows a mistake that chapter 5 exposes, at no cost, and spoils nothing', (t) => {
  const home = createFolderWith({ [exerciseFile(four)]: commitsToLogEnd });
  const { status, stdout } = runCliIn(home, ['watch', '4', '--once']);
  t.equal(status, 0);
  t.match(stdout, /(\d+) of \1 points\s+✗ Not solved yet.*exercise.ts:\d+ in learn-commit-index/s);
  t.match(stdout, /after step \d+ +term.*▶ \w +follower/s, 'the cluster is drawn');
  t.deepEqual(spoilersIn(stdout, four, commitsToLogEnd), []);
  t.end();
});

test('watch also shows that mistake if the condition is right, and only the action has it', (t) => {
  const text = solvedExerciseOf(four.name).replace(
    '= Math.min(append.leaderCommit, lastIndexOf(append))',
    '= Math.min(append.leaderCommit, me.log.lastIndex)',
  );
  const home = createFolderWith({ [exerciseFile(four)]: text });
  const { stdout } = typedWithAllRuns(home, ['watch', '4', '--once']);
  t.match(stdout, /(\d+) of \1 points\s+✗ Not solved yet.*exercise.ts:\d+ in learn-commit-index/s);
  t.end();
});

// `watch` draws its seed, and with some, chapter 6 finds this mistake by itself.
for (const [chapter, text, rule] of [
  [four, commitsToLogEnd, 'learn-commit-index'],
  [six, onlySetsRole, 'step-down'],
])
  test(`the run that exposes ${rule} shows its code, and none of the next exercise`, async (t) => {
    const workers = new Workers(1);
    t.teardown(() => workers.stop());
    const check = nextChapterCheckFor(chapter);
    const exercises = new Map([[chapter, { submitted: buildSubmittedFromText(chapter, text) }]]);
    const { run, ...problem } = await tryInNextChapter(check, { exercises }, { workers });
    t.deepEqual([problem.rules, problem.code[0].file], [[rule], 'exercise.ts']);
    t.deepEqual(spoilersIn(JSON.stringify(problem), chapter, text), []);

    const trace = withProblemAsFinding(problem, parseTrace(run.trace, 'the run'), run.step);
    const everyPage = (loaded) =>
      loaded.stops
        .flatMap((each) => [
          ...printedStepLines(loaded, each, 1000),
          ...whyLines(loaded, each, 1000),
        ])
        .join('\n');
    const loaded = buildLoadedRun(check.next, trace);
    const shown = stripVTControlCharacters(
      everyPage(hideExerciseSpoilers(loaded, await run.exercise())),
    );
    t.match(shown, /^ +exercise\.ts:\d+/m, "the student's code is shown");
    const ours = readPackageModule(chapterRulesFile(check.next.name));
    const wordsOf = ({ name, conditions }) => [
      ...conditions.map((each) => each.name),
      ...conditionsAndActionsOf(findRuleInModule(name, ours)).flatMap(({ lines }) => lines),
    ];
    const asked = listGaps(check.next).map((gap) => gap.rule);
    // Other rules have some of the same lines and conditions.
    const publicText = [
      text,
      ...check.next.node.rules.filter((each) => !asked.includes(each)).flatMap(wordsOf),
    ].join('\n');
    const secrets = asked
      .flatMap(wordsOf)
      .map((line) => line.trim())
      .filter((each) => !publicText.includes(each));
    const leaksIn = (said) => secrets.filter((each) => said.includes(each));
    t.deepEqual(leaksIn(shown), []);
    t.doesNotMatch(shown, /check-consistency did not apply.*yours to find/, 'that one is theirs');
    if (chapter === four) t.notDeepEqual(leaksIn(everyPage(loaded)), [], 'a reader would see them');
  });

test('progress holds back such an exercise, an empty one, and one with a misspelled name, but not one with a harmless type error', (t) => {
  const home = createFolderWith({
    'chapters/01-roles/exercise.ts': `${solvedExerciseOf('01-roles')}\nexport const count = () => Math.flor(1);`,
    'chapters/03-voting/exercise.ts': '',
    [exerciseFile(four)]: `${commitsToLogEnd}\nexport const same = (value) => value;`,
    [exerciseFile(six)]: `${solvedExerciseOf(six.name)}\nexport const count: number = 'three';`,
  });
  t.match(
    runCliIn(home, ['progress']).stdout,
    /\d\n +✗ Type error.*\n 3 Voting +0 of .*\n +✗ .*\n 4 \D+(\d+) of \1 .*\d\n +✗ Not solved yet.*\n 6 .*✓ solved\n +Note: Type error.*`count`.*\n+Next: .*watch 1/,
  );
  t.end();
});

test('progress holds back an exercise that persists its vote under a name that nothing reads', (t) => {
  const persistence = chapterNamed('08-persistence');
  const text = solvedExerciseOf(persistence.name).replace(
    /(const adoptNewerTerm.*?)votedFor:/s,
    '$1vote:',
  );
  const home = createFolderWith({ [exerciseFile(persistence)]: text });

  const { stdout } = runCliIn(home, ['progress']);

  t.match(stdout, / 8 .* (\d+) of \1\n +✗ Type error: .*`vote`, and nothing ever reads that field/);
  t.end();
});
