// A nemesis (a test's fault injector) that makes big moves, such as "elect another leader", which
// small random faults rarely add up to. It exposes miscounted quorums, and state that a leader
// keeps from an earlier term. Each run has only a few kinds of faults, because one fault often
// undoes another (swarm testing, Groce et al. 2012).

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

/**
 * How often `elect` looks for requests to drop: shorter than any latency, so that none arrives
 * first.
 */
const tickMs = 4;

/**
 * No round begins after this many steps, so that a design that sends many messages stays far below
 * `maxTrialSteps`.
 */
const lastRoundAtStep = 1500;

export class BigMovesNemesis {
  private readonly run: Run;
  private readonly abilities: Abilities;
  private readonly formerLeaders = new Set<NodeId>();

  constructor(run: Run, abilities: Abilities) {
    this.run = run;
    this.abilities = abilities;
    run.listen(({ after }) => {
      if (after?.role === 'leader') this.formerLeaders.add(after.id);
    });
  }

  /**
   * In each round, the leader gets commands, a fault strikes, and another leader is elected. After
   * the last fault, only a smallest possible quorum is repaired, and must serve clients. Then all
   * nodes return, and must catch up.
   */
  play(): void {
    const { run, abilities } = this;
    const { random } = run;
    waitFor(run, leaderWithinMs, () => this.leader);
    const allFaults = this.listFaults();
    const faults = [
      random.pick(allFaults),
      random.pick(allFaults),
      () => this.cutLeaderJustBelowQuorum(),
    ];

    const rounds = random.between(2, 4);
    for (let round = 1; round <= rounds && run.steps < lastRoundAtStep; round++) {
      if (abilities.changes && random.chance(0.7)) this.beginChange();
      this.write(random.pick([1, 1, 3, 8]));
      run.runFor(random.pick([0, 0, 10, 60]));
      const injectFault = random.pick(faults);
      injectFault();
      // The last round's fault stays for the check below.
      if (round === rounds) break;

      this.waitForCheckQuorum();
      if (random.chance(0.5)) healAndRestartAll(run);
      this.elect();
      if (random.chance(0.5)) healAndRestartAll(run);
      run.runFor(random.pick([0, 60, 120]));
    }

    // The repaired quorum includes the current leader ('stays'), or leaves it out ('goes').
    expectAnswersDespiteFaults(run, random.pick(['stays', 'goes']), abilities);
    this.waitForCheckQuorum();
    healAndRestartAll(run);
    expectReplicated(run, 'everybody=1');
  }

  private listFaults(): (() => void)[] {
    const { run } = this;
    const { random, cluster } = run;
    const pickSubset = (nodes: readonly NodeId[]) => nodes.filter(() => random.chance(0.5));

    const partitionAtRandom = () => {
      const side = pickSubset(cluster.nodes);
      run.partition(side, nodesExcept(run, ...side));
    };
    const isolateNode = () => isolate(run, this.pickVictim());
    const cutIncomingLinks = () => {
      const victim = this.pickVictim();
      for (const id of pickSubset(nodesExcept(run, victim))) run.cut(id, victim);
    };
    const cutOutgoingLinks = () => {
      const victim = this.pickVictim();
      for (const id of pickSubset(nodesExcept(run, victim))) run.cut(victim, id);
    };
    const crashSomeNodes = () => {
      for (const node of pickSubset(cluster.nodes)) run.attempt({ type: 'crash', node });
    };
    const crashAndRestart = () => {
      const node = this.pickVictim();
      if (run.attempt({ type: 'crash', node })) run.restart(node);
    };
    const loseMessages = () => run.runFor(100, { drop: 0.2, duplicate: 0.2 });

    return [
      partitionAtRandom,
      isolateNode,
      cutIncomingLinks,
      cutOutgoingLinks,
      crashSomeNodes,
      crashAndRestart,
      loseMessages,
    ];
  }

  /** Picks the leader most of the time, and otherwise a random node. */
  private pickVictim(): NodeId {
    const { random, cluster } = this.run;
    const leader = random.chance(0.7) ? this.leader : undefined;
    return leader ?? random.pick(cluster.nodes);
  }

  /**
   * Exposes a leader that miscounts a majority. It goes through the other nodes in random order,
   * and cuts off each one that would complete the leader's quorum.
   */
  private cutLeaderJustBelowQuorum(): void {
    const { run, leader } = this;
    if (leader === undefined) return;

    const heardNodes = [leader];
    const isOneWay = run.random.chance(0.5);
    let remaining = nodesExcept(run, leader);
    while (remaining.length > 0) {
      const id = run.random.pick(remaining);
      remaining = remaining.filter((each) => each !== id);
      if (hasMajority(run, leader, [...heardNodes, id])) {
        run.cut(id, leader);
        if (!isOneWay) run.cut(leader, id);
      } else {
        heardNodes.push(id);
      }
    }
  }

  /** The running leader with the latest term. */
  private get leader(): NodeId | undefined {
    const termOf = (id: NodeId) => this.run.stateOf(id).currentTerm ?? 0;
    return listRunningLeaders(this.run).sort((one, other) => termOf(other) - termOf(one))[0];
  }

  /** The running nodes that can exchange messages with this one, including itself. */
  private listReachableFrom(id: NodeId): NodeId[] {
    const { cluster } = this.run;
    return cluster.nodes.filter(
      (other) =>
        cluster.isUp(other) && cluster.connected(id, other) && cluster.connected(other, id),
    );
  }

  /**
   * Sends the leader a burst of commands. With sessions, the last is from a new client, who retries
   * it at the end of the run.
   */
  private write(commands: number): void {
    const { run, leader, abilities } = this;
    if (leader === undefined) return;
    for (let remaining = commands; remaining > 0; remaining--) {
      const command = `x=${run.steps}`;
      if (abilities.clients && remaining === 1) {
        run.request(leader, { command, client: `Ann${run.steps}`, sequence: 1 });
      } else {
        run.request(leader, { command });
      }
    }
  }

  /**
   * Requests random membership changes, and returns as soon as a leader has appended a
   * configuration.
   */
  private beginChange(): void {
    const { run } = this;
    // Write first, because a leader may change the members only after it has committed an entry of
    // its own term.
    if (this.leader !== undefined) run.request(this.leader, `before-change=${run.steps}`);
    for (let times = 0; times < 4 && !isChangeInProgress(run); times++) {
      requestRandomChange(run);
      waitFor(run, 60, () => isChangeInProgress(run));
    }
  }

  /**
   * Elects a chosen node by dropping the requests of all others. It favors former leaders, which
   * may have a stale matchIndex.
   */
  private elect(): void {
    const { run, leader } = this;
    const { cluster, random } = run;
    const electable = cluster.nodes.filter(
      (id) =>
        id !== leader &&
        cluster.isUp(id) &&
        canWinElectionWith(run, id, this.listReachableFrom(id)),
    );
    if (electable.length === 0) return;

    const former = electable.filter((id) => this.formerLeaders.has(id));
    const prefersFormer = former.length > 0 && random.chance(0.7);
    const candidate = random.pick(prefersFormer ? former : electable);

    for (let waitedMs = 0; waitedMs < electWithinMs; waitedMs += tickMs) {
      if (this.leader === candidate) return;

      const rivalRequests = cluster.inFlight.filter(
        ({ message }) => message.from !== candidate && !isReply(message),
      );
      for (const each of rivalRequests) run.act({ type: 'drop', message: cluster.addressOf(each) });
      run.runFor(tickMs);
    }
  }

  /**
   * With CheckQuorum, waits until each leader without a quorum has stepped down. The wait itself
   * never fails, but it is long enough for a safety check to catch a leader that stays.
   */
  private waitForCheckQuorum(): void {
    const { run } = this;
    const hasQuorum = (id: NodeId) => hasMajority(run, id, this.listReachableFrom(id));
    if (this.abilities.checkQuorum) {
      waitFor(run, leaderWithinMs, () => listRunningLeaders(run).every(hasQuorum));
    }
  }
}
