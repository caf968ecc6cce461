// Finds a node that installs a snapshot, but keeps later entries that conflict with it (Fig. 13,
// steps 6 and 7). The proof is a later RequestVote whose last entry lies after the snapshot, yet
// has a lower term.
//
// A reply to InstallSnapshot does not prove an installation: it may be for one chunk, it may come
// before the service (the state machine) has called CondInstallSnapshot, and a crash may undo the
// rest. So this check waits for a *report* that the service has got the snapshot.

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

interface InstalledSnapshot {
  readonly request: RecordedMessage<ParsedInstallSnapshot>;
  readonly report: RecordedMessage;
  /**
   * A term that the node was still in afterward, and the reply that shows it. A thread may send a
   * request for votes long after it was made, so only one of a later term is certain to be about
   * the log after the snapshot.
   */
  termAfterInstall: { readonly term: number; readonly reply?: RecordedMessage } | undefined;
}

/** A service may get a snapshot late, but hardly after this many others have arrived. */
const maxSnapshotsPerNode = 8;

export class SnapshotTailChecker {
  private readonly numbering: LogNumbering;
  /** The latest snapshots that have reached each node. */
  private readonly receivedSnapshots = new Map<NodeId, RecordedMessage<ParsedInstallSnapshot>[]>();
  private readonly installed = new Map<NodeId, InstalledSnapshot>();

  constructor(numbering: LogNumbering) {
    this.numbering = numbering;
  }

  deliver(sent: RecordedMessage<ParsedInstallSnapshot>): void {
    const others = this.receivedSnapshots
      .get(sent.to)
      ?.filter(({ parsed }) => parsed.index !== sent.parsed.index);
    this.receivedSnapshots.set(sent.to, [...(others ?? []), sent].slice(-maxSnapshotsPerNode));
  }

  report(report: NodeReport & { readonly ms: number }, line: number): void {
    if (report.type !== 'install' && report.type !== 'boot') return;
    const { node, takenAt } = report;
    // `takenAt` is the last index of the snapshot that the service has got.
    const request = this.receivedSnapshots
      .get(node)
      ?.find(({ parsed }) => parsed.index === takenAt);

    // No thread outlives a restart, so after a boot, a request for votes of any term counts. After
    // an installation, the term stays unknown until `answer` learns it.
    const termAfterInstall = report.type === 'boot' ? { term: -Infinity } : undefined;
    if (request) {
      this.installed.set(node, {
        request,
        report: buildApplyReport(report, line),
        termAfterInstall,
      });
    }
  }

  kill(node: NodeId): void {
    this.installed.delete(node);
  }

  /** Learns the node's term from its reply to a request that arrived after the installation. */
  answer({ request, line }: ReceivedRequest, reply: RecordedMessage<ParsedReply>): void {
    const installed = this.installed.get(reply.from);
    if (!installed || line < installed.report.line) return;
    if (!hasMessageKind(request, 'RequestVote') && !hasMessageKind(request, 'AppendEntries')) {
      return;
    }

    const { term = request.parsed.term, voteGranted, success } = reply.parsed;
    // A refusal may only repeat the term of the request.
    const showsCurrentTerm = (voteGranted ?? success) === true || term > request.parsed.term;
    if (showsCurrentTerm) installed.termAfterInstall ??= { term, reply };
  }

  send(voteRequest: RecordedMessage<ParsedRequestVote>): Proof | undefined {
    const { from: node, parsed } = voteRequest;
    const installed = this.installed.get(node);
    if (!installed?.termAfterInstall || !parsed.last) return undefined;
    const mayPredateSnapshot = parsed.term <= installed.termAfterInstall.term;
    if (mayPredateSnapshot) return undefined;

    const { request, report, termAfterInstall } = installed;
    // If the snapshot's last term is unknown, -Infinity rules out a conflict below.
    const { index, lastTerm = -Infinity } = request.parsed;

    // Reports count entries from 1. If the messages don't, we may have matched the wrong snapshot.
    if (!this.numbering.startsAtOne) return undefined;
    const end = this.numbering.estimateLogEnd(parsed.last);
    const hasConflictingTail = end.low > index && end.term < lastTerm;
    if (!hasConflictingTail) return undefined;

    const later: EvidenceItem[] = termAfterInstall.reply
      ? [[termAfterInstall.reply, `after that, ${node} is still in term ${termAfterInstall.term}`]]
      : [];
    return {
      rule: stressChecks.conflictIsDiscarded,
      indexes: [index],
      says: `${node} installed a snapshot that ends with entry ${index} of term ${lastTerm}, and later asked for votes with a log that ended with entry ${parsed.last.index} of term ${end.term}. The terms in a log never decrease, so that entry can't follow the snapshot.`,
      exhibits: [
        [request, `this snapshot ends with an entry of term ${lastTerm}`],
        [report, 'its service has the snapshot'],
        ...later,
        [voteRequest, `${node} has an entry of term ${end.term} after the snapshot`],
      ],
    };
  }
}
