// A proof cites messages that contradict each other, its exhibits, but the mistake often happened
// earlier. For a lab (a student's Go code for MIT 6.5840), this folder adds the likely cause to a
// proof. It never decides a verdict. Start here, and then read:
//
// 1. recent-appends.ts, which remembers the requests that carried each node's entries;
// 2. changed-requests.ts, for a request whose entries changed before it was sent;
// 3. snapshot-boundaries.ts, for a forgotten term of a snapshot's last entry;
// 4. assignments.ts, for a statement that shortened a log or changed a vote.

import type { EvidenceItem, Proof } from '../checks.ts';
import type { FieldFinder } from '../fields.ts';
import type { RecordedMessage } from '../message.ts';
import { hasMessageKind } from '../message.ts';
import type { TimedEvent, NodeReport } from '../recording.ts';
import { AssignmentTracker } from './assignments.ts';
import { RecentAppends } from './recent-appends.ts';
import { ChangedRequests } from './changed-requests.ts';
import { SnapshotBoundaries } from './snapshot-boundaries.ts';

export class ProofContext {
  /**
   * Set by the first message that names its lines of Go code. A search through many seeds records
   * no such lines, and should not pay for explanations that nobody reads.
   */
  private isEnabled = false;
  private readonly recentAppends = new RecentAppends();
  private readonly boundaries = new SnapshotBoundaries(this.recentAppends);
  private readonly assignments = new AssignmentTracker();
  private readonly changes: ChangedRequests;

  constructor(finder: FieldFinder) {
    this.changes = new ChangedRequests(finder, this.recentAppends);
  }

  /** Notes a message as it is sent. `request` is the one that it answers, if that is certain. */
  send(
    sent: RecordedMessage,
    { changed }: TimedEvent & { readonly type: 'send' },
    request?: RecordedMessage,
  ): void {
    this.isEnabled ||= sent.code !== undefined;
    if (!this.isEnabled) return;

    if (request) {
      const isRefusal = hasMessageKind(sent, 'Reply') && sent.parsed.success === false;
      if (isRefusal) this.recentAppends.refuse(sent.from, request);
      this.boundaries.reply(sent, request);
      return;
    }

    this.boundaries.request(sent);
    if (!hasMessageKind(sent, 'AppendEntries')) return;
    // `changed` is set if the entries were overwritten after the request was built.
    if (changed) this.changes.send(sent, changed);
    else this.recentAppends.add(sent.from, sent);
  }

  deliver(sent: RecordedMessage): void {
    if (!this.isEnabled || !hasMessageKind(sent, 'AppendEntries')) return;
    this.recentAppends.add(sent.to, sent);
    this.changes.deliver(sent);
  }

  report(report: NodeReport & { readonly ms: number }, line: number): void {
    // An assignment always names its lines of Go code, so it needs no `isEnabled`.
    if (report.type === 'assign') this.assignments.report(report, line);
    else if (this.isEnabled) this.boundaries.report(report, line);
  }

  /** Returns the proof with the first explanation that fits, or unchanged if none does. */
  addTo(proof: Proof): Proof {
    // Only the proof of a livelock has a lesson of its own, and it is explained already.
    if (proof.lesson) return proof;

    for (const explainer of [this.changes, this.boundaries, this.assignments]) {
      const explained = explainer.addTo(proof);
      if (explained) return { ...explained, exhibits: mergeExhibits(explained.exhibits) };
    }
    return proof;
  }
}

/** Lists each message once, in the order of the run, and joins its captions. */
function mergeExhibits(exhibits: readonly EvidenceItem[]): EvidenceItem[] {
  const byLine = new Map<number, EvidenceItem>();
  for (const [sent, caption] of exhibits) {
    const [, earlier] = byLine.get(sent.line) ?? [];
    byLine.set(sent.line, [sent, earlier === undefined ? caption : `${earlier}; ${caption}`]);
  }
  return [...byLine.values()].sort(([a], [b]) => a.line - b.line);
}
