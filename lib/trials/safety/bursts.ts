// Exposes bugs that need long logs, such as indexes that are sorted as text, where "9" comes after
// "10". A burst is a series of writes that clients send without waiting for answers. The first
// leader is partitioned away, misses other leaders and their bursts, and rejoins in the middle of
// the next burst. These runs have no deadlines, so even with a slow node, logs can match and
// diverge for more entries than one AppendEntries carries. burst-cases.ts lists the variations.

import { messageEntriesOf } from '../../meaning/messages.ts';
import type { Random, Timing } from '../../cluster/random.ts';
import { heartbeatInterval, createSeededTiming } from '../../cluster/random.ts';
import type { Run } from '../../cluster/run.ts';
import type { Faults } from '../../cluster/schedule.ts';
import type { Envelope } from '../../cluster/step.ts';
import type { ClientCommand, Message, NodeId } from '../../node/contract.ts';
import { logOf } from '../../node/log.ts';
import type { BurstCase, BurstSize } from './burst-cases.ts';
import { burstCases, burstSizes } from './burst-cases.ts';
import { leaderFaults, LateMessagesNemesis } from '../nemesis/late-messages.ts';
import { createCrashingRunner } from '../drivers/crash-points.ts';
import type { Abilities, ShortRun } from '../trial.ts';
import { logAt, firstNodeIds, nodesExcept, restartAll } from '../trial.ts';

/**
 * The timeout of each wait, after which the script goes on anyway. It allows for 60 entries at one
 * per heartbeat.
 */
const maxWaitMs = 3000;

/** Caps a run, so that nodes that send many messages take no longer to grade. */
const maxSteps = 1500;

const burstCaseOf = (seed: number): BurstCase =>
  burstCases[seed % burstCases.length] ?? burstCases[0];

/** Undefined for the seeds that play a burst case. */
const leaderFaultOf = (seed: number) => leaderFaults[seed - burstCases.length];

/**
 * A duplicate arrives two heartbeats late. With random faults, one message in ten takes up to
 * 400 ms.
 */
function createTiming(random: Random, { hasRandomFaults }: BurstCase): Timing {
  const base = createSeededTiming(random);
  const seenMessages = new WeakSet<Message>();
  const latency = (message: Message) => {
    if (seenMessages.has(message)) return 2 * heartbeatInterval + base.latency(message);
    seenMessages.add(message);
    return hasRandomFaults && random.chance(0.1) ? random.between(15, 400) : base.latency(message);
  };
  return { ...base, latency };
}

const entryCountOf = ({ message }: Envelope): number => messageEntriesOf(message)?.length ?? 0;

/**
 * The first seeds play the burst cases, and the rest play the scripts of
 * nemesis/late-messages.ts.
 */
export const bursts: ShortRun = {
  name: 'bursts',
  runs: burstCases.length + leaderFaults.length,
  nodes: (seed) => firstNodeIds(!leaderFaultOf(seed) && burstCaseOf(seed).secondAbsentNode ? 5 : 3),
  timing: (random, seed) => createTiming(random, burstCaseOf(seed)),
  play(run, seed, abilities) {
    const leaderFault = leaderFaultOf(seed);
    if (leaderFault) new LateMessagesNemesis(run, abilities).play(leaderFault);
    else new BurstScript(run, burstCaseOf(seed), abilities).play();
  },
};

class BurstScript {
  private readonly run: Run;
  private readonly burstCase: BurstCase;
  private readonly abilities: Abilities;
  /** The nodes that are partitioned away from the majority. */
  private minority: readonly NodeId[] = [];
  private requestCount = 0;

  constructor(run: Run, burstCase: BurstCase, abilities: Abilities) {
    this.run = run;
    this.burstCase = burstCase;
    this.abilities = abilities;
  }

  play(): void {
    const { run } = this;
    const { committedFirst, committedNext, appendedBeforeDeposed, secondAbsentNode } =
      this.burstCase;

    if (secondAbsentNode === 'misses all') this.partitionAway(run.random.pick(run.cluster.nodes));
    const firstLeader = this.electAndCommit(committedFirst);
    if (firstLeader === undefined) return;

    this.cutOffFirstLeader(firstLeader);

    let leader = this.electAndCommit(committedNext);
    for (const size of appendedBeforeDeposed) {
      if (leader === undefined) break;
      this.toggleVoter(leader, firstLeader);
      this.depose(leader, size);
      leader = this.electAndCommit(committedNext === 'one' ? 'one' : 'few');
    }

    // Wait for the leader to apply its committed entries, because only applied entries get into a
    // snapshot.
    if (this.burstCase.hasTornWrites) this.wait(maxWaitMs, () => this.hasAppliedAll());
    this.rejoin(firstLeader);
  }

  /** Partitions the first leader away, and gives it entries that it can't commit. */
  private cutOffFirstLeader(leader: NodeId): void {
    const { run } = this;
    const { unacknowledged, appendedInMinority, secondAbsentNode, firstLeaderCrashes } =
      this.burstCase;
    const follower = run.random.pick(nodesExcept(run, leader, ...this.minority));

    if (unacknowledged) {
      for (const id of nodesExcept(run, leader)) this.inject(() => run.cut(id, leader));
      this.sendBurst(leader, unacknowledged);
      this.wait(heartbeatInterval);
    }

    const companions = secondAbsentNode === 'follows it' ? [follower] : this.minority;
    this.partitionAway(leader, ...companions);
    this.toggleVoter(leader, follower);
    this.sendBurst(leader, appendedInMinority);
    this.wait(heartbeatInterval);

    if (firstLeaderCrashes && this.abilities.restarts) this.crash(leader);
  }

  /**
   * The majority side elects a leader, which commits a burst. Returns the leader, if there is one.
   */
  private electAndCommit(size: BurstSize): NodeId | undefined {
    this.wait(maxWaitMs, () => this.findLeader() !== undefined);
    const leader = this.findLeader();
    if (leader === undefined) return undefined;

    // The followers miss the burst, and have to catch up when a few more writes follow.
    if (size === 'many' && !this.burstCase.isFlood) {
      this.split([leader]);
      this.sendBurst(leader, size);
      this.split();
      this.sendBurst(leader, 'few');
    } else {
      this.sendBurst(leader, size);
    }

    if (size === 'many') this.convergeWithDuplicates();
    else this.wait(maxWaitMs, () => this.hasConverged());
    return this.findLeader();
  }

  /**
   * Waits for the logs to converge, and duplicates each request that is the largest so far. The
   * copy is stale when it arrives.
   */
  private convergeWithDuplicates(): void {
    const { run } = this;
    const { cluster } = run;
    const copies = new Set<Envelope | undefined>();
    let mostEntries = 1;
    this.wait(maxWaitMs, () => {
      const envelope = cluster.inFlight.find((each) => entryCountOf(each) > mostEntries);
      if (envelope) {
        mostEntries = entryCountOf(envelope);
        const { copy } = run.act({ type: 'duplicate', message: cluster.addressOf(envelope) });
        copies.add(copy);
      }
      return this.hasConverged() && !cluster.inFlight.some((each) => copies.has(each));
    });
  }

  /**
   * Isolates a leader, gives it a burst, and ends its term: by a leadership transfer, a restart, or
   * a timeout, depending on the case and on what the nodes support. If the others need its vote and
   * lack its last entries, it wins the next term, too.
   */
  private depose(leader: NodeId, size: BurstSize): void {
    const { run, abilities } = this;
    const otherNodes = nodesExcept(run, leader, ...this.minority);
    const term = run.stateOf(leader).currentTerm;
    const isDeposed = () =>
      this.findLeader() !== leader || run.stateOf(leader).currentTerm !== term;

    this.split([leader]);
    this.sendBurst(leader, size);

    if (this.burstCase.hasAdminRequests && abilities.transfers && size !== 'many') {
      this.split();
      this.inject(() => run.transfer(leader, run.random.pick(otherNodes)), leader);
      this.wait(2 * heartbeatInterval, isDeposed);
      if (isDeposed()) return;
    }

    if (abilities.restarts) {
      this.crash(leader);
      this.inject(() => run.attempt({ type: 'restart', node: leader }));
    } else {
      this.wait(maxWaitMs, () => otherNodes.some((id) => run.stateOf(id).role !== 'follower'));
      // With PreVote, no newer term deposes the leader, so we wait for CheckQuorum to do it.
      const hasPreCandidate = () =>
        otherNodes.some((id) => run.stateOf(id).role === 'pre-candidate');
      this.wait(maxWaitMs, () => !hasPreCandidate() || isDeposed());
    }

    this.split();
    this.wait(maxWaitMs, isDeposed);
  }

  /**
   * Heals the partition. Clients send requests before the repair, so their messages may be the
   * first that the old leader receives.
   */
  private rejoin(firstLeader: NodeId): void {
    const { run } = this;
    this.partitionAway();
    this.inject(() => restartAll(run));

    const leader = this.findLeader() ?? firstLeader;
    for (const node of new Set([leader, firstLeader])) this.sendReads(node);
    if (run.random.chance(0.5)) this.sendBurst(leader, 'few');

    if (this.burstCase.hasTornWrites && this.abilities.restarts) {
      this.crashDuringRepair(firstLeader);
    }
    this.wait(heartbeatInterval);
    if (this.burstCase.interruptsRepair) this.depose(leader, 'few');
    this.wait(maxWaitMs, () => this.hasConverged());

    // If a membership change has removed the first leader, add it again.
    const lastLeader = this.findLeader() ?? firstLeader;
    if (this.votersOf(lastLeader).includes(firstLeader)) return this.wait(heartbeatInterval);
    this.toggleVoter(lastLeader, firstLeader);
    this.wait(maxWaitMs, () => this.votersOf(lastLeader).includes(firstLeader));
  }

  /**
   * Nodes crash between their disk writes until the repair of `node`'s log has begun, with entries
   * or with a snapshot.
   */
  private crashDuringRepair(node: NodeId): void {
    const { run } = this;
    const advance = createCrashingRunner(run, 'last');
    const logBounds = () => {
      const { lastIncludedIndex, lastIndex } = logAt(run, node);
      return `${lastIncludedIndex} ${lastIndex}`;
    };

    const boundsBefore = logBounds();
    const endMs = run.cluster.now + maxWaitMs;
    while (
      run.cluster.now < endMs &&
      !this.isOver &&
      logBounds() === boundsBefore &&
      !this.hasConverged()
    ) {
      advance(5);
    }
  }

  /**
   * Sends writes without waiting for answers. If the nodes keep client sessions, some writes come
   * from a named client. Such a write may be sent twice, and is followed by reads.
   */
  private sendBurst(node: NodeId, size: BurstSize): void {
    const { run, abilities } = this;
    const [fewest, most] = burstSizes[size];
    for (let remaining = run.random.between(fewest, most); remaining > 0; remaining--) {
      const hasSession = abilities.clients && run.random.chance(size === 'few' ? 0.4 : 0.05);
      const request = hasSession
        ? this.createClientRequest(`y+=${this.requestCount}`)
        : this.createPlainWrite();
      this.inject(() => run.request(node, request), node);

      if (!hasSession) continue;
      if (run.random.chance(0.3)) this.inject(() => run.request(node, request), node);
      this.sendReads(node);
    }
  }

  private sendReads(node: NodeId): void {
    if (!this.abilities.clients) return;
    for (const read of ['index', 'lease'] as const) {
      this.inject(() => this.run.request(node, { ...this.createClientRequest('y?'), read }), node);
    }
  }

  private createPlainWrite(): string {
    const command = `x=${this.requestCount}`;
    this.requestCount += 1;
    return command;
  }

  /** A client may have only one request outstanding, so each request gets a new client. */
  private createClientRequest(command: string): ClientCommand {
    const client = `C${this.requestCount}`;
    this.requestCount += 1;
    return { client, sequence: 1, command };
  }

  /** Asks a leader to remove a node that is a voter, or to add one that is not. */
  private toggleVoter(leader: NodeId, node: NodeId): void {
    if (!this.burstCase.hasAdminRequests || !this.abilities.changes) return;

    const current = this.votersOf(leader);
    const voters = current.includes(node)
      ? current.filter((id) => id !== node)
      : [...current, node];
    if (voters.length > 0) this.inject(() => this.run.change(leader, ...voters), leader);
  }

  /**
   * During joint consensus, a configuration has two groups of voters. This returns the new group.
   */
  private votersOf(id: NodeId): readonly NodeId[] {
    return this.run.stateOf(id).configuration?.at(-1) ?? this.run.cluster.nodes;
  }

  /** Replaces the minority. Without arguments, it heals the network. */
  private partitionAway(...minority: NodeId[]): void {
    this.minority = minority;
    this.split();
  }

  /**
   * Partitions the network into `groups`, the minority, and the rest. If the first two are
   * empty, the network heals.
   */
  private split(...groups: NodeId[][]): void {
    const sides = [...groups, [...this.minority]].filter(({ length }) => length > 0);
    const { run } = this;
    this.inject(() =>
      sides.length > 0 ? run.partition(...sides, nodesExcept(run, ...sides.flat())) : run.heal(),
    );
  }

  private crash(node: NodeId): void {
    this.inject(() => this.run.crash(node), node);
  }

  /** The running leader with the highest term outside the minority. */
  private findLeader(): NodeId | undefined {
    const { run } = this;
    return nodesExcept(run, ...this.minority)
      .filter((id) => run.cluster.isUp(id))
      .map((id) => run.stateOf(id))
      .filter(({ role }) => role === 'leader')
      .sort((one, other) => (one.currentTerm ?? 0) - (other.currentTerm ?? 0))
      .at(-1)?.id;
  }

  /**
   * Whether all voters outside the minority have their leader's log, and the leader has committed
   * all that it can.
   */
  private hasConverged(): boolean {
    const { run, minority } = this;
    const leader = this.findLeader();
    if (leader === undefined) return false;
    const state = run.stateOf(leader);
    const { lastIndex, lastTerm } = logOf(state);

    const hasLeaderLog = (id: NodeId) => {
      const log = logAt(run, id);
      return minority.includes(id) || (log.lastIndex === lastIndex && log.lastTerm === lastTerm);
    };

    // A leader can't commit a last entry of an earlier term by counting replicas (§5.4.2).
    const isCommitted = state.commitIndex === lastIndex || lastTerm !== state.currentTerm;
    return isCommitted && this.votersOf(leader).every(hasLeaderLog);
  }

  private hasAppliedAll(): boolean {
    const leader = this.findLeader();
    if (leader === undefined) return true;
    const { commitIndex = 0, lastApplied = commitIndex } = this.run.stateOf(leader);
    return lastApplied >= commitIndex;
  }

  /** Lets the cluster run with the case's random faults, until `isDone` holds or the time is up. */
  private wait(maxMs: number, isDone = () => false): void {
    const { run } = this;
    const faults = this.currentFaults();

    const endMs = run.cluster.now + maxMs;
    while (run.cluster.now < endMs && !this.isOver && !isDone()) run.runFor(5, faults);
  }

  private currentFaults(): Faults {
    if (!this.burstCase.hasRandomFaults) return {};

    const networkFaults = { drop: 0.05, duplicate: 0.05 };
    const mayCrash = this.abilities.restarts && this.minority.length === 0;
    return mayCrash ? { ...networkFaults, crashWithin: 0.02, restartEveryMs: 5 } : networkFaults;
  }

  /** Injects a fault or a request, unless the run is over or `node` is down. */
  private inject(action: () => unknown, node?: NodeId): void {
    if (!this.isOver && (node === undefined || this.run.cluster.isUp(node))) action();
  }

  private get isOver(): boolean {
    return this.run.violation !== undefined || this.run.steps > maxSteps;
  }
}
