// The cluster that a course's test starts. Its helpers wait as our own goals do, so that a test accepts every correct node.

import { describeViolation } from '../checks/property.ts';
import { Run } from '../cluster/run.ts';
import type { NodeId, RaftNode } from '../node/contract.ts';
import { noOp } from '../node/key-value.ts';
import type { Entry } from '../node/log.ts';
import { logOf } from '../node/log.ts';
import type { Rubric } from '../scenario/rubric.ts';
import { safetyOf } from '../scenario/rubric.ts';
import { Command, currentLeader } from '../trials/expectations.ts';
import { endless } from '../trials/trial.ts';

/** Five of our nodes take about 200 steps in a second. */
const maxSteps = 200_000;

/** A step in which a node throws or is unsafe ends the test, so that no test can forget to look. */
export class TestRun extends Run {
  private readonly requested = new Set<string>();

  constructor(node: RaftNode, rubric: Rubric, nodes: readonly NodeId[], seed: number) {
    super(node, { nodes, seed, properties: safetyOf(rubric) });
    this.listen(({ act }) => {
      if (act.type === 'request') this.requested.add(act.command);
      if (this.violation) throw new Error(describeViolation(this.violation));
      if (this.steps > maxSteps) throw new Error(endless);
    });
  }

  isUp(id: NodeId): boolean {
    return this.cluster.isUp(id);
  }

  /** The running nodes that think that they lead. */
  leaders(): NodeId[] {
    return this.cluster.nodes.filter((id) => this.isUp(id) && this.stateOf(id).role === 'leader');
  }

  /** Waits until the largest group of nodes that hear each other follows one leader. Throws if it doesn't. */
  leader(): NodeId {
    return currentLeader(this, this.largestGroup()).id;
  }

  /** A node's log as a plain list, from its first entry after the snapshot. */
  log(id: NodeId): Entry[] {
    const log = logOf(this.stateOf(id));
    return [...log.entriesFrom(log.lastIncludedIndex + 1)];
  }

  /** The commands of clients in a node's log. A new leader may or may not add an entry of its own, and call it anything. */
  commands(id: NodeId): string[] {
    return this.log(id)
      .map(({ command }) => command)
      .filter((command) => command !== noOp && this.requested.has(command));
  }

  /** Sends a command to the leader, and waits until every node of its group has applied it. Throws if they don't. */
  commit(command: string): void {
    new Command(this, command).untilApplied(this.largestGroup());
  }

  private largestGroup(): NodeId[] {
    const { cluster } = this;
    const up = cluster.nodes.filter((id) => cluster.isUp(id));
    const groups = up.map((one) =>
      up.filter(
        (other) =>
          one === other || (cluster.connected(one, other) && cluster.connected(other, one)),
      ),
    );
    return groups.toSorted((one, other) => other.length - one.length)[0] ?? [];
  }
}
