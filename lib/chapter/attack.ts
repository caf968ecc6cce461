// An attack is a short script in which the network tries to make one rule of a student's exercise
// misbehave, for example by delivering a vote twice. The same script measures the student's
// progress, explains a failure, runs as a tape test, and is worth points.
//
// The student's rule runs only on the `targets`. A script calls `beaten` if the rule falls for the
// attack, and `failsJob` if the rule fails at its ordinary job. Both throw, which ends the script.
//
// Scripts drive the cluster with `Run` (../cluster/run.ts) and attack-moves.ts. The usual moves:
// - `run.timeout` fires a node's election timer, unless the call names another timer.
// - `run.settle` delivers messages until none is left, or only those among the nodes it is given.
// - `timeOut` is a `run.timeout` followed by a `run.settle`.
// - `campaign` takes a candidate, and then the voters that the candidate reaches.
// - `run.prologue` marks steps that only set the scene.

import type { ClusterOptions } from '../cluster/cluster.ts';
import type { NodeId } from '../node/contract.ts';
import type { Shows } from '../trace/trace.ts';
import type { WaitingRun } from '../trials/drivers/waiting-run.ts';
import type { Hint } from './task.ts';

export interface Attack extends ClusterOptions {
  /**
   * What the node has to survive, as a noun phrase: `a vote that arrives twice`. A course's tests
   * refer to the attack by this name.
   */
  readonly name: string;
  /** The name of the rule under attack. */
  readonly rule: string;
  /**
   * The nodes that run the student's version of the rule. All other rules and nodes are the
   * reference implementation, so one bug can't mask another.
   */
  readonly targets: readonly NodeId[];
  /** What the picture of a lost attack must draw, to show the values in its `AttackStory`. */
  readonly shows?: Shows;
  /**
   * Limits the blame for a lost attack to the steps in which the rule fires on this node. Set it if
   * the student writes only the action of a rule that is checked on every event.
   */
  readonly blamesActionOn?: NodeId;
  /** The script. It returns if the rule survives, and otherwise calls `beaten` or `failsJob`. */
  readonly play: (run: WaitingRun) => void;
  /** The hints to show after `beaten`. The default is the rule's general hints. */
  readonly hints?: Hint;
  /**
   * The hints to show after `failsJob`, which mostly means that the rule is too strict. The default
   * is again the rule's general hints.
   */
  readonly jobHints?: Hint;
}

/**
 * Tells the student how an attack was lost. Each sentence must be true whenever the script gets
 * there, and none may give away the repair.
 */
export interface AttackStory {
  /** What the network did: `The network delivers B's vote twice.` */
  readonly network: string;
  /** What the student's node did: `Your A takes the lead.` */
  readonly node: string;
  /** What can go wrong as a result: `C, D, and E can still elect a second leader.` */
  readonly risk: string;
  /**
   * Continues the run until the damage is done, and returns a sentence that replaces `risk`.
   * Returns false if the run takes another course.
   */
  readonly harm?: () => string | false;
  /** Set if the node is only slower or more wasteful than it should be. */
  readonly isOnlySlower?: true;
  /** The number of the step at fault. The default is the latest step in which the rule ran. */
  readonly step?: number;
  /** Replaces the attack's hints, if this story is about a different mistake. */
  readonly hints?: Hint;
}

/** Ends an attack. Its message is the story, so a script also works as the body of any test. */
export class AttackLost extends Error {
  /** Which function below ended the script: `beaten` or `failsJob`. */
  readonly kind: 'beaten' | 'job';
  readonly story: AttackStory;

  constructor(kind: AttackLost['kind'], story: AttackStory) {
    super(`${story.network} ${story.node} ${story.risk}`);
    this.kind = kind;
    this.story = story;
  }
}

/** Ends the script because the rule has fallen for the attack. */
export function beaten(story: AttackStory): never {
  throw new AttackLost('beaten', story);
}

/**
 * Ends the script because the rule has failed at its ordinary job. Every script has to check that
 * job, or a rule that never fires would survive.
 */
export function failsJob(story: AttackStory): never {
  throw new AttackLost('job', story);
}
