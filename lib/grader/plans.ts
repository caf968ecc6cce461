// The runs that a submission goes through, in order. Nearly all of them are the same for every seed, so that a mistake always
// costs the same.

import type { Start } from '../cluster/cluster.ts';
import { randomFrom } from '../cluster/random.ts';
import { Run } from '../cluster/run.ts';
import type { Act } from '../cluster/step.ts';
import type { RaftNode } from '../node/contract.ts';
import type { Assignment } from '../scenario/assignment.ts';
import type { Chapter, Scenario } from '../scenario/scenario.ts';
import { allScenarios, record } from '../scenario/scenario.ts';
import { isOnDisk, startingFrom } from '../scenario/start.ts';
import type { Schedule } from '../search/shorten.ts';
import type { ShortRun, Trial } from '../trials/trial.ts';

/** One run, for any node. */
export interface Plan {
  readonly trial: ShortRun;
  readonly seed: number;
  /** What is on the disks at the start. */
  readonly start?: Start;
  /** The goal that is missed if something does not happen in time. */
  readonly goal?: Trial;
  /** Whether the seed of the grading chose it. Such a run only keeps a node from learning the others by heart. */
  readonly isDrawn?: true;
}

const seedsOf = ({ runs }: ShortRun) => Array.from({ length: runs }, (_, seed) => seed);

export function plansOf(assignment: Assignment, seed: number): Plan[] {
  const { goals, shortRuns } = assignment.rubric;
  const random = randomFrom(seed);
  return [
    ...goals.flatMap((goal) => seedsOf(goal).map((seed) => ({ trial: goal, seed, goal }))),
    ...recordedPlans(assignment),
    ...(assignment.schedules ?? []).map((schedule) => replaying('found-by-search', schedule)),
    ...shortRuns.flatMap((trial) => seedsOf(trial).map((seed) => ({ trial, seed }))),
    ...shortRuns.map((trial): Plan => ({
      trial,
      seed: random.between(1000, 1_000_000),
      isDrawn: true,
    })),
  ];
}

const recorded = new WeakMap<Assignment, readonly Plan[]>();

/** The schedules of the recorded runs, as far as they begin with fresh nodes, or with nodes that restart. */
function recordedPlans(assignment: Assignment): readonly Plan[] {
  const { scenariosFrom = [assignment], rubric } = assignment;
  const isUsable = ({ variant, start, outcome }: Scenario) =>
    variant === undefined &&
    !outcome.violates &&
    (!start || (rubric.abilities.restarts === true && isOnDisk(start)));
  const plans =
    recorded.get(assignment) ??
    scenariosFrom.flatMap((chapter) =>
      allScenarios(chapter)
        .filter(isUsable)
        .map((scenario) => planOf(chapter, scenario)),
    );
  recorded.set(assignment, plans);
  return plans;
}

function planOf(chapter: Chapter, scenario: Scenario): Plan {
  const { name, nodes, start } = scenario;
  const acts = [
    ...(start ? afterRestart(chapter.node, scenario) : []),
    ...record(chapter, scenario).run.acts,
  ];
  return replaying(name, { nodes, acts, ...(start && { start }) });
}

function replaying(name: string, { nodes, start, acts }: Schedule): Plan {
  const play = (run: Run) => {
    for (const act of acts) if (!run.violation) run.attempt(act);
  };
  return { trial: { name, runs: 1, nodes: () => nodes, play }, seed: 0, ...(start && { start }) };
}

/** What makes nodes stop waiting for the leader that they had before they restarted. */
function afterRestart(node: RaftNode, { nodes, start }: Scenario): readonly Act[] {
  const run = new Run(startingFrom(start, node), { nodes });
  for (const id of nodes) run.timeout(id);
  run.dropAll();
  return run.acts;
}
