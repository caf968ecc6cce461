// The logic of the workshop (the editor for the exercises), without a browser: which rule a line
// belongs to, what is folded, and what the verdict claims. A "blank" is an exercise as we hand it
// out, with todos in its unwritten rules.

import test from 'tape';
import { findApiCommentRanges } from '../../../../../apps/website/browser/workshop/api-comments.ts';
import { preferShorterFailure } from '../../../../../apps/website/browser/workshop/shorter-run.ts';
import {
  focusOnRule,
  computeRuleDotStatus,
  findShownProblem,
  findRuleToSkipTo,
  computeRuleStatus,
} from '../../../../../apps/website/browser/workshop/rule-status.ts';
import {
  buildErrorVerdict,
  buildJudgedVerdict,
} from '../../../../../apps/website/browser/workshop/workshop-verdict.ts';
import { Sandbox } from '../../../../../lib/grader/sandbox/sandbox.ts';
import { milestones } from '../../../../../chapters/capstone/teaching/milestones.ts';
import { gradedChapters } from '../../../../../chapters/chapters.ts';
import { listGaps, explainExtraGaps } from '../../../../../lib/exercise/gaps.ts';
import { findRuleAtLine } from '../../../../../lib/exercise/rule-at-line.ts';
import { readPackageFile } from '../../../../../lib/files/root.ts';
import { exerciseFile } from '../../../../../lib/chapter/files.ts';
import type { Chapter } from '../../../../../lib/chapter/scenario.ts';
import { filesOf } from '../../../../released/files.ts';
import { chapterNamed } from '../../../../support.ts';
import { longTest } from '../../../../tiers.ts';

const backoff = chapterNamed('05-conflict-backoff');
const blankOf = (chapter: Chapter) => readPackageFile(exerciseFile(chapter));

/** The blank of an earlier release, which is named by its commit. */
const releasedBlankOf = (chapter: Chapter, commit: string) =>
  filesOf(commit).stored(`blank/${exerciseFile(chapter)}.gz`);

/** The names of the rules that this text leaves to the student. */
const rulesIn = (chapter: Chapter, text: string) =>
  listGaps(chapter, text).map(({ rule }) => rule.name);

/**
 * Replaces `todo('jump-back')` and the like with a dummy, for these rules or else for all. No test
 * here runs the code, so it only matters whether a todo is left.
 */
const replaceTodos = (text: string, rules?: string[]) =>
  text.replace(/todo\('([\w-]+)'\)/g, (todo, rule) =>
    !rules || rules.includes(rule) ? 'mine' : todo,
  );

longTest('the line of each todo belongs to its rule, before and after it is written', (t) => {
  for (const chapter of gradedChapters) {
    const blank = blankOf(chapter);
    const rules = rulesIn(chapter, blank);
    const todos = blank.split('\n').flatMap((line, index) => {
      const rule = /todo\('(.*?)'\)/.exec(line)?.[1]; // todo('jump-back')
      return rule ? [{ line: index + 1, rule }] : [];
    });

    for (const text of [blank, replaceTodos(blank)]) {
      const found = todos.map(({ line }) => ({
        line,
        rule: findRuleAtLine(line, text, blank, rules),
      }));

      t.deepEqual(found, todos, chapter.name);
    }
  }
  t.end();
});

test("a student's helper and a comment belong to their rule, and shared code belongs to none", (t) => {
  const blank = blankOf(backoff);
  const helper = 'function lacks(me) {\n  return mine;\n}\n';
  const text = `${blank.replace("todo('jump-back')", 'lacks(me)')}\n${helper}`;
  const ruleAtLineWith = (words: string) => {
    const lineNumber = text.split('\n').findIndex((line) => line.includes(words)) + 1;
    return findRuleAtLine(lineNumber, text, blank, rulesIn(backoff, text));
  };

  t.equal(ruleAtLineWith('return mine'), 'jump-back', 'the helper that jump-back calls');
  t.equal(ruleAtLineWith('Only delete here'), 'truncate-conflict', 'the comment above a rule');
  t.equal(ruleAtLineWith('import { todo }'), undefined, 'an import');
  t.equal(ruleAtLineWith('conflictTerm: number;'), undefined, 'a type');
  t.equal(ruleAtLineWith('    jumpBack,'), undefined, "the node's list of rules");
  t.end();
});

const foldedTextsIn = (text: string) =>
  findApiCommentRanges(text).map(({ from, to }) => text.slice(from, to));

test('the comment that lists what a student can use is folded whole, and nothing else is', (t) => {
  for (const chapter of gradedChapters) {
    const blank = blankOf(chapter);
    // The list runs from "… you can use these (docs/api.md has more):" to the end of the file.
    const lists = blank.match(/(?<=has more\):).*(?=\n$)/gs) ?? [];

    t.deepEqual(foldedTextsIn(blank), lists, chapter.name);
  }
  t.end();
});

test('in an older exercise with such a list for each rule, each list is folded', (t) => {
  const blank = releasedBlankOf(backoff, '0f9dca37');
  // Each list runs from "You can use:" to the line that starts with "// Hints".
  const lists = blank.match(/(?<=You can use:).*?(?=\n\/\/ Hints)/gs);

  t.deepEqual(foldedTextsIn(blank), lists);
  t.end();
});

// The student first sees the failure of a quick smoke test. When the full grading fails, too,
// `preferShorterFailure` chooses which run to show. A cause is the step and the rule to blame.

/** A result whose failing run has this title and this many steps. */
const failure = (title: string, { steps, cause = undefined }) => ({
  failed: {
    verdict: `In step ${steps}`,
    run: { title, acts: Array.from({ length: steps }), cause },
  },
  printed: [title],
});
const someCause = { step: 3, rule: 'grant-vote' };

test("the smoke test's failure stays if the full one is longer, whose title is added", (t) => {
  const smokeTest = failure('first', { steps: 8 });

  const shown = preferShorterFailure(failure('worst', { steps: 70 }), smokeTest);

  t.deepEqual(shown, { ...smokeTest, worst: 'worst' });
  t.end();
});

test("the smoke test's failure stays as it is if the full one has its title and is no shorter", (t) => {
  const smokeTest = failure('first', { steps: 8 });
  const equallyLong = failure('first', { steps: 8 });
  const longer = failure('first', { steps: 70 });

  t.equal(preferShorterFailure(equallyLong, smokeTest).failed, smokeTest.failed);
  t.deepEqual(preferShorterFailure(longer, smokeTest), smokeTest);
  t.end();
});

test("the smoke test's failure gives way to one that is shorter, or that has a cause", (t) => {
  const smokeTest = failure('first', { steps: 8 });
  const shorter = failure('worst', { steps: 7 });
  const withCause = failure('worst', { steps: 70, cause: someCause });

  t.equal(preferShorterFailure(shorter, smokeTest), shorter);
  t.equal(preferShorterFailure(withCause, smokeTest), withCause);
  t.end();
});

test("the smoke test's failure stays if it has a cause, even if the full one is shorter", (t) => {
  const smokeTest = failure('first', { steps: 8, cause: someCause });
  const shorter = failure('worst', { steps: 7 });

  t.equal(preferShorterFailure(shorter, smokeTest).failed, smokeTest.failed);
  t.end();
});

/**
 * The verdict's headline while `rule` of chapter 5 is being edited. Unless `grading` says
 * otherwise, nothing has failed, and no stage of the grading remains.
 */
const statusOf = (text: string, rule: string, grading = {}) =>
  computeRuleStatus(backoff, { text, attacks: [], remaining: [], ...grading }, rule);

test('a rule with a todo, in its helper or its body, is undecided and offers no next rule', (t) => {
  // The only todo of check-consistency is in its helper `hintFor`. The second text moves it to
  // where the rule calls that helper.
  const todoInHelper = replaceTodos(blankOf(backoff), ['truncate-conflict']);
  const todoInBody = replaceTodos(todoInHelper, ['check-consistency']).replace(
    '...hintFor(me, append)',
    "...todo('check-consistency')",
  );

  for (const text of [todoInHelper, todoInBody]) {
    const { status, next, todoLine = 0 } = statusOf(text, 'check-consistency');

    t.deepEqual([status, next], ['open', undefined], 'the status, and the next rule');
    t.match(text.split('\n')[todoLine - 1], /todo\('check-consistency'\)/);
  }
  t.end();
});

test('a finished rule passes, and offers the first unwritten rule as the next', (t) => {
  const text = replaceTodos(blankOf(backoff), ['truncate-conflict']);

  const { status, next } = statusOf(text, 'truncate-conflict');

  t.deepEqual([status, next], ['passes', 'check-consistency']);
  t.end();
});

test('the verdict says "Solved" only once nothing is left to check or to fix', (t) => {
  const finished = replaceTodos(blankOf(backoff));
  const headline = (grading: object) => statusOf(finished, 'jump-back', grading).says;

  t.match(headline({}), /^Solved/);

  // A stage of the grading is still to come.
  t.equal(headline({ remaining: ['tests'] }), 'Nothing wrong so far.');
  t.match(headline({ remaining: ['nextChapter'], nextChapter: 6 }), /in our solution to chapter 6/);

  // Like a syntax error, these two kinds of compiler error keep an exercise unsolved.
  const misspelling = { kind: 'misspelling' };
  const strayField = { kind: 'strayField' };
  t.match(headline({ typeErrors: [misspelling] }), /^Not solved yet: a name is misspelled/);
  t.match(headline({ typeErrors: [strayField] }), /^Not solved yet: a field is written but never/);

  // An ordinary type error (a "slip") does not, and a failing run still gets the headline.
  const slip = { kind: 'slip' };
  const failed = { problem: { says: 'a run', code: [] } };
  t.match(headline({ typeErrors: [slip] }), /^Solved/);
  t.equal(headline({ typeErrors: [slip], failed }), 'a run');
  t.end();
});

test("while an attack is lost, a rule's dot passes only if it survives attacks and loses none", (t) => {
  // Only the first loss is shown, so the rule 'ahead' is undecided ('open'), although it loses.
  const attacks = [
    { rule: 'right', status: 'survived' },
    { rule: 'blamed', status: 'lost' },
    { rule: 'ahead', status: 'survived' },
    { rule: 'ahead', status: 'lost' },
  ];
  const grading = { text: '', attacks, remaining: [] };
  const rules = ['right', 'blamed', 'ahead', 'unattacked'];

  const dots = rules.map((rule) => computeRuleDotStatus(grading, rule));

  t.deepEqual(dots, ['passes', 'fails', 'open', 'open']);
  t.end();
});

test('a stuck student can skip to a rule that is unwritten, or that loses an attack of its own', (t) => {
  // The first two rules are written, and each loses an attack. Each problem says its rule's name.
  const [first, second, unwritten] = rulesIn(backoff, blankOf(backoff));
  const text = replaceTodos(blankOf(backoff), [first, second]);
  const attacks = [first, second].map((rule) => ({
    rule,
    status: 'lost',
    problem: { says: rule, rules: [rule] },
  }));
  const grading = { text, attacks, losses: attacks.map((result) => ({ result })), remaining: [] };

  const views = [first, second, unwritten].map((selectedRule) => {
    const focused = focusOnRule(grading, selectedRule);
    return [findShownProblem(focused).says, findRuleToSkipTo(backoff, focused, selectedRule)];
  });

  // For each selected rule: [whose problem is shown, the rule to skip to].
  t.deepEqual(views, [
    [first, second],
    [second, unwritten],
    [first, undefined], // At an unwritten rule, the student is not stuck.
  ]);
  t.end();
});

test('a student who has worked ahead is offered the first milestone that is not reached', (t) => {
  const [elect, replicate, repair] = milestones.map((assignment, position) => ({
    assignment,
    isReached: position < 2,
    text: '',
    attacks: [],
    remaining: [],
  }));
  const progress = { pending: milestones, begun: undefined };

  const verdict = buildJudgedVerdict(repair, [elect, replicate], progress, []);

  t.equal(verdict.offeredMilestone.title, 'Repair');
  t.equal(verdict.grading.assignment.title, 'Replicate', 'the verdict is about the last reached');
  t.notOk(verdict.isSolved);
  t.end();
});

longTest(
  'an exercise from release 0.2.0 gets a note on why it has more rules than the lesson',
  (t) => {
    const replication = chapterNamed('04-replication');

    const note = explainExtraGaps(replication, releasedBlankOf(replication, '41a1adc4'));

    // "This file has 17 rules to write, as the exercise did in an earlier release. The lesson lists
    // only 6, because we now provide the others."
    t.match(note, /has 17 rules.*lesson lists only 6/);
    t.end();
  },
);

longTest('no current exercise gets a note about extra rules', (t) => {
  for (const chapter of gradedChapters) {
    t.equal(explainExtraGaps(chapter, blankOf(chapter)), undefined, chapter.name);
  }
  t.end();
});

longTest('code that never finishes loading is asked about an endless loop', async (t) => {
  const { message, blamesCode } = await Sandbox.load('for (;;);').catch(buildErrorVerdict);

  t.match(message, /^The grader stops your code .* to load\. Is there an endless loop\?$/);
  t.ok(blamesCode, 'so the code counts as checked');
});
