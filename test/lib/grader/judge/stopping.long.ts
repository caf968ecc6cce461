// A node that stops working breaks no safety check, but must not earn points that way. The nightly
// run checks that for every chapter, every milestone of the capstone, and sets of features. Other
// runs check a sample. The nodes stop after their first election, or as soon as they leave the runs
// that they have memorized.

import test from 'tape';
import { assignmentNamed } from '../../../../chapters/teaching/assignments.ts';
import { milestones } from '../../../../chapters/capstone/teaching/milestones.ts';
import { gradedChapters } from '../../../../chapters/chapters.ts';
import { featureNames } from '../../../../chapters/teaching/feature-names.ts';
import { computeVerdict } from '../../../../lib/grader/judge/judge.ts';
import { planRuns } from '../../../../lib/grader/judge/plans.ts';
import { graded } from '../../../../tools/zoo.ts';
import { inThisPart, isNightly } from '../../../tiers.ts';

const doNothing = (state) => ({ state, effects: [] });

function throwError() {
  throw new Error('oops');
}

/** The assignment's correct node, except that `stop` handles the steps of any later election. */
const stopAfterFirstElection = ({ node }, stop) => ({
  init: node.init,
  step(state, event) {
    const result = node.step(state, event);
    const { currentTerm } = result.state;
    if (currentTerm !== undefined) return currentTerm > 1 ? stop(state) : result;

    // This chapter has no terms yet. So an election timeout counts as part of a later election
    // unless it is the node's very first event.
    if (state.hasSeenOne && event.type === 'ElectionTimeout') return stop(state);
    return { ...result, state: { ...result.state, hasSeenOne: true } };
  },
});

/** Returns a node that takes every step of these runs correctly, and otherwise does nothing. */
function memorizeRuns(assignment, plans) {
  const { init, step } = assignment.node;
  const keyOf = (state, event) => JSON.stringify([state, event]);

  const knownSteps = new Set();
  const recordStep = (state, event) => {
    knownSteps.add(keyOf(state, event));
    return step(state, event);
  };
  computeVerdict(assignment, { init, step: recordStep }, 1, { plans });

  return {
    init,
    step: (state, event) =>
      knownSteps.has(keyOf(state, event)) ? step(state, event) : doNothing(state),
  };
}

/** Grades four nodes that stop, and describes each that gets more than a third of the points. */
function listRewardedStops(assignment) {
  // A student can know every run in advance, except for those that are drawn at random.
  const knownPlans = planRuns(assignment, 1).filter(({ kind }) => kind !== 'drawn');
  const plansWithoutGoal = knownPlans.filter(({ goal }) => !goal);
  const nodes = {
    throws: stopAfterFirstElection(assignment, throwError),
    rests: stopAfterFirstElection(assignment, doNothing),
    'knows the runs without a goal': memorizeRuns(assignment, plansWithoutGoal),
    'knows all runs': memorizeRuns(assignment, knownPlans),
  };

  return Object.entries(nodes).flatMap(([name, node]) => {
    const { points, maxPoints } = graded({ chapter: assignment.name, node });
    return points > maxPoints / 3 ? `${assignment.name}: ${name}: ${points} of ${maxPoints}` : [];
  });
}

const allAssignments = [
  ...gradedChapters.map(({ name }) => name),
  ...milestones.map(({ name }) => name),
  ...featureNames,
  featureNames.join('+'),
];
const sample = ['01-roles', '03-voting', '06-partitions', '12-paxos', 'capstone-elect'];

test('a node that stops after one election, or memorizes runs, gets at most a third of the points', (t) => {
  // The nightly run divides this file's cases among several processes.
  const names = isNightly ? inThisPart(allAssignments) : sample;

  for (const name of names) {
    t.deepEqual(listRewardedStops(assignmentNamed(name)), [], name);
  }
  t.end();
});
