// Heavy runs with short logs, in which what an absent node misses is not lost, but arrives much later.

import type { Run } from '../../cluster/run.ts';
import type { Envelope } from '../../cluster/step.ts';
import type { NodeId } from '../../node/contract.ts';
import { beat, converse, holdBack, startElection } from '../drivers/deliver.ts';
import type { Abilities } from '../trial.ts';
import { others } from '../trial.ts';

/** What becomes of the first leader while messages wait. There is one run for each. */
export const fates = ['stays', 'restarts', 'is deposed'] as const;

export type Fate = (typeof fates)[number];

/** They take longer than an election timeout, after which a leader gives up what it has begun. */
const beatsToGiveUp = 7;

/** Of the late messages of one type between two nodes, this many of the oldest arrive, and as many of the newest. */
const lateAtEachEnd = 3;

const routeOf = ({ message: { type, from, to } }: Envelope) => `${type} ${from} ${to}`;

/**
 * Messages of all types arrive after three nodes have moved on. Timers run out in any order here, so no client reads: a lease relies
 * on clocks.
 */
export class LateMessages {
  private readonly run: Run;
  private readonly abilities: Abilities;
  private readonly late = new Set<number>();
  /** Whether the network keeps a copy of what it delivers. */
  private isCopying = true;

  constructor(run: Run, abilities: Abilities) {
    this.run = run;
    this.abilities = abilities;
  }

  play(fate: Fate): void {
    const { run } = this;
    const { nodes } = run.cluster;
    const first = run.random.pick(nodes);
    const far = run.random.pick(others(run, first));
    this.elect(first, nodes);
    this.serve(first, nodes, 2);
    this.isCopying = false;
    if (fate === 'stays') this.goOnWithout(far, first);
    else {
      if (fate === 'restarts') this.restart(first);
      else this.depose(first, far);
      this.elect(first, nodes);
    }
    this.release(first);
  }

  /** The leader is asked to hand over to a node that hears nothing, and then commits more. */
  private goOnWithout(target: NodeId, leader: NodeId): void {
    const { run } = this;
    const rest = others(run, target);
    if (this.abilities.transfers) {
      run.transfer(leader, target);
      for (let left = beatsToGiveUp; left > 0; left--) this.beat(leader, rest);
      run.attempt({ type: 'timeout', node: leader, timer: 'contact' });
    }
    this.serve(leader, rest, 2);
  }

  /** A leader is deposed right after a request. It stands again, but its requests are late, and another node wins. */
  private depose(first: NodeId, second: NodeId): void {
    const { run } = this;
    const { nodes } = run.cluster;
    const third = run.random.pick(others(run, first, second));
    this.write(first, 1);
    this.elect(second, [second, third]);
    this.beat(second, nodes);
    this.serve(second, nodes, 1);
    const { currentTerm } = run.stateOf(first);
    this.elect(first, [first, third], () => run.stateOf(first).currentTerm !== currentTerm);
    this.beat(first, []);
    this.restart(second);
    this.elect(third, [second, third]);
    this.serve(third, nodes, 1);
    this.restart(third);
  }

  /** What is old arrives while the leader waits for replies to what is new. */
  private release(leader: NodeId): void {
    const { run, late } = this;
    const old = [...run.cluster.inFlight];
    this.serve(leader, [], 3);
    for (const route of new Set(old.map(routeOf))) {
      const all = old.filter((each) => routeOf(each) === route);
      for (const { id } of [...all.slice(0, lateAtEachEnd), ...all.slice(-lateAtEachEnd)])
        late.delete(id);
    }
    converse(run, run.cluster.nodes, { late });
  }

  private elect(
    node: NodeId,
    group: readonly NodeId[],
    until = () => this.run.stateOf(node).role === 'leader',
  ): void {
    const { run, late } = this;
    for (let tries = 0; tries < 3 && !until() && !run.violation; tries++) {
      // Some nodes stand by their leader until their own election timer runs out.
      const voters = tries === 1 ? group.filter((id) => id !== node) : [];
      for (const id of voters) run.attempt({ type: 'timeout', node: id, timer: 'election' });
      holdBack(this.run, this.late);
      startElection(run, group, node);
      converse(run, group, { late, copied: () => this.isCopying, until });
    }
  }

  /** Two heartbeats follow the writes, which is enough for most leaders to commit them. */
  private serve(leader: NodeId, group: readonly NodeId[], count: number): void {
    this.write(leader, count);
    for (let left = 2; left > 0; left--) this.beat(leader, group);
  }

  /** What is sent to or by a node outside of the group is late. */
  private beat(leader: NodeId, group: readonly NodeId[]): void {
    beat(this.run, leader);
    converse(this.run, group, { late: this.late, copied: () => this.isCopying });
    holdBack(this.run, this.late);
  }

  private write(node: NodeId, count: number): void {
    const { run } = this;
    for (let left = count; left > 0; left--) run.request(node, `x=${run.steps}`);
  }

  private restart(node: NodeId): void {
    if (!this.abilities.restarts) return;
    this.run.crash(node);
    this.run.restart(node);
  }
}
