// A nemesis that makes big moves, such as "elect another leader", which the small random faults of a storm rarely add up to. It
// exposes miscounted quorums, and state that a leader keeps from an earlier term. Each run has only a few kinds of faults,
// because one fault often undoes another (swarm testing, Groce et al. 2012).

import type { Run } from '../../cluster/run.ts';
import type { NodeId } from '../../node/contract.ts';
import { isReply } from '../../node/contract.ts';
import { requestRandomChange, isChangeInProgress } from '../drivers/administrator.ts';
import { leaderWithinMs, expectReplicated, waitFor } from '../drivers/expectations.ts';
import {
  healAndRestartAll,
  canWinElectionWith,
  hasMajority,
  listRunningLeaders,
} from './minimal-quorum.ts';
import { expectAnswersDespiteFaults } from './lasting-faults.ts';
import type { Abilities } from '../trial.ts';
import { isolate, nodesExcept } from '../trial.ts';

/** How long to try to get a chosen node elected. */
const electWithinMs = 900;

/** How often `elect` looks for requests to drop: shorter than any latency, so that none arrives first. */
const tickMs = 4;

/** No round begins after this many steps, so that a design that sends many messages stays far below `maxSteps`. */
const lastMoveAtStep = 1500;

export class BigMovesNemesis {
  private readonly run: Run;
  private readonly abilities: Abilities;
  private readonly formerLeaders = new Set<NodeId>();

  constructor(run: Run, abilities: Abilities) {
    this.run = run;
    this.abilities = abilities;
    run.listen(({ after }) => after?.role === 'leader' && this.formerLeaders.add(after.id));
  }

  /**
   * In each round, the leader gets commands, a fault strikes, and another leader is elected. After the last fault, only a
   * minimal quorum is repaired, and must serve clients. Then all nodes return, and must catch up.
   */
  play(): void {
    const { run, abilities } = this;
    const { random } = run;
    waitFor(run, leaderWithinMs, () => this.leader);
    const all = this.faults();
    const faults = [random.pick(all), random.pick(all), () => this.cutLeaderJustBelowQuorum()];
    for (
      let remaining = random.between(2, 4);
      remaining > 0 && run.steps < lastMoveAtStep;
      remaining--
    ) {
      if (abilities.changes && random.chance(0.7)) this.beginChange();
      this.write(random.pick([1, 1, 3, 8]));
      run.runFor(random.pick([0, 0, 10, 60]));
      random.pick(faults)();
      if (remaining === 1) break;
      this.waitForCheckQuorum();
      if (random.chance(0.5)) healAndRestartAll(run);
      this.elect();
      if (random.chance(0.5)) healAndRestartAll(run);
      run.runFor(random.pick([0, 60, 120]));
    }
    expectAnswersDespiteFaults(run, random.pick(['stays', 'goes']), abilities);
    this.waitForCheckQuorum();
    healAndRestartAll(run);
    expectReplicated(run, 'everybody=1');
  }

  /** A random partition, an isolated node, one-way cuts to and from a node, crashes, a quick restart, and a lossy network. */
  private faults(): (() => unknown)[] {
    const { run } = this;
    const { random, cluster } = run;
    const victim = () => (random.chance(0.7) && this.leader) || random.pick(cluster.nodes);
    const subsetOf = (nodes: readonly NodeId[]) => nodes.filter(() => random.chance(0.5));
    const crash = (node: NodeId) => run.attempt({ type: 'crash', node });
    return [
      (side = subsetOf(cluster.nodes)) => run.partition(side, nodesExcept(run, ...side)),
      () => isolate(run, victim()),
      (deaf = victim()) => subsetOf(nodesExcept(run, deaf)).map((id) => run.cut(id, deaf)),
      (mute = victim()) => subsetOf(nodesExcept(run, mute)).map((id) => run.cut(mute, id)),
      () => subsetOf(cluster.nodes).map(crash),
      (id = victim()) => crash(id) && run.restart(id),
      () => run.runFor(100, { drop: 0.2, duplicate: 0.2 }),
    ];
  }

  /** Exposes a leader that miscounts a majority: cuts links until it hears as many nodes as it can without a quorum. */
  private cutLeaderJustBelowQuorum(): void {
    const { run, leader } = this;
    if (leader === undefined) return;
    const heardNodes = [leader];
    const isOneWay = run.random.chance(0.5);
    for (let remaining = nodesExcept(run, leader); remaining.length > 0;) {
      const id = run.random.pick(remaining);
      remaining = remaining.filter((each) => each !== id);
      if (hasMajority(run, leader, [...heardNodes, id])) {
        run.cut(id, leader);
        if (!isOneWay) run.cut(leader, id);
      } else heardNodes.push(id);
    }
  }

  /** The running leader with the latest term. */
  private get leader(): NodeId | undefined {
    const termOf = (id: NodeId) => this.run.stateOf(id).currentTerm ?? 0;
    return listRunningLeaders(this.run).sort((one, other) => termOf(other) - termOf(one))[0];
  }

  /** The running nodes that can exchange messages with this one, including itself. */
  private reachableFrom(id: NodeId): NodeId[] {
    const { cluster } = this.run;
    return cluster.nodes.filter(
      (other) =>
        cluster.isUp(other) && cluster.connected(id, other) && cluster.connected(other, id),
    );
  }

  /** Sends the leader a burst of commands. With sessions, the last is from a new client, who retries it at the end of the run. */
  private write(commands: number): void {
    const { run, leader, abilities } = this;
    if (leader === undefined) return;
    for (let remaining = commands; remaining > 0; remaining--) {
      const session = abilities.clients &&
        remaining === 1 && { client: `Ann${run.steps}`, sequence: 1 };
      run.request(leader, { command: `x=${run.steps}`, ...session });
    }
  }

  /** Requests random membership changes, and returns as soon as a leader has appended a configuration. */
  private beginChange(): void {
    const { run } = this;
    // Write first, because a leader may change the members only after it has committed an entry of its own term.
    if (this.leader !== undefined) run.request(this.leader, `before-change=${run.steps}`);
    for (let times = 0; times < 4 && !isChangeInProgress(run); times++) {
      requestRandomChange(run);
      waitFor(run, 60, () => isChangeInProgress(run));
    }
  }

  /** Elects a chosen node by dropping the requests of all others. It favors former leaders, which may have a stale matchIndex. */
  private elect(): void {
    const { run, leader } = this;
    const { cluster, random } = run;
    const electable = cluster.nodes.filter(
      (id) =>
        id !== leader && cluster.isUp(id) && canWinElectionWith(run, id, this.reachableFrom(id)),
    );
    if (electable.length === 0) return;
    const former = electable.filter((id) => this.formerLeaders.has(id));
    const candidate = random.pick(former.length > 0 && random.chance(0.7) ? former : electable);
    for (
      let waitedMs = 0;
      waitedMs < electWithinMs && this.leader !== candidate;
      waitedMs += tickMs
    ) {
      const rivalRequests = cluster.inFlight.filter(
        ({ message }) => message.from !== candidate && !isReply(message),
      );
      for (const each of rivalRequests) run.act({ type: 'drop', message: cluster.addressOf(each) });
      run.runFor(tickMs);
    }
  }

  /** With CheckQuorum, waits until each leader without a quorum has stepped down, or is late enough to violate a property. */
  private waitForCheckQuorum(): void {
    const { run } = this;
    const hasQuorum = (id: NodeId) => hasMajority(run, id, this.reachableFrom(id));
    if (this.abilities.checkQuorum) {
      waitFor(run, leaderWithinMs, () => listRunningLeaders(run).every(hasQuorum));
    }
  }
}
