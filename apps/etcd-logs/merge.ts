// Puts the events of nodes that wrote separate traces into one order, in which no message arrives before it is sent.

import type { NodeId } from '../../lib/node/contract.ts';
import { createEtcdTraceReader, createEtcdNodeNamer } from './trace-reader.ts';
import type { LogCheckReport } from './check-trace.ts';
import { checkEventLog } from './check-trace.ts';
import type { LineSource } from '../../lib/lines.ts';
import { UnusableLog } from '../../lib/lines.ts';
import type { Observation, UnreadableLogLine } from './observation.ts';
import { KeyEventCollector } from './key-events.ts';
import { LeadershipTimeline } from './timeline.ts';
import { parseLogTimestamp } from './times.ts';

interface Entry {
  readonly found: Observation | UnreadableLogLine;
  readonly ms: number | undefined;
  /** The same for a message when it is sent and when it is received. */
  readonly key: string | undefined;
}

/** Events that were written one after another: a file, or a part of one that has no node in common with the rest. */
interface Piece {
  readonly name: string;
  readonly entries: readonly Entry[];
  readonly nodes: ReadonlySet<NodeId>;
  next: number;
}

/** Checks traces of etcd's library. One that is in order is checked while it is read; all others are held in memory. */
export async function checkEtcdTraces(
  sources: readonly LineSource[],
  wantsStory: boolean,
): Promise<{ readonly report: LogCheckReport; readonly story: KeyEventCollector | undefined }> {
  const [only] = sources;
  if (only && sources.length === 1) {
    const story = wantsStory ? new KeyEventCollector() : undefined;
    const report = await checkEventLog(only.lines(), createEtcdTraceReader(), story);
    if (!report.isConcatenated) return { report, story };
  }
  const nameOf = createEtcdNodeNamer();
  const pieces: Piece[] = [];
  for (const source of sources) pieces.push(...piecesOf(source.name, await read(source, nameOf)));
  const hasTimes = pieces.every(({ entries }) =>
    entries.every(({ found, ms }) => ms !== undefined || 'expected' in found),
  );
  if (hasTimes) pieces.sort((a, b) => startOf(a) - startOf(b));
  refuseOverlaps(pieces, hasTimes);
  const all = merged(pieces, hasTimes);
  const placeOf = (position: number) => {
    const { name, found } = all[position - 1] ?? {};
    return `line ${found?.line}${sources.length > 1 ? ` of ${name}` : ''}`;
  };
  async function* blanks() {
    yield all.map(() => '');
  }
  // The checks compare lines to tell what came first, so they get the positions in the merged order.
  const readAt = (_: string, line: number) => {
    const found = all[line - 1]?.found;
    return found && { ...found, line };
  };
  const story = wantsStory ? new KeyEventCollector() : undefined;
  return {
    report: await checkEventLog(blanks(), readAt, story, new LeadershipTimeline(placeOf, hasTimes)),
    story,
  };
}

async function read(source: LineSource, nameOf: (id: string) => NodeId): Promise<Entry[]> {
  const reader = createEtcdTraceReader(nameOf);
  const entries: Entry[] = [];
  let line = 0;
  for await (const some of source.lines()) {
    for (const text of some) {
      const found = reader(text, ++line);
      if (!found) continue;
      const message = 'expected' in found ? undefined : found.message;
      entries.push({
        found,
        ms: parseLogTimestamp(text)?.ms,
        key: message && JSON.stringify(message),
      });
    }
  }
  return entries;
}

function piecesOf(name: string, entries: readonly Entry[]): Piece[] {
  const last = new Map<NodeId, number>();
  entries.forEach(({ found }, index) => 'node' in found && last.set(found.node, index));
  const pieces: Piece[] = [];
  let from = 0;
  let upTo = -1;
  let nodes = new Set<NodeId>();
  const cut = (end: number) => {
    pieces.push({ name, entries: entries.slice(from, end), nodes, next: 0 });
    [from, nodes] = [end, new Set()];
  };
  entries.forEach(({ found }, index) => {
    if (!('node' in found)) return;
    if (index > upTo && nodes.size > 0) cut(index);
    nodes.add(found.node);
    upTo = Math.max(upTo, last.get(found.node) ?? 0);
  });
  cut(entries.length);
  return pieces;
}

const isTimed = ({ ms }: Entry) => ms !== undefined;
const startOf = ({ entries }: Piece) => entries.find(isTimed)?.ms ?? 0;
const endOf = ({ entries }: Piece) => entries.findLast(isTimed)?.ms ?? 0;

/** Two runs of the same nodes would seem to break every property. */
function refuseOverlaps(pieces: readonly Piece[], hasTimes: boolean): void {
  pieces.forEach((later, index) => {
    for (const earlier of pieces.slice(0, index)) {
      const node = [...later.nodes].find((each) => earlier.nodes.has(each));
      if (node === undefined) continue;
      if (hasTimes && endOf(earlier) <= startOf(later)) continue;
      throw new UnusableLog(
        `${earlier.name} and ${later.name} both have events of ${node}, and no times show that one continues the other. Check them one by one, or join them in their order.`,
      );
    }
  });
}

/** The pieces that have events left, and continue no other piece that has. */
function readyAmong(pieces: readonly Piece[]): Piece[] {
  const taken = new Set<NodeId>();
  return pieces.filter(({ entries, next, nodes }) => {
    if (next >= entries.length) return false;
    const isReady = [...nodes].every((id) => !taken.has(id));
    for (const id of nodes) taken.add(id);
    return isReady;
  });
}

function merged(pieces: readonly Piece[], hasTimes: boolean) {
  const add = (counts: Map<string, number>, key: string, count: number) =>
    counts.set(key, (counts.get(key) ?? 0) + count);
  const unsent = new Map<string, number>();
  const onTheWay = new Map<string, number>();
  const isSent = ({ found }: Entry) => 'event' in found && found.event === 'send';
  for (const { entries } of pieces) {
    for (const each of entries) {
      if (each.key !== undefined && isSent(each)) add(unsent, each.key, 1);
    }
  }
  const waits = (entry: Entry | undefined) =>
    entry?.key !== undefined &&
    !isSent(entry) &&
    (onTheWay.get(entry.key) ?? 0) <= 0 &&
    (unsent.get(entry.key) ?? 0) > 0;
  // Without times, the node in the oldest term goes first, so that leaders come in the order of their terms.
  const rankOf = ({ entries, next }: Piece) => {
    const { found, ms = 0 } = entries[next] ?? {};
    if (hasTimes) return ms;
    if (!found || 'expected' in found) return 0;
    // A restart comes as late as it can, because the others may have removed the node before.
    return found.event === 'start' && next > 0 ? Number.MAX_SAFE_INTEGER : (found.currentTerm ?? 0);
  };
  const all: { readonly name: string; readonly found: Entry['found'] }[] = [];
  let ready = readyAmong(pieces);
  for (;;) {
    const heads = ready.toSorted((a, b) => rankOf(a) - rankOf(b));
    // All of them wait if the network has duplicated a message.
    const piece = heads.find(({ entries, next }) => !waits(entries[next])) ?? heads[0];
    const entry = piece?.entries[piece.next++];
    if (!piece || !entry) return all;
    if (piece.next === piece.entries.length) ready = readyAmong(pieces);
    all.push({ name: piece.name, found: entry.found });
    if (entry.key === undefined) continue;
    if (isSent(entry)) add(unsent, entry.key, -1);
    if (isSent(entry) || onTheWay.get(entry.key)) add(onTheWay, entry.key, isSent(entry) ? 1 : -1);
  }
}
