// In the stepper of `watch`, a lost attack stops at its blamed step, and a move continues that very run.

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

const asJson = (value) => JSON.parse(JSON.stringify(value));

for (const chapter of gradedChapters.slice(0, 7))
  test(`each lost attack of ${chapter.name} can be continued from its last step`, async (t) => {
    const student = await studentOf(chapter);
    for (const [place, attack] of chapter.attacks.entries()) {
      const earlierAttacks = chapter.attacks.slice(0, place).map(({ name }) => name);
      const node = await loadExercise(
        chapter,
        writeExercise(
          chapter,
          student((name) => earlierAttacks.includes(name)),
        ),
      );
      const byRule = node.byRule();
      const outcome = judgeAttack(chapter, attack, node, byRule);
      // A safe node is shown the run that it loses as a whole.
      for (const loss of [outcome.loss, outcome.wholeLoss].filter(
        (each) => each && each.kind !== 'error',
      )) {
        const [{ run }] = renderAttacks(
          chapter,
          [playOnToHarm({ attack, status: 'lost', loss })],
          node,
        );
        const trace = parseTrace(run.trace, attack.name);
        const view = withAttackLineup(
          { hidden: [], student: { node, byRule } },
          chapter,
          attack.name,
          run.lineup,
        );
        const loaded = hideExerciseSpoilers(buildLoadedRun(chapter, trace), view);
        const about = `${attack.name}, ${run.lineup}`;
        t.ok(
          loaded.stops.some(({ step, point }) => point && step === run.step),
          `${about}: N stops`,
        );
        const turn = makeRunInteractive(loaded).turnAt(trace.steps.length);
        t.deepEqual(
          asJson(turn.world.states),
          asJson(computeStatesByStep(trace).at(-1)),
          `${about}: the same states`,
        );
        const up = trace.header.nodes.find((id) => !turn.world.down.has(id));
        const { continuation } = turn.make(`crash ${up}`);
        t.equal(continuation.play(10).thrown, undefined, `${about}: it goes on`);
      }
    }
  });
