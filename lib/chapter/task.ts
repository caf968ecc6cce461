// What an exercise leaves for the student to decide: rules that come with only their purpose. The attacks teach the rest.

/** Help with one thing. Each part says more than the one before. */
export type Hint = readonly [question: string, rule: string, code: string];

/** A rule that the exercise gives with its purpose. Whatever the task doesn't name comes finished. */
export interface ExerciseTask {
  /** Takes the place of the rule's sentence. It says what the rule is for, and gives no decision away. */
  readonly purpose: string;
  /** By the neutral name of a condition that the student writes, those of our conditions that it replaces. */
  readonly when?: Readonly<Record<string, readonly string[]>>;
  /** The actions, such as `then`, and the chapter's functions that the student writes. */
  readonly writes?: readonly string[];
  /** The chapter's functions that the student may call. The exercise lacks those that only our answer uses. */
  readonly given?: readonly string[];
  /** What no run could teach, such as the shape of an answer. */
  readonly note?: string;
  /** A function that later chapters rely on. A rule can work with a result that is a little off, so no attack would notice. */
  readonly exactResults?: ExactResults;
}

/** What a function of a node's state has to return. A wrong result costs no points, but the exercise is not solved. */
export interface ExactResults {
  /** The name under which the exercise exports it. */
  readonly function: string;
  /** What its result is, as a noun phrase: `the size of a quorum`. */
  readonly meaning: string;
  /** Its results in clusters of one node, two nodes, and so on. */
  readonly bySize: readonly number[];
}
