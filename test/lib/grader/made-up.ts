// A small chapter, verdicts, and results as plain data, for tests of what follows from a grading without playing its runs.

import { everyStep } from '../../../lib/checks/property.ts';
import type { TestResult } from '../../../lib/grader/report/report.ts';

export const [idea, second, third] = ['idea', 'second', 'third'].map((name) => ({
  name,
  title: `The ${name} goal`,
}));

/** For each stake, a check of that name. A node that has that name, too, breaks it in its first step. */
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

export const assignment = {
  name: '03-voting',
  title: 'Voting',
  node: { rules: [], init: (id, peers) => ({ id, peers, role: 'follower' }) },
  rubric: {
    goals: [idea, second, third],
    idea: [idea],
    checks,
    furtherRuns: [],
    smallCases: [],
    abilities: {},
    messages: {},
  },
};

const fact = { step: 1, says: 'A acts' };
const run = {
  plan: { script: { name: 'a run' } },
  nodes: ['A'],
  acts: [{ type: 'timeout', node: 'A', timer: 'election' }],
};
const violation = { paper: '§5', earlier: fact, later: fact };

export const [, unsafe, departure, difference] = checks.map((check) => ({
  ...run,
  kind: 'check',
  check,
  harm: check.harm,
  violation: { ...violation, property: check.stake },
}));

export const throwFailure = { ...run, kind: 'throw', harm: 'It throws.', violation };

const missOf = (goal) => ({
  ...run,
  kind: 'miss',
  harm: `No ${goal.name}.`,
  problem: 'late',
});

/** The part of a verdict that says that these goals are missed. */
export const missedGoals = (...goals) => ({
  missed: new Map(goals.map((goal) => [goal, missOf(goal)])),
});

export const verdictWith = (found = {}) => ({
  missed: new Map(),
  departures: [],
  differences: [],
  covered: new Map(),
  milliseconds: new Map(),
  ...found,
});

/** A test that passes, unless `more` says otherwise. */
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
