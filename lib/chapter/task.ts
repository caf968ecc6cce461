// An exercise is a chapter's list of rules with gaps. For some rules, it states only a purpose, and
// the student has to work out the conditions or actions by failing the attacks. An `ExerciseTask`
// describes such a rule.

import type { RuleInfo } from '../rules/rule.ts';

/** Three levels of help with one problem. Each level gives away more than the one before. */
export type Hint = readonly [question: string, rule: string, code: string];

/** The exercise supplies every part of the rule that the task doesn't name. */
export interface ExerciseTask {
  /** Replaces the rule's description. It says what the rule is for, but gives no decision away. */
  readonly purpose: string;
  /**
   * The conditions that the student writes. Each key is a name that gives nothing away, and its
   * value lists the conditions of the reference rule that it replaces. An empty list stands for all
   * of the rule's own conditions that no other list has.
   */
  readonly when?: Readonly<Record<string, readonly string[]>>;
  /** The actions, such as `then`, and the chapter's functions that the student writes. */
  readonly writes?: readonly string[];
  /**
   * The chapter's functions that the student may call. The exercise omits the functions that only
   * the reference solution uses.
   */
  readonly given?: readonly string[];
  /** Tells the student what no run could teach, such as the shape of an answer. */
  readonly note?: string;
  /**
   * A function that later chapters rely on, and that is therefore tested directly. A rule can work
   * with a result that is a little off, so no attack would notice.
   */
  readonly exactResults?: ExactResults;
}

/**
 * The results that a function of a node's state has to return. A wrong result costs no points, but
 * the exercise does not count as solved.
 */
export interface ExactResults {
  /** The name under which the exercise exports the function. */
  readonly function: string;
  /** What the result is, as a noun phrase: `the size of a quorum`. */
  readonly meaning: string;
  /** The expected results in clusters of one node, two nodes, and so on. */
  readonly bySize: readonly number[];
}

/** Lists the names of the conditions that a rule does not inherit from the one that it refines. */
export const listOwnConditions = ({ conditions, refines }: RuleInfo): string[] =>
  conditions.filter((each) => !refines?.conditions.includes(each)).map(({ name }) => name);

/**
 * Maps each condition that an exercise hides to the todos that take its place. The task
 * `when: { 'may vote': ['a', 'b'] }` maps `a` to `['may vote']`, and `b` to `[]`. Without a task,
 * each of the rule's own conditions becomes a todo of the same name.
 */
export function mapConditionsToWrite(
  rule: RuleInfo,
  task: ExerciseTask | undefined,
): ReadonlyMap<string, readonly string[]> {
  const own = listOwnConditions(rule);
  if (!task) return new Map(own.map((name) => [name, [name]]));

  const lists = Object.entries(task.when ?? {});
  const unlisted = own.filter((name) => !lists.some(([, listed]) => listed.includes(name)));
  const todosByCondition = new Map<string, string[]>();
  for (const [todo, listed] of lists) {
    for (const [position, name] of (listed.length > 0 ? listed : unlisted).entries()) {
      const todos = todosByCondition.get(name) ?? [];
      todosByCondition.set(name, position === 0 ? [...todos, todo] : todos);
    }
  }
  return todosByCondition;
}
