// A small chapter, verdicts, and test results as plain data, for tests of scoring and reporting
// that play no runs. A goal is something that a cluster must do in time. A check is a graded
// property, and its stake says how serious a violation is. A verdict lists the failures found.

import { everyStep } from '../../../lib/checks/property.ts';
import type { TestResult } from '../../../lib/grader/report/report.ts';

/** The chapter's three goals. The points for safety depend on the first. */
export const [idea, second, third] = ['idea', 'second', 'third'].map((name) => ({
  name,
  title: `The ${name} goal`,
}));

/**
 * A check for each stake, which is named after it. A node whose ID is that name, too, breaks the
 * check in its first step.
 */
const checks = ['guarantee', 'unsafe', 'departure', 'difference'].map((stake) => ({
  stake,
  harm: `The harm of ${stake}.`,
  property: everyStep({
    name: stake,
    paper: '§5',
    says: 'It must rest.',
    breaks: ({ node, event }) =>
      event && node === stake ? ['it must rest', 'it acts'] : undefined,
  }),
}));

/** It has the name of a real chapter, but only the goals and checks above. */
export const assignment = {
  name: '03-voting',
  title: 'Voting',
  node: { rules: [], init: (id, peers) => ({ id, peers, role: 'follower' }) },
  rubric: {
    goals: [idea, second, third],
    idea: [idea],
    checks,
    runs: [],
    abilities: {},
    messages: {},
  },
};

/** Every failure below happens in this run. */
const oneStepRun = {
  plan: { script: { name: 'a run' } },
  nodes: ['A'],
  acts: [{ type: 'timeout', node: 'A', timer: 'election' }],
};
const fact = { step: 1, says: 'A acts' };
const violation = { paper: '§5', earlier: fact, later: fact };

/** Failures in which the check of that name is broken. None is needed for 'guarantee'. */
export const [, unsafe, departure, difference] = checks.map((check) => ({
  ...oneStepRun,
  kind: 'check',
  check,
  harm: check.harm,
  violation: { ...violation, property: check.stake },
}));

/** A failure in which the node throws. */
export const throwFailure = { ...oneStepRun, kind: 'throw', harm: 'It throws.', violation };

const failureToReach = (goal) => ({
  ...oneStepRun,
  kind: 'miss',
  harm: `No ${goal.name}.`,
  problem: 'late',
});

/** The part of a verdict that says that these goals are missed. */
export const missedGoals = (...goals) => ({
  missed: new Map(goals.map((goal) => [goal, failureToReach(goal)])),
});

/** A verdict without failures, apart from those in `found`, such as `{ unsafe }`. */
export const verdictWith = (found = {}) => ({
  missed: new Map(),
  departures: [],
  differences: [],
  covered: new Map(),
  milliseconds: new Map(),
  ...found,
});

/** The result of a test that passes, unless `more` says otherwise. An ID is `<chapter>/<test>`. */
export const resultOf = (id: string, more: Partial<TestResult> = {}): TestResult => ({
  id,
  name: id,
  chapter: id.split('/')[0],
  status: 'passed',
  points: 0,
  maxPoints: 1,
  verdict: `About ${id}`,
  details: '',
  milliseconds: 0,
  ...more,
});
