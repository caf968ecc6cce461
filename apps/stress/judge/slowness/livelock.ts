// Detects a livelock in log repair: a leader keeps sending a follower the same requests, gets the
// same answers, and the follower's log never advances. We call that a circle. For example, the
// follower refuses prevLogIndex 8, so the leader backs up to 5, which is refused too, and then the
// leader starts again at 8. Each repetition is one turn of the circle.
//
// slowness.ts feeds every message between nodes to this class. It decides which exchanges belong to
// a repair, and when a circle has lasted too long to be innocent. livelock-trail.ts finds the
// repetitions, and livelock-description.ts describes them to the user. The *point* that a request
// probes is its prevLogIndex, or a fingerprint of its snapshot. A *lab* is a student's Go code.

import type { NodeId } from '../../../../lib/node/contract.ts';
import type { ApplyReport } from '../applies.ts';
import { buildApplyReport } from '../applies.ts';
import type { RecordedMessage } from '../message.ts';
import { hasMessageKind, leaderTermOf } from '../message.ts';
import type { MessageBody, NodeReport } from '../recording.ts';
import type { Livelock, ProbePoint, RepairStep } from './livelock-trail.ts';
import { RepairTrail } from './livelock-trail.ts';
import type { LivelockDescription } from './livelock-description.ts';
import { describeLivelock } from './livelock-description.ts';
import { isLogRefusal, maxExcusedWaitMs, stallThreshold } from './stuck-leaders.ts';

/** A circle this long is worth mentioning beside a failure. A test may give up after only 2 s. */
const noticeable = { turns: 10, ms: 1000 };

/** A circle whose last turn is older than this has stopped. */
const recentMs = 2000;

/** This limit keeps memory bounded, however long a repair takes. */
const maxTriedPoints = 10_000;

/** The state of replication from one leader to one follower, within one term. */
interface Link {
  readonly term: number;
  /** The highest index up to which the follower has accepted an AppendEntries. */
  acceptedIndex: number;
  /** Set from a refusal or a snapshot until the follower accepts more. A healthy link has none. */
  repair: Repair | undefined;
}

/** A leader's search for the point from which a follower's log can continue. */
interface Repair {
  /** The exchanges since the last sign of progress. Replacing it restarts the count of turns. */
  trail: RepairTrail;
  lowestRefusedIndex: number;
  hasSentSnapshot: boolean;
  readonly triedPoints: Set<ProbePoint>;
  /**
   * The latest probe of a new point, until it is answered. The leader may be waiting for that
   * answer while its heartbeats repeat an old point.
   */
  pendingProbe: { readonly point: ProbePoint; readonly sentMs: number } | undefined;
}

const newRepair = (): Repair => ({
  trail: new RepairTrail(),
  lowestRefusedIndex: Infinity,
  hasSentSnapshot: false,
  triedPoints: new Set(),
  pendingProbe: undefined,
});

export class LivelockDetector {
  /** Keyed by follower, and then by leader. */
  private readonly links = new Map<NodeId, Map<NodeId, Link>>();
  private readonly snapshotPoints = new WeakMap<RecordedMessage, ProbePoint>();

  // Only a lab reports what its nodes apply. For other programs, these two maps stay empty.
  /** The highest index that each node has applied since it last started. */
  private readonly appliedIndexes = new Map<NodeId, number>();
  private readonly latestSnapshots = new Map<
    NodeId,
    readonly [report: ApplyReport, index: number]
  >();

  /** Notes a message as it is sent. A leader that probes a new point is not going in circles. */
  send(sent: RecordedMessage, body: MessageBody): void {
    const { from, to, ms } = sent;

    // A message that we can't read may be the one that repairs the log.
    if (hasMessageKind(sent, 'Unknown')) {
      this.endRepair(from, to);
      return;
    }

    const link = this.linkFor(sent);
    if (!link) return;

    const isSnapshot = hasMessageKind(sent, 'InstallSnapshot');
    if (isSnapshot) {
      this.snapshotPoints.set(sent, fingerprintSnapshot(body));
      link.repair ??= newRepair();
      link.repair.hasSentSnapshot = true;
    }

    const { repair } = link;
    if (!repair) return;

    const point = this.probePointOf(sent);
    if (point === undefined || repair.triedPoints.has(point)) return;

    // A growing log has new indexes at its end all the time. Only backing up is a new attempt.
    if (!isSnapshot && Number(point) >= repair.lowestRefusedIndex) return;

    if (repair.triedPoints.size >= maxTriedPoints) repair.triedPoints.clear();
    repair.triedPoints.add(point);
    repair.trail = new RepairTrail();
    repair.pendingProbe = { point, sentMs: ms };
  }

  /**
   * Notes a message as it arrives. `request` is the one that it answers, if we know that for sure.
   * Returns a description if it completes a turn of a circle that we assume won't end by itself.
   */
  deliver(
    reply: RecordedMessage,
    request: RecordedMessage | undefined,
    line: number,
    ms: number,
  ): LivelockDescription | undefined {
    if (!hasMessageKind(reply, 'Reply')) return undefined;

    // Without its request, anything but a refusal might mean progress.
    if (!request) {
      if (reply.parsed.success !== false) this.endRepair(reply.to, reply.from);
      return undefined;
    }

    const link = this.linkFor(request);
    const point = this.probePointOf(request);
    if (!link || point === undefined) return undefined;

    const answer = recordAnswer(link, request, reply);
    const mayShowProgress = answer === undefined;
    if (mayShowProgress) {
      link.repair = undefined;
      return undefined;
    }
    if (answer === 'refusal') {
      link.repair ??= newRepair();
      link.repair.lowestRefusedIndex = Math.min(link.repair.lowestRefusedIndex, Number(point));
    }

    const { repair } = link;
    if (!repair) return undefined;
    if (repair.pendingProbe?.point === point) repair.pendingProbe = undefined;

    // A circle of one step is just a repeated request. stuck-leaders.ts looks for repeated
    // refusals. A repeated snapshot is reported only by `at`.
    const circle = repair.trail.add({
      probePoint: point,
      request,
      reply,
      answer,
      heard: { line, ms },
    });
    if (!circle || circle.steps.length === 1) return undefined;

    return this.isLasting(circle, repair, ms) ? this.describe(circle) : undefined;
  }

  /** Notes a lab's report that a node has started, applied an entry, or handled a snapshot. */
  report(report: NodeReport & { readonly ms: number }, line: number): void {
    const { node } = report;

    switch (report.type) {
      case 'boot':
        this.latestSnapshots.set(node, [buildApplyReport(report, line), report.takenAt ?? 0]);
        this.appliedIndexes.delete(node);
        break;
      case 'compact':
        this.latestSnapshots.set(node, [buildApplyReport(report, line), report.index]);
        break;
      case 'install':
        this.latestSnapshots.set(node, [buildApplyReport(report, line), report.index]);
        this.recordApplied(node, report.index);
        break;
      case 'apply':
        this.recordApplied(node, report.index);
        break;
      case 'assign':
        break;
    }
  }

  /** Restarts the count for a node that is paused or down, because that time proves nothing. */
  interrupt(node: NodeId): void {
    for (const [follower, linksByLeader] of this.links) {
      for (const [leader, { repair }] of linksByLeader) {
        const isInvolved = node === leader || node === follower;
        if (repair && isInvolved) repair.trail = new RepairTrail();
      }
    }
  }

  /**
   * Describes the longest circle that is still turning at this time, to help explain a failed run.
   * `isLasting` tells whether it has lasted as long as `deliver` requires.
   */
  at(ms: number): (LivelockDescription & { readonly isLasting: boolean }) | undefined {
    const allLinks = [...this.links.values()].flatMap((byLeader) => [...byLeader.values()]);

    let longest: { readonly circle: Livelock; readonly repair: Repair } | undefined;
    for (const { repair } of allLinks) {
      const circle = repair?.trail.livelock;
      if (!circle || !isWorthMentioning(circle, ms)) continue;
      if (!longest || circle.busyMs > longest.circle.busyMs) longest = { circle, repair };
    }
    if (!longest) return undefined;

    const { circle, repair } = longest;
    return { ...this.describe(circle), isLasting: this.isLasting(circle, repair, ms) };
  }

  private recordApplied(node: NodeId, index: number): void {
    if (index <= (this.appliedIndexes.get(node) ?? 0)) return;
    this.appliedIndexes.set(node, index);

    // The follower is making progress. A snapshot may have to wait behind the entries that it is
    // still applying, so the turns so far prove nothing.
    for (const { repair } of this.links.get(node)?.values() ?? []) {
      if (repair) repair.trail = new RepairTrail();
    }
  }

  /** True if a circle has gone on for so long that we assume it won't end by itself. */
  private isLasting({ turns, busyMs, steps }: Livelock, repair: Repair, ms: number): boolean {
    if (turns < stallThreshold.rounds) return false;

    const { pendingProbe } = repair;
    const mayAwaitAnswer =
      pendingProbe !== undefined && ms < pendingProbe.sentMs + maxExcusedWaitMs;
    if (mayAwaitAnswer) return false;

    // Unless we can see what the follower applies, it may still be installing the snapshot.
    const follower = steps[0].request.to;
    const followerSendsReports = this.latestSnapshots.has(follower);
    const seesApplies = followerSendsReports && this.appliedIndexes.size > 0;
    const mayBeInstalling = repair.hasSentSnapshot && !seesApplies;
    return busyMs >= (mayBeInstalling ? maxExcusedWaitMs : stallThreshold.ms);
  }

  private describe(circle: Livelock): LivelockDescription {
    const follower = circle.steps[0].request.to;
    return describeLivelock(circle, this.latestSnapshots.get(follower));
  }

  /** Returns what a request tries: its prevLogIndex, or the fingerprint of its snapshot. */
  private probePointOf(request: RecordedMessage): ProbePoint | undefined {
    if (hasMessageKind(request, 'AppendEntries')) return request.parsed.prev?.index;
    return this.snapshotPoints.get(request);
  }

  /**
   * Returns the link that a request belongs to, and starts a new link for a new term. Returns
   * undefined if the request is stale, or is not of a kind that only leaders send.
   */
  private linkFor(request: RecordedMessage): Link | undefined {
    const term = leaderTermOf(request);
    if (term === undefined) return undefined;

    const linksByLeader = this.links.get(request.to) ?? new Map<NodeId, Link>();
    const existing = linksByLeader.get(request.from);
    if (existing && term < existing.term) return undefined;
    if (existing && term === existing.term) return existing;

    const link = { term, acceptedIndex: 0, repair: undefined };
    linksByLeader.set(request.from, link);
    this.links.set(request.to, linksByLeader);
    return link;
  }

  private endRepair(leader: NodeId, follower: NodeId): void {
    const link = this.links.get(follower)?.get(leader);
    if (link) link.repair = undefined;
  }
}

/**
 * Classifies a reply that brings the follower no further. Returns undefined if the reply shows
 * progress, or might. In the first case, it also advances the link's `acceptedIndex`.
 */
function recordAnswer(
  link: Link,
  request: RecordedMessage,
  reply: RecordedMessage,
): RepairStep['answer'] | undefined {
  // A reply to a snapshot has no verdict. It can only tell the leader that its term is over.
  if (!hasMessageKind(request, 'AppendEntries')) {
    const replyTerm = reply.parsed.term ?? link.term;
    return replyTerm <= link.term ? 'snapshot' : undefined;
  }

  if (isLogRefusal(reply, request)) return 'refusal';
  if (!hasMessageKind(reply, 'Reply') || !reply.parsed.success) return undefined;

  const lastIndexSent = (request.parsed.prev?.index ?? 0) + request.parsed.count;
  if (lastIndexSent <= link.acceptedIndex) return 'nothing-new';

  link.acceptedIndex = lastIndexSent;
  return undefined;
}

function isWorthMentioning({ lastMs, turns, busyMs }: Livelock, ms: number): boolean {
  const isStillTurning = lastMs >= ms - recentMs;
  return isStillTurning && turns >= noticeable.turns && busyMs >= noticeable.ms;
}

/**
 * Reduces a snapshot's message to its numbers and flags, such as the last index and the offset.
 * They tell one snapshot or chunk from another, whatever the program calls its fields.
 */
function fingerprintSnapshot(body: MessageBody): string {
  return JSON.stringify(body, (name, value: unknown) => {
    const isPayload = typeof value === 'string' || Array.isArray(value);
    return isPayload || name === 'msg_id' ? undefined : value;
  });
}
