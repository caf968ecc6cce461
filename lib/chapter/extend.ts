// Builds an own chapter (own-chapter.ts) from its base, and from the definition in its chapter.ts,
// which lists only what is different.

import type { Check } from '../checks/stakes.ts';
import type { NodeState } from '../node/contract.ts';
import type { RuleNode } from '../rules/node.ts';
import type { RuleInfo } from '../rules/rule.ts';
import type { WaitingRun } from '../trials/drivers/waiting-run.ts';
import { toWaitingRun } from '../trials/drivers/waiting-run.ts';
import type { Trial } from '../trials/trial.ts';
import type { Assignment } from './assignment.ts';
import type { Attack } from './attack.ts';
import type { GradedRun } from './graded-run.ts';
import { findOwnGoal, goalRun, safetyRun } from './graded-run.ts';
import type { Rubric } from './rubric.ts';
import { rubricOf } from './rubric.ts';
import type { Chapter, HintsByRule, Scenario } from './scenario.ts';
import type { ExerciseTask } from './task.ts';

/** A scripted run that shows the idea of your chapter. */
export interface OwnScenario<State extends NodeState = NodeState> extends Omit<
  Scenario,
  'script' | 'variant' | 'repeats' | 'closesChapter' | 'challenge'
> {
  /** Plays the run, act by act. */
  script(run: WaitingRun<State>): void;
}

/** Something that a cluster must get done, in each of several seeded runs. */
export interface OwnGoal<State extends NodeState = NodeState> extends Omit<Trial, 'play'> {
  /** Drives one run, and calls `missGoal` if something does not happen in time. */
  play(run: WaitingRun<State>, seed: number): void;
}

interface OwnAttack<State extends NodeState> extends Omit<Attack, 'play'> {
  /** The script. It returns if the rule survives, and otherwise calls `beaten` or `failsJob`. */
  play(run: WaitingRun<State>): void;
}

/** What a chapter of your own changes in the chapter that it builds on. */
export interface ChapterDefinition<State extends NodeState = NodeState> {
  readonly title: string;
  /** Your solution: the node that your file of rules exports. */
  readonly node: RuleNode<State>;
  /** Three hints for each rule that students write, by the rule's name. */
  readonly hints: HintsByRule;
  /** For a rule whose conditions students must work out, what the exercise says instead. */
  readonly tasks?: Readonly<Record<string, Omit<ExerciseTask, 'exactResults'>>>;
  /** The Markdown file in the chapter's folder that states the assignment. Students get it. */
  readonly page?: string;
  /** The names of the new or changed rules that students get as they are. */
  readonly given?: readonly string[];
  /** Scripted runs that show the idea. The grader replays them, too. */
  readonly scenarios: readonly OwnScenario<NoInfer<State>>[];
  /**
   * What a cluster must get done. Each goal is a test, and the points for safety require the first
   * one. A goal with the name of an inherited goal replaces that goal.
   */
  readonly goals?: readonly OwnGoal<NoInfer<State>>[];
  /** Scripts that each test one of the students' rules. Each attack is a test. */
  readonly attacks?: readonly OwnAttack<NoInfer<State>>[];
  /** What must hold at every step. One with the name of an inherited check replaces that check. */
  readonly checks?: readonly Check[];
  /** The names of the inherited checks and goals that don't apply to your variant. */
  readonly without?: readonly string[];
}

/** What `chapterAfter` returns. The base is as the user wrote it, such as `7` or `'prevote'`. */
export class OwnChapter {
  readonly base: number | string;
  readonly definition: ChapterDefinition;

  constructor(base: number | string, definition: ChapterDefinition) {
    this.base = base;
    this.definition = definition;
  }
}

export function extendChapter(
  base: Assignment,
  name: string,
  definition: ChapterDefinition,
  files: Pick<
    Assignment,
    'folder' | 'exports' | 'readBlank' | 'recorded' | 'passedSafetyRuns' | 'shows'
  >,
): Assignment {
  const { title, node, hints, tasks, page, attacks = [], given = [] } = definition;
  const scenarios = definition.scenarios.map((scenario): Scenario => ({
    ...scenario,
    script: (run) => scenario.script(toWaitingRun(run)),
  }));
  const rubric = extendRubric(base.rubric, definition);

  // A safety property stays one if it is replaced, and each new guarantee is one, too.
  const { checks = [], without = [] } = definition;
  const inherited = base.properties
    .filter((property) => !without.includes(property.name))
    .map((old) => checks.find(({ property }) => property.name === old.name)?.property ?? old);
  const guarantees = checks.filter(({ stake }) => stake === 'guarantee');
  const properties = [...new Set([...inherited, ...guarantees.map(({ property }) => property)])];

  const chapter: Chapter = {
    name,
    title,
    adds: '',
    keywords: '',
    node,
    properties,
    rubric,
    scenarios,
    hints,
    attacks,
    given,
    ...(tasks && { tasks }),
    ...(page !== undefined && { page }),
    // An attack may be the only test of a rule.
    attacksBindAnyNode: true,
    isSecret: true,
    base,
    ...files,
  };
  return { ...chapter, scenariosFrom: [chapter, base], schedules: base.schedules ?? [] };
}

function extendRubric(base: Rubric, definition: ChapterDefinition): Rubric {
  const { checks = [], without = [] } = definition;
  const goals = (definition.goals ?? []).map((goal): Trial => ({
    ...goal,
    play: (run, seed) => goal.play(toWaitingRun(run), seed),
  }));
  const isKept = ({ name }: { readonly name: string }) => !without.includes(name);
  const isReplaced = ({ property }: Check) =>
    checks.some((check) => check.property.name === property.name);

  /**
   * A goal's runs may be the only ones with, say, seven nodes. So they outlast a goal that is
   * dropped or replaced, and then test only safety. Extra runs count toward a goal's successor.
   */
  function inheritRun(run: GradedRun): GradedRun {
    if (run.kind !== 'fixed' || !run.goal) return run;
    if (!isKept(run.goal)) return safetyRun(run.script);

    const successor = goals.find(({ name }) => name === run.goal?.name);
    if (!successor) return run;
    return findOwnGoal(run) ? safetyRun(run.script) : { ...run, goal: successor };
  }

  const inherited = {
    abilities: base.abilities,
    messages: base.messages,
    checks: base.checks.filter((check) => isKept(check.property) && !isReplaced(check)),
    requirements: base.requirements,
    runs: base.runs.map(inheritRun),
  };
  return rubricOf([{ runs: goals.map(goalRun) }, inherited, { checks }], {
    idea: goals.length > 0 ? goals.slice(0, 1) : base.idea.filter(isKept),
    ...(base.tolerates && { tolerates: base.tolerates }),
  });
}

/** Lists the rules of `node` that the base doesn't have, or has in another version. */
export const listChangedRules = (node: RuleNode, base: Chapter): RuleInfo[] =>
  node.rules.filter((rule) => !base.node.rules.includes(rule));
