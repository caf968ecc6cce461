// Checks event traces of etcd's Raft library that may be spread over several files. The checks need
// a single order of events, but each node may have written a separate file, and users may have
// joined such files end to end. So the input is cut into "segments", which are then merged such
// that no message arrives before it is sent.

import type { NodeId } from '../../lib/node/contract.ts';
import { createEtcdTraceReader, createEtcdNodeNamer } from './trace-reader.ts';
import type { LogCheckReport } from './check-trace.ts';
import { checkEventLog } from './check-trace.ts';
import type { LineSource } from '../../lib/files/lines.ts';
import { UnusableLog } from '../../lib/files/lines.ts';
import type { Observation, UnreadableLogLine } from './observation.ts';
import { KeyEventCollector } from './key-events.ts';
import { LeadershipTimeline } from './timeline.ts';
import { parseLogTimestamp } from './times.ts';

interface TraceLine {
  readonly fileName: string;
  /** An event, or an error if it has the field `expected`. */
  readonly parsed: Observation | UnreadableLogLine;
  readonly timeMs: number | undefined;
  /** Identifies the event's message, if any. It is the same for the send and the receive. */
  readonly messageKey: string | undefined;
}

/** Lines that are already in order: a file, or a part of one that shares no node with the rest. */
interface Segment {
  readonly fileName: string;
  readonly lines: readonly TraceLine[];
  readonly nodes: ReadonlySet<NodeId>;
  /** The position of the first line that has not been merged yet. */
  next: number;
}

/**
 * A single file that is in order is checked while it is read. Any other input is held in memory.
 * With `wantsKeyEvents`, the result's `story` has the notable events, for a step-by-step view.
 */
export async function checkEtcdTraces(
  sources: readonly LineSource[],
  wantsKeyEvents: boolean,
): Promise<{ readonly report: LogCheckReport; readonly story: KeyEventCollector | undefined }> {
  const [firstSource] = sources;
  if (firstSource && sources.length === 1) {
    const story = wantsKeyEvents ? new KeyEventCollector() : undefined;
    const report = await checkEventLog(firstSource.lines(), createEtcdTraceReader(), story);
    if (!report.isConcatenated) return { report, story };
  }

  const segments = await readSegments(sources);
  const hasTimes = segments.every(({ lines }) =>
    lines.every((line) => hasTime(line) || 'expected' in line.parsed),
  );
  if (hasTimes) segments.sort((a, b) => startMsOf(a) - startMsOf(b));
  refuseOverlaps(segments, hasTimes);
  const merged = mergeSegments(segments, hasTimes);

  // The checks compare line numbers to tell what came first, so they get positions in the merged
  // order instead. The report translates each position back to a file and a line.
  const formatLocation = (position: number) => {
    const line = merged[position - 1];
    const inFile = sources.length > 1 ? ` of ${line?.fileName}` : '';
    return `line ${line?.parsed.line}${inFile}`;
  };
  // The lines are already parsed, so checkEventLog gets blank ones, and a reader that ignores them.
  async function* blankLines() {
    yield merged.map(() => '');
  }
  const readMerged = (_text: string, position: number) => {
    const parsed = merged[position - 1]?.parsed;
    return parsed && { ...parsed, line: position };
  };

  const story = wantsKeyEvents ? new KeyEventCollector() : undefined;
  const timeline = new LeadershipTimeline(formatLocation, hasTimes);
  return { report: await checkEventLog(blankLines(), readMerged, story, timeline), story };
}

async function readSegments(sources: readonly LineSource[]): Promise<Segment[]> {
  // All files share one namer, so that a node has the same name in each.
  const nameOf = createEtcdNodeNamer();
  const segments: Segment[] = [];
  for (const source of sources) {
    segments.push(...splitIntoSegments(source.name, await readLines(source, nameOf)));
  }
  return segments;
}

async function readLines(source: LineSource, nameOf: (id: string) => NodeId): Promise<TraceLine[]> {
  const read = createEtcdTraceReader(nameOf);
  const lines: TraceLine[] = [];
  let lineNumber = 0;
  for await (const batch of source.lines()) {
    for (const text of batch) {
      lineNumber++;
      const parsed = read(text, lineNumber);
      if (!parsed) continue;
      const message = 'expected' in parsed ? undefined : parsed.message;
      lines.push({
        fileName: source.name,
        parsed,
        timeMs: parseLogTimestamp(text)?.ms,
        messageKey: message && JSON.stringify(message),
      });
    }
  }
  return lines;
}

/** Cuts wherever no node has events on both sides. Events of A B A C C become A B A and C C. */
function splitIntoSegments(fileName: string, lines: readonly TraceLine[]): Segment[] {
  const lastPositions = new Map<NodeId, number>();
  for (const [position, { parsed }] of lines.entries()) {
    if ('node' in parsed) lastPositions.set(parsed.node, position);
  }

  const segments: Segment[] = [];
  let nodes = new Set<NodeId>();
  let start = 0;
  // The segment must reach at least to the last event of each of its nodes.
  let end = 0;
  for (const [position, { parsed }] of lines.entries()) {
    if (!('node' in parsed)) continue;
    if (nodes.size > 0 && position > end) {
      segments.push({ fileName, lines: lines.slice(start, position), nodes, next: 0 });
      start = position;
      nodes = new Set();
    }
    nodes.add(parsed.node);
    end = Math.max(end, lastPositions.get(parsed.node) ?? 0);
  }
  segments.push({ fileName, lines: lines.slice(start), nodes, next: 0 });
  return segments;
}

const hasTime = ({ timeMs }: TraceLine) => timeMs !== undefined;
const startMsOf = ({ lines }: Segment) => lines.find(hasTime)?.timeMs ?? 0;
const endMsOf = ({ lines }: Segment) => lines.findLast(hasTime)?.timeMs ?? 0;

/** Two unrelated runs of the same nodes would seem to break every property. */
function refuseOverlaps(segments: readonly Segment[], hasTimes: boolean): void {
  for (const [position, later] of segments.entries()) {
    for (const earlier of segments.slice(0, position)) {
      const sharedNode = [...later.nodes].find((node) => earlier.nodes.has(node));
      if (sharedNode === undefined) continue;
      const isContinuation = hasTimes && endMsOf(earlier) <= startMsOf(later);
      if (isContinuation) continue;
      throw new UnusableLog(
        `The files ${earlier.fileName} and ${later.fileName} both have events from node ${sharedNode}, and no timestamps show that one file continues the other, so they can't be merged. Check each file separately, or concatenate them in chronological order.`,
      );
    }
  }
}

/** Repeatedly takes the earliest next line of any segment, unless it receives an unsent message. */
function mergeSegments(segments: readonly Segment[], hasTimes: boolean): TraceLine[] {
  const messages = new MessageCounts(segments);
  const rankOf = hasTimes ? rankByTime : rankByTerm;
  const merged: TraceLine[] = [];

  let ready = listReadySegments(segments);
  for (;;) {
    const ranked = ready.toSorted((a, b) => rankOf(a) - rankOf(b));
    const firstUnblocked = ranked.find(({ lines, next }) => !messages.mustWait(lines[next]));
    // If the network has duplicated a message, all segments may be waiting. Then the first goes on.
    const segment = firstUnblocked ?? ranked[0];
    const line = segment?.lines[segment.next];
    if (!segment || !line) return merged;

    merged.push(line);
    messages.record(line);
    segment.next++;
    if (segment.next === segment.lines.length) ready = listReadySegments(segments);
  }
}

/** Lists the unfinished segments that share no node with an earlier unfinished segment. */
function listReadySegments(segments: readonly Segment[]): Segment[] {
  const ready: Segment[] = [];
  const busyNodes = new Set<NodeId>();
  for (const segment of segments) {
    if (segment.next >= segment.lines.length) continue;
    if ([...segment.nodes].every((node) => !busyNodes.has(node))) ready.push(segment);
    for (const node of segment.nodes) busyNodes.add(node);
  }
  return ready;
}

const rankByTime = ({ lines, next }: Segment): number => lines[next]?.timeMs ?? 0;

/** Without timestamps, the oldest term goes first, so that leaders appear in term order. */
function rankByTerm({ lines, next }: Segment): number {
  const parsed = lines[next]?.parsed;
  // An unreadable line has no term, and goes first.
  if (!parsed || 'expected' in parsed) return 0;

  // A restart comes as late as it can, because the others may have removed the node before.
  const isRestart = parsed.event === 'start' && next > 0;
  return isRestart ? Number.MAX_SAFE_INTEGER : (parsed.currentTerm ?? 0);
}

/** Counts the copies of each message during the merge, since equal messages are sent many times. */
class MessageCounts {
  private readonly unsent = new Map<string, number>();
  private readonly inFlight = new Map<string, number>();

  constructor(segments: readonly Segment[]) {
    for (const { lines } of segments) {
      for (const line of lines) {
        if (line.messageKey !== undefined && isSend(line)) addTo(this.unsent, line.messageKey, 1);
      }
    }
  }

  /** True if the line receives a message that is not in flight, but that a later line sends. */
  mustWait(line: TraceLine | undefined): boolean {
    if (line?.messageKey === undefined || isSend(line)) return false;
    const key = line.messageKey;
    return countOf(this.inFlight, key) === 0 && countOf(this.unsent, key) > 0;
  }

  record(line: TraceLine): void {
    const key = line.messageKey;
    if (key === undefined) return;
    if (isSend(line)) {
      addTo(this.unsent, key, -1);
      addTo(this.inFlight, key, 1);
    } else if (countOf(this.inFlight, key) > 0) {
      addTo(this.inFlight, key, -1);
    }
  }
}

const isSend = ({ parsed }: TraceLine) => 'event' in parsed && parsed.event === 'send';
const countOf = (counts: ReadonlyMap<string, number>, key: string) => counts.get(key) ?? 0;

function addTo(counts: Map<string, number>, key: string, amount: number): void {
  counts.set(key, countOf(counts, key) + amount);
}
