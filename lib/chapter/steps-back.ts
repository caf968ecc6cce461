// A turning point is a step with a caption, and stands on the step that this caption tells: its
// picture shows the cluster right then, and the rules panel explains that step. A script usually
// names the point right after the step. This file is for a step in the middle of a call such as
// `run.settle()`, where the script gets no turn.

import type { Run } from '../cluster/run.ts';
import type { TurningPoint } from '../trace/trace.ts';

/** Has the two methods of `run` that name a turning point, for the step `count` steps ago. */
export function stepsBack(run: Run, count: number): Pick<Run, 'turningPoint' | 'mainPoint'> {
  const add = (point: Omit<TurningPoint, 'step'>) => {
    // Under other rules, the same script may take fewer steps. Its points must stay in order.
    const previousStep = run.turningPoints.at(-1)?.step ?? 0;
    const step = Math.min(run.steps, Math.max(run.steps - count, previousStep + 1));
    run.turningPoints.push({ step, ...point });
  };

  // Without `stepsAgo: 0`, a diagram could put the title on a still earlier step.
  return {
    turningPoint: (title, says, subject) => add({ title, says, stepsAgo: 0, ...subject }),
    mainPoint: (title, says, subject) => add({ title, says, stepsAgo: 0, ...subject, main: true }),
  };
}
