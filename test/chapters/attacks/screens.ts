// Draws the screen of `watch` for a simulated student who is partway through a chapter's attacks. A
// repair fixes the mistake that one attack exposes. SHOW_STORIES=1 prints each screen.

import type { WatchAnswer } from '../../../apps/cli/watch/answer.ts';
import { buildEarlyAnswer } from '../../../apps/cli/watch/exercise.ts';
import { layOutWatchScreen } from '../../../apps/cli/watch/screen.ts';
import type { Chapter } from '../../../lib/chapter/scenario.ts';
import type { AttackOutcome } from '../../../lib/grader/judge/attacks.ts';
import { judgeAttack, playOnToHarm } from '../../../lib/grader/judge/attacks.ts';
import { renderAttacks } from '../../../lib/grader/render/attacks.ts';
import { stripStyles } from '../../../lib/terminal/text.ts';
import { loadExercise } from '../../bugs/edited.ts';
import { studentOf } from './student-of.ts';
import { writeExercise } from './student.ts';

/**
 * Draws the screen of a student who has just repaired the attacks before `attack`, counting from 1,
 * and loses that one. Also returns the `answer` of `watch`, from which the screen is laid out.
 *
 * `code` replaces what the student writes for some rules: it has a piece of code for each todo.
 * With `hasOthersRight`, all rules but the attacked one are fully repaired, so that no other bug
 * can mask the one at hand. `hint` is the number of the open hint, or 0 for none.
 */
export async function screenAt(
  chapter: Chapter,
  { attack: attackNumber, code = {}, hasOthersRight = false, hint = 0 },
) {
  const repairs = attackNumber - 1;
  const allAttacks = chapter.attacks ?? [];
  const attackedRule = allAttacks[repairs]?.rule;
  const repaired = allAttacks
    .filter(({ rule }, index) => index < repairs || (hasOthersRight && rule !== attackedRule))
    .map(({ name }) => name);

  const student = await studentOf(chapter);
  const studentCode = student((attack) => repaired.includes(attack));
  const text = writeExercise(chapter, { ...studentCode, ...code });
  const source = { file: 'exercise.ts', text };
  const node = await loadExercise(chapter, text);
  const rules = node?.byRule();
  if (!node || !rules) throw new Error('The exercise has no rules.');

  // Only the attack on the screen is played. check-attacks.ts tests that the student meets the
  // attacks in order.
  const outcomes = allAttacks.map((attack, index): AttackOutcome =>
    index === repairs
      ? playOnToHarm(judgeAttack(chapter, attack, node, rules))
      : { attack, status: repaired.includes(attack.name) ? 'survived' : 'lost' },
  );
  const attacks = renderAttacks(chapter, outcomes, node, source);

  // The previous attack was lost until this save, so the screen announces that it is survived.
  const attacksBefore = attacks
    .slice(0, repairs)
    .slice(-1)
    .map((each) => ({ ...each, status: 'lost' as const }));

  const answer = buildEarlyAnswer({
    chapter,
    ...source,
    attacks,
    attacksBefore,
    isBugHunt: false,
    exercise: undefined,
  });
  const screen = drawScreen(answer, hint);
  if (process.env.SHOW_STORIES) console.log(screen.replace(/^/gm, '# '));
  return { answer, screen };
}

/** Lays out an answer of `watch` as plain text, for a terminal of 80 by 24. */
export const drawScreen = (answer: WatchAnswer, hint = 0): string =>
  layOutWatchScreen(answer, { hint }, { columns: 80, rows: 24 })
    .lines.map((line) => stripStyles(line).trimEnd())
    .join('\n');
