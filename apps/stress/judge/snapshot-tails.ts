// Finds a lab that installs a snapshot, and keeps later entries that conflict with it (Fig. 13, steps 6 and 7).
//
// The reply to InstallSnapshot does not prove that a snapshot is installed. It may be for a chunk, or come before the service has
// called CondInstallSnapshot, and a crash may undo the rest. So this goes by what the service has got.

import type { NodeId } from '../../../lib/node/contract.ts';
import { buildApplyReport } from './applies.ts';
import type { EvidenceItem, Proof } from './checks.ts';
import { stressChecks } from './checks.ts';
import type { ReceivedRequest } from './reply-matcher.ts';
import type {
  ParsedInstallSnapshot,
  ParsedReply,
  ParsedRequestVote,
  RecordedMessage,
} from './message.ts';
import { hasMessageKind } from './message.ts';
import type { LogNumbering } from './numbering.ts';
import type { NodeReport } from './recording.ts';

interface Installed {
  readonly request: RecordedMessage<ParsedInstallSnapshot>;
  readonly report: RecordedMessage;
  /**
   * A term that the node was still in afterward, and the reply that shows it. A thread may send a request for votes long after it
   * was made, so only one of a later term is certain to be about the log after the snapshot.
   */
  since: { readonly term: number; readonly reply?: RecordedMessage } | undefined;
}

/** For each node. A service gets a snapshot late, but hardly after this many others have arrived. */
const maxOffers = 8;

export class SnapshotTailChecker {
  private readonly numbering: LogNumbering;
  /** The latest snapshots that have reached each node. */
  private readonly offers = new Map<NodeId, RecordedMessage<ParsedInstallSnapshot>[]>();
  private readonly installed = new Map<NodeId, Installed>();

  constructor(numbering: LogNumbering) {
    this.numbering = numbering;
  }

  deliver(sent: RecordedMessage<ParsedInstallSnapshot>): void {
    const others = this.offers
      .get(sent.to)
      ?.filter(({ parsed: says }) => says.index !== sent.parsed.index);
    this.offers.set(sent.to, [...(others ?? []), sent].slice(-maxOffers));
  }

  report(report: NodeReport & { readonly ms: number }, line: number): void {
    if (report.type !== 'install' && report.type !== 'boot') return;
    const { node, takenAt } = report;
    const request = this.offers.get(node)?.find(({ parsed: says }) => says.index === takenAt);
    // No thread outlives a restart.
    const since = report.type === 'boot' ? { term: -Infinity } : undefined;
    if (request) {
      this.installed.set(node, { request, report: buildApplyReport(report, line), since });
    }
  }

  kill(node: NodeId): void {
    this.installed.delete(node);
  }

  answer({ request, line }: ReceivedRequest, reply: RecordedMessage<ParsedReply>): void {
    const installed = this.installed.get(reply.from);
    if (!installed || line < installed.report.line) return;
    if (!hasMessageKind(request, 'RequestVote') && !hasMessageKind(request, 'AppendEntries')) {
      return;
    }
    const { term = request.parsed.term, voteGranted, success } = reply.parsed;
    // A refusal may only repeat the term of the request.
    const isOwnTerm = (voteGranted ?? success) === true || term > request.parsed.term;
    if (isOwnTerm) installed.since ??= { term, reply };
  }

  send(campaign: RecordedMessage<ParsedRequestVote>): Proof | undefined {
    const { from: node, parsed: says } = campaign;
    const installed = this.installed.get(node);
    if (!installed?.since || says.term <= installed.since.term || !says.last) return undefined;
    const { request, report, since } = installed;
    const { index, lastTerm = -Infinity } = request.parsed;
    // The service counts from 1, so with another numbering, it may have got another snapshot.
    if (!this.numbering.startsAtOne) return undefined;
    const end = this.numbering.estimateLogEnd(says.last);
    if (end.low <= index || end.term >= lastTerm) return undefined;
    const later: EvidenceItem[] = since.reply
      ? [[since.reply, `after that, ${node} is still in term ${since.term}`]]
      : [];
    return {
      rule: stressChecks.conflictIsDiscarded,
      indexes: [index],
      says: `${node} installed a snapshot that ends with entry ${index} of term ${lastTerm}, and later asked for votes with a log that ended with entry ${says.last.index} of term ${end.term}. The terms in a log never decrease, so that entry can't follow the snapshot.`,
      exhibits: [
        [request, `this snapshot ends with an entry of term ${lastTerm}`],
        [report, 'its service has the snapshot'],
        ...later,
        [campaign, `${node} has an entry of term ${end.term} after the snapshot`],
      ],
    };
  }
}
