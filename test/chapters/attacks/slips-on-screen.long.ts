// After a slip of one line, the lost attack shows that line.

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

/** Beside these stories and drawings, 24 rows can't hold all that the student wrote. */
const mayBeFolded = ['[client]: { sequence: 0, result }', 'votes.length'];

async function answerAfterAttacks(chapter, text: string) {
  const source = { file: 'exercise.ts', text };
  const node = await loadExercise(chapter, text);
  const outcomes = [];
  for (const attack of chapter.attacks) {
    outcomes.push(playOnToHarm(judgeAttack(chapter, attack, node, node.byRule())));
    if (outcomes.at(-1).status === 'lost') break;
  }
  const attacks = renderAttacks(chapter, outcomes, node, source);
  return buildEarlyAnswer({ chapter, ...source, attacks });
}

for (const [number, { code, helpers = '', slips }] of Object.entries(solutions)) {
  test(`a slip in chapter ${number} is on the screen, and in the text for a pipe`, async (t) => {
    const chapter = gradedChapters.find(({ name }) => `${parseChapterNumber(name)}` === number);
    const student = await studentOf(chapter);
    const solved = writeExercise(chapter, { ...student(() => true), ...code }) + helpers;
    for (const [right, wrong] of slips) {
      const answer = await answerAfterAttacks(chapter, solved.replace(right, wrong));
      const line = RegExp(`^. *${lineAtOffset(solved.indexOf(right), solved)} │`, 'm');
      t.match(formatWatchAnswer(answer, false), line, wrong);
      if (!mayBeFolded.includes(wrong)) t.match(drawScreen(answer), line, wrong);
    }
  });
}
