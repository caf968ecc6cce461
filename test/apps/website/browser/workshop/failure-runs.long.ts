// The figure of each attack that a simulated student loses in chapters 1 to 7, played without a browser.

import test from 'tape';
import { positionAfterNext, isAtEnd } from '../../../../../apps/website/browser/figure/position.ts';
import { playLiveRun } from '../../../../../apps/website/browser/run/live-run.ts';
import { positionAfterMove, listMovesAt } from '../../../../../apps/website/browser/run/moves.ts';
import { buildAttackLiveRun } from '../../../../../apps/website/browser/workshop/failure-runs.ts';
import { replayFirstLostAttack } from '../../../../../apps/website/browser/workshop/lost-attack.ts';
import { buildSubmittedFromText } from '../../../../../apps/grader/intake/imports.ts';
import { gradedChapters } from '../../../../../chapters/chapters.ts';
import { judgeAttack, playOnToHarm } from '../../../../../lib/grader/judge/attacks.ts';
import { bundleSubmission } from '../../../../../lib/grader/sandbox/bundle.ts';
import { loadExercise } from '../../../../bugs/edited.ts';
import { studentOf } from '../../../../chapters/attacks/student-of.ts';
import { writeExercise } from '../../../../chapters/attacks/student.ts';

const stepsOf = (live) => playLiveRun(live).trace.steps;

for (const chapter of gradedChapters.slice(0, 7)) {
  test(`in a lost attack of ${chapter.name}, Next stops at the mistake, and a move continues that very run`, async (t) => {
    const student = await studentOf(chapter);
    for (const [place, attack] of chapter.attacks.entries()) {
      const known = chapter.attacks.slice(0, place).map(({ name }) => name);
      const code = student((name) => known.includes(name));
      const node = await loadExercise(chapter, writeExercise(chapter, code));
      const { loss } = playOnToHarm(judgeAttack(chapter, attack, node, node.byRule()));
      const live = buildAttackLiveRun({ attack, loss, printed: [] }, chapter);
      const { length } = loss.steps;
      t.deepEqual(
        stepsOf(live).map(({ act }) => act),
        loss.steps.map(({ act }) => act),
        attack.name,
      );

      const figure = { original: { live, step: length } };
      const stops = [];
      for (let at = { live, step: playLiveRun(live).points[0].step }; !isAtEnd(figure, at);) {
        at = positionAfterNext(figure, at);
        stops.push(at.step);
      }
      t.ok(stops.includes(loss.blamed.step), `${stops} has step ${loss.blamed.step}`);
      t.equal(stops.at(-1), length);

      for (const step of new Set([loss.blamed.step, length])) {
        const { act } = listMovesAt({ live, step }).find((move) => move.act.type === 'crash');
        for (const move of [act, 1]) {
          const moved = positionAfterMove({ live, step }, move).live;
          t.deepEqual(stepsOf(moved).slice(0, step), stepsOf(live).slice(0, step));
          t.deepEqual(
            playLiveRun(moved).moments[step].world.states,
            playLiveRun(live).moments[step].world.states,
          );
        }
      }
    }
  });
}

test('an attack that is lost only once safety has failed plays on to its harm, too', async (t) => {
  const chapter = gradedChapters[1];
  const { name } = chapter.attacks[5];
  const known = chapter.attacks.slice(0, 5).map((each) => each.name);
  const text = writeExercise(
    chapter,
    (await studentOf(chapter))((each) => known.includes(each)),
  );
  const node = await loadExercise(chapter, text);
  const judged = judgeAttack(chapter, chapter.attacks[5], node, node.byRule());
  t.equal(judged.status, 'disputed');
  const program = await bundleSubmission(buildSubmittedFromText(chapter, text));
  const { loss } = await replayFirstLostAttack(
    chapter,
    [{ name, status: 'lost', problem: {} }],
    program,
  );
  t.ok(loss.steps.length > judged.loss.steps.length);
});
