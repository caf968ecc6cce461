// Reconstructs the nodes' logs for the table that illustrates a finding (a broken rule, proven by a
// few messages, its exhibits). We can't see a log, but some messages make a claim about the
// sender's log: a leader's entries, a follower's acknowledgment, or a candidate's last entry. Only
// the indexes around the finding are tracked, so memory stays small. Here, an `index` is a log
// index, and a `column` is a position in the table.

import type { NodeId } from '../../../lib/node/contract.ts';
import { stressChecks } from '../judge/checks.ts';
import type { StressFinding, UndeliveredMessage } from '../judge/judge.ts';
import type { ParsedAppendEntries, IndexAndTerm, RecordedMessage } from '../judge/message.ts';
import { hasMessageKind, findLastCarriedEntry } from '../judge/message.ts';
import type { LogNumbering } from '../judge/numbering.ts';

export type KnownLogCell =
  | { readonly kind: 'entry'; readonly term: number; readonly command?: string | undefined }
  /** There is no entry of this term. There may be another one. */
  | { readonly kind: 'lacks'; readonly term: number }
  | { readonly kind: 'past-end' | 'unknown' };

export interface KnownLog {
  readonly node: NodeId;
  /** One for each of the table's indexes. */
  readonly cells: readonly KnownLogCell[];
  /** The latest message that says something about these indexes. */
  readonly source?: {
    readonly line: number;
    readonly ms: number;
    readonly as: 'leader' | 'follower' | 'candidate';
    readonly term: number;
  };
}

export interface KnownLogTable {
  /** The log index of each column, in ascending order. Some indexes may be skipped. */
  readonly indexes: readonly number[];
  /** The indexes that the finding is about. */
  readonly marked: readonly number[];
  /** A node appears twice, before and after, if the finding shows a change in its log. */
  readonly logs: readonly KnownLog[];
}

/** What one message says about the log of its sender. */
interface Claim {
  readonly as: 'leader' | 'follower' | 'candidate';
  readonly term: number;
  readonly at: (index: number) => KnownLogCell;
  readonly last?: IndexAndTerm | undefined;
}

interface TrackedLog extends KnownLog {
  /** The term of the latest claim, and whether it was a candidate's. */
  readonly term: number;
  readonly isCandidate: boolean;
  /** The last entry that it has shown, which may be outside the table. */
  readonly last: IndexAndTerm | undefined;
}

/** About this many columns fit on a phone. */
const preferredColumns = 9;

const unknown: KnownLogCell = { kind: 'unknown' };

/** Shares the columns among the centers. Center 10 gives 6 to 14; 10 and 20 give 9–11 and 19–21. */
function listIndexesAround(centers: readonly number[]): number[] {
  const reach = Math.max(1, Math.floor((preferredColumns / centers.length - 1) / 2));
  const around = centers.flatMap((center) =>
    Array.from({ length: 2 * reach + 1 }, (_, offset) => center - reach + offset).filter(
      // Index 0 is an entry in only some programs.
      (index) => index > 0 || index === center,
    ),
  );
  return [...new Set(around)].sort((a, b) => a - b);
}

/**
 * The claim that a node has the entries of an AppendEntries, and the entry before them. A heartbeat
 * claims nothing, because many programs do not fill in its fields.
 */
function buildEntriesClaim(request: ParsedAppendEntries, as: Claim['as']): Claim | undefined {
  const { prev, termRanges, commands, term } = request;
  const last = findLastCarriedEntry(request);
  if (!prev || !last) return undefined;

  const at = (index: number): KnownLogCell => {
    if (index < prev.index || index > last.index) return unknown;
    return {
      kind: 'entry',
      term: termRanges?.findLast(({ from }) => from <= index)?.term ?? prev.term,
      command: commands.find(([each]) => each === index)?.[1],
    };
  };
  return { as, term, at, last };
}

/** Commands are compared only if both are known. */
function isSameEntry(a: KnownLogCell, b: KnownLogCell): boolean {
  if (a.kind !== 'entry' || b.kind !== 'entry' || a.term !== b.term) return false;
  return a.command === undefined || b.command === undefined || a.command === b.command;
}

/** True if the log `earlier` can't have become `later` just by growing. */
function contradicts(earlier: readonly KnownLogCell[], later: readonly KnownLogCell[]): boolean {
  return earlier.some((old, oldColumn) => {
    if (old.kind !== 'entry') return false;
    return later.some((cell, column) => {
      if (column === oldColumn) return cell.kind !== 'unknown' && !isSameEntry(old, cell);
      if (cell.kind !== 'entry') return false;

      // Terms never decrease along a log.
      return column < oldColumn ? cell.term > old.term : cell.term < old.term;
    });
  });
}

/** A thread may print a message late: after a newer term, or after its own election has ended. */
function isOutdated(claim: Claim, known: TrackedLog | undefined): boolean {
  if (!known) return false;
  if (claim.term !== known.term) return claim.term < known.term;
  return claim.as === 'candidate' && !known.isCandidate;
}

export class KnownLogTracker {
  private readonly finding: StressFinding;
  private readonly numbering: LogNumbering;
  private readonly marked: readonly number[];
  private readonly indexes: readonly number[];
  private readonly latest = new Map<NodeId, TrackedLog>();
  /** What was known of the sender's log right after each exhibit. */
  private readonly afterExhibits: TrackedLog[] = [];
  /** What was known of a node until a message of the proof contradicted it. */
  private readonly contradicted = new Map<NodeId, TrackedLog>();
  /** The nodes that were killed since their latest claim, and so may have lost anything. */
  private readonly killed = new Set<NodeId>();

  constructor(finding: StressFinding, numbering: LogNumbering) {
    this.finding = finding;
    this.numbering = numbering;
    this.marked = [...new Set(finding.indexes)];

    // The table also shows where the logs of the finding's candidates end.
    const ends = finding.exhibits.flatMap(([sent]) => this.findLogEnd(sent)?.index ?? []);
    const isFar = (end: number) => this.marked.every((index) => Math.abs(index - end) > 1);
    const centers = new Set([...this.marked, ...ends.filter((end) => end > 0 && isFar(end))]);
    this.indexes = listIndexesAround([...centers]);
  }

  kill(node: NodeId): void {
    this.killed.add(node);
  }

  /** Notes a message as it is sent. `request` is the one that it answers, if that is certain. */
  send({ sent, request }: Pick<UndeliveredMessage, 'sent' | 'request'>): void {
    const isExhibit = this.finding.exhibits.some(([{ line }]) => line === sent.line);
    const claim = this.buildClaim(sent, request);
    const known = this.latest.get(sent.from);
    if (claim && (isExhibit || !isOutdated(claim, known))) {
      this.latest.set(sent.from, this.applyClaim(known, claim, sent));
    }

    const log = this.latest.get(sent.from);
    if (!isExhibit || !log) return;
    this.afterExhibits.push(log);
    if (known?.source && (contradicts(known.cells, log.cells) || this.provesLack(sent))) {
      this.contradicted.set(sent.from, known);
    }
  }

  buildTable(nodes: readonly NodeId[]): KnownLogTable {
    const { indexes, marked } = this;
    const logs = nodes.flatMap((node): KnownLog[] => {
      const now = this.latest.get(node);
      if (!now) return [{ node, cells: indexes.map(() => unknown) }];

      const before = this.findLogBeforeChange(now);
      const versions = before ? [before, now] : [now];
      return versions.map(({ cells, source }) => ({ node, cells, ...(source && { source }) }));
    });
    return { indexes, marked, logs };
  }

  /**
   * Finds the log at the last exhibit that shows a marked index differently than `now` does.
   * Failing that, it returns the log that an exhibit contradicted, if there is one.
   */
  private findLogBeforeChange(now: TrackedLog): TrackedLog | undefined {
    const hasChanged = (cell: KnownLogCell, column: number) => {
      const isMarked = this.marked.some((index) => index === this.indexes[column]);
      if (cell.kind === 'unknown' || !isMarked) return false;

      const later = now.cells[column] ?? unknown;
      return cell.kind === 'entry' ? !isSameEntry(cell, later) : cell.kind !== later.kind;
    };
    const atExhibit = this.afterExhibits.findLast(
      ({ node, cells }) => node === now.node && cells.some(hasChanged),
    );
    return atExhibit ?? this.contradicted.get(now.node);
  }

  /**
   * Returns the last entry of a candidate's log. Programs number their entries differently, so
   * until the judge has learned how this one counts, the message's own number is used.
   */
  private findLogEnd(sent: RecordedMessage): IndexAndTerm | undefined {
    if (!hasMessageKind(sent, 'RequestVote') || !sent.parsed.last) return undefined;
    const { low, high, term } = this.numbering.estimateLogEnd(sent.parsed.last);
    return low === high ? { index: low, term } : sent.parsed.last;
  }

  private buildClaim(
    sent: RecordedMessage,
    request: RecordedMessage | undefined,
  ): Claim | undefined {
    if (hasMessageKind(sent, 'AppendEntries')) return buildEntriesClaim(sent.parsed, 'leader');

    const last = this.findLogEnd(sent);
    if (last && hasMessageKind(sent, 'RequestVote')) {
      const at = (index: number): KnownLogCell => {
        if (index === last.index) return { kind: 'entry', term: last.term };
        return index > last.index ? { kind: 'past-end' } : unknown;
      };
      return { as: 'candidate', term: sent.parsed.term, at, last };
    }

    if (!hasMessageKind(sent, 'Reply') || !request || !hasMessageKind(request, 'AppendEntries')) {
      return undefined;
    }
    const { prev, term, count } = request.parsed;
    if (!prev) return undefined;
    if (this.provesLack(sent)) {
      const lacks: KnownLogCell = { kind: 'lacks', term: prev.term };
      return { as: 'follower', term, at: (index) => (index === prev.index ? lacks : unknown) };
    }

    const { success, indexes } = sent.parsed;
    // A follower may take only a part of the entries, and say how much.
    const isPartial = indexes.some((index) => index >= prev.index && index < prev.index + count);
    const isAcknowledged = success && !isPartial && (sent.parsed.term ?? term) === term;
    return isAcknowledged ? buildEntriesClaim(request.parsed, 'follower') : undefined;
  }

  /**
   * True if the message proves that its sender lacks the entry at prevLogIndex. A refusal can have
   * many reasons, so only the last reply in a proof of one of these two rules does.
   */
  private provesLack({ line }: RecordedMessage): boolean {
    const { rule, exhibits } = this.finding;
    if (rule !== stressChecks.entriesAreKept && rule !== stressChecks.previousEntry) return false;
    const amongNodes = exhibits.filter(([{ parsed }]) => parsed.kind !== 'Client');
    return line === Math.max(...amongNodes.map(([sent]) => sent.line));
  }

  /**
   * Returns what is known of the sender's log after a claim, including old cells that still stand.
   */
  private applyClaim(
    known: TrackedLog | undefined,
    claim: Claim,
    { from, line, ms }: RecordedMessage,
  ): TrackedLog {
    const { as, term } = claim;
    const claimed = this.indexes.map(claim.at);
    const isCompatible = known !== undefined && !contradicts(known.cells, claimed);
    const keptUpTo = isCompatible ? this.findKeptIndex(known, claim) : -Infinity;

    const cells = this.indexes.map((index, column) => {
      const cell = claim.at(index);
      const old = known?.cells[column];
      // An old cell that still stands may know the command, so only a claimed command replaces it.
      const isKept = old?.kind === 'entry' && index <= keptUpTo;
      const hasCommand = cell.kind === 'entry' && cell.command !== undefined;
      return isKept && !hasCommand ? old : cell;
    });

    // A shorter claim does not lower the known end of a log whose earlier claims all stand.
    const allClaimsStand = keptUpTo === Infinity;
    const isKeptLast = allClaimsStand && (known?.last?.index ?? 0) > (claim.last?.index ?? 0);

    // The source is this message if it fills a cell, or else the earlier source of the kept cells.
    let source: KnownLog['source'];
    if (claimed.some(({ kind }) => kind !== 'unknown')) source = { line, ms, as, term };
    else if (cells.some(({ kind }) => kind !== 'unknown')) source = known?.source;

    this.killed.delete(from);
    return {
      node: from,
      cells,
      term,
      isCandidate: as === 'candidate',
      last: isKeptLast ? known?.last : claim.last,
      ...(source && { source }),
    };
  }

  /**
   * Returns the index up to which earlier claims still stand: Infinity if all do, and -Infinity if
   * none does. A new leader or a crash may have changed what follows the last common entry.
   */
  private findKeptIndex(
    { node, cells, last, term, isCandidate }: TrackedLog,
    claim: Claim,
  ): number {
    const isSameLeadership = term === claim.term && !isCandidate && !this.killed.has(node);
    if (claim.last && isSameLeadership) return Infinity;

    // By Log Matching (§5.3), a common entry means that all earlier entries are the same, too.
    if (last && isSameEntry({ kind: 'entry', term: last.term }, claim.at(last.index))) {
      return last.index;
    }
    const isCommon = (index: number, column: number) =>
      isSameEntry(cells[column] ?? unknown, claim.at(index));
    return this.indexes.findLast(isCommon) ?? -Infinity;
  }
}
