// An attack is a short script in which the network tries to beat one rule of an exercise. It is the student's progress, the
// explanation of a failure, a tape test, and a share of the points.

import type { ClusterOptions } from '../cluster/cluster.ts';
import type { NodeId } from '../node/contract.ts';
import type { Shows } from '../trace/trace.ts';
import type { WaitingRun } from '../trials/drivers/waiting-run.ts';
import type { Hint } from './task.ts';

export interface Attack extends ClusterOptions {
  /** What the node has to survive, as a noun phrase: `a vote that arrives twice`. A course's test refers to the attack by it. */
  readonly name: string;
  readonly rule: string;
  /** The nodes that run the student's version of that rule. All other rules and nodes are ours, so one bug can't mask another. */
  readonly targets: readonly NodeId[];
  /** What the drawing has to include, so that the student sees the values that the story speaks of. */
  readonly shows?: Shows;
  /** Set if the rule sees every event, and its conditions come finished. Only a step in which it fires on this node can then be at fault. */
  readonly blamesActionOn?: NodeId;
  /** Returns if the rule survives. Otherwise, it calls `beaten` or `failsJob`. */
  readonly play: (run: WaitingRun) => void;
  /** For a rule that is beaten. Without them, the student gets the rule's general hints. */
  readonly hints?: Hint;
  /** For a rule that fails its ordinary job, mostly because it is too strict. The default is the same. */
  readonly jobHints?: Hint;
}

/** How an attack was lost. Each sentence must be true whenever the script gets there, and none may give the repair away. */
export interface AttackStory {
  /** `The network delivers B's vote twice.` */
  readonly network: string;
  /** `Your A takes the lead.` */
  readonly node: string;
  /** Who can be hurt: `C, D, and E can still elect a second leader.` */
  readonly risk: string;
  /** Plays on until somebody is hurt, and says who, in place of `risk`. False if the run goes another way. */
  readonly harm?: () => string | false;
  /** Set if the node is only slower or more wasteful than it should be. That costs a safe exercise no points. */
  readonly isOnlySlower?: true;
  /** The number of the step at fault, if it is not the latest one in which the rule ran. */
  readonly step?: number;
  /** In place of the attack's hints, if this is another mistake. */
  readonly hints?: Hint;
}

/** Ends an attack. Its message is the story, so a script also works as the body of any test. */
export class AttackLost extends Error {
  readonly kind: 'beaten' | 'job';
  readonly story: AttackStory;

  constructor(kind: AttackLost['kind'], story: AttackStory) {
    super(`${story.network} ${story.node} ${story.risk}`);
    this.kind = kind;
    this.story = story;
  }
}

/** The rule has fallen for the attack. */
export function beaten(story: AttackStory): never {
  throw new AttackLost('beaten', story);
}

/** The rule has failed at its ordinary job. Every script checks that, or a rule that never fires would survive. */
export function failsJob(story: AttackStory): never {
  throw new AttackLost('job', story);
}
