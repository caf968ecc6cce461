// Reads each node's *record* (see record.ts), the file of its starts and the events that it has
// handled, for a replay. A record doesn't mention crashes, so this file infers them from the next
// start, and leaves out the steps that a crash has undone. The fields `line` and `safe` count the
// lines of the node's disk file, which has a line for each batch of writes.

import { statSync } from 'node:fs';
import { join } from 'node:path';
import { tryParseJson } from '../../lib/files/lines.ts';
import type { NodeId } from '../../lib/node/contract.ts';
import { isMessage } from '../../lib/node/contract.ts';
import { UsageError } from '../../lib/terminal/flags.ts';
import { expectKnownFormatVersion } from './disk-format.ts';
import { readLinesSync } from './files.ts';
import type { MessageStamp, StartRecord, StepRecord } from './record.ts';
import { maxRecordBytes } from './record.ts';

/** What happened to a node next. */
export type RecordedNodeEvent = {
  readonly node: NodeId;
  /** In milliseconds, on a clock that all nodes share. */
  readonly at: number;
} & (
  | {
      readonly start: StartRecord;
      /** The number of lines that the disk had reported as durable, and has lost. */
      readonly lost: number;
    }
  | {
      readonly step: StepRecord;
      /** The node crashed before the step's first write was durable. */
      readonly isUnfinished?: true;
    }
  | { readonly crash: true }
  | {
      /** Why nobody can tell what happened from here on. */
      readonly end: string;
    }
);

export interface ClusterRecords {
  /** The nodes that have run, or that others have heard of. */
  readonly nodes: ReadonlySet<NodeId>;
  /** For each node with a record, the times when it started. */
  readonly incarnations: ReadonlyMap<NodeId, readonly number[]>;
  /** The keys of the messages that arrived somewhere. All others were lost. */
  readonly received: ReadonlySet<string>;
  /** What happened to each node, in order. Each call begins anew. */
  readonly read: () => Iterator<RecordedNodeEvent, void>[];
}

/** The record of a node as it was at one moment, since the node may still be running. */
interface RecordFile {
  readonly node: NodeId;
  readonly path: string;
  readonly size: number;
  readonly isFull: boolean;
  /** Its starts, with one `clockMs` for all processes of a computer. */
  readonly starts: readonly StartRecord[];
}

/** Identifies a message by its sender, the sender's start time, and its number since then. */
export const sentMessageKey = (from: NodeId, [life, number]: MessageStamp): string =>
  `${from} ${life} ${number}`;

/** The key of the message that a step handled; undefined for any other event. */
export const receivedMessageKey = ({ event, sent }: StepRecord): string | undefined =>
  sent && isMessage(event) ? sentMessageKey(event.from, sent) : undefined;

/** Throws UsageError if a record is newer than this program, or belongs to another node. */
export function readRecords(data: string, known: readonly NodeId[]): ClusterRecords {
  const clocks = new Map<string, number>();
  const sources = known
    .map((node) => scanRecordFile(node, join(data, node, 'record.jsonl'), clocks))
    .filter(({ starts }) => starts.length > 0);
  const incarnations = new Map(
    sources.map(({ node, starts }) => [node, starts.map(({ life }) => life)]),
  );

  const nodes = new Set(incarnations.keys());
  const received = new Set<string>();
  for (const source of sources) {
    for (const recorded of readEvents(source)) {
      if (!('step' in recorded)) continue;
      const key = receivedMessageKey(recorded.step);
      if (key !== undefined) received.add(key);
      for (const node of listMentionedNodes(recorded.step)) nodes.add(node);
    }
  }

  return { nodes, incarnations, received, read: () => sources.map(readEvents) };
}

function listMentionedNodes({ event }: StepRecord): readonly NodeId[] {
  if (isMessage(event)) return [event.from];
  return 'voters' in event ? event.voters : [];
}

/** The node to which the first message in a record was sent. */
export function readFirstReceiver(path: string): NodeId | undefined {
  for (const line of readLinesSync(path, sizeOf(path))) {
    const record = parseLine(line);
    if (record && 'event' in record && isMessage(record.event)) return record.event.to;
  }
  return undefined;
}

const sizeOf = (path: string) => statSync(path, { throwIfNoEntry: false })?.size ?? 0;

function scanRecordFile(node: NodeId, path: string, clocks: Map<string, number>): RecordFile {
  const size = Math.min(sizeOf(path), maxRecordBytes);
  const starts: StartRecord[] = [];
  for (const line of readLinesSync(path, size)) {
    // Parsing every step just to find the starts would be slow.
    if (!line.startsWith('{"life"')) continue;
    const start = parseLine(line);
    if (!start || !('life' in start)) continue;

    expectKnownFormatVersion(start.version, path);
    // The earliest records don't name their node.
    const writer = start.node ?? node;
    if (writer !== node) {
      throw new UsageError(
        `The record ${path} was written by node ${start.node}, but is in node ${node}'s folder. Move that folder back to where it belongs.`,
      );
    }
    starts.push({ ...start, clockMs: unifyClock(start, clocks) });
  }
  return { node, path, size, isFull: size === maxRecordBytes, starts };
}

function* readEvents(source: RecordFile): Generator<RecordedNodeEvent, void> {
  const { node, path, size, isFull, starts } = source;
  let startCount = 0;
  let clockMs = 0;
  let at = 0;
  // According to the record so far, the disk ends between `lastSafeLine` and `lastWrittenLine`.
  let lastSafeLine = 0;
  let lastWrittenLine = 0;
  // True from an unfinished step, which stands for the crash, until the next start.
  let hasCrashed = false;

  for (const line of readLinesSync(path, size)) {
    const record = parseLine(line);
    if (!record) continue;
    const isBeforeFirstStart = startCount === 0;
    const nextStart = starts[startCount];

    // Only the record of a start has `life`, the time when its process began.
    if ('life' in record) {
      // A restart implies a crash, unless an unfinished step has already stood for it.
      if (!isBeforeFirstStart && !hasCrashed) yield { node, at, crash: true };

      // `nextStart` is this very start, with the clock that the computer's processes share.
      clockMs = nextStart?.clockMs ?? record.clockMs;
      at = record.timeMs + clockMs;
      const gap = describeGapBefore(record, isBeforeFirstStart, lastWrittenLine);
      if (gap !== undefined) {
        yield { node, at, end: `node ${node} ${gap}` };
        return;
      }
      yield { node, at, start: record, lost: Math.max(0, lastSafeLine - record.line) };

      startCount += 1;
      lastSafeLine = 0;
      // A node that finds nothing on its disk writes its first line at once.
      lastWrittenLine = Math.max(1, record.line);
      hasCrashed = false;
      continue;
    }

    lastSafeLine = record.safe;
    lastWrittenLine = record.line;
    // The crash has undone the steps that follow an unfinished one.
    if (hasCrashed) continue;
    // Without a start, a step has neither a clock nor a state to begin from.
    if (isBeforeFirstStart) continue;

    at = record.timeMs + clockMs;
    hasCrashed = wasCutOffByCrash(record, nextStart);
    yield { node, at, step: record, ...(hasCrashed && { isUnfinished: true }) };
  }

  if (isFull) yield { node, at, end: `node ${node}'s record reached its size limit` };
}

/** True if the step needed a line that was not on the same disk at the node's next start. */
function wasCutOffByCrash(step: StepRecord, nextStart: StartRecord | undefined): boolean {
  if (!nextStart || nextStart.isNew) return false;
  return step.line > nextStart.line;
}

/** Says why the steps before a start don't explain the node's disk. Undefined if they do. */
function describeGapBefore(start: StartRecord, isFirstStart: boolean, lastWrittenLine: number) {
  if (start.isNew && !isFirstStart) return 'restarted with a new disk';
  return start.line > lastWrittenLine
    ? 'has writes on its disk that are missing from its record'
    : undefined;
}

/** Undefined for a line that a crash has cut off. */
const parseLine = (line: string) =>
  line.startsWith('{') ? (tryParseJson(line) as StartRecord | StepRecord | undefined) : undefined;

/**
 * Gives the processes of a computer the same clock offset, which `clocks` remembers by host name.
 * Their monotonic clock is shared until the computer restarts, which shows as a jump of the offset.
 */
function unifyClock({ machine, clockMs }: StartRecord, clocks: Map<string, number>): number {
  const known = clocks.get(machine);
  if (known !== undefined && Math.abs(known - clockMs) < 60_000) return known;
  clocks.set(machine, clockMs);
  return clockMs;
}
