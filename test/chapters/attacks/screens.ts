// Draws the screen of `watch` for a student who has just made one more repair.

import type { WatchAnswer } from '../../../apps/cli/watch/answer.ts';
import { buildEarlyAnswer } from '../../../apps/cli/watch/exercise.ts';
import { layOutWatchScreen } from '../../../apps/cli/watch/screen.ts';
import type { Chapter } from '../../../lib/chapter/scenario.ts';
import type { AttackOutcome } from '../../../lib/grader/judge/attacks.ts';
import { judgeAttack, playOnToHarm } from '../../../lib/grader/judge/attacks.ts';
import { renderAttacks } from '../../../lib/grader/render/attacks.ts';
import { stripStyles } from '../../../lib/terminal/text.ts';
import { loadExercise } from '../../bugs/edited.ts';
import type { Student } from './student.ts';
import { writeExercise } from './student.ts';

/** With `hasOthersRight`, no bug in another rule can mask the one at hand. */
export async function screenAfter(
  chapter: Chapter,
  student: Student,
  repairs: number,
  { hasOthersRight = false, hint = 0 } = {},
) {
  const known = (chapter.attacks ?? [])
    .filter(
      ({ rule }, place, all) => place < repairs || (hasOthersRight && rule !== all[repairs]?.rule),
    )
    .map(({ name }) => name);
  const text = writeExercise(
    chapter,
    student((attack) => known.includes(attack)),
  );
  const source = { file: 'exercise.ts', text };
  const node = await loadExercise(chapter, text);
  const rules = node?.byRule();
  if (!node || !rules) throw new Error('The exercise has no rules.');
  // Only the attack on the screen is played. check-attacks.ts tests that the student meets them in order.
  const outcomes = (chapter.attacks ?? []).map((attack, place): AttackOutcome =>
    place === repairs
      ? playOnToHarm(judgeAttack(chapter, attack, node, rules))
      : { attack, status: known.includes(attack.name) ? 'survived' : 'lost' },
  );
  const attacks = renderAttacks(chapter, outcomes, node, source);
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
  return { answer, screen: drawScreen(answer, hint) };
}

export const drawScreen = (answer: WatchAnswer, hint = 0): string =>
  layOutWatchScreen(answer, { hint }, { columns: 80, rows: 24 })
    .lines.map((line) => stripStyles(line).trimEnd())
    .join('\n');
