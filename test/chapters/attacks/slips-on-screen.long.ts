// A slip is one wrong line in an otherwise solved exercise; slips.ts lists some. Each loses an
// attack. `watch` must then show the wrong line, even if it is in a helper function of the
// student's.

import test from 'tape';
import { buildEarlyAnswer } from '../../../apps/cli/watch/exercise.ts';
import { formatWatchAnswer } from '../../../apps/cli/watch/screen.ts';
import { gradedChapters } from '../../../chapters/chapters.ts';
import { parseChapterNumber } from '../../../lib/chapter/files.ts';
import { lineAtOffset } from '../../../lib/exercise/lezer-tree.ts';
import { judgeAttack, playOnToHarm } from '../../../lib/grader/judge/attacks.ts';
import { renderAttacks } from '../../../lib/grader/render/attacks.ts';
import { loadExercise } from '../../bugs/edited.ts';
import { drawScreen } from './screens.ts';
import { solutions } from './slips.ts';
import { studentOf } from './student-of.ts';
import { writeExercise } from './student.ts';

/**
 * The screen may leave out these wrong lines. Beside the stories and drawings of their attacks,
 * 24 rows can't hold all that the student wrote.
 */
const slipsThatMayNotFit = ['[client]: { sequence: 0, result }', 'votes.length'];

/** Plays the attacks until this exercise loses one, and returns what `watch` has to show. */
async function playUntilFirstLoss(chapter, text: string) {
  const source = { file: 'exercise.ts', text };
  const node = await loadExercise(chapter, text);

  const outcomes = [];
  for (const attack of chapter.attacks) {
    const outcome = playOnToHarm(judgeAttack(chapter, attack, node, node.byRule()));
    outcomes.push(outcome);
    if (outcome.status === 'lost') break;
  }

  const attacks = renderAttacks(chapter, outcomes, node, source);
  return buildEarlyAnswer({ chapter, ...source, attacks });
}

for (const [number, { code, helpers = '', slips }] of Object.entries(solutions)) {
  test(`the line of a slip in chapter ${number} is shown, both in a pipe and on the screen`, async (t) => {
    const chapter = gradedChapters.find(({ name }) => `${parseChapterNumber(name)}` === number);
    const student = await studentOf(chapter);
    const correctCode = { ...student(() => true), ...code };
    const solved = writeExercise(chapter, correctCode) + helpers;

    for (const [right, wrong] of slips) {
      const lineNumber = lineAtOffset(solved.indexOf(right), solved);

      const answer = await playUntilFirstLoss(chapter, solved.replace(right, wrong));

      // " 153 │   return votes.length > 0;". The first column may have a "⋮" for omitted lines.
      const numberedLine = RegExp(`^. *${lineNumber} │`, 'm');
      const pipedText = formatWatchAnswer(answer, false);
      t.match(pipedText, numberedLine, wrong);
      if (!slipsThatMayNotFit.includes(wrong)) t.match(drawScreen(answer), numberedLine, wrong);
    }
  });
}
