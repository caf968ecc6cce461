// Judges each run also for the later stages of a grading that have the same run, so that they need not play it again. The milestones
// of the capstone share many runs, and a smoke test shares all of its runs with the full grading.

import type { Assignment } from '../../chapter/assignment.ts';
import type { Rubric } from '../../chapter/rubric.ts';
import type { Property } from '../../checks/property.ts';
import type { NodeState, RaftNode, StepResult } from '../../node/contract.ts';
import type { Abilities } from '../../trials/trial.ts';
import { ValidatingNode } from '../contract/contract.ts';
import type { Plan } from './plans.ts';
import { planRuns } from './plans.ts';
import type { PlayPlanOptions, RunOutcome } from './play.ts';
import { selectChecksForPlan, hasEndedCleanly, playPlan } from './play.ts';

/** The runs of an assignment that a program has passed. A run that fails is played again, because its verdict needs the details. */
export interface PassedRuns {
  readonly assignment: string;
  /** Their places among the assignment's plans. */
  readonly places: readonly number[];
  /** At most this much of the node's limits went into them, from 0 to 1. */
  readonly shareUsed: number;
}

interface Stage {
  readonly assignment: Assignment;
  readonly plans: readonly Plan[];
  readonly contract: ContractObserver;
  readonly places: number[];
}

export class Lookahead {
  private readonly stages: readonly Stage[];

  constructor(later: readonly Assignment[], seed: number) {
    this.stages = later.map((assignment) => ({
      assignment,
      plans: planRuns(assignment, seed),
      contract: new ContractObserver(assignment),
      places: [],
    }));
  }

  listPassedRuns(shareUsed: number): PassedRuns[] {
    return this.stages.map(({ assignment, places }) => ({
      assignment: assignment.name,
      places,
      shareUsed,
    }));
  }

  /** Has the same outcome as `play`. */
  play(plan: Plan, node: ValidatingNode, rubric: Rubric, options: PlayPlanOptions): RunOutcome {
    const twins = this.stages.flatMap((stage) => twinOf(plan, stage) ?? []);
    if (twins.length === 0) return playPlan(plan, node, rubric, options);
    const { abilities = rubric.abilities } = plan;
    const asked = new Set<keyof Abilities>();
    const played = playPlan(
      { ...plan, abilities: noteReads(abilities, asked) },
      twins.reduce<RaftNode>((inner, { stage }) => stage.contract.observe(inner), node),
      rubric,
      { ...options, alsoWatched: twins.flatMap(({ properties }) => properties) },
    );
    if (!hasEndedCleanly(plan, played) || !node.isFaultless) return played;
    for (const { stage, place, properties, abilities: theirs } of twins) {
      // For example, a script that never asks whether nodes restart plays the same run with and without a disk.
      const isSameRun = [...asked].every((ability) => abilities[ability] === theirs[ability]);
      if (isSameRun && stage.contract.isKept && properties.every((each) => played.held.has(each))) {
        stage.places.push(place);
      }
    }
    return played;
  }
}

/** The plan of a later stage that differs from this one at most in its abilities, and what that stage would check in it. */
function twinOf({ kind, script, seed, goal }: Plan, stage: Stage) {
  const place = stage.plans.findIndex(
    (each) =>
      each.script === script && each.seed === seed && each.kind === kind && each.goal === goal,
  );
  const twin = stage.plans[place];
  if (!twin || !stage.contract.isKept) return undefined;
  const { abilities, checks } = stage.assignment.rubric;
  const properties: Property[] = selectChecksForPlan(twin, checks).map(({ property }) => property);
  return { stage, place, properties, abilities: twin.abilities ?? abilities };
}

const noteReads = (abilities: Abilities, asked: Set<keyof Abilities>): Abilities =>
  new Proxy(abilities, {
    get(_, ability: keyof Abilities) {
      asked.add(ability);
      return abilities[ability];
    },
  });

/** Holds a node's answers against a later stage's contract, which may ask for more fields. A breach does not disturb the run. */
class ContractObserver {
  private readonly validator: ValidatingNode;
  private answer!: StepResult<NodeState>;
  private hasThrown = false;

  constructor(assignment: Assignment) {
    const echo = { init: () => this.answer.state, step: () => this.answer };
    this.validator = new ValidatingNode(echo, assignment);
  }

  get isKept(): boolean {
    return !this.hasThrown && this.validator.isFaultless;
  }

  observe(node: RaftNode): RaftNode {
    const { validator } = this;
    return {
      init: (...given) =>
        this.see({ state: node.init(...given), effects: [] }, () => validator.init(...given)).state,
      step: (state, event) => this.see(node.step(state, event), () => validator.step(state, event)),
    };
  }

  private see(answer: StepResult<NodeState>, validate: () => unknown): StepResult<NodeState> {
    this.answer = answer;
    try {
      if (!this.hasThrown) validate();
    } catch {
      this.hasThrown = true;
    }
    return answer;
  }
}
