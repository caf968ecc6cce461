// The last entry of a snapshot, its boundary, is gone from the log, so a Raft must keep that
// entry's term elsewhere (§7). Students often lose it. A proof cites messages that contradict each
// other, its exhibits. If one of them gives a boundary the wrong term, or is a reply that depended
// on that term, this file adds the history of the snapshot to the proof.

import type { NodeId } from '../../../../lib/node/contract.ts';
import { buildApplyReport } from '../applies.ts';
import type { EvidenceItem, Proof } from '../checks.ts';
import { stressChecks } from '../checks.ts';
import type {
  ParsedAppendEntries,
  ParsedReply,
  IndexAndTerm,
  RecordedMessage,
} from '../message.ts';
import { hasMessageKind } from '../message.ts';
import type { NodeReport } from '../recording.ts';
import type { RecentAppends } from './recent-appends.ts';
import { findCarriedTerm } from './recent-appends.ts';

interface Boundary extends IndexAndTerm {
  readonly node: NodeId;
  /** A request that carried the entry, and so shows its true term. */
  readonly carrier: RecordedMessage<ParsedAppendEntries>;
  /** Shows how the node got the snapshot. */
  readonly origin: readonly EvidenceItem[];
  /**
   * The node's latest restart from this snapshot. It changes in place, so a misquote or a reply
   * keeps a copy of the boundary, which later restarts don't affect.
   */
  restart?: EvidenceItem;
}

/** A request that gives a boundary the wrong term. */
interface Misquote {
  readonly sent: RecordedMessage;
  readonly wrongTerm: number;
  readonly boundary: Boundary;
}

/** A node may ignore a snapshot, so its latest boundary is not enough. */
const maxBoundariesPerNode = 8;

export class SnapshotBoundaries {
  /** Each node's boundaries, sorted by index. */
  private readonly boundaries = new Map<NodeId, Boundary[]>();
  /** The sender's boundary for each InstallSnapshot. */
  private readonly offeredBoundaries = new WeakMap<RecordedMessage, Boundary>();
  private readonly misquotes = new WeakMap<RecordedMessage, Misquote>();
  /** Each node's latest RequestVote that was a misquote. */
  private readonly misquotedCampaigns = new Map<NodeId, Misquote>();
  /** For a reply, the sender's boundary whose term may have decided the answer. */
  private readonly decisiveBoundaries = new WeakMap<RecordedMessage, Boundary>();
  /** Each node's latest call of Snapshot, unless it has answered an InstallSnapshot since. */
  private readonly snapshotCalls = new Map<NodeId, RecordedMessage>();
  private readonly recentAppends: RecentAppends;

  constructor(recentAppends: RecentAppends) {
    this.recentAppends = recentAppends;
  }

  /** Notes that a node has started ('boot'), or that its service called Snapshot ('compact'). */
  report(report: NodeReport & { readonly ms: number }, line: number): void {
    const { node } = report;
    if (report.type === 'boot') {
      const boundary = this.findBoundary(node, report.takenAt);
      if (!boundary) return;
      boundary.restart = [
        buildApplyReport(report, line),
        `${node} reads back what it has persisted`,
      ];
    } else if (report.type === 'compact') {
      const call = buildApplyReport(report, line);
      this.snapshotCalls.set(node, call);
      const caption = `its service has called Snapshot(${report.index}), so ${node} must keep the term of that entry`;
      this.addLocalSnapshot(node, report.index, [call, caption]);
    }
  }

  /** Notes a request as it is sent, and checks the term that it gives the sender's boundary. */
  request(sent: RecordedMessage): void {
    const quoted = findQuotedEntry(sent);
    const call = this.snapshotCalls.get(sent.from);

    // If a Raft hides its no-ops from the service, its log indexes differ from those passed to
    // Snapshot. Then only an InstallSnapshot reveals the boundary.
    if (quoted && call && hasMessageKind(sent, 'InstallSnapshot')) {
      const caption = `after this call to Snapshot(), ${sent.from} sends a snapshot whose last entry is at log index ${quoted.index}`;
      this.addLocalSnapshot(sent.from, quoted.index, [call, caption]);
    }

    const boundary = this.findBoundary(sent.from, quoted?.index);
    if (!boundary) return;
    if (hasMessageKind(sent, 'InstallSnapshot')) this.offeredBoundaries.set(sent, boundary);

    if (quoted?.term === undefined || quoted.term === boundary.term) return;
    const misquote = { sent, wrongTerm: quoted.term, boundary: { ...boundary } };
    this.misquotes.set(sent, misquote);
    if (hasMessageKind(sent, 'RequestVote')) this.misquotedCampaigns.set(sent.from, misquote);
  }

  /** Notes a reply as it is sent. */
  reply(reply: RecordedMessage, request: RecordedMessage): void {
    const node = reply.from;
    if (hasMessageKind(request, 'InstallSnapshot')) this.snapshotCalls.delete(node);

    // A reply of another term says nothing about the node's log.
    if (!hasMessageKind(reply, 'Reply') || reply.parsed.term !== request.parsed.term) return;

    const decisive = this.findDecisiveBoundary(reply, request);
    if (decisive) this.decisiveBoundaries.set(reply, { ...decisive });

    const offered = this.offeredBoundaries.get(request);
    if (offered) this.addReceivedSnapshot(offered, request, reply);
  }

  /** Returns the proof with the history of a snapshot, or undefined if no boundary is involved. */
  addTo(proof: Proof): Proof | undefined {
    const cited = proof.exhibits.map(([sent]) => sent);

    const misquote = this.findMisquote(cited);
    if (misquote) {
      const { node, index, term } = misquote.boundary;
      const sentence = `Entry ${index} is the last entry in a snapshot on ${node}. That entry had term ${term}, but after the snapshot, ${node} reported that entry's term as ${misquote.wrongTerm}.`;
      return extendProof(proof, misquote.boundary, sentence, citeMisquote(misquote));
    }

    for (const sent of cited) {
      const boundary = this.decisiveBoundaries.get(sent);
      if (!boundary) continue;

      // A vote counts only if the proof says that the candidate lacked this very entry.
      const isVote = hasMessageKind(sent, 'Reply') && sent.parsed.voteGranted;
      const isVoteRelevant =
        proof.rule === stressChecks.upToDate && proof.indexes?.[0] === boundary.index;
      if (isVote && !isVoteRelevant) continue;

      const sentence = `Entry ${boundary.index} is the last entry in a snapshot on ${boundary.node}.`;
      return extendProof(proof, boundary, sentence);
    }
    return undefined;
  }

  /** Finds a misquote among the messages, or else in a sender's campaign for the same term. */
  private findMisquote(cited: readonly RecordedMessage[]): Misquote | undefined {
    for (const sent of cited) {
      const misquote = this.misquotes.get(sent);
      if (misquote) return misquote;
    }
    for (const { from, parsed } of cited) {
      const campaign = this.misquotedCampaigns.get(from);
      if (campaign && campaign.sent.parsed.term === parsed.term) return campaign;
    }
    return undefined;
  }

  /**
   * A node that has lost its boundary's term may grant a vote wrongly, or refuse an AppendEntries
   * that matches the boundary. Returns the boundary if the reply may be such a mistake.
   */
  private findDecisiveBoundary(
    reply: RecordedMessage<ParsedReply>,
    request: RecordedMessage,
  ): Boundary | undefined {
    const prev = hasMessageKind(request, 'AppendEntries') ? request.parsed.prev : undefined;
    const boundary = reply.parsed.voteGranted
      ? this.boundaries.get(reply.from)?.at(-1)
      : this.findBoundary(reply.from, prev?.index);
    if (!boundary) return undefined;

    // A vote has no previous entry. It depends on the end of the log, which may be the boundary.
    if (!prev) return boundary;

    const refusesMatch = reply.parsed.success === false && prev.term === boundary.term;
    return refusesMatch ? boundary : undefined;
  }

  private findBoundary(node: NodeId, index: number | null | undefined): Boundary | undefined {
    return this.boundaries.get(node)?.find((boundary) => boundary.index === index);
  }

  private addLocalSnapshot(node: NodeId, index: number, call: EvidenceItem): void {
    const carrier = this.recentAppends.findCarrier(node, index);
    if (!carrier) return;

    const term = findCarriedTerm(carrier, index);
    if (term !== undefined) this.addBoundary({ node, index, term, carrier, origin: [call] });
  }

  private addReceivedSnapshot(
    { index, term, carrier }: Boundary,
    request: RecordedMessage,
    reply: RecordedMessage,
  ): void {
    const node = reply.from;
    const misquote = this.misquotes.get(request);
    const origin: EvidenceItem[] = misquote
      ? [...listHistory(misquote.boundary), citeMisquote(misquote)]
      : [[request, `this snapshot ends with entry ${index}`]];
    origin.push([
      reply,
      `${node} has handled the snapshot, and must keep the term of entry ${index}`,
    ]);
    this.addBoundary({ node, index, term, carrier, origin });
  }

  private addBoundary(boundary: Boundary): void {
    // A node usually ignores a second snapshot at the same index.
    if (this.findBoundary(boundary.node, boundary.index)) return;

    const known = this.boundaries.get(boundary.node) ?? [];
    const sorted = [...known, boundary].sort((a, b) => a.index - b.index);
    this.boundaries.set(boundary.node, sorted.slice(-maxBoundariesPerNode));
  }
}

/** Returns the entry that a request names without carrying it. */
function findQuotedEntry({
  parsed,
}: RecordedMessage): { index: number; term: number | undefined } | undefined {
  if (parsed.kind === 'AppendEntries') return parsed.prev;
  if (parsed.kind === 'RequestVote') return parsed.last;
  if (parsed.kind === 'InstallSnapshot') return { index: parsed.index, term: parsed.lastTerm };
  return undefined;
}

const citeMisquote = ({ sent, wrongTerm, boundary }: Misquote): EvidenceItem => [
  sent,
  `term ${wrongTerm} is wrong for entry ${boundary.index}, the last one in the snapshot`,
];

const listHistory = ({ origin, restart }: Boundary): readonly EvidenceItem[] =>
  restart ? [...origin, restart] : origin;

const extendProof = (
  proof: Proof,
  boundary: Boundary,
  sentence: string,
  ...extraExhibits: EvidenceItem[]
): Proof => ({
  ...proof,
  says: `${proof.says} ${sentence}`,
  exhibits: [
    [boundary.carrier, `entry ${boundary.index} has term ${boundary.term}`],
    ...listHistory(boundary),
    ...proof.exhibits,
    ...extraExhibits,
  ],
  isAboutSnapshot: true,
});
