// The run that the API offers. Its helpers wait as our own goals do, so that a test accepts every correct node.

import { describeViolation } from '../../checks/property.ts';
import type { RunOptions } from '../../cluster/run.ts';
import { Run } from '../../cluster/run.ts';
import type { Faults, Load } from '../../cluster/schedule.ts';
import type { NodeId, NodeState, RaftNode } from '../../node/contract.ts';
import { noOp } from '../../node/key-value.ts';
import type { Entry } from '../../node/log.ts';
import { logOf } from '../../node/log.ts';
import type { RuleNode } from '../../rules/node.ts';
import { TrackedCommand, findOrWaitForLeader } from './expectations.ts';
import { MissedGoalError } from '../trial.ts';

/** A chapter's reference node. A run infers `State` from it, but its `step` takes any state, so that any node can wrap it. */
export interface Solution<State extends NodeState = NodeState> extends RuleNode {
  /** A phantom method, from which TypeScript infers `State`. No node has it. */
  stateType?(state: State): void;
  without(...part: Parameters<RuleNode['without']>): Solution<State>;
  edited(...change: Parameters<RuleNode['edited']>): Solution<State>;
}

export type NodeWith<State extends NodeState> = RaftNode<State> | Solution<State>;

const optionsOfRunFor: Readonly<Record<keyof (Faults & Load), true>> = {
  drop: true,
  duplicate: true,
  partitionEveryMs: true,
  crashEveryMs: true,
  crashWithin: true,
  restartEveryMs: true,
  requestEveryMs: true,
  administerEveryMs: true,
  transfers: true,
  clients: true,
};

const reportedOptions = new Set<string>();

/** This is no error, because a test may pass a row of its own table, such as `{ name, drop }`. */
function warnOfUnknownOptions(options: object): void {
  for (const name of Object.keys(options)) {
    if (Object.hasOwn(optionsOfRunFor, name) || reportedOptions.has(name)) continue;

    reportedOptions.add(name);
    const known = Object.keys(optionsOfRunFor).join(', ');
    console.warn(`runFor ignores the unknown option '${name}'. Its options are ${known}.`);
  }
}

export class WaitingRun<State extends NodeState = NodeState> extends Run {
  private readonly hasEqualTimeouts: boolean;

  constructor(node: NodeWith<State>, options: RunOptions);
  /** This overload accepts a union of nodes whose states have different types. */
  constructor(node: RaftNode, options: RunOptions);
  constructor(node: RaftNode, options: RunOptions) {
    super(node, options);
    this.hasEqualTimeouts = options.seed === undefined && options.timing === undefined;
  }

  // `Any` adds nothing to the result. But TypeScript takes it for `any` when it compares two runs, so one variable can hold runs
  // of different nodes, as in version 0.1.0.
  override stateOf<Any extends never = never>(id: NodeId): State | Any {
    // Every state comes from the node.
    return super.stateOf(id) as State;
  }

  // tsx doesn't check types, so these two methods look for arguments that would do nothing.

  override settle(...among: NodeId[]): void {
    if (among.some((each) => Array.isArray(each))) {
      throw new TypeError(
        "settle takes each node as an argument of its own, as in settle('A', 'B').",
      );
    }
    super.settle(...among);
  }

  override runFor(milliseconds: number, during: Faults & Load = {}): void {
    warnOfUnknownOptions(during);
    super.runFor(milliseconds, during);
  }

  isUp(id: NodeId): boolean {
    return this.cluster.isUp(id);
  }

  /** The running nodes that think that they lead. */
  leaders(): NodeId[] {
    return this.cluster.nodes.filter((id) => this.isUp(id) && this.stateOf(id).role === 'leader');
  }

  /** Waits until the largest group of nodes that hear each other follows one leader. Throws if it doesn't. */
  leader<Any extends never = never>(): NodeId | Any;
  // This overload lets a subclass written for 0.1.0 keep its own `leader()`: only with overloads is `Any` compared as `any`.
  leader<Any extends never = never>(...none: []): NodeId | Any;
  leader(): NodeId {
    return this.explainingWait(() => findOrWaitForLeader(this, largestGroup(this)).id);
  }

  /** A node's log as a plain list, from its first entry after the snapshot. */
  log(id: NodeId): Entry[] {
    const log = logOf(this.stateOf(id));
    return [...log.entriesFrom(log.lastIncludedIndex + 1)];
  }

  /** The commands of clients in a node's log. A new leader may or may not add an entry of its own, and call it anything. */
  commands(id: NodeId): string[] {
    const requested = new Set(
      this.acts.flatMap((act) => (act.type === 'request' ? act.command : [])),
    );
    return this.log(id)
      .map(({ command }) => command)
      .filter((command) => command !== noOp && requested.has(command));
  }

  /** Sends a command to the leader, and waits until every node of its group has applied it. Throws if they don't. */
  commit(command: string): void {
    this.explainingWait(() => new TrackedCommand(this, command).untilApplied(largestGroup(this)));
  }

  /** Runs `wait`. If it fails, the error names the likely cause: a violated property, or a missing seed. */
  private explainingWait<T>(wait: () => T): T {
    try {
      return wait();
    } catch (error) {
      // The clock stops at a violation, unless a listener has already thrown an error for it.
      const isReported = error instanceof Error && error.cause === this.violation;
      if (this.violation && !isReported) {
        throw new Error(describeViolation(this.violation), { cause: error });
      }
      if (error instanceof MissedGoalError && this.hasEqualTimeouts) {
        error.message += '. Give the run a seed: without one, all election timeouts are equal.';
      }
      throw error;
    }
  }
}

/** The running nodes that have two-way links to the best-connected running node, including that node. */
function largestGroup({ cluster }: Run): NodeId[] {
  const up = cluster.nodes.filter((id) => cluster.isUp(id));
  const groups = up.map((one) =>
    up.filter(
      (other) => one === other || (cluster.connected(one, other) && cluster.connected(other, one)),
    ),
  );
  return groups.toSorted((one, other) => other.length - one.length)[0] ?? [];
}
