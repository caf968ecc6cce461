// Causes the faults of a stress run. Chance alone seldom reaches the situations in which Raft's rules matter, so it steers into them,
// at the pace of the program's election timeout.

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

const isVote = ({ sent: { parsed: says }, request }: Packet) =>
  request?.parsed.kind === 'RequestVote' && says.kind === 'Reply' && says.voteGranted === true;

const isAcknowledgment = ({ sent: { parsed: says }, request }: Packet) =>
  request?.parsed.kind === 'AppendEntries' &&
  request.parsed.count > 0 &&
  says.kind === 'Reply' &&
  says.success === true;

export class StressNemesis {
  private readonly stage: StressContext;
  private readonly faults: ReadonlySet<Fault>;
  private readonly ids: readonly NodeId[];
  private endMs = Infinity;
  private isSplit = false;

  constructor(stage: StressContext, faults: readonly Fault[]) {
    [this.stage, this.faults, this.ids] = [stage, new Set(faults), [...stage.nodes.all.keys()]];
  }

  /** Throws Over. */
  async run(ms: number): Promise<void> {
    const { recorder, nodes } = this.stage;
    this.endMs = recorder.ms + ms;
    const table: readonly (readonly [needs: readonly Fault[], cause: () => Promise<void>])[] = [
      [['partition'], () => this.cutOffLeader()],
      [['partition'], () => this.leaveNoMajority()],
      [['partition'], () => this.bringBackStaleLog()],
      [['partition'], () => this.divergeLogs()],
      [['drop', 'partition'], () => this.orphanEntries()],
      [['delay'], () => this.splitVote()],
      [['pause'], () => this.pauseLeader()],
      [['restart'], () => this.restartAfterAcknowledgment()],
      [['restart'], () => this.restartSeveral()],
      [['restart', 'delay'], () => this.splitVote(true)],
      [[], () => this.storm()],
    ];
    const possible = table.filter(([needs]) => needs.every((fault) => this.faults.has(fault)));
    if (this.faults.has('partition')) await this.measureTimeout();
    await this.idle();
    while (recorder.ms < this.endMs) {
      for (const [, cause] of this.shuffled(possible)) {
        if (recorder.ms >= this.endMs) break;
        this.setWeather(1);
        await cause();
        this.heal();
        // More faults would only hide why a cluster has stopped.
        if (!(await this.served(8))) await awaitService(this.stage);
        await (this.faults.has('delay') ? this.overtakeEntries() : this.wait(0.3));
      }
    }
    const leader = nodes.all.get(this.leader);
    // It never comes back, so this is the last fault.
    if (this.faults.has('kill') && leader && this.ids.length >= 3) await this.kill(leader);
  }

  /** Cuts off the leader until the others serve. How long that takes sets the pace, until messages tell it better. */
  private async measureTimeout(): Promise<void> {
    const { leaderTracker: lookout, recorder } = this.stage;
    const [leader, others] = this.aroundLeader();
    const startMs = recorder.ms;
    if (others.length < 2) return;
    this.partition([[leader], others]);
    // Answers that were on their way prove nothing.
    await recorder.sleep(50);
    await this.served(maxEstimatedTimeoutMs / lookout.timeoutMs, others);
    lookout.guessMs = Math.max(lookout.guessMs, recorder.ms - startMs);
    this.heal();
  }

  /** Only the heartbeats of an idle leader show the judge what exactly its leaderCommit means. */
  private async idle(): Promise<void> {
    const { clients, recorder } = this.stage;
    clients.areQuiet = true;
    await this.wait(1.5, () => recorder.judge.numbering.isCommitAnIndex);
    clients.areQuiet = false;
  }

  /** A leader goes on with a minority, while the others elect a new one. */
  private async cutOffLeader(): Promise<void> {
    const [leader, others] = this.aroundLeader();
    const minority = Math.ceil(this.ids.length / 2) - 1;
    const company = this.stage.random.chance(0.7) ? Math.max(0, minority - 1) : 0;
    this.partition([[leader, ...others.slice(0, company)], others.slice(company)]);
    await this.newLeader();
    await this.served(2, others.slice(company));
    await this.wait(0.5);
  }

  /** An AppendEntries arrives right after the follower has acknowledged later entries. */
  private async overtakeEntries(): Promise<void> {
    const { network } = this.stage;
    const endOf = (sent?: RecordedMessage) =>
      (sent && hasMessageKind(sent, 'AppendEntries') && findLastCarriedEntry(sent.parsed)?.index) ||
      0;
    const late = await this.sees(({ sent }) => endOf(sent) > 0, 0.3);
    if (!late) return;
    network.holds = (packet) => packet === late;
    await this.sees(
      (packet) =>
        isAcknowledgment(packet) &&
        packet.sent.from === late.sent.to &&
        endOf(packet.request) > endOf(late.sent),
      1,
    );
    // The reply might make the leader send the lost entries again, which would hide the loss.
    if (this.faults.has('drop')) network.loses = ({ request }) => request === late.sent;
    network.release();
    await this.wait(0.2);
    this.heal();
  }

  /** Candidates get votes, but not enough. */
  private async leaveNoMajority(): Promise<void> {
    const [leader, others] = this.aroundLeader();
    const size = Math.max(1, Math.floor(this.ids.length / 2));
    this.partition([others.slice(0, size), others.slice(size), [leader]]);
    await this.wait(1.5);
  }

  /** A node misses entries, and comes back as a candidate just when the leader is gone. */
  private async bringBackStaleLog(): Promise<void> {
    const [leader, [stale = leader, ...rest]] = this.aroundLeader();
    this.partition([[leader, ...rest], [stale]]);
    // It times out before the others do.
    await this.wait(0.4);
    this.partition([[stale, ...rest], [leader]]);
    await this.newLeader();
  }

  /** A former leader has entries that nobody else has, and meets a leader with other entries at the same indexes. */
  private async divergeLogs(): Promise<void> {
    const { clients } = this.stage;
    const [first, others] = this.aroundLeader();
    this.partition([[first], others]);
    await this.newLeader();
    await this.served(2, others);
    clients.areQuiet = true;
    await this.wait(0.1);
    const second = this.leader;
    this.partition([this.ids.filter((id) => id !== second), [second]]);
    await this.newLeader();
  }

  /** The next leader inherits entries that a majority stores, and that nobody has committed (Figure 8). */
  private async orphanEntries(): Promise<void> {
    const { network, clients } = this.stage;
    const [leader, others] = this.aroundLeader();
    network.loses = ({ sent }) => sent.to === leader && sent.parsed.kind !== 'Client';
    await this.sees(isAcknowledgment, 1);
    await this.wait(0.1);
    clients.areQuiet = true;
    this.partition([[leader], others]);
    await this.newLeader();
    await this.wait(0.9);
  }

  /** Two candidates of one term ask the same voters, one of which may be restarted in between. */
  private async splitVote(restartsVoter = false): Promise<void> {
    const { network, nodes, clients } = this.stage;
    const { leader } = this;
    // With equal logs, either candidate can get a vote.
    clients.areQuiet = true;
    await this.wait(0.2);
    network.holds = (packet) =>
      isVoteRequest(packet) ||
      isVote(packet) ||
      (packet.sent.from === leader && packet.sent.parsed.kind !== 'Reply');
    const first = await this.sees(isVoteRequest, 3);
    const isRival = (packet: Packet) =>
      isVoteRequest(packet) && packet.sent.from !== first?.sent.from;
    const second = await this.sees(isRival, 1);
    await this.wait(0.02);
    if (restartsVoter && first && second) {
      network.release(({ sent }) => sent.from === first.sent.from);
      const voter = nodes.all.get((await this.sees(isVote, 1))?.sent.from ?? '');
      if (voter) await this.restart([voter], 0);
    }
    network.holds = undefined;
    network.release(isVoteRequest);
    network.release();
    await this.newLeader();
  }

  private async pauseLeader(): Promise<void> {
    const { nodes, network } = this.stage;
    const leader = nodes.all.get(this.leader);
    if (!leader) return;
    nodes.setPaused(leader, true);
    await this.newLeader();
    await this.served(2);
    nodes.setPaused(leader, false);
    // The requests of clients come first, before it learns that it has been replaced.
    network.release(({ sent }) => sent.parsed.kind === 'Client');
    network.resume();
  }

  /** A follower is killed between its acknowledgment and the commit. Then a request shows what it has kept, or its own election. */
  private async restartAfterAcknowledgment(): Promise<void> {
    const { nodes, network, random } = this.stage;
    const follower = nodes.all.get((await this.sees(isAcknowledgment, 2))?.sent.from ?? '');
    if (!follower) return;
    network.loses = ({ sent }) => sent.to === follower.id;
    await this.wait(0.03);
    await this.restart([follower], 0);
    if (this.faults.has('drop') && random.chance(0.5)) await this.sees(isVoteRequest, 2);
  }

  private async restartSeveral(): Promise<void> {
    const { nodes, random } = this.stage;
    const chosen = this.aroundLeader().flat().slice(0, random.between(1, this.ids.length));
    await this.restart(
      chosen.flatMap((id) => nodes.all.get(id) ?? []),
      random.between(0, 10) / 10,
    );
  }

  private async storm(): Promise<void> {
    this.setWeather(8);
    await this.wait(1.5);
  }

  private setWeather(strength: number): void {
    const chance = (fault: Fault, usual: number) => (this.faults.has(fault) ? usual * strength : 0);
    this.stage.network.conditions = {
      drop: chance('drop', 0.01),
      duplicate: chance('duplicate', 0.04),
      delay: chance('delay', 0.03),
      maxDelayMs: 2 * this.stage.leaderTracker.timeoutMs,
    };
  }

  private partition(sides: readonly (readonly NodeId[])[]): void {
    const groups = sides.filter((side) => side.length > 0).map((side) => side.toSorted());
    const sideOf = (id: NodeId) => groups.findIndex((side) => side.includes(id));
    this.stage.recorder.record({ type: 'partition', groups });
    this.stage.network.loses = ({ sent }) => sideOf(sent.from) !== sideOf(sent.to);
    this.isSplit = true;
  }

  private heal(): void {
    const { recorder, network, clients } = this.stage;
    if (this.isSplit) recorder.record({ type: 'heal' });
    this.isSplit = clients.areQuiet = false;
    network.loses = network.holds = undefined;
    network.release();
    this.setWeather(1);
  }

  private async kill(node: StressNode): Promise<void> {
    this.stage.network.forget(node.id);
    await this.stage.nodes.kill(node);
  }

  private async restart(some: readonly StressNode[], afterTimeouts: number): Promise<void> {
    const { recorder, nodes, network } = this.stage;
    await Promise.all(some.map((node) => this.kill(node)));
    await this.wait(afterTimeouts);
    for (const { id } of some) recorder.record({ type: 'restart', node: id });
    await Promise.all(some.map((node) => nodes.start(node).then(() => network.resume())));
  }

  private get leader(): NodeId {
    return this.stage.leaderTracker.leader ?? this.stage.random.pick(this.ids);
  }

  private aroundLeader(): readonly [leader: NodeId, others: NodeId[]] {
    const { leader } = this;
    return [leader, this.shuffled(this.ids.filter((id) => id !== leader))];
  }

  private shuffled<Item>(items: readonly Item[]): Item[] {
    const keyed = items.map((item) => ({ item, key: this.stage.random.between(0, 1_000_000) }));
    return keyed.sort((a, b) => a.key - b.key).map(({ item }) => item);
  }

  /** Waits for some election timeouts, unless something comes true first, or the time for faults is over. */
  private async wait(timeouts: number, isReady = () => false): Promise<boolean> {
    const { recorder, leaderTracker: lookout } = this.stage;
    return recorder.until(
      isReady,
      Math.max(0, Math.min(timeouts * lookout.timeoutMs, this.endMs - recorder.ms)),
    );
  }

  private async newLeader(): Promise<void> {
    const { leaderTracker: lookout, recorder } = this.stage;
    const { term } = lookout;
    const known = lookout.hasMeasured ? 4 : maxEstimatedTimeoutMs / lookout.timeoutMs;
    await this.wait(
      recorder.judge.elections.leaders.size > 0 ? known : 1.5,
      () => lookout.term > term,
    );
  }

  /** Waits for a write that succeeds, at one of these nodes. Returns whether there was one. A lab with only elections just has to lead. */
  private async served(timeouts: number, at = this.ids): Promise<boolean> {
    const { recorder, leaderTracker: lookout } = this.stage;
    const { progress, electionsOnly } = recorder.judge;
    const startMs = recorder.ms;
    if (electionsOnly.isShown) {
      return this.wait(
        timeouts,
        () => lookout.ledMs > startMs && at.includes(lookout.leader ?? ''),
      );
    }
    const before = progress.lastWrite;
    return this.wait(
      timeouts,
      () => progress.lastWrite !== before && at.includes(progress.lastWrite?.from ?? ''),
    );
  }

  /** The next message of a kind, if it is sent within some election timeouts. */
  private async sees(
    isWanted: (packet: Packet) => boolean,
    timeouts: number,
  ): Promise<Packet | undefined> {
    const { leaderTracker: lookout } = this.stage;
    let found: Packet | undefined;
    lookout.watcher = (packet) => void (found ??= isWanted(packet) ? packet : undefined);
    await this.wait(timeouts, () => found !== undefined);
    lookout.watcher = undefined;
    return found;
  }
}
