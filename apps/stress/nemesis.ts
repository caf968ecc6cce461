// The nemesis causes the faults of a stress run in real time. Chance alone seldom reaches the
// situations in which Raft's rules matter, so each maneuver below steers the cluster into one.
//
// Programs differ in speed, so waits are counted in the program's election timeouts, as estimated
// by leader-tracker.ts. That is the unit of the number passed to `waitTimeouts`, `awaitWrite`,
// `awaitPacket`, and `restart`. A maneuver need not clean up: `run` heals the network after each.
//
// A maneuver steers the network with two filters: `loses` picks the messages to drop, and `holds`
// picks those that wait until `release`. The judge is the code that checks the recorded messages.

import type { RecordedMessage } from './judge/message.ts';
import { hasMessageKind, findLastCarriedEntry } from './judge/message.ts';
import type { NodeId } from '../../lib/node/contract.ts';
import type { Fault } from './faults.ts';
import { maxEstimatedTimeoutMs } from './leader-tracker.ts';
import type { Packet } from './network.ts';
import type { StressNode } from './nodes.ts';
import { awaitService } from './await-service.ts';
import type { StressContext } from './context.ts';

const isVoteRequest = ({ sent }: Packet) => sent.parsed.kind === 'RequestVote';

const isVote = ({ sent: { parsed }, request }: Packet) =>
  request?.parsed.kind === 'RequestVote' && parsed.kind === 'Reply' && parsed.voteGranted === true;

const isAcknowledgment = ({ sent: { parsed }, request }: Packet) =>
  request?.parsed.kind === 'AppendEntries' &&
  request.parsed.count > 0 &&
  parsed.kind === 'Reply' &&
  parsed.success === true;

export class StressNemesis {
  private readonly context: StressContext;
  private readonly faults: ReadonlySet<Fault>;
  private readonly ids: readonly NodeId[];
  private endMs = Infinity;
  private isPartitioned = false;

  constructor(context: StressContext, faults: readonly Fault[]) {
    this.context = context;
    this.faults = new Set(faults);
    this.ids = [...context.nodes.all.keys()];
  }

  /** Causes faults for `ms`. Throws StressRunOverError if the run ends first. */
  async run(ms: number): Promise<void> {
    const { recorder, nodes } = this.context;
    this.endMs = recorder.ms + ms;
    const maneuvers: readonly (readonly [needs: readonly Fault[], cause: () => Promise<void>])[] = [
      [['partition'], () => this.cutOffLeader()],
      [['partition'], () => this.leaveNoMajority()],
      [['partition'], () => this.bringBackStaleLog()],
      [['partition'], () => this.divergeLogs()],
      [['drop', 'partition'], () => this.orphanEntries()],
      [['delay'], () => this.splitVote()],
      [['pause'], () => this.pauseLeader()],
      [['restart'], () => this.restartAfterAcknowledgment()],
      [['restart'], () => this.restartSeveral()],
      [['restart', 'delay'], () => this.splitVote({ restartsVoter: true })],
      [[], () => this.storm()],
    ];
    const possible = maneuvers.filter(([needs]) => needs.every((fault) => this.faults.has(fault)));

    if (this.faults.has('partition')) await this.measureTimeout();
    await this.idle();

    while (recorder.ms < this.endMs) {
      for (const [, cause] of this.shuffle(possible)) {
        if (recorder.ms >= this.endMs) break;
        this.setFaultStrength(1);
        await cause();
        this.heal();
        // More faults would only hide why a cluster has stopped.
        const hasServed = await this.awaitWrite(8);
        if (!hasServed) await awaitService(this.context);
        if (this.faults.has('delay')) await this.overtakeEntries();
        else await this.waitTimeouts(0.3);
      }
    }

    const leader = nodes.all.get(this.leader);
    // A killed leader never comes back, so this fault is last, and a majority must remain.
    if (this.faults.has('kill') && leader && this.ids.length >= 3) await this.kill(leader);
  }

  /**
   * Cuts off the leader until the others serve. The time that this takes stands in for the election
   * timeout, until the messages give a better estimate.
   */
  private async measureTimeout(): Promise<void> {
    const { leaderTracker, recorder } = this.context;
    const [leader, others] = this.leaderAndOthers();
    const startMs = recorder.ms;
    if (others.length < 2) return;
    this.partition([[leader], others]);
    // Answers that were on their way prove nothing.
    await recorder.sleep(50);
    // Wait for at most `maxEstimatedTimeoutMs`, the upper limit of our estimate of the timeout.
    await this.awaitWrite(maxEstimatedTimeoutMs / leaderTracker.timeoutMs, others);
    leaderTracker.guessMs = Math.max(leaderTracker.guessMs, recorder.ms - startMs);
    this.heal();
  }

  /**
   * Silences the clients, because only the heartbeats of an idle leader show the judge whether its
   * leaderCommit is an index or a count.
   */
  private async idle(): Promise<void> {
    const { clients, recorder } = this.context;
    clients.areQuiet = true;
    await this.waitTimeouts(1.5, () => recorder.judge.numbering.isCommitAnIndex);
    clients.areQuiet = false;
  }

  /** A leader goes on with a minority, while the others elect a new one. */
  private async cutOffLeader(): Promise<void> {
    const [leader, others] = this.leaderAndOthers();
    // Usually, the leader's side is the largest possible minority: 2 of 5 nodes.
    const minority = Math.ceil(this.ids.length / 2) - 1;
    const companions = this.context.random.chance(0.7) ? Math.max(0, minority - 1) : 0;
    this.partition([[leader, ...others.slice(0, companions)], others.slice(companions)]);
    await this.awaitNewLeader();
    await this.awaitWrite(2, others.slice(companions));
    await this.waitTimeouts(0.5);
  }

  /**
   * An AppendEntries arrives right after the follower has acknowledged later entries. A follower
   * that truncates its log without a conflict then loses those entries (Figure 2).
   */
  private async overtakeEntries(): Promise<void> {
    const { network } = this.context;
    // The result is 0 unless the message is an AppendEntries that carries entries.
    const lastIndexIn = (sent?: RecordedMessage) => {
      if (!sent || !hasMessageKind(sent, 'AppendEntries')) return 0;
      return findLastCarriedEntry(sent.parsed)?.index || 0;
    };
    const late = await this.awaitPacket(({ sent }) => lastIndexIn(sent) > 0, 0.3);
    if (!late) return;

    network.holds = (packet) => packet === late;
    await this.awaitPacket(
      (packet) =>
        isAcknowledgment(packet) &&
        packet.sent.from === late.sent.to &&
        lastIndexIn(packet.request) > lastIndexIn(late.sent),
      1,
    );
    // The reply might make the leader send the lost entries again, which would hide the loss.
    if (this.faults.has('drop')) network.loses = ({ request }) => request === late.sent;
    network.release();
    await this.waitTimeouts(0.2);
    this.heal();
  }

  /** Candidates get votes, but not enough. */
  private async leaveNoMajority(): Promise<void> {
    const [leader, others] = this.leaderAndOthers();
    const size = Math.max(1, Math.floor(this.ids.length / 2));
    this.partition([others.slice(0, size), others.slice(size), [leader]]);
    await this.waitTimeouts(1.5);
  }

  /** A node misses entries, and comes back as a candidate just when the leader is gone. */
  private async bringBackStaleLog(): Promise<void> {
    const [leader, others] = this.leaderAndOthers();
    // A cluster of one node has nobody but the leader.
    const stale = others[0] ?? leader;
    const rest = others.slice(1);
    this.partition([[leader, ...rest], [stale]]);
    // The stale node gets a head start, so that it times out before the others do.
    await this.waitTimeouts(0.4);
    this.partition([[stale, ...rest], [leader]]);
    await this.awaitNewLeader();
  }

  /**
   * A former leader has entries that nobody else has, and meets a leader with other entries at the
   * same indexes.
   */
  private async divergeLogs(): Promise<void> {
    const { clients } = this.context;
    const [first, others] = this.leaderAndOthers();
    this.partition([[first], others]);
    await this.awaitNewLeader();
    await this.awaitWrite(2, others);
    clients.areQuiet = true;
    await this.waitTimeouts(0.1);

    const second = this.leader;
    this.partition([this.ids.filter((id) => id !== second), [second]]);
    await this.awaitNewLeader();
  }

  /**
   * The next leader inherits entries that a majority stores, and that nobody has committed
   * (Figure 8).
   */
  private async orphanEntries(): Promise<void> {
    const { network, clients } = this.context;
    const [leader, others] = this.leaderAndOthers();
    // The leader hears no acknowledgments, so it can't commit what the followers store.
    network.loses = ({ sent }) => sent.to === leader && sent.parsed.kind !== 'Client';
    await this.awaitPacket(isAcknowledgment, 1);
    await this.waitTimeouts(0.1);
    clients.areQuiet = true;
    this.partition([[leader], others]);
    await this.awaitNewLeader();
    await this.waitTimeouts(0.9);
  }

  /** Two candidates of one term ask the same voters, one of which may be restarted in between. */
  private async splitVote({ restartsVoter = false } = {}): Promise<void> {
    const { network, nodes, clients } = this.context;
    const { leader } = this;
    // With equal logs, either candidate can get a vote.
    clients.areQuiet = true;
    await this.waitTimeouts(0.2);

    // Hold back the leader's requests, and all voting, until two nodes have become candidates.
    network.holds = (packet) =>
      isVoteRequest(packet) ||
      isVote(packet) ||
      (packet.sent.from === leader && packet.sent.parsed.kind !== 'Reply');
    const first = await this.awaitPacket(isVoteRequest, 3);
    const isRival = (packet: Packet) =>
      isVoteRequest(packet) && packet.sent.from !== first?.sent.from;
    const second = await this.awaitPacket(isRival, 1);
    await this.waitTimeouts(0.02);

    // A voter that forgets its vote in the restart will vote for the second candidate, too.
    if (restartsVoter && first && second) {
      network.release(({ sent }) => sent.from === first.sent.from);
      const vote = await this.awaitPacket(isVote, 1);
      const voter = vote && nodes.all.get(vote.sent.from);
      if (voter) await this.restart([voter], 0);
    }

    network.holds = undefined;
    // The requests for votes go first, ahead of the held votes and the old leader's requests.
    network.release(isVoteRequest);
    network.release();
    await this.awaitNewLeader();
  }

  private async pauseLeader(): Promise<void> {
    const { nodes, network } = this.context;
    const leader = nodes.all.get(this.leader);
    if (!leader) return;
    nodes.setPaused(leader, true);
    await this.awaitNewLeader();
    await this.awaitWrite(2);
    nodes.setPaused(leader, false);
    // The clients' requests arrive first, before the old leader learns that it has been replaced.
    network.release(({ sent }) => sent.parsed.kind === 'Client');
    network.resume();
  }

  /**
   * A follower is killed between its acknowledgment and the commit. Its reply to the next request,
   * or its own candidacy, then shows which entries it has kept.
   */
  private async restartAfterAcknowledgment(): Promise<void> {
    const { nodes, network, random } = this.context;
    const acknowledgment = await this.awaitPacket(isAcknowledgment, 2);
    const follower = acknowledgment && nodes.all.get(acknowledgment.sent.from);
    if (!follower) return;
    network.loses = ({ sent }) => sent.to === follower.id;
    await this.waitTimeouts(0.03);
    await this.restart([follower], 0);
    if (this.faults.has('drop') && random.chance(0.5)) await this.awaitPacket(isVoteRequest, 2);
  }

  private async restartSeveral(): Promise<void> {
    const { nodes, random } = this.context;
    const chosen = this.leaderAndOthers().flat().slice(0, random.between(1, this.ids.length));
    await this.restart(
      chosen.flatMap((id) => nodes.all.get(id) ?? []),
      random.between(0, 10) / 10,
    );
  }

  private async storm(): Promise<void> {
    this.setFaultStrength(8);
    await this.waitTimeouts(1.5);
  }

  /** Sets the chances of random faults for each message. `strength` multiplies all of them. */
  private setFaultStrength(strength: number): void {
    const chance = (fault: Fault, baseChance: number) =>
      this.faults.has(fault) ? baseChance * strength : 0;
    this.context.network.conditions = {
      drop: chance('drop', 0.01),
      duplicate: chance('duplicate', 0.04),
      delay: chance('delay', 0.03),
      maxDelayMs: 2 * this.context.leaderTracker.timeoutMs,
    };
  }

  private partition(sides: readonly (readonly NodeId[])[]): void {
    const groups = sides.filter((side) => side.length > 0).map((side) => side.toSorted());
    const sideOf = (id: NodeId) => groups.findIndex((side) => side.includes(id));
    this.context.recorder.record({ type: 'partition', groups });
    this.context.network.loses = ({ sent }) => sideOf(sent.from) !== sideOf(sent.to);
    this.isPartitioned = true;
  }

  private heal(): void {
    const { recorder, network, clients } = this.context;
    if (this.isPartitioned) recorder.record({ type: 'heal' });
    this.isPartitioned = false;
    clients.areQuiet = false;
    network.loses = undefined;
    network.holds = undefined;
    network.release();
    this.setFaultStrength(1);
  }

  private async kill(node: StressNode): Promise<void> {
    this.context.network.forget(node.id);
    await this.context.nodes.kill(node);
  }

  private async restart(victims: readonly StressNode[], afterTimeouts: number): Promise<void> {
    const { recorder, nodes, network } = this.context;
    await Promise.all(victims.map((node) => this.kill(node)));
    await this.waitTimeouts(afterTimeouts);
    for (const { id } of victims) recorder.record({ type: 'restart', node: id });
    await Promise.all(victims.map((node) => nodes.start(node).then(() => network.resume())));
  }

  /** A random node stands in while no leader is known. */
  private get leader(): NodeId {
    return this.context.leaderTracker.leader ?? this.context.random.pick(this.ids);
  }

  /** The other nodes are in random order. */
  private leaderAndOthers(): readonly [leader: NodeId, others: NodeId[]] {
    const { leader } = this;
    return [leader, this.shuffle(this.ids.filter((id) => id !== leader))];
  }

  private shuffle<Item>(items: readonly Item[]): Item[] {
    const keyed = items.map((item) => ({ item, key: this.context.random.between(0, 1_000_000) }));
    return keyed.sort((a, b) => a.key - b.key).map(({ item }) => item);
  }

  /**
   * Waits for some election timeouts, unless something comes true first, or the time for faults is
   * over.
   */
  private async waitTimeouts(timeouts: number, isReady = () => false): Promise<boolean> {
    const { recorder, leaderTracker } = this.context;
    return recorder.until(
      isReady,
      Math.max(0, Math.min(timeouts * leaderTracker.timeoutMs, this.endMs - recorder.ms)),
    );
  }

  private async awaitNewLeader(): Promise<void> {
    const { leaderTracker, recorder } = this.context;
    const { term } = leaderTracker;
    // While the election timeout is still a guess, wait up to the upper limit of our estimate.
    const maxTimeouts = leaderTracker.hasMeasured
      ? 4
      : maxEstimatedTimeoutMs / leaderTracker.timeoutMs;
    // If the messages have never shown a leader, they won't show this one, so wait only briefly.
    const canSeeLeaders = recorder.judge.elections.leaders.size > 0;
    await this.waitTimeouts(canSeeLeaders ? maxTimeouts : 1.5, () => leaderTracker.term > term);
  }

  /**
   * Waits for a write that succeeds at one of the nodes `at`, and returns whether there was one. If
   * the program has elections but no log, it is enough that one of those nodes leads.
   */
  private async awaitWrite(timeouts: number, at = this.ids): Promise<boolean> {
    const { recorder, leaderTracker } = this.context;
    const { progress, electionsOnly } = recorder.judge;
    const startMs = recorder.ms;
    const isWantedNode = (id: NodeId | undefined) => id !== undefined && at.includes(id);
    if (electionsOnly.isShown) {
      return this.waitTimeouts(
        timeouts,
        () => leaderTracker.ledMs > startMs && isWantedNode(leaderTracker.leader),
      );
    }
    const earlierWrite = progress.lastWrite;
    return this.waitTimeouts(
      timeouts,
      () => progress.lastWrite !== earlierWrite && isWantedNode(progress.lastWrite?.from),
    );
  }

  /** Returns the next wanted message, if it is sent within `timeouts` election timeouts. */
  private async awaitPacket(
    isWanted: (packet: Packet) => boolean,
    timeouts: number,
  ): Promise<Packet | undefined> {
    const { leaderTracker } = this.context;
    let found: Packet | undefined;
    leaderTracker.watcher = (packet) => {
      if (!found && isWanted(packet)) found = packet;
    };
    await this.waitTimeouts(timeouts, () => found !== undefined);
    leaderTracker.watcher = undefined;
    return found;
  }
}
