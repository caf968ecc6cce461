// Tells when a proof is about the last entry of a snapshot. Its term is no longer in the log, so a Raft has to keep it elsewhere.

import type { NodeId } from '../../../../lib/node/contract.ts';
import { buildApplyReport } from '../applies.ts';
import type { EvidenceItem, Proof } from '../checks.ts';
import { stressChecks } from '../checks.ts';
import type { ParsedAppendEntries, IndexAndTerm, RecordedMessage } from '../message.ts';
import { hasMessageKind } from '../message.ts';
import type { NodeReport } from '../recording.ts';
import type { RecentAppends } from './recent-appends.ts';
import { findCarriedTerm } from './recent-appends.ts';

/** The last entry of one of a node's snapshots. */
interface Edge extends IndexAndTerm {
  readonly node: NodeId;
  /** A request that carried the entry, and so shows its term. */
  readonly carrier: RecordedMessage<ParsedAppendEntries>;
  /** How the node came by the snapshot. */
  readonly steps: readonly EvidenceItem[];
  restart?: EvidenceItem;
}

/** A message that gives the last entry of a snapshot another term than it had. */
interface Misquote {
  readonly sent: RecordedMessage;
  readonly term: number;
  readonly edge: Edge;
}

/** For each node. It may ignore a snapshot, so the latest one is not enough. */
const maxEdges = 8;

export class SnapshotBoundaries {
  private readonly edges = new Map<NodeId, Edge[]>();
  /** The sender's edge for each InstallSnapshot. */
  private readonly offered = new WeakMap<RecordedMessage, Edge>();
  private readonly misquotes = new WeakMap<RecordedMessage, Misquote>();
  /** Each node's latest request for votes that was one. */
  private readonly campaigns = new Map<NodeId, Misquote>();
  /** The edge about which a reply has decided. */
  private readonly decided = new WeakMap<RecordedMessage, Edge>();
  /** Each node's latest call of Snapshot, unless it has been sent a snapshot since. */
  private readonly calls = new Map<NodeId, RecordedMessage>();
  private readonly carried: RecentAppends;

  constructor(carried: RecentAppends) {
    this.carried = carried;
  }

  report(report: NodeReport & { readonly ms: number }, line: number): void {
    const { node } = report;
    if (report.type === 'boot') {
      const edge = this.at(node, report.takenAt);
      if (edge) {
        edge.restart = [buildApplyReport(report, line), `${node} reads back what it has persisted`];
      }
    }
    if (report.type !== 'compact') return;
    const call = buildApplyReport(report, line);
    this.calls.set(node, call);
    const shows = `its service has called Snapshot(${report.index}), so ${node} must keep the term of that entry`;
    this.addOwn(node, report.index, [call, shows]);
  }

  request(sent: RecordedMessage): void {
    const quoted = quotedIn(sent);
    const call = this.calls.get(sent.from);
    // A Raft that hides its no-ops from the service has other indexes than those passed to Snapshot.
    if (quoted && call && hasMessageKind(sent, 'InstallSnapshot')) {
      const shows = `the last call of Snapshot before ${sent.from} sends a snapshot that ends with entry ${quoted.index} of its log`;
      this.addOwn(sent.from, quoted.index, [call, shows]);
    }
    const edge = this.at(sent.from, quoted?.index);
    if (!edge) return;
    if (hasMessageKind(sent, 'InstallSnapshot')) this.offered.set(sent, edge);
    if (quoted?.term === undefined || quoted.term === edge.term) return;
    const misquote = { sent, term: quoted.term, edge: { ...edge } };
    this.misquotes.set(sent, misquote);
    if (hasMessageKind(sent, 'RequestVote')) this.campaigns.set(sent.from, misquote);
  }

  reply(reply: RecordedMessage, request: RecordedMessage): void {
    const node = reply.from;
    if (hasMessageKind(request, 'InstallSnapshot')) this.calls.delete(node);
    if (!hasMessageKind(reply, 'Reply') || reply.parsed.term !== request.parsed.term) return;
    const prev = hasMessageKind(request, 'AppendEntries') ? request.parsed.prev : undefined;
    const edge = reply.parsed.voteGranted
      ? this.edges.get(node)?.at(-1)
      : this.at(node, prev?.index);
    if (edge && (prev ? reply.parsed.success === false && prev.term === edge.term : true)) {
      this.decided.set(reply, { ...edge });
    }
    const offered = this.offered.get(request);
    if (!offered) return;
    const { index, term, carrier } = offered;
    const wrong = this.misquotes.get(request);
    const steps: EvidenceItem[] = [
      ...(wrong ? [...stepsTo(wrong.edge), exhibitOf(wrong)] : []),
      ...(wrong ? [] : [[request, `this snapshot ends with entry ${index}`] as const]),
      [reply, `${node} has handled it, and must keep the term of entry ${index}`],
    ];
    this.add({ node, index, term, carrier, steps });
  }

  /** Undefined unless the proof has a message that gets such a term wrong, or a reply that depends on one. */
  addTo(proof: Proof): Proof | undefined {
    const shown = proof.exhibits.map(([sent]) => sent);
    const [wrong] = [
      ...shown.flatMap((sent) => this.misquotes.get(sent) ?? []),
      ...shown.flatMap(({ from, parsed: says }) => {
        const campaign = this.campaigns.get(from);
        return campaign && campaign.sent.parsed.term === says.term ? campaign : [];
      }),
    ];
    if (wrong) {
      const { node, index, term } = wrong.edge;
      const says = `Entry ${index} is the last one in a snapshot of ${node}. Its term was ${term}, but after the snapshot, ${node} gave it as ${wrong.term}.`;
      return told(proof, wrong.edge, says, exhibitOf(wrong));
    }
    for (const sent of shown) {
      const edge = this.decided.get(sent);
      const isAboutIt =
        hasMessageKind(sent, 'Reply') && sent.parsed.voteGranted
          ? proof.rule === stressChecks.upToDate && proof.indexes?.[0] === edge?.index
          : true;
      if (edge && isAboutIt) {
        return told(
          proof,
          edge,
          `Entry ${edge.index} is the last one in a snapshot of ${edge.node}.`,
        );
      }
    }
    return undefined;
  }

  private at(node: NodeId, index: number | null | undefined): Edge | undefined {
    return this.edges.get(node)?.find((edge) => edge.index === index);
  }

  private addOwn(node: NodeId, index: number, step: EvidenceItem): void {
    const carrier = this.carried.at(node, index);
    const term = carrier && findCarriedTerm(carrier, index);
    if (carrier && term !== undefined) this.add({ node, index, term, carrier, steps: [step] });
  }

  /** A second snapshot at the same index is usually ignored. */
  private add(edge: Edge): void {
    if (this.at(edge.node, edge.index)) return;
    const edges = [...(this.edges.get(edge.node) ?? []), edge].sort((a, b) => a.index - b.index);
    this.edges.set(edge.node, edges.slice(-maxEdges));
  }
}

/** The entry that a request names without carrying it. */
function quotedIn({
  parsed: says,
}: RecordedMessage): { index: number; term: number | undefined } | undefined {
  if (says.kind === 'AppendEntries') return says.prev;
  if (says.kind === 'RequestVote') return says.last;
  return says.kind === 'InstallSnapshot' ? { index: says.index, term: says.lastTerm } : undefined;
}

const exhibitOf = ({ sent, term, edge }: Misquote): EvidenceItem => [
  sent,
  `term ${term} is wrong for entry ${edge.index}, the last one in the snapshot`,
];

const stepsTo = ({ steps, restart }: Edge): EvidenceItem[] => [
  ...steps,
  ...(restart ? [restart] : []),
];

const told = (proof: Proof, edge: Edge, says: string, ...more: EvidenceItem[]): Proof => ({
  ...proof,
  says: `${proof.says} ${says}`,
  exhibits: [
    [edge.carrier, `entry ${edge.index} has term ${edge.term}`],
    ...stepsTo(edge),
    ...proof.exhibits,
    ...more,
  ],
  isAboutSnapshot: true,
});
