// When a student's rule loses an attack, the workshop shows the run as an interactive figure. These
// tests play such figures without a browser. A "live" run is one in which a reader can make moves,
// and `playOnToHarm` continues a loss until it does damage.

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
import { sampleUnlessNightly } from '../../../../tiers.ts';

const stepsOf = (live) => playLiveRun(live).trace.steps;
const actsOf = (steps) => steps.map(({ act }) => act);
const statesAt = (live, step) => playLiveRun(live).moments[step].world.states;

/** The exercise of a simulated student who has made only the repairs that earlier attacks teach. */
async function writeExerciseFacing(chapter, attack) {
  const student = await studentOf(chapter);
  const earlierAttacks = chapter.attacks.slice(0, chapter.attacks.indexOf(attack));
  const code = student((name) => earlierAttacks.some((earlier) => earlier.name === name));
  return writeExercise(chapter, code);
}

/** Presses Next from the first stop to the end, and returns the steps where the figure stops. */
function listStopsOfNext(live, lastStep) {
  const figure = { original: { live, step: lastStep } };
  const stops = [];
  let position = { live, step: playLiveRun(live).points[0].step };
  while (!isAtEnd(figure, position)) {
    position = positionAfterNext(figure, position);
    stops.push(position.step);
  }
  return stops;
}

for (const chapter of sampleUnlessNightly(gradedChapters.slice(0, 7), 1)) {
  test(`in a lost attack of ${chapter.name}, Next stops at the mistake, and a move continues that very run`, async (t) => {
    for (const attack of chapter.attacks) {
      const node = await loadExercise(chapter, await writeExerciseFacing(chapter, attack));
      const { loss } = playOnToHarm(judgeAttack(chapter, attack, node, node.byRule()));
      const blamedStep = loss.blamed.step;
      const lastStep = loss.steps.length;

      const live = buildAttackLiveRun({ attack, loss, printed: [] }, chapter);

      // The figure plays the run that the grader saw.
      t.deepEqual(actsOf(stepsOf(live)), actsOf(loss.steps), attack.name);

      const stops = listStopsOfNext(live, lastStep);
      t.ok(stops.includes(blamedStep), `${stops} has step ${blamedStep}`);
      t.equal(stops.at(-1), lastStep);

      // A reader's move, at the mistake or at the end, changes nothing that came before it.
      for (const step of new Set([blamedStep, lastStep])) {
        const crash = listMovesAt({ live, step }).find(({ act }) => act.type === 'crash').act;
        const runOneStep = 1; // As a move, a number lets the cluster run for that many steps.
        for (const move of [crash, runOneStep]) {
          const moved = positionAfterMove({ live, step }, move).live;

          t.deepEqual(stepsOf(moved).slice(0, step), stepsOf(live).slice(0, step));
          t.deepEqual(statesAt(moved, step), statesAt(live, step));
        }
      }
    }
  });
}

test('a disputed attack that is reported as lost is also played on to its harm', async (t) => {
  // "Disputed" means that the rule loses among our rules, but the student's whole node survives.
  // Such an attack counts as lost only if the node has also failed a check of safety.
  const chapter = gradedChapters[1];
  const attack = chapter.attacks[5];
  const text = await writeExerciseFacing(chapter, attack);
  const node = await loadExercise(chapter, text);
  const judged = judgeAttack(chapter, attack, node, node.byRule());
  t.equal(judged.status, 'disputed');

  const program = await bundleSubmission(buildSubmittedFromText(chapter, text));
  const reported = [{ name: attack.name, status: 'lost', problem: {} }];
  const replayed = await replayFirstLostAttack(chapter, reported, program);

  t.ok(replayed.loss.steps.length > judged.loss.steps.length, 'the replay goes on for longer');
});
