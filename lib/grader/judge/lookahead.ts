// Saves time when a grading has several stages that share runs: the capstone's milestones, or a
// smoke test and the full grading. While a run is played for one stage, it is also checked against
// the properties and the contract of each later stage that has a "twin" of that run. The later
// stage may then skip the twin (precheck.ts). A plan is the script and the seed of a run, and the
// contract says what a node's states and effects must look like.

import type { Assignment } from '../../chapter/assignment.ts';
import type { Rubric } from '../../chapter/rubric.ts';
import type { Property } from '../../checks/property.ts';
import type { RaftNode } from '../../node/contract.ts';
import type { Abilities } from '../../trials/trial.ts';
import { ValidatingNode } from '../contract/contract.ts';
import type { Plan } from './plan.ts';
import { planRuns } from './plans.ts';
import type { PlayPlanOptions, RunOutcome } from './play.ts';
import { selectChecksForPlan, hasEndedCleanly, playPlan } from './play.ts';

/**
 * The runs of an assignment that a program has passed. A run that fails is played again, because
 * its verdict needs the details.
 */
export interface PassedRuns {
  readonly assignment: string;
  /** The positions of the passed runs in the result of `planRuns`. */
  readonly places: readonly number[];
  /** An upper bound on the share of the node's limits that these runs used, from 0 to 1. */
  readonly shareUsed: number;
}

interface Stage {
  readonly assignment: Assignment;
  readonly plans: readonly Plan[];
  readonly contract: ContractObserver;
  readonly passedPositions: number[];
}

/** A later stage's plan that differs from the current plan at most in its abilities. */
interface Twin {
  readonly stage: Stage;
  readonly position: number;
  /** The properties that the later stage would check in this run. */
  readonly properties: readonly Property[];
  /** What the script may ask of the nodes in the later stage, such as to restart. */
  readonly abilities: Abilities;
}

export class Lookahead {
  private readonly stages: readonly Stage[];

  constructor(laterStages: readonly Assignment[], seed: number) {
    this.stages = laterStages.map((assignment) => ({
      assignment,
      plans: planRuns(assignment, seed),
      contract: new ContractObserver(assignment),
      passedPositions: [],
    }));
  }

  listPassedRuns(shareUsed: number): PassedRuns[] {
    return this.stages.map(({ assignment, passedPositions }) => ({
      assignment: assignment.name,
      places: passedPositions,
      shareUsed,
    }));
  }

  /** Returns the same outcome as `playPlan`, and notes which twins of the run have passed, too. */
  play(plan: Plan, node: ValidatingNode, rubric: Rubric, options: PlayPlanOptions): RunOutcome {
    const twins = this.stages
      .map((stage) => findTwin(plan, stage))
      .filter((twin) => twin !== undefined);
    if (twins.length === 0) return playPlan(plan, node, rubric, options);

    // Each twin's stage adds one wrapper, which sees the node's answers and passes them on.
    let observedNode: RaftNode = node;
    for (const { stage } of twins) observedNode = stage.contract.observe(observedNode);

    // Only the abilities that the script reads can change the run, so those are recorded. A script
    // that never asks whether nodes restart, for example, plays the same with and without a disk.
    const abilities = plan.abilities ?? rubric.abilities;
    const readAbilities = new Set<keyof Abilities>();
    const outcome = playPlan(
      { ...plan, abilities: trackReads(abilities, readAbilities) },
      observedNode,
      rubric,
      { ...options, alsoWatched: twins.flatMap(({ properties }) => properties) },
    );
    if (!hasEndedCleanly(plan, outcome) || !node.isFaultless) return outcome;

    for (const twin of twins) {
      // The twin has passed only if it would have been the same run.
      const isSameRun = [...readAbilities].every(
        (name) => abilities[name] === twin.abilities[name],
      );
      if (!isSameRun || !twin.stage.contract.isKept) continue;

      const keepsProperties = twin.properties.every((property) => outcome.held.has(property));
      if (keepsProperties) twin.stage.passedPositions.push(twin.position);
    }
    return outcome;
  }
}

/** Returns undefined if the stage has no twin, or the node has broken the stage's contract. */
function findTwin({ kind, script, seed, goal }: Plan, stage: Stage): Twin | undefined {
  const position = stage.plans.findIndex(
    (each) =>
      each.script === script && each.seed === seed && each.kind === kind && each.goal === goal,
  );
  const twinPlan = stage.plans[position];
  if (!twinPlan || !stage.contract.isKept) return undefined;

  const { abilities, checks } = stage.assignment.rubric;
  const properties = selectChecksForPlan(twinPlan, checks).map(({ property }) => property);
  return { stage, position, properties, abilities: twinPlan.abilities ?? abilities };
}

/** Wraps `abilities`, so that the name of each ability that is read gets added to `reads`. */
function trackReads(abilities: Abilities, reads: Set<keyof Abilities>): Abilities {
  return new Proxy(abilities, {
    get(_, ability: keyof Abilities) {
      reads.add(ability);
      return abilities[ability];
    },
  });
}

/**
 * Validates a node's answers against a later stage's contract, which may ask for more fields. A
 * breach is only noted, and does not disturb the run.
 */
class ContractObserver {
  private readonly validator: ValidatingNode;
  private hasFoundBreach = false;

  constructor(assignment: Assignment) {
    // The validator is only handed finished answers, so the node that it wraps never runs.
    this.validator = new ValidatingNode(assignment.node, assignment);
  }

  get isKept(): boolean {
    return !this.hasFoundBreach && this.validator.isFaultless;
  }

  /** Returns a node that behaves like `node`, and shows each of its answers to this observer. */
  observe(node: RaftNode): RaftNode {
    return {
      init: (...args) => {
        const state = node.init(...args);
        this.noteBreach(() => this.validator.validateInit(args, state));
        return state;
      },
      step: (state, event) => {
        const answer = node.step(state, event);
        this.noteBreach(() => this.validator.validateStep(state, event, answer));
        return answer;
      },
    };
  }

  /** Runs a validation, which throws at a breach. After a breach, nothing more is validated. */
  private noteBreach(validate: () => void): void {
    if (this.hasFoundBreach) return;
    try {
      validate();
    } catch {
      this.hasFoundBreach = true;
    }
  }
}
