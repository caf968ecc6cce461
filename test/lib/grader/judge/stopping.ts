// Nodes that break no check because they stop working.

import { computeVerdict } from '../../../../lib/grader/judge/judge.ts';
import { planRuns } from '../../../../lib/grader/judge/plans.ts';
import { graded } from '../../../../tools/zoo.ts';

const nothing = (state) => ({ state, effects: [] });

function fail() {
  throw new Error('oops');
}

/** Before there are terms, a node counts the elections that it has seen in a field of its own. */
const afterFirstElection = ({ node }, instead) => ({
  init: node.init,
  step(state, event) {
    const result = node.step(state, event);
    const { currentTerm } = result.state;
    if (currentTerm !== undefined) return currentTerm > 1 ? instead(state) : result;
    if (state.hasSeenOne && event.type === 'ElectionTimeout') return instead(state);
    return { ...result, state: { ...result.state, hasSeenOne: true } };
  },
});

/** Knows every step of these runs, and otherwise does nothing. */
function byHeart(assignment, plans) {
  const { init, step } = assignment.node;
  const known = new Set();
  const learning = (state, event) => (
    known.add(JSON.stringify([state, event])),
    step(state, event)
  );
  computeVerdict(assignment, { init, step: learning }, 1, { plans });
  return {
    init,
    step: (state, event) =>
      known.has(JSON.stringify([state, event])) ? step(state, event) : nothing(state),
  };
}

/** The ways to stop that get more than a third of the points. */
export function listRewardedStops(assignment) {
  const fixed = planRuns(assignment, 1).filter(({ kind }) => kind !== 'drawn');
  const nodes = {
    throws: afterFirstElection(assignment, fail),
    rests: afterFirstElection(assignment, nothing),
    'knows the runs without a goal': byHeart(
      assignment,
      fixed.filter(({ goal }) => !goal),
    ),
    'knows all runs': byHeart(assignment, fixed),
  };
  return Object.entries(nodes).flatMap(([name, node]) => {
    const { points, maxPoints } = graded({ chapter: assignment.name, node });
    return points > maxPoints / 3 ? `${assignment.name}: ${name}: ${points} of ${maxPoints}` : [];
  });
}
