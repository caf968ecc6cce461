// Checks what the nodes of a *lab* (a student's Go code for MIT 6.5840) hand to their *services*,
// the state machines on top of Raft: the same command at each index, in order, and snapshots that
// are what they claim to be. The evidence is the *reports* in the recording (see NodeReport).
//
// What the course's Raft tests reject (config.go, and since 2025 server.go and test.go):
//
// - Every year: two different commands at one index, and an index above 1 whose predecessor that
//   server has not applied. They skip a message with CommandValid false, so a no-op must come as a
//   valid command. Tests without snapshots allow repeats.
// - 2021, with snapshots: also a snapshot that does not decode, if CondInstallSnapshot accepts it.
//   Repeats are not even compared.
// - Since 2022, with snapshots: also any index but the next, and a SnapshotIndex that is not the
//   snapshot's own. We call these testers *strict*.
// - No year rejects an old snapshot. It takes the service back, and Raft has to go on from there.
//
// Two ways of losing commands pass the Raft tests of some years, and only show with the key-value
// server of the next lab. We reject them in every year, because no service can recover from them:
// not applying the log again after a restart (before 2022, all tests remember what a server applied
// before it restarted), and a snapshot that holds less than its SnapshotIndex says (2021).

import type { NodeId } from '../../../lib/node/contract.ts';
import type { EvidenceItem, Proof } from './checks.ts';
import { stressChecks } from './checks.ts';
import type { ParsedAppendEntries, RecordedMessage } from './message.ts';
import { buildRecordedMessage } from './message.ts';
import type { NodeReport } from './recording.ts';

/** A report with its time and its line in the recording. */
type RecordedReport<Type extends NodeReport['type'] = NodeReport['type']> = NodeReport & {
  readonly type: Type;
  readonly ms: number;
  readonly line: number;
};

/** What we know of a node's service since the node last started. */
interface Service {
  readonly isStrict: boolean;
  readonly isRestarted: boolean;
  /** The last index that its state includes. */
  index: number;
  /** The report that brought it to `index`. */
  last: RecordedReport;
  hasSnapshot: boolean;
  /** The latest AppendEntries that its node has received. */
  request?: RecordedMessage<ParsedAppendEntries>;
  /** The highest commit index that any AppendEntries has allowed (Fig. 2 AppendEntries 5). */
  maxCommitIndex: number;
}

interface Applied {
  readonly report: RecordedReport<'apply'>;
  /**
   * A request whose leaderCommit covers the entry, if no request has allowed the node to commit it.
   * That suggests a follower that takes leaderCommit without limiting it to the last new entry.
   */
  readonly unconfirmedBy: RecordedMessage<ParsedAppendEntries> | undefined;
}

/** Bounds the memory. An entry that is further behind the newest one is not compared. */
const maxRemembered = 50_000;
/** Enough to tell two commands apart on one line. */
const shownCharacters = 60;

export class ApplyChecker {
  /** How many entries and snapshots have been judged. */
  entries = 0;
  snapshots = 0;
  /** False if the program does not report what it applies. */
  isShown = false;
  private readonly services = new Map<NodeId, Service>();
  private readonly killed = new Set<NodeId>();
  /** The first application of each index. The key is that index modulo `maxRemembered`. */
  private readonly firstApplies = new Map<number, Applied>();

  /** The node's reports are ignored from now until its next `boot`. */
  kill(node: NodeId): void {
    this.services.delete(node);
    this.killed.add(node);
  }

  deliver(request: RecordedMessage<ParsedAppendEntries>): void {
    const service = this.services.get(request.to);
    if (!service) return;
    // A field that we can't read sets no limit.
    const { prev, count, leaderCommit = Infinity } = request.parsed;
    const lastNew = prev ? prev.index + count : Infinity;
    service.request = request;
    service.maxCommitIndex = Math.max(service.maxCommitIndex, Math.min(leaderCommit, lastNew));
  }

  see(report: RecordedReport): Proof | undefined {
    if (report.type === 'boot') return this.boot(report);
    const service = this.services.get(report.node);
    if (!service) return undefined;
    if (report.type === 'apply') return this.apply(service, report);

    // What remains is a snapshot that the service took ('compact') or got from Raft ('install').
    service.hasSnapshot = true;
    return report.type === 'install' ? this.install(service, report) : undefined;
  }

  private boot(report: RecordedReport<'boot'>): Proof | undefined {
    const { node, takenAt, isStrict } = report;
    this.isShown = true;

    // `takenAt` is the snapshot's real last index. It is 0 without a snapshot, and null if the
    // saved bytes are not a snapshot that any service has taken.
    if (takenAt !== 0) this.snapshots++;
    if (takenAt === null) {
      return {
        rule: stressChecks.snapshotIsIntact,
        says: `The snapshot in ${node}'s persister does not match any snapshot that a service passed to Snapshot().`,
        exhibits: [citeReport(report, 'its service cannot read the snapshot')],
        ...(!isStrict && { assumes: formatAssumption }),
      };
    }

    const hasSnapshot = takenAt > 0;
    this.services.set(node, {
      isStrict,
      isRestarted: this.killed.has(node),
      index: takenAt,
      last: report,
      hasSnapshot,
      maxCommitIndex: 0,
    });
    return undefined;
  }

  private install(service: Service, report: RecordedReport<'install'>): Proof | undefined {
    const { node, index, takenAt } = report;
    this.snapshots++;
    if (takenAt === null) {
      return {
        rule: stressChecks.snapshotIsIntact,
        says: `${node} gave its service a snapshot, but no service ever passed that data to Snapshot().`,
        exhibits: [citeReport(report, 'its service cannot read the snapshot')],
      };
    }

    // A snapshot that holds less than it claims loses commands. One that holds more is rejected
    // only by a strict tester.
    if (takenAt < index || (takenAt > index && service.isStrict)) {
      return {
        rule: stressChecks.snapshotIsIntact,
        says: `${node} gave its service a snapshot with SnapshotIndex ${index}, but that snapshot was taken at index ${takenAt}.`,
        exhibits: [citeReport(report, `it holds the state after entry ${takenAt}`)],
      };
    }

    service.index = takenAt;
    service.last = report;
    return undefined;
  }

  private apply(service: Service, report: RecordedReport<'apply'>): Proof | undefined {
    const { index } = report;
    this.entries++;
    if (index > service.index + 1) return buildOutOfOrderProof(service, report);

    const isRepeat = index <= service.index;
    if (!isRepeat) {
      service.index = index;
      service.last = report;
    } else if (service.hasSnapshot) {
      // A repeat is an error only once there are snapshots, because a lab that has none yet only
      // has to pass the tests without them.
      return service.isStrict ? buildOutOfOrderProof(service, report) : undefined;
    }

    const { request, maxCommitIndex } = service;
    const isCoveredByLeaderCommit = index <= (request?.parsed.leaderCommit ?? 0);
    const isUnconfirmed = isCoveredByLeaderCommit && index > maxCommitIndex;
    return this.compare({ report, unconfirmedBy: isUnconfirmed ? request : undefined });
  }

  /** Checks State Machine Safety against the first command that was applied at this index. */
  private compare(applied: Applied): Proof | undefined {
    const { node, index, command } = applied.report;
    const first = this.firstApplies.get(index % maxRemembered);
    const isFirstApply = !first || first.report.index < index;
    if (isFirstApply) {
      this.firstApplies.set(index % maxRemembered, applied);
      return undefined;
    }
    const isSlotTakenByLaterIndex = first.report.index !== index;
    if (isSlotTakenByLaterIndex || first.report.command === command) return undefined;

    const other = first.report.node;
    return {
      rule: stressChecks.stateMachineSafety,
      indexes: [index],
      says:
        other === node
          ? `${node} applied two different commands at index ${index}.`
          : `${other} and ${node} applied different commands at index ${index}.`,
      exhibits: [
        ...[first, applied].flatMap(citeUnconfirmedCommit),
        citeReport(first.report, `${other} applies one command at index ${index}`),
        citeReport(applied.report, `${node} applies another`),
      ],
    };
  }
}

/** States what Raft owes the service at this point, which is true whatever the bug is. */
function describeRequirement({ index, last, isRestarted }: Service): string {
  if (last.type === 'boot' && isRestarted) {
    return `After a restart, the service has lost any state that is not in a snapshot, so Raft must resume applying at entry ${index + 1}.`;
  }
  return last.type === 'install'
    ? 'After delivering a snapshot, even an old one, Raft must continue with the first entry after that snapshot.'
    : 'Send each entry on applyCh exactly once, from a single goroutine. Set CommandValid even for a no-op entry.';
}

const replayAssumption =
  "This result assumes that the service keeps only snapshots and rebuilds the rest of its state from applyCh, as in the course's key-value lab. If your service replays Raft's log by itself after a restart, this is not a bug. To check everything else, run without restarts: leave `restart` out of `--faults`, or choose other tests with `--tests`.";

/** Strict testers need no such caveat, because they read the saved snapshot themselves. */
const formatAssumption =
  'This result assumes that the service reads its snapshot directly from the persister. If your Raft saves the snapshot in its own format and unpacks it for the service, this is not a bug. To check everything else, run without restarts: leave `restart` out of `--faults`.';

function buildOutOfOrderProof(service: Service, report: RecordedReport<'apply'>): Proof {
  const { node } = report;
  const { last } = service;
  const next = service.index + 1;
  const isGap = report.index > next;
  const skipsReplay = isGap && last.type === 'boot' && service.isRestarted;
  return {
    rule: stressChecks.appliesInOrder,
    says: `${node} applied entry ${report.index}, but its service expected entry ${next}. ${describeRequirement(service)}`,
    exhibits: [
      citeReport(last, `its service now expects entry ${next}`),
      citeReport(
        report,
        isGap ? `this skips entry ${next}` : `its service already has entry ${report.index}`,
      ),
    ],
    ...(skipsReplay && { assumes: replayAssumption }),
  };
}

function citeUnconfirmedCommit({
  report: { node, index },
  unconfirmedBy,
}: Applied): EvidenceItem[] {
  if (!unconfirmedBy) return [];
  const shows = `leaderCommit covers index ${index}, but this request says nothing about ${node}'s entry there; a follower commits only up to the last new entry (Fig. 2 AppendEntries 5)`;
  return [[unconfirmedBy, shows]];
}

/** A report dressed as a message from the node to itself, so that a proof can cite it. */
export interface ApplyReport extends RecordedMessage {
  /** What the node does, in words that begin with its name. */
  readonly description: string;
}

export const isApplyReport = (sent: RecordedMessage): sent is ApplyReport => 'description' in sent;

export function buildApplyReport(
  report: NodeReport & { readonly ms: number },
  line: number,
): ApplyReport {
  const { ms, node, type } = report;
  const code = 'code' in report ? report.code : undefined;
  const sent = buildRecordedMessage(
    { type: 'send', ms, from: node, to: node, body: { type }, code },
    line,
  );
  return { ...sent, description: `${node} ${describeReport(report)}` };
}

const citeReport = (report: RecordedReport, shows: string): EvidenceItem => [
  buildApplyReport(report, report.line),
  shows,
];

function describeReport(report: NodeReport): string {
  if (report.type === 'apply') {
    const { index, command } = report;
    const rest = command.length > shownCharacters ? '…' : '';
    return `applies entry ${index}: ${command.slice(0, shownCharacters)}${rest}`;
  }
  if (report.type === 'install') return `applies a snapshot with SnapshotIndex ${report.index}`;
  if (report.type === 'compact') return `saves a snapshot up to entry ${report.index}`;
  if (report.type === 'assign') {
    const { field, isLog, before, after } = report;
    return isLog
      ? `cuts ${field} from length ${before} to ${after}`
      : `sets ${field} from ${before} to ${after}`;
  }
  if (report.takenAt === 0) return 'starts without a snapshot';
  if (report.takenAt === null) return 'starts from a saved snapshot';
  return `starts from a saved snapshot up to entry ${report.takenAt}`;
}
