// The runs that a submission goes through, in order. Nearly all of them are the same for every seed, so that a mistake always
// costs the same.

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

/** run-policies.ts says what counts in each kind of run. */
export type RunKind =
  /** One of the small cases of committing, voting, and repair. */
  | 'small'
  /** A run for a goal, or another that is the same for everybody. */
  | 'fixed'
  /** A run that a later feature adds, often to a goal. These are many and short, so they would crowd others out of a smoke test. */
  | 'further'
  /** Chosen by the seed of the grading. It only keeps a node from learning the others by heart. */
  | 'drawn'
  /** A stress run, with more load than a node is required to handle. */
  | 'heavy';

/** The script and the seed of one run, which can be played with any node. */
export interface Plan {
  readonly kind: RunKind;
  readonly script: ShortRun;
  readonly seed: number;
  /** What the script may ask of the nodes, if less than the rubric says. */
  readonly abilities?: Abilities;
  /** What is on the disks at the start. */
  readonly start?: Start;
  /** The goal that is missed if something does not happen in time. */
  readonly goal?: Trial;
  /** Its place among all plans of its assignment, if it was picked from them. */
  readonly place?: number;
}

const eachSeed = (kind: RunKind, script: ShortRun, runs = script.runs): Plan[] =>
  Array.from({ length: runs }, (_, seed) => ({ kind, script, seed }));

export function planRuns(assignment: Assignment, seed: number): Plan[] {
  const { rubric, includes = [] } = assignment;
  const plans = ownPlans(assignment, seed);
  for (const included of includes) {
    for (const each of planRuns(included, seed)) {
      const plan = { abilities: included.rubric.abilities, ...each };
      const isKnown = plans.some((other) => isSameRun(plan, other, rubric.abilities));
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

/** Whether two plans give the same run. `usual` are the abilities of a plan that names none. */
function isSameRun(one: Plan, other: Plan, usual: Abilities): boolean {
  const { script, seed, goal } = one;
  if (script !== other.script || seed !== other.seed || goal !== other.goal) return false;
  if (script.ignoresAbilities) return true;
  // `repairs` only affects what a goal demands, so it can't distinguish runs without a goal.
  const relevant = ({ abilities = usual }: Plan) => ({
    ...abilities,
    ...(!goal && { repairs: true }),
  });
  return sameContent(relevant(one), relevant(other));
}

function ownPlans(assignment: Assignment, seed: number): Plan[] {
  const { smallCases, goals, furtherRuns, shortRuns, heavyRuns } = assignment.rubric;
  // All trials share one drawn seed, so that adding a trial doesn't change the runs of the others.
  const drawn = randomFrom(seed).between(1000, 1_000_000);
  const runsOf = ({ runs, runsBesideHeavy = runs }: ShortRun) =>
    heavyRuns.length > 0 ? runsBesideHeavy : runs;
  return [
    // Small cases come first, because the first failure is the one that gets diagnosed.
    ...smallCases.flatMap((script) => eachSeed('small', script)),
    ...goals.flatMap((goal) => eachSeed('fixed', goal).map((plan) => ({ ...plan, goal }))),
    ...recordedPlans(assignment),
    ...(assignment.schedules ?? []).map((schedule) => planReplay('found-by-search', schedule)),
    ...shortRuns.flatMap((script) => eachSeed('fixed', script, runsOf(script))),
    ...shortRuns
      .filter(({ isVaried }) => isVaried)
      .map((script): Plan => ({ kind: 'drawn', script, seed: drawn })),
    ...furtherRuns.flatMap(({ goal, script }) =>
      eachSeed('further', script).map((plan) => ({ ...plan, ...(goal && { goal }) })),
    ),
    ...heavyRuns.flatMap((script) => eachSeed('heavy', script)),
  ];
}

/** Recording takes time, and a run that two assignments share has to be the same trial in both. */
const recorded = new WeakMap<Chapter, Map<Scenario, Plan>>();

/** The schedules of the recorded runs, as far as they begin with fresh nodes, or with nodes that restart. */
function recordedPlans(assignment: Assignment): readonly Plan[] {
  const { scenariosFrom = [assignment], rubric } = assignment;
  const isUsable = ({ variant, start, outcome }: Scenario) =>
    variant === undefined &&
    !outcome.violates &&
    (!start || (rubric.abilities.restarts === true && isStartPersistent(start)));
  return scenariosFrom.flatMap((chapter) => {
    const plans = recorded.get(chapter) ?? new Map<Scenario, Plan>();
    recorded.set(chapter, plans);
    return listAllScenarios(chapter)
      .filter(isUsable)
      .map((scenario) => {
        const plan = plans.get(scenario) ?? planOf(chapter, scenario);
        plans.set(scenario, plan);
        return plan;
      });
  });
}

function planOf(chapter: Chapter, scenario: Scenario): Plan {
  const { name, nodes, start } = scenario;
  const acts = [
    ...(start ? afterRestart(chapter.node, scenario) : []),
    ...recordScenario(chapter, scenario).run.acts,
  ];
  return planReplay(name, { nodes, acts, ...(start && { start }) });
}

export function planReplay(name: string, { nodes, start, acts }: Schedule): Plan {
  const play = (run: Run) => {
    for (const act of acts) if (!run.violation) run.attempt(act);
  };
  const script = { name, runs: 1, ignoresAbilities: true, nodes: () => nodes, play };
  return { kind: 'fixed', script, seed: 0, ...(start && { start }) };
}

/** The acts that time out every node, so that none still waits for its leader from before the restart. */
function afterRestart(node: RaftNode, { nodes, start }: Scenario): readonly Act[] {
  const run = new Run(withStartOnDisk(start, node), { nodes });
  for (const id of nodes) run.timeout(id);
  run.dropAll();
  return run.acts;
}
