// What must be true of every chapter's attacks. With SHOW_STORIES=1, it prints each story.

import test from 'tape';
import type { Chapter } from '../../../lib/chapter/scenario.ts';
import { listGaps } from '../../../lib/exercise/gaps.ts';
import { judgeAttack, playOnToHarm } from '../../../lib/grader/judge/attacks.ts';
import { byRule } from '../../../lib/rules/by-rule.ts';
import { loadExercise } from '../../bugs/edited.ts';
import { variants } from '../../bugs/variants/variants.ts';
import type { Student } from './student.ts';
import { writeExercise } from './student.ts';

/** Some rules' code, the first attack that it loses, and what the story and the first hint say. */
type Mistake = [code: ReturnType<Student>, attack: string, story: RegExp, hint?: RegExp];

/** Makes a solved rule with one slip. */
export const slipsOf =
  (student: Student) => (rule: string, right: string | RegExp, wrong: string) => ({
    [rule]: student(() => true)[rule].map((code) => (code as string).replace(right, wrong)),
  });

const outcomesOf = (chapter, node, rules = byRule(node)) =>
  chapter.attacks.map((attack) => playOnToHarm(judgeAttack(chapter, attack, node, rules)));

export function storyOf({ attack, status, loss }) {
  const text = loss ? `${loss.story.network} ${loss.story.node} ${loss.story.risk}` : '';
  if (process.env.SHOW_STORIES)
    console.log(
      `# ${attack.name} (${status}, ${loss?.kind}, step ${loss?.blamed?.step} of ${loss?.steps.length}): ${text}`,
    );
  return text;
}

/** Four rows of a screen. */
const maxCharactersOfStory = 290;

/** The attacks that an exercise with this code does not survive. */
export async function lossesIn(chapter: Chapter, code: ReturnType<Student>) {
  const node = await loadExercise(chapter, writeExercise(chapter, code));
  return outcomesOf(chapter, node, node.byRule()).filter(({ status }) => status !== 'survived');
}

export function checkAttacks(chapter: Chapter, student: Student, mistakes: Mistake[]): void {
  const { name, attacks } = chapter;
  const lossesOf = (code: ReturnType<Student>) => lossesIn(chapter, code);

  test(`every rule that ${name} asks for is attacked, and loses if it never fires`, async (t) => {
    t.deepEqual(
      new Set(attacks.map(({ rule }) => rule)),
      new Set(listGaps(chapter).map(({ rule }) => rule.name)),
    );
    for (const attack of attacks) {
      const never = { name: 'never', holds: () => false };
      const node = chapter.node.edited(attack.rule, (rule) => ({ ...rule, conditions: [never] }));
      const outcome = judgeAttack(chapter, attack, node, byRule(node));
      t.equal(outcome.status, 'lost', `${attack.name}: ${storyOf(outcome)}`);
    }
    const blank = await lossesOf({});
    t.deepEqual(
      blank.map(({ status }) => status),
      attacks.map(() => 'unwritten'),
      'a todo earns nothing',
    );
  });

  test(`our node survives the attacks of ${name}, and no correct variant comes to harm`, async (t) => {
    t.deepEqual(
      outcomesOf(chapter, chapter.node)
        .filter(({ loss }) => loss)
        .map(storyOf),
      [],
    );
    for (const variant of variants.filter((each) => each.chapter === name && byRule(each.node))) {
      const lost = outcomesOf(chapter, variant.node).filter(({ status }) => status === 'lost');
      t.deepEqual(
        lost.filter(({ loss }) => !loss.story.isOnlySlower).map(storyOf),
        [],
        variant.name,
      );
    }
  });

  test(`a student of ${name} meets the attacks in order, and each repair wins exactly one`, async (t) => {
    const names = attacks.map((attack) => attack.name);
    for (let repairs = 0; repairs <= names.length; repairs++) {
      const losses = await lossesOf(student((attack) => names.slice(0, repairs).includes(attack)));
      t.deepEqual(
        losses.map(({ attack }) => attack.name),
        names.slice(repairs),
      );
      const [first] = losses;
      if (!first) continue;
      const { kind, blamed } = first.loss ?? {};
      const story = storyOf(first);
      t.ok(blamed && kind !== 'error' && story.length <= maxCharactersOfStory, story);
    }
  });

  test(`other mistakes in ${name}, such as a rule that is too strict, get their own story`, async (t) => {
    for (const [code, attack, story, hint] of mistakes) {
      const [first] = await lossesOf({ ...student(() => true), ...code });
      t.equal(first?.attack.name, attack);
      if (first) t.match(storyOf(first), story);
      if (hint) t.match(first?.loss.story.hints?.[0] ?? '', hint);
    }
  });
}
