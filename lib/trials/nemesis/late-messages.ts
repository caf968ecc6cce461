// A nemesis (a test's fault injector) that delays messages instead of dropping them, and delivers
// them after the cluster has moved on. This exposes a node that acts on a stale message, such as a
// vote or an acknowledgment from an earlier term, or the TimeoutNow of an aborted transfer.

import type { Run } from '../../cluster/run.ts';
import type { Envelope } from '../../cluster/step.ts';
import type { NodeId } from '../../node/contract.ts';
import {
  fireHeartbeat,
  deliverInOrder,
  delayAllInFlight,
  startElection,
} from '../drivers/deliver.ts';
import type { Abilities } from '../trial.ts';
import { nodesExcept } from '../trial.ts';

/** What happens to the first leader while the messages are delayed. There is one run for each. */
export const leaderFaults = ['stays', 'restarts', 'is deposed'] as const;

type LeaderFault = (typeof leaderFaults)[number];

/**
 * The heartbeats that make a leader abort a transfer, because together they exceed an election
 * timeout (thesis §3.10).
 */
const heartbeatsToAbortTransfer = 7;

/** Of the delayed messages on each route, this many oldest and this many newest are delivered. */
const deliveredPerEnd = 3;

/** An empty group, within which no message is delivered, so that all of them are delayed. */
const nobody: readonly NodeId[] = [];

/** A message's route is its type, sender, and receiver. */
const routeOf = ({ message: { type, from, to } }: Envelope) => `${type} ${from} ${to}`;

/**
 * A run of three nodes with stale messages of all types. It has no reads, because it fires timers
 * early, and a leader's lease is safe only if timers keep time.
 */
export class LateMessagesNemesis {
  private readonly run: Run;
  private readonly abilities: Abilities;
  /** The ids of the delayed messages, which stay in flight. */
  private readonly lateIds = new Set<number>();
  /**
   * Whether the network keeps a delayed duplicate of each message that it delivers. It does so for
   * the first election and the first writes, until `play` switches this off.
   */
  private isCopying = true;

  constructor(run: Run, abilities: Abilities) {
    this.run = run;
    this.abilities = abilities;
  }

  play(leaderFault: LeaderFault): void {
    const { run } = this;
    const { nodes } = run.cluster;
    const first = run.random.pick(nodes);
    const second = run.random.pick(nodesExcept(run, first));

    this.elect(first, nodes);
    this.writeAndReplicate(first, nodes, 2);
    this.isCopying = false;

    if (leaderFault === 'stays') {
      this.goOnWithout(second, first);
    } else {
      if (leaderFault === 'restarts') this.restart(first);
      else this.depose(first, second);
      this.elect(first, nodes);
    }

    this.deliverStaleMessages(first);
  }

  /**
   * All messages to and from `target` are delayed. If the nodes support transfers, the leader tries
   * in vain to hand over to `target`. In any case, it then commits more entries.
   */
  private goOnWithout(target: NodeId, leader: NodeId): void {
    const { run } = this;
    const rest = nodesExcept(run, target);
    if (this.abilities.transfers) {
      run.transfer(leader, target);
      for (let remaining = heartbeatsToAbortTransfer; remaining > 0; remaining--) {
        this.heartbeatWithin(leader, rest);
      }
      run.attempt({ type: 'timeout', node: leader, timer: 'contact' });
    }
    this.writeAndReplicate(leader, rest, 2);
  }

  /** Moves the cluster on by several terms, while `first` leaves stale messages behind. */
  private depose(first: NodeId, second: NodeId): void {
    const { run } = this;
    const { nodes } = run.cluster;
    const third = run.random.pick(nodesExcept(run, first, second));

    // `second` deposes `first`, which has just got a command.
    this.write(first, 1);
    this.elect(second, [second, third]);
    this.heartbeatWithin(second, nodes);
    this.writeAndReplicate(second, nodes, 1);

    // `first` starts an election, but its requests are delayed.
    const { currentTerm } = run.stateOf(first);
    const hasBegunTerm = () => run.stateOf(first).currentTerm !== currentTerm;
    this.elect(first, [first, third], hasBegunTerm);
    this.heartbeatWithin(first, nobody);

    // The third node wins instead.
    this.restart(second);
    this.elect(third, [second, third]);
    this.writeAndReplicate(third, nodes, 1);
    this.restart(third);
  }

  /**
   * Delivers the delayed messages while the leader has new entries outstanding, so that it may take
   * an old reply for a new one.
   */
  private deliverStaleMessages(leader: NodeId): void {
    const { run, lateIds } = this;
    const staleMessages = [...run.cluster.inFlight];
    this.writeAndReplicate(leader, nobody, 3);

    // Taking a message out of `lateIds` releases it for the delivery below.
    for (const route of new Set(staleMessages.map(routeOf))) {
      const onRoute = staleMessages.filter((envelope) => routeOf(envelope) === route);
      const oldest = onRoute.slice(0, deliveredPerEnd);
      const newest = onRoute.slice(-deliveredPerEnd);
      for (const { id } of [...oldest, ...newest]) lateIds.delete(id);
    }
    deliverInOrder(run, run.cluster.nodes, { lateIds });
  }

  /** Starts up to three elections for `node` within a group, and stops as soon as `until` holds. */
  private elect(
    node: NodeId,
    group: readonly NodeId[],
    until = () => this.run.stateOf(node).role === 'leader',
  ): void {
    const { run, lateIds } = this;
    for (let tries = 0; tries < 3 && !until() && !run.violation; tries++) {
      // Some nodes ignore RequestVote until their own election timer runs out (leader stickiness,
      // thesis §4.2.3). So before the second try, let the voters' timers run out.
      if (tries === 1) {
        const voters = group.filter((id) => id !== node);
        for (const id of voters) run.attempt({ type: 'timeout', node: id, timer: 'election' });
      }
      delayAllInFlight(run, lateIds);
      startElection(run, group, node);
      deliverInOrder(run, group, { lateIds, keepsCopyOf: () => this.isCopying, until });
    }
  }

  /** Two heartbeats follow the writes, which is enough for most leaders to commit them. */
  private writeAndReplicate(leader: NodeId, group: readonly NodeId[], count: number): void {
    this.write(leader, count);
    for (let remaining = 2; remaining > 0; remaining--) this.heartbeatWithin(leader, group);
  }

  /**
   * Fires the leader's heartbeat, and delivers the messages within the group. All others are
   * delayed.
   */
  private heartbeatWithin(leader: NodeId, group: readonly NodeId[]): void {
    fireHeartbeat(this.run, leader);
    deliverInOrder(this.run, group, { lateIds: this.lateIds, keepsCopyOf: () => this.isCopying });
    delayAllInFlight(this.run, this.lateIds);
  }

  private write(node: NodeId, count: number): void {
    const { run } = this;
    for (let remaining = count; remaining > 0; remaining--) run.request(node, `x=${run.steps}`);
  }

  private restart(node: NodeId): void {
    if (!this.abilities.restarts) return;
    this.run.crash(node);
    this.run.restart(node);
  }
}
