// The tests that every chapter's attacks must pass. A `Student` writes the exercise:
// `student(knows)` has the obvious, flawed code, except for the repairs that the attacks in `knows`
// have taught. So `student(() => true)` is correct. SHOW_STORIES=1 prints each story.

import test from 'tape';
import type { Chapter } from '../../../lib/chapter/scenario.ts';
import { judgeAttack, playOnToHarm } from '../../../lib/grader/judge/attacks.ts';
import { byRule } from '../../../lib/rules/by-rule.ts';
import { getSubmittedRules } from '../../../lib/student-code/json-node.ts';
import { loadExercise } from '../../bugs/edited.ts';
import { variants } from '../../bugs/variants/variants.ts';
import type { Student } from './student.ts';
import { writeExercise } from './student.ts';

/** By rule, the code for each of its todos. */
type RuleCode = ReturnType<Student>;

/**
 * One mistake in an otherwise correct exercise: the code for each todo of a rule, the first attack
 * that the exercise must lose, what the story must say, and perhaps what the first hint must say.
 * As code, a `{ body }` replaces the whole function around the todo.
 */
type Mistake = [code: RuleCode, attack: string, story: RegExp, hint?: RegExp];

/**
 * Returns a function that makes a slip: the student's correct code for a rule, in each of whose
 * todos `right` is replaced with `wrong`.
 */
export function slipsOf(student: Student) {
  return (rule: string, right: string | RegExp, wrong: string) => {
    const correctCode = student(() => true)[rule];
    return { [rule]: correctCode.map((code) => (code as string).replace(right, wrong)) };
  };
}

/** Plays attacks against a node, and each lost one on to the harm that follows. */
const playAttacks = (chapter, node, attacks = chapter.attacks) =>
  attacks.map((attack) =>
    playOnToHarm(judgeAttack(chapter, attack, node, getSubmittedRules(node))),
  );

/** What the network did, what the node did, and the harm. It is empty if nothing was lost. */
export function storyOf({ attack, status, loss }) {
  const text = loss ? `${loss.story.network} ${loss.story.node} ${loss.story.risk}` : '';
  if (process.env.SHOW_STORIES) {
    const blame = `step ${loss?.blamed?.step} of ${loss?.steps.length}`;
    console.log(`# ${attack.name} (${status}, ${loss?.kind}, ${blame}): ${text}`);
  }
  return text;
}

/** Four rows of a screen. */
const maxCharactersOfStory = 290;

/**
 * The attacks that an exercise with this code does not survive. With `changes`, those replace some
 * of its rules, and only the attacks on them are played, because an attack isolates its rule.
 */
export async function lossesIn(chapter: Chapter, code: RuleCode, changes?: RuleCode) {
  const node = await loadExercise(chapter, writeExercise(chapter, { ...code, ...changes }));
  const attacks = chapter.attacks.filter(({ rule }) => !changes || rule in changes);
  return playAttacks(chapter, node, attacks).filter(({ status }) => status !== 'survived');
}

export function checkAttacks(chapter: Chapter, student: Student, mistakes: Mistake[]): void {
  const { name, attacks } = chapter;

  test(`a rule of ${name} that never fires loses each of its attacks`, async (t) => {
    const never = { name: 'never', holds: () => false };

    for (const attack of attacks) {
      const node = chapter.node.edited(attack.rule, (rule) => ({ ...rule, conditions: [never] }));

      const outcome = judgeAttack(chapter, attack, node, byRule(node));

      t.equal(outcome.status, 'lost', `${attack.name}: ${storyOf(outcome)}`);
    }
  });

  test(`in the untouched exercise of ${name}, every attack reports an unwritten rule`, async (t) => {
    const losses = await lossesIn(chapter, {});

    t.deepEqual(
      losses.map(({ status }) => status),
      attacks.map(() => 'unwritten'),
    );
  });

  test(`our node survives the attacks of ${name}`, async (t) => {
    const losses = playAttacks(chapter, chapter.node).filter(({ loss }) => loss);

    t.deepEqual(losses.map(storyOf), []);
  });

  test(`a correct variant of ${name} loses an attack only for being slower`, async (t) => {
    // A variant is a correct node that differs from ours. Only one with rules can be attacked.
    const attackable = variants.filter((each) => each.chapter === name && byRule(each.node));

    for (const variant of attackable) {
      const harmfulLosses = playAttacks(chapter, variant.node).filter(
        ({ status, loss }) => status === 'lost' && !loss.story.isOnlySlower,
      );

      t.deepEqual(harmfulLosses.map(storyOf), [], variant.name);
    }
  });

  test(`a student of ${name} meets the attacks in order, and each repair wins exactly one`, async (t) => {
    const attackNames = attacks.map((attack) => attack.name);

    for (let repairs = 0; repairs <= attackNames.length; repairs++) {
      const repaired = attackNames.slice(0, repairs);
      const code = student((attack) => repaired.includes(attack));

      const losses = await lossesIn(chapter, code);

      t.deepEqual(
        losses.map(({ attack }) => attack.name),
        attackNames.slice(repairs),
      );

      // The student is shown the first loss. It must blame a step, and have a story that fits.
      const [firstLoss] = losses;
      if (!firstLoss) continue;
      const { kind, blamed } = firstLoss.loss ?? {};
      const story = storyOf(firstLoss);
      t.ok(blamed && kind !== 'error' && story.length <= maxCharactersOfStory, story);
    }
  });

  test(`each listed mistake in ${name} first loses the expected attack, with its own story`, async (t) => {
    const solvedRules = student(() => true);

    for (const [code, attack, story, hint] of mistakes) {
      const [firstLoss] = await lossesIn(chapter, solvedRules, code);

      t.equal(firstLoss?.attack.name, attack, JSON.stringify(code));
      if (firstLoss) t.match(storyOf(firstLoss), story);
      if (hint) t.match(firstLoss?.loss.story.hints?.[0] ?? '', hint);
    }
  });
}
