// Adds to a lab's proof what came before it: a request that changed after it was made, a snapshot, or an assignment. It never decides a verdict.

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
  /** Only a run that names lines is shown to anybody. A search should not pay for this. */
  private isOn = false;
  private readonly carried = new RecentAppends();
  private readonly edges = new SnapshotBoundaries(this.carried);
  private readonly assignments = new AssignmentTracker();
  private readonly changes: ChangedRequests;

  constructor(finder: FieldFinder) {
    this.changes = new ChangedRequests(finder, this.carried);
  }

  /** `request` is what it certainly answers. */
  send(
    sent: RecordedMessage,
    { changed }: TimedEvent & { readonly type: 'send' },
    request?: RecordedMessage,
  ): void {
    this.isOn ||= sent.code !== undefined;
    if (!this.isOn) return;
    if (request && hasMessageKind(sent, 'Reply') && sent.parsed.success === false) {
      this.carried.refuse(sent.from, request);
    }
    if (request) return this.edges.reply(sent, request);
    this.edges.request(sent);
    if (!hasMessageKind(sent, 'AppendEntries')) return;
    if (changed) this.changes.send(sent, changed);
    else this.carried.add(sent.from, sent);
  }

  deliver(sent: RecordedMessage): void {
    if (!this.isOn || !hasMessageKind(sent, 'AppendEntries')) return;
    this.carried.add(sent.to, sent);
    this.changes.deliver(sent);
  }

  report(report: NodeReport & { readonly ms: number }, line: number): void {
    if (report.type === 'assign') this.assignments.report(report, line);
    else if (this.isOn) this.edges.report(report, line);
  }

  addTo(proof: Proof): Proof {
    // A circle has its own story.
    if (proof.lesson) return proof;
    const told =
      this.changes.addTo(proof) ?? this.edges.addTo(proof) ?? this.assignments.addTo(proof);
    return told ? { ...told, exhibits: merged(told.exhibits) } : proof;
  }
}

/** Each message once, in the order of the run, with all that it shows. */
function merged(exhibits: readonly EvidenceItem[]): EvidenceItem[] {
  const byLine = new Map<number, EvidenceItem>();
  for (const [sent, shows] of exhibits) {
    const [, earlier] = byLine.get(sent.line) ?? [];
    byLine.set(sent.line, [sent, earlier === undefined ? shows : `${earlier}; ${shows}`]);
  }
  return [...byLine.values()].sort(([a], [b]) => a.line - b.line);
}
