// Lists the simulated runs that a submission goes through, in order. Each run is described by a
// plan, which is a script and a seed. The scripts come from the assignment's rubric and from the
// scenarios of its lessons. Nearly all plans are the same for every seed of the grading, so that a
// mistake always costs the same points.

import type { Start } from '../../cluster/cluster.ts';
import { randomFrom } from '../../cluster/random.ts';
import { Run } from '../../cluster/run.ts';
import type { Act } from '../../cluster/step.ts';
import { sameContent } from '../../node/canonical.ts';
import type { RaftNode } from '../../node/contract.ts';
import type { Assignment } from '../../chapter/assignment.ts';
import type { Chapter, Scenario } from '../../chapter/scenario.ts';
import { listAllScenarios, recordScenario } from '../../chapter/scenario.ts';
import { isStartPersistent, withStartOnDisk } from '../../chapter/start.ts';
import type { Schedule } from '../../search/shorten.ts';
import type { Abilities, ShortRun, Trial } from '../../trials/trial.ts';

/**
 * run-policies.ts says what counts in each kind of run. A goal is something that the cluster must
 * get done in time, such as electing a leader.
 */
export type RunKind =
  /** One of the small cases of committing, voting, and repair, which are all enumerated. */
  | 'small'
  /** A run for a goal, or any other run that is the same for everybody. */
  | 'fixed'
  /**
   * A run that a later feature adds, often to a goal. These runs are many and short, so as `fixed`
   * runs they would crowd the others out of a smoke test.
   */
  | 'further'
  /** A run that depends on the grading's seed, to keep a node from memorizing the others. */
  | 'drawn'
  /** A stress run, with more load than a node is required to handle. */
  | 'heavy';

/** The script and the seed of one run, which can be played with any node. */
export interface Plan {
  readonly kind: RunKind;
  readonly script: ShortRun;
  readonly seed: number;
  /** What the script may ask of the nodes, such as to restart. The default is the rubric's. */
  readonly abilities?: Abilities;
  /** What is on the disks at the start. */
  readonly start?: Start;
  /** The goal that is missed if something does not happen in time. */
  readonly goal?: Trial;
  /** The plan's position in the result of `planRuns`, if only some plans were picked. */
  readonly place?: number;
}

const planEachSeed = (kind: RunKind, script: ShortRun, runs = script.runs): Plan[] =>
  Array.from({ length: runs }, (_, seed) => ({ kind, script, seed }));

/** Lists the plans of an assignment and of the assignments that it includes, without repeats. */
export function planRuns(assignment: Assignment, seed: number): Plan[] {
  const plans = planDirectRuns(assignment, seed);
  for (const included of assignment.includes ?? []) {
    for (const includedPlan of planRuns(included, seed)) {
      // A plan that has no abilities of its own keeps those of the assignment that it comes from.
      const plan = { abilities: included.rubric.abilities, ...includedPlan };
      const isKnown = plans.some((other) => isSameRun(plan, other, assignment.rubric.abilities));
      if (!isKnown) plans.push(plan);
    }
  }

  // A node may use up its limits in the heavy runs, so nothing else can come after them.
  return [
    ...plans.filter(({ kind }) => kind !== 'further' && kind !== 'heavy'),
    ...plans.filter(({ kind }) => kind === 'further'),
    ...plans.filter(({ kind }) => kind === 'heavy'),
  ];
}

function isSameRun(first: Plan, second: Plan, defaultAbilities: Abilities): boolean {
  const { script, seed, goal } = first;
  if (script !== second.script || seed !== second.seed || goal !== second.goal) return false;
  if (script.ignoresAbilities) return true;

  // The ability `repairs` (nodes catch up after any fault) affects only what a goal demands.
  // Without a goal, it gets the same value on both sides, so that the comparison ignores it.
  const relevantAbilitiesOf = (plan: Plan) => {
    const abilities = plan.abilities ?? defaultAbilities;
    return goal ? abilities : { ...abilities, repairs: true };
  };
  return sameContent(relevantAbilitiesOf(first), relevantAbilitiesOf(second));
}

/** Lists an assignment's plans, without those of the assignments that it includes. */
function planDirectRuns(assignment: Assignment, seed: number): Plan[] {
  const { smallCases, goals, furtherRuns, shortRuns, heavyRuns } = assignment.rubric;
  // All scripts share one drawn seed, so that adding a script doesn't change the runs of the
  // others.
  const drawnSeed = randomFrom(seed).between(1000, 1_000_000);
  // Heavy runs find many of the same mistakes, so beside them, a script may ask for fewer runs.
  const runCountOf = ({ runs, runsBesideHeavy }: ShortRun) =>
    heavyRuns.length > 0 ? (runsBesideHeavy ?? runs) : runs;

  return [
    // Small cases come first, because the first failure is the one that gets diagnosed.
    ...smallCases.flatMap((script) => planEachSeed('small', script)),
    ...goals.flatMap((goal) => planEachSeed('fixed', goal).map((plan) => ({ ...plan, goal }))),
    ...planScenarios(assignment),
    ...(assignment.schedules ?? []).map((schedule) => planReplay('found-by-search', schedule)),
    ...shortRuns.flatMap((script) => planEachSeed('fixed', script, runCountOf(script))),
    ...shortRuns
      .filter(({ isVaried }) => isVaried)
      .map((script): Plan => ({ kind: 'drawn', script, seed: drawnSeed })),
    ...furtherRuns.flatMap(({ goal, script }) =>
      planEachSeed('further', script).map((plan) => ({ ...plan, ...(goal && { goal }) })),
    ),
    ...heavyRuns.flatMap((script) => planEachSeed('heavy', script)),
  ];
}

/**
 * Recording a scenario takes time. Besides, scripts are compared by identity, so two assignments
 * that share a scenario must get the same script.
 */
const scenarioPlanCache = new WeakMap<Chapter, Map<Scenario, Plan>>();

/** Lists plans that replay the acts (such as deliveries and timeouts) of the lessons' scenarios. */
function planScenarios(assignment: Assignment): readonly Plan[] {
  const isUsable = ({ variant, start, outcome }: Scenario) => {
    // Leave out the scenarios that show a variant of the protocol, or that end in a violation.
    if (variant !== undefined || outcome.violates) return false;
    if (!start) return true;
    // A student's node can be put into a given state only by restarting it from a disk.
    return assignment.rubric.abilities.restarts === true && isStartPersistent(start);
  };

  const plans: Plan[] = [];
  for (const chapter of assignment.scenariosFrom ?? [assignment]) {
    const cache = scenarioPlanCache.get(chapter) ?? new Map<Scenario, Plan>();
    scenarioPlanCache.set(chapter, cache);
    for (const scenario of listAllScenarios(chapter).filter(isUsable)) {
      const plan = cache.get(scenario) ?? planScenario(chapter, scenario);
      cache.set(scenario, plan);
      plans.push(plan);
    }
  }
  return plans;
}

function planScenario(chapter: Chapter, scenario: Scenario): Plan {
  const { name, nodes, start } = scenario;
  // A scenario with a `start` begins in a given state, into which the nodes restart from disk.
  const preparation = start ? timeOutAllNodes(chapter.node, scenario) : [];
  const acts = [...preparation, ...recordScenario(chapter, scenario).run.acts];
  return planReplay(name, { nodes, acts, ...(start && { start }) });
}

/** Makes a plan that repeats fixed acts, as far as they are possible, until the first violation. */
export function planReplay(name: string, { nodes, start, acts }: Schedule): Plan {
  const play = (run: Run) => {
    for (const act of acts) if (!run.violation) run.attempt(act);
  };
  const script = { name, runs: 1, ignoresAbilities: true, nodes: () => nodes, play };
  return { kind: 'fixed', script, seed: 0, ...(start && { start }) };
}

/**
 * Returns acts that time out every node and drop the resulting messages, so that no node still
 * waits for its leader from before the restart.
 */
function timeOutAllNodes(node: RaftNode, { nodes, start }: Scenario): readonly Act[] {
  const run = new Run(withStartOnDisk(start, node), { nodes });
  for (const id of nodes) run.timeout(id);
  run.dropAll();
  return run.acts;
}
