// Judges what the nodes hand to their services: the same command at each index, in order, and snapshots that are what they claim to be.
//
// What the Raft tests of MIT 6.5840 reject (config.go, and since 2025 server.go and test.go):
//
// - Every year: two different commands at one index, and an index above 1 whose predecessor that server has not applied. They
//   skip a message with CommandValid false, so a no-op must come as a valid command. Tests without snapshots allow repeats.
// - 2021, with snapshots: also a snapshot that does not decode, if CondInstallSnapshot accepts it. Repeats are not even compared.
// - Since 2022, with snapshots: also any index but the next, and a SnapshotIndex that is not the snapshot's own.
// - No year rejects an old snapshot. It takes the service back, and Raft has to go on from there.
//
// Two ways of losing commands pass the Raft tests of some years, and only show with the key-value server of the next lab. We reject them
// in every year, because no service can go on: not applying the log again after a restart (before 2022, all tests remember
// what a server applied in an earlier life), and a snapshot that holds less than its SnapshotIndex says (2021).

import type { NodeId } from '../../../lib/node/contract.ts';
import type { EvidenceItem, Proof } from './checks.ts';
import { stressChecks } from './checks.ts';
import type { ParsedAppendEntries, RecordedMessage } from './message.ts';
import { buildRecordedMessage } from './message.ts';
import type { NodeReport } from './recording.ts';

/** A report, and its place in the recording. */
type Placed<Type extends NodeReport['type'] = NodeReport['type']> = NodeReport & {
  readonly type: Type;
  readonly ms: number;
  readonly line: number;
};

/** One life of a node's service. */
interface Service {
  readonly isStrict: boolean;
  readonly isRestarted: boolean;
  /** The last index that its state includes, and the report that brought it there. */
  index: number;
  last: Placed;
  hasSnapshot: boolean;
  /** The latest AppendEntries that its node got, and the highest commit index that any of them allowed. */
  request?: RecordedMessage<ParsedAppendEntries>;
  mayCommit: number;
}

interface Applied {
  readonly report: Placed<'apply'>;
  /** The request whose leaderCommit covers the entry, if no request has confirmed the entry itself. */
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
  /** The first to apply each index, by that index modulo `maxRemembered`. */
  private readonly firsts = new Map<number, Applied>();

  /** What the node reports from now until its next `boot` comes from a life that is over. */
  kill(node: NodeId): void {
    this.services.delete(node);
    this.killed.add(node);
  }

  deliver(request: RecordedMessage<ParsedAppendEntries>): void {
    const service = this.services.get(request.to);
    if (!service) return;
    const { prev, count, leaderCommit = Infinity } = request.parsed;
    const lastNew = prev ? prev.index + count : Infinity;
    service.request = request;
    service.mayCommit = Math.max(service.mayCommit, Math.min(leaderCommit, lastNew));
  }

  see(report: Placed): Proof | undefined {
    if (report.type === 'boot') return this.boot(report);
    const service = this.services.get(report.node);
    if (!service) return undefined;
    if (report.type === 'apply') return this.apply(service, report);
    service.hasSnapshot = true;
    return report.type === 'install' ? this.install(service, report) : undefined;
  }

  private boot(report: Placed<'boot'>): Proof | undefined {
    const { node, takenAt, isStrict } = report;
    this.isShown = true;
    if (takenAt !== 0) this.snapshots++;
    if (takenAt === null) {
      return {
        rule: stressChecks.snapshotIsIntact,
        says: `The snapshot in ${node}'s persister is not one that a service has passed to Snapshot.`,
        exhibits: [exhibitOf(report, 'its service cannot read the snapshot')],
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
      mayCommit: 0,
    });
    return undefined;
  }

  private install(service: Service, report: Placed<'install'>): Proof | undefined {
    const { node, index, takenAt } = report;
    this.snapshots++;
    if (takenAt === null) {
      return {
        rule: stressChecks.snapshotIsIntact,
        says: `${node} handed its service a snapshot that no service has passed to Snapshot.`,
        exhibits: [exhibitOf(report, 'its service cannot read the snapshot')],
      };
    }
    if (takenAt < index || (takenAt > index && service.isStrict)) {
      return {
        rule: stressChecks.snapshotIsIntact,
        says: `${node} handed its service a snapshot with SnapshotIndex ${index}, but that snapshot was taken at index ${takenAt}.`,
        exhibits: [exhibitOf(report, `it holds the state after entry ${takenAt}`)],
      };
    }
    [service.index, service.last] = [takenAt, report];
    return undefined;
  }

  private apply(service: Service, report: Placed<'apply'>): Proof | undefined {
    const { index } = report;
    this.entries++;
    if (index > service.index + 1) return outOfOrder(service, report);
    if (index > service.index) [service.index, service.last] = [index, report];
    // A lab that has no snapshots yet only has to pass the tests without them.
    else if (service.hasSnapshot) return service.isStrict ? outOfOrder(service, report) : undefined;
    const { request, mayCommit } = service;
    const isUnconfirmed = index > mayCommit && index <= (request?.parsed.leaderCommit ?? 0);
    return this.compare({ report, unconfirmedBy: isUnconfirmed ? request : undefined });
  }

  private compare(applied: Applied): Proof | undefined {
    const { node, index, command } = applied.report;
    const first = this.firsts.get(index % maxRemembered);
    if (!first || first.report.index < index) this.firsts.set(index % maxRemembered, applied);
    if (first?.report.index !== index || first.report.command === command) return undefined;
    const other = first.report.node;
    return {
      rule: stressChecks.stateMachineSafety,
      indexes: [index],
      says:
        other === node
          ? `${node} applied two different commands at index ${index}.`
          : `${other} and ${node} applied different commands at index ${index}.`,
      exhibits: [
        ...[first, applied].flatMap(unconfirmedIn),
        exhibitOf(first.report, `${other} applies one command at index ${index}`),
        exhibitOf(applied.report, `${node} applies another`),
      ],
    };
  }
}

/** The requirement that fits the moment. It is true whatever the cause is. */
function adviceFor({ index, last, isRestarted }: Service): string {
  if (last.type === 'boot' && isRestarted) {
    return `After a restart, the service has only what a snapshot holds, so Raft must begin with entry ${index + 1}.`;
  }
  return last.type === 'install'
    ? 'After a snapshot, even an old one, Raft must go on with the entry that follows it.'
    : 'Send each entry once, from a single goroutine, and with CommandValid even if it is a no-op.';
}

const replayAssumption =
  "The service keeps nothing but snapshots, and gets the rest of its state back through applyCh, as in the course's key-value lab. If yours replays Raft's log by itself after a restart, this is no bug. To check the rest, run without restarts: leave restart out of --faults, or choose other tests with --tests.";

/** Since 2022, the tester reads the saved snapshot, too. */
const formatAssumption =
  'The service reads its snapshot straight from the persister. If your Raft saves it in a format of its own and unpacks it for the service, this is no bug. To check the rest, leave restart out of --faults.';

function outOfOrder(service: Service, report: Placed<'apply'>): Proof {
  const { node } = report;
  const { last } = service;
  const next = service.index + 1;
  const isGap = report.index > next;
  return {
    rule: stressChecks.appliesInOrder,
    says: `${node} applied entry ${report.index} when entry ${next} was next. ${adviceFor(service)}`,
    exhibits: [
      exhibitOf(last, `its service now expects entry ${next}`),
      exhibitOf(
        report,
        isGap ? `this skips entry ${next}` : `its service already has entry ${report.index}`,
      ),
    ],
    ...(isGap && last.type === 'boot' && service.isRestarted && { assumes: replayAssumption }),
  };
}

function unconfirmedIn({ report: { node, index }, unconfirmedBy }: Applied): EvidenceItem[] {
  if (!unconfirmedBy) return [];
  const shows = `leaderCommit covers index ${index}, but this request says nothing about ${node}'s entry there; a follower commits only up to the last new entry (Fig. 2 AppendEntries 5)`;
  return [[unconfirmedBy, shows]];
}

/** A report in a proof. It stays within its node, so it has the form of a message from the node to itself. */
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
  return { ...sent, description: `${node} ${sayReport(report)}` };
}

const exhibitOf = (report: Placed, shows: string): EvidenceItem => [
  buildApplyReport(report, report.line),
  shows,
];

function sayReport(report: NodeReport): string {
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
  return `starts from a saved snapshot${report.takenAt === null ? '' : ` up to entry ${report.takenAt}`}`;
}
