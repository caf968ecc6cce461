// Exposes bugs that need long logs, such as indexes that are sorted as text, where "9" comes after
// "10". A burst is a series of writes that clients send without waiting for answers. The first
// leader is partitioned away, misses other leaders and their bursts, and rejoins in the middle of
// the next burst. These runs have no deadlines, so even with a slow node, logs can match and
// diverge for more entries than one AppendEntries carries. burst-cases.ts lists the variations.

import { messageEntriesOf } from '../../node-readers/messages.ts';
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

/**
 * The seeds right after the burst cases play a script of nemesis/late-messages.ts instead, one for
 * each thing that may happen to its leader. For every other seed, this is undefined.
 */
const leaderFaultOf = (seed: number) => leaderFaults[seed - burstCases.length];

/**
 * A duplicate arrives two heartbeats late. With random faults, one message in ten takes up to
 * 400 ms.
 */
function createTiming(random: Random, { hasRandomFaults }: BurstCase): Timing {
  const base = createSeededTiming(random);
  const seenMessages = new WeakSet<Message>();
  const latency = (message: Message) => {
    // A duplicate is the same message object, sent for a second time.
    if (seenMessages.has(message)) return 2 * heartbeatInterval + base.latency(message);
    seenMessages.add(message);
    return hasRandomFaults && random.chance(0.1) ? random.between(15, 400) : base.latency(message);
  };
  return { ...base, latency };
}

const entryCountOf = ({ message }: Envelope): number => messageEntriesOf(message)?.length ?? 0;

export const bursts: ShortRun = {
  name: 'bursts',
  runs: burstCases.length + leaderFaults.length,
  nodes(seed) {
    if (leaderFaultOf(seed)) return firstNodeIds(3);
    // It takes five nodes to have a majority while two are absent.
    return firstNodeIds(burstCaseOf(seed).secondAbsentNode ? 5 : 3);
  },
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

    // In some cases, a second node is absent, too: from the start ('misses all'), or together with
    // the first leader ('follows it').
    if (secondAbsentNode === 'misses all') this.partitionAway(run.random.pick(run.cluster.nodes));
    const firstLeader = this.electAndCommit(committedFirst);
    if (firstLeader === undefined) return;

    this.cutOffFirstLeader(firstLeader);

    let leader = this.electAndCommit(committedNext);
    for (const size of appendedBeforeDeposed) {
      if (leader === undefined) break;
      this.toggleVoter(leader, firstLeader);
      this.depose(leader, size);
      // Later leaders commit a few writes, or just one in a case that keeps the logs short.
      leader = this.electAndCommit(committedNext === 'one' ? 'one' : 'few');
    }

    // A torn write is a crash between two disk writes, such as those that install a snapshot. Wait
    // for the leader to apply its committed entries, because a snapshot has only applied ones.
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

    // In a flood, all messages of a long burst are in flight at once. Otherwise, the followers miss
    // the burst, and have to catch up when a few more writes follow.
    if (size === 'many' && !this.burstCase.isFlood) {
      this.isolateLeader(leader);
      this.sendBurst(leader, size);
      this.reconnectMajority();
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
    const duplicateLargerRequest = () => {
      const envelope = cluster.inFlight.find((each) => entryCountOf(each) > mostEntries);
      if (!envelope) return;

      mostEntries = entryCountOf(envelope);
      const { copy } = run.act({ type: 'duplicate', message: cluster.addressOf(envelope) });
      copies.add(copy);
    };
    const isCopyInFlight = () => cluster.inFlight.some((each) => copies.has(each));

    // `wait` calls this before each tick of the clock, so it also serves to watch the network.
    this.wait(maxWaitMs, () => {
      duplicateLargerRequest();
      return this.hasConverged() && !isCopyInFlight();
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

    this.isolateLeader(leader);
    this.sendBurst(leader, size);

    // A transfer first brings its target up to date (thesis §3.10). None follows a long burst.
    if (this.burstCase.hasAdminRequests && abilities.transfers && size !== 'many') {
      this.reconnectMajority();
      this.injectIfUp(leader, () => run.transfer(leader, run.random.pick(otherNodes)));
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

    this.reconnectMajority();
    this.wait(maxWaitMs, isDeposed);
  }

  /**
   * Heals the partition. Clients send requests before the repair, so their messages may be the
   * first that the old leader receives.
   */
  private rejoin(firstLeader: NodeId): void {
    const { run } = this;
    this.minority = [];
    this.reconnectMajority();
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
      this.injectIfUp(node, () => run.request(node, request));

      if (!hasSession) continue;
      if (run.random.chance(0.3)) this.injectIfUp(node, () => run.request(node, request));
      this.sendReads(node);
    }
  }

  private sendReads(node: NodeId): void {
    if (!this.abilities.clients) return;
    for (const read of ['index', 'lease'] as const) {
      this.injectIfUp(node, () =>
        this.run.request(node, { ...this.createClientRequest('y?'), read }),
      );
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
    if (voters.length > 0) this.injectIfUp(leader, () => this.run.change(leader, ...voters));
  }

  /**
   * During joint consensus, a configuration has two groups of voters. This returns the new group.
   */
  private votersOf(id: NodeId): readonly NodeId[] {
    return this.run.stateOf(id).configuration?.at(-1) ?? this.run.cluster.nodes;
  }

  /** Makes these nodes the minority, and connects all others with each other. */
  private partitionAway(...minority: NodeId[]): void {
    this.minority = minority;
    this.reconnectMajority();
  }

  /** Cuts a leader off from all other nodes. The minority stays partitioned away. */
  private isolateLeader(leader: NodeId): void {
    this.partitionFromRest([[leader], [...this.minority]]);
  }

  /** Restores every link, except those between the minority and the rest. */
  private reconnectMajority(): void {
    this.partitionFromRest([[...this.minority]]);
  }

  /** Separates these groups from each other and from the remaining nodes, and heals other cuts. */
  private partitionFromRest(groups: NodeId[][]): void {
    const sides = groups.filter(({ length }) => length > 0);
    const { run } = this;
    this.inject(() =>
      sides.length > 0 ? run.partition(...sides, nodesExcept(run, ...sides.flat())) : run.heal(),
    );
  }

  private crash(node: NodeId): void {
    this.injectIfUp(node, () => this.run.crash(node));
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
    const canCommitLastEntry = lastTerm === state.currentTerm;
    if (canCommitLastEntry && state.commitIndex !== lastIndex) return false;
    return this.votersOf(leader).every(hasLeaderLog);
  }

  /** Also true if there is nothing to wait for: no leader, or one that has no lastApplied. */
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

  /** Injects a fault or a request, unless the run is over. */
  private inject(action: () => unknown): void {
    if (!this.isOver) action();
  }

  /** Like `inject`, for an action that needs `node` to be up. */
  private injectIfUp(node: NodeId, action: () => unknown): void {
    if (!this.isOver && this.run.cluster.isUp(node)) action();
  }

  private get isOver(): boolean {
    return this.run.violation !== undefined || this.run.steps > maxSteps;
  }
}
