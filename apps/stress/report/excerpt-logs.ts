// What messages have shown of each node's log, around the indexes that a proof is about. Nothing else is kept, so it stays small.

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
  /** In order, but with gaps. */
  readonly indexes: readonly number[];
  readonly marked: readonly number[];
  /** A node has two, before and after, if the proof shows a change in its log. */
  readonly logs: readonly KnownLog[];
}

/** What one message says about the log of its sender. */
interface Claim {
  readonly as: 'leader' | 'follower' | 'candidate';
  readonly term: number;
  readonly at: (index: number) => KnownLogCell;
  readonly last?: IndexAndTerm | undefined;
}

interface Tracked extends KnownLog {
  /** The term of the latest claim, and whether it was a candidate's. */
  readonly term: number;
  readonly isCandidate: boolean;
  /** The last entry that it has shown, which may be outside the table. */
  readonly last: IndexAndTerm | undefined;
}

/** About this many columns fit on a phone. */
const usualColumns = 9;

const unknown: KnownLogCell = { kind: 'unknown' };

function indexesAround(centers: readonly number[]): number[] {
  const reach = Math.max(1, Math.floor((usualColumns / centers.length - 1) / 2));
  const around = centers.flatMap((center) =>
    Array.from({ length: 2 * reach + 1 }, (_, place) => center - reach + place).filter(
      // Index 0 is an entry in only some programs.
      (index) => index > 0 || index === center,
    ),
  );
  return [...new Set(around)].sort((a, b) => a - b);
}

/** A heartbeat shows nothing, because many programs do not fill in its fields. */
function claimIn(says: ParsedAppendEntries, as: Claim['as']): Claim | undefined {
  const { prev, termRanges: parts, commands, term } = says;
  const last = findLastCarriedEntry(says);
  if (!prev || !last) return undefined;
  const at = (index: number): KnownLogCell =>
    index < prev.index || index > last.index
      ? unknown
      : {
          kind: 'entry',
          term: parts?.findLast(({ from }) => from <= index)?.term ?? prev.term,
          command: commands.find(([each]) => each === index)?.[1],
        };
  return { as, term, at, last };
}

const isSameEntry = (a: KnownLogCell, b: KnownLogCell) =>
  a.kind === 'entry' &&
  b.kind === 'entry' &&
  a.term === b.term &&
  (a.command ?? b.command) === (b.command ?? a.command);

/** True if a log can't have become `later` by growing. */
const contradicts = (earlier: readonly KnownLogCell[], later: readonly KnownLogCell[]) =>
  earlier.some(
    (old, place) =>
      old.kind === 'entry' &&
      later.some((cell, other) => {
        if (other === place) return cell.kind !== 'unknown' && !isSameEntry(old, cell);
        return (
          cell.kind === 'entry' && (other < place ? cell.term > old.term : cell.term < old.term)
        );
      }),
  );

export class KnownLogTracker {
  private readonly finding: StressFinding;
  private readonly numbering: LogNumbering;
  private readonly marked: readonly number[];
  private readonly indexes: readonly number[];
  private readonly latest = new Map<NodeId, Tracked>();
  /** What each message of the proof left known of its sender. */
  private readonly inProof: Tracked[] = [];
  /** What was known of a node until a message of the proof contradicted it. */
  private readonly contradicted = new Map<NodeId, Tracked>();
  /** These have been killed since their latest claim, so they may have lost anything. */
  private readonly killed = new Set<NodeId>();

  constructor(finding: StressFinding, numbering: LogNumbering) {
    this.finding = finding;
    this.numbering = numbering;
    this.marked = [...new Set(finding.indexes)];
    const ends = finding.exhibits.flatMap(([sent]) => this.endIn(sent)?.index ?? []);
    const isFar = (end: number) => this.marked.every((index) => Math.abs(index - end) > 1);
    const centers = new Set([...this.marked, ...ends.filter((end) => end > 0 && isFar(end))]);
    this.indexes = indexesAround([...centers]);
  }

  kill(node: NodeId): void {
    this.killed.add(node);
  }

  /** `request` is what the message certainly answers. */
  send({ sent, request }: Pick<UndeliveredMessage, 'sent' | 'request'>): void {
    const isExhibit = this.finding.exhibits.some(([{ line }]) => line === sent.line);
    const claim = this.claimOf(sent, request);
    const known = this.latest.get(sent.from);
    // A thread may print a message late.
    const isLate =
      claim &&
      known &&
      (claim.term < known.term ||
        (claim.term === known.term && claim.as === 'candidate' && !known.isCandidate));
    if (claim && (isExhibit || !isLate)) this.latest.set(sent.from, this.after(known, claim, sent));
    const log = this.latest.get(sent.from);
    if (!isExhibit || !log) return;
    this.inProof.push(log);
    if (known?.source && (contradicts(known.cells, log.cells) || this.provesLack(sent))) {
      this.contradicted.set(sent.from, known);
    }
  }

  buildTable(nodes: readonly NodeId[]): KnownLogTable {
    const { indexes, marked } = this;
    const logs = nodes.flatMap((node): KnownLog[] => {
      const now = this.latest.get(node);
      if (!now) return [{ node, cells: indexes.map(() => unknown) }];
      const isGone = (cell: KnownLogCell, place: number) => {
        const later = now.cells[place] ?? unknown;
        if (cell.kind === 'unknown' || !marked.includes(indexes[place] ?? NaN)) return false;
        return cell.kind === 'entry' ? !isSameEntry(cell, later) : cell.kind !== later.kind;
      };
      const before =
        this.inProof.findLast((log) => log.node === node && log.cells.some(isGone)) ??
        this.contradicted.get(node);
      return [...(before ? [before] : []), now].map(({ cells, source }) => ({
        node,
        cells,
        ...(source && { source }),
      }));
    });
    return { indexes, marked, logs };
  }

  /** Where a candidate's log ends. Until the judge has learned how the program counts, that is the message's own number. */
  private endIn(sent: RecordedMessage): IndexAndTerm | undefined {
    if (!hasMessageKind(sent, 'RequestVote') || !sent.parsed.last) return undefined;
    const { low, high, term } = this.numbering.estimateLogEnd(sent.parsed.last);
    return low === high ? { index: low, term } : sent.parsed.last;
  }

  private claimOf(sent: RecordedMessage, request: RecordedMessage | undefined): Claim | undefined {
    if (hasMessageKind(sent, 'AppendEntries')) return claimIn(sent.parsed, 'leader');
    const last = this.endIn(sent);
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
    const isPart = indexes.some((index) => index >= prev.index && index < prev.index + count);
    const isAcknowledged = success && !isPart && (sent.parsed.term ?? term) === term;
    return isAcknowledged ? claimIn(request.parsed, 'follower') : undefined;
  }

  /** A refusal can have many reasons. Only the last reply in these two proofs shows that the previous entry is missing. */
  private provesLack({ line }: RecordedMessage): boolean {
    const { rule, exhibits } = this.finding;
    if (rule !== stressChecks.entriesAreKept && rule !== stressChecks.previousEntry) return false;
    const amongNodes = exhibits.filter(([{ parsed: says }]) => says.kind !== 'Client');
    return line === Math.max(...amongNodes.map(([sent]) => sent.line));
  }

  private after(
    known: Tracked | undefined,
    claim: Claim,
    { from, line, ms }: RecordedMessage,
  ): Tracked {
    const { as, term } = claim;
    const shown = this.indexes.map(claim.at);
    const keptUpTo =
      known && !contradicts(known.cells, shown) ? this.keptOf(known, claim) : -Infinity;
    const cells = shown.map((cell, place) => {
      const old = known?.cells[place];
      const isKept = old?.kind === 'entry' && (this.indexes[place] ?? NaN) <= keptUpTo;
      return isKept && (cell.kind !== 'entry' || cell.command === undefined) ? old : cell;
    });
    const isKeptLast =
      keptUpTo === Infinity && (known?.last?.index ?? 0) > (claim.last?.index ?? 0);
    const isNews = shown.some(({ kind }) => kind !== 'unknown');
    const isBlank = cells.every(({ kind }) => kind === 'unknown');
    const source = isNews ? { line, ms, as, term } : isBlank ? undefined : known?.source;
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

  /** Up to which index earlier claims still stand. A new leader or a crash may have changed what follows the last common entry. */
  private keptOf({ node, cells, last, term, isCandidate }: Tracked, claim: Claim): number {
    const isSameReign = term === claim.term && !isCandidate && !this.killed.has(node);
    if (claim.last && isSameReign) return Infinity;
    if (last && isSameEntry({ kind: 'entry', term: last.term }, claim.at(last.index))) {
      return last.index;
    }
    const isCommon = (index: number, place: number) =>
      isSameEntry(cells[place] ?? unknown, claim.at(index));
    return this.indexes.findLast(isCommon) ?? -Infinity;
  }
}
