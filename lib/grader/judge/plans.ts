// Lists the simulated runs that a submission goes through, in order. Each run is described by a
// plan, which is a script and a seed. The scripts come from the assignment's rubric and from the
// scenarios of its lessons. Nearly all plans are the same for every seed of the grading, so that a
// mistake always costs the same points.

import { randomFrom } from '../../cluster/random.ts';
import { Run } from '../../cluster/run.ts';
import type { Act } from '../../cluster/step.ts';
import { sameContent } from '../../node/canonical.ts';
import type { RaftNode } from '../../node/contract.ts';
import type { Assignment } from '../../chapter/assignment.ts';
import type { GradedRun } from '../../chapter/graded-run.ts';
import { findOwnGoal } from '../../chapter/graded-run.ts';
import type { Chapter, Scenario } from '../../chapter/scenario.ts';
import { listAllScenarios, recordScenario } from '../../chapter/scenario.ts';
import { isStartPersistent, withStartOnDisk } from '../../chapter/start.ts';
import type { Schedule } from '../../search/shorten.ts';
import type { Abilities } from '../../trials/trial.ts';
import type { Plan } from './plan.ts';
import { publicNodeOf } from './reference.ts';
import { runPolicies } from './run-policies.ts';
import { planSafetyRuns } from './safety-runs.ts';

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

  // A node may use up its limits in the last runs, so no others can come after them.
  const isLast = ({ kind }: Plan) => runPolicies[kind].isLast;
  return [
    ...plans.filter((plan) => !plan.isExtra && !isLast(plan)),
    ...plans.filter(({ isExtra }) => isExtra),
    ...plans.filter(({ kind }) => kind === 'safety'),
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
  const runs = assignment.rubric.runs.filter(({ kind }) => kind !== 'safety');
  const smallRuns = runs.filter(({ kind }) => kind === 'small');
  const goalRuns = runs.filter(findOwnGoal);
  const otherRuns = runs.filter((run) => !smallRuns.includes(run) && !goalRuns.includes(run));

  // Heavy runs find many of the same mistakes, so beside them, a script may ask for fewer seeds.
  const hasHeavyRuns = runs.some(({ kind }) => kind === 'heavy');
  function planEachSeed(run: GradedRun): Plan[] {
    const { script } = run;
    const seedCount = hasHeavyRuns ? (script.runsBesideHeavy ?? script.runs) : script.runs;
    return Array.from({ length: seedCount }, (_, fixedSeed) => ({ ...run, seed: fixedSeed }));
  }

  // All scripts share one drawn seed, so that adding a script doesn't change the runs of the
  // others.
  const drawnSeed = randomFrom(seed).between(1000, 1_000_000);
  const drawnPlans = runs
    .filter(({ script }) => script.isVaried)
    .map(({ script }): Plan => ({ kind: 'drawn', script, seed: drawnSeed }));

  return [
    // Small cases come first, because the first failure is the one that gets diagnosed.
    ...smallRuns.flatMap(planEachSeed),
    ...goalRuns.flatMap(planEachSeed),
    ...planScenarios(assignment),
    ...(assignment.schedules ?? []).map((schedule) => planReplay('found-by-search', schedule)),
    ...otherRuns.flatMap(planEachSeed),
    ...drawnPlans,
    ...planSafetyRuns(assignment),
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
  const preparation = start ? timeOutAllNodes(publicNodeOf(chapter), scenario) : [];
  // A handout lacks the solution, but has its recorded runs.
  const storedActs = chapter.recorded?.(scenario).steps.map(({ act }) => act);
  const acts = [...preparation, ...(storedActs ?? recordScenario(chapter, scenario).run.acts)];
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
