// `watch` opens a lost attack in the stepper, our viewer for runs, where the student can continue
// it with a move such as crashing a node. An attack's "lineup" says how much of the student's code
// it uses, and on which nodes.

import test from 'tape';
import { withAttackLineup } from '../../../../apps/cli/watch/stepper.ts';
import { gradedChapters } from '../../../../chapters/chapters.ts';
import { judgeAttack, playOnToHarm } from '../../../../lib/grader/judge/attacks.ts';
import { renderAttacks } from '../../../../lib/grader/render/attacks.ts';
import { hideExerciseSpoilers } from '../../../../lib/stepper/exercise.ts';
import { buildLoadedRun } from '../../../../lib/stepper/loaded-run.ts';
import { makeRunInteractive } from '../../../../lib/stepper/interactive-run.ts';
import { parseTrace } from '../../../../lib/trace/format.ts';
import { computeStatesByStep } from '../../../../lib/trace/trace.ts';
import { loadExercise } from '../../../bugs/edited.ts';
import { studentOf } from '../../../chapters/attacks/student-of.ts';
import { writeExercise } from '../../../chapters/attacks/student.ts';
import { sampleUnlessNightly } from '../../../tiers.ts';

const asJson = (value) => JSON.parse(JSON.stringify(value));

/** Loads the exercise of a made-up student who has learned only from the earlier attacks. */
function loadNodeBeforeAttack(chapter, student, attackIndex: number) {
  const earlierAttacks = chapter.attacks.slice(0, attackIndex).map(({ name }) => name);
  const code = student((attackName) => earlierAttacks.includes(attackName));
  return loadExercise(chapter, writeExercise(chapter, code));
}

/** Records a lost attack, and loads it for the stepper as `watch` does. */
function openLostAttack({ chapter, attack, loss, node, byRule }) {
  const outcome = playOnToHarm({ attack, status: 'lost', loss });
  const [{ run }] = renderAttacks(chapter, [outcome], node);
  const trace = parseTrace(run.trace, attack.name);

  const studentView = { hidden: [], student: { node, byRule } };
  const view = withAttackLineup(studentView, chapter, attack.name, run.lineup);
  const loaded = hideExerciseSpoilers(buildLoadedRun(chapter, trace), view);
  return { loaded, trace, blamedStep: run.step, lineup: run.lineup };
}

for (const chapter of sampleUnlessNightly(gradedChapters.slice(0, 7), 3)) {
  test(`each lost attack of ${chapter.name} marks its faulty step, and can be continued`, async (t) => {
    const student = await studentOf(chapter);

    for (const [attackIndex, attack] of chapter.attacks.entries()) {
      const node = await loadNodeBeforeAttack(chapter, student, attackIndex);
      const byRule = node.byRule();
      const outcome = judgeAttack(chapter, attack, node, byRule);
      // `loss` is that of the student's rule among our rules, and `wholeLoss` is that of the
      // student's whole node. `watch` may show either.
      const losses = [outcome.loss, outcome.wholeLoss].filter(
        (loss) => loss && loss.kind !== 'error',
      );

      for (const loss of losses) {
        const opened = openLostAttack({ chapter, attack, loss, node, byRule });
        const { loaded, trace, blamedStep } = opened;
        const label = `${attack.name}, ${opened.lineup}`;

        // The key N jumps to the stops that have a turning point.
        const isMarked = loaded.stops.some(({ step, point }) => point && step === blamedStep);
        t.ok(isMarked, `${label}: the blamed step is a turning point`);

        // To allow a move, the stepper plays the run again, which must lead to the recorded states.
        const lastTurn = makeRunInteractive(loaded).turnAt(trace.steps.length);
        t.deepEqual(
          asJson(lastTurn.world.states),
          asJson(computeStatesByStep(trace).at(-1)),
          `${label}: a move starts from the recorded states`,
        );

        const runningNode = trace.header.nodes.find((id) => !lastTurn.world.down.has(id));
        const { continuation } = lastTurn.make(`crash ${runningNode}`);
        const { thrown } = continuation.play(10);
        t.equal(thrown, undefined, `${label}: the run goes on after the move`);
      }
    }
  });
}
