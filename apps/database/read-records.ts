// Reads what the nodes of a cluster have written down, line by line, and leaves out what a crash has undone.

import { statSync } from 'node:fs';
import { join } from 'node:path';
import { tryParseJson } from '../../lib/lines.ts';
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
} &
  /** The number of writes that the disk had called safe, and has lost. */
  (
    | { readonly start: StartRecord; readonly lost: number }
    /** In an unfinished step, the node crashed before its first write was safe. */
    | { readonly step: StepRecord; readonly isUnfinished?: true }
    | { readonly crash: true }
    /** Why nobody can tell what happened from here on. */
    | { readonly end: string }
  );

export interface ClusterRecords {
  /** The nodes that have run, or that others have heard of. */
  readonly nodes: ReadonlySet<NodeId>;
  /** For each node with a record, the times when it started. */
  readonly incarnations: ReadonlyMap<NodeId, readonly number[]>;
  /** The names of the messages that arrived somewhere. All others were lost. */
  readonly received: ReadonlySet<string>;
  /** What happened to each node, in order. Each call begins anew. */
  readonly read: () => Iterator<RecordedNodeEvent, void>[];
}

/** The record of a node as it was at one moment, since the node may still be running. */
interface Source {
  readonly node: NodeId;
  readonly path: string;
  readonly size: number;
  readonly isFull: boolean;
  /** Its starts, with one `clockMs` for all processes of a computer. */
  readonly starts: readonly StartRecord[];
}

export const sentMessageKey = (from: NodeId, [life, number]: MessageStamp): string =>
  `${from} ${life} ${number}`;

/** The name of the message that a step handled. */
export const receivedMessageKey = ({ event, sent }: StepRecord): string | undefined =>
  sent && isMessage(event) ? sentMessageKey(event.from, sent) : undefined;

/** Throws UsageError if a record is newer than this program, or belongs to another node. */
export function readRecords(data: string, known: readonly NodeId[]): ClusterRecords {
  const clocks = new Map<string, number>();
  const sources = known
    .map((node) => sourceOf(node, join(data, node, 'record.jsonl'), clocks))
    .filter(({ starts }) => starts.length > 0);
  const lives = new Map(sources.map(({ node, starts }) => [node, starts.map(({ life }) => life)]));
  const nodes = new Set(lives.keys());
  const received = new Set<string>();
  for (const source of sources) {
    for (const happening of happenings(source)) {
      if (!('step' in happening)) continue;
      const { event } = happening.step;
      const key = receivedMessageKey(happening.step);
      if (key !== undefined) received.add(key);
      if (isMessage(event)) nodes.add(event.from);
      else if ('voters' in event) for (const voter of event.voters) nodes.add(voter);
    }
  }
  return { nodes, incarnations: lives, received, read: () => sources.map(happenings) };
}

/** The node to which the first message in a record was sent. */
export function readFirstReceiver(path: string): NodeId | undefined {
  for (const line of readLinesSync(path, sizeOf(path))) {
    const record = parse(line);
    if (record && 'event' in record && isMessage(record.event)) return record.event.to;
  }
  return undefined;
}

const sizeOf = (path: string) => statSync(path, { throwIfNoEntry: false })?.size ?? 0;

function sourceOf(node: NodeId, path: string, clocks: Map<string, number>): Source {
  const size = Math.min(sizeOf(path), maxRecordBytes);
  const starts: StartRecord[] = [];
  for (const line of readLinesSync(path, size)) {
    const start = line.startsWith('{"life"') ? parse(line) : undefined;
    if (!start || !('life' in start)) continue;
    expectKnownFormatVersion(start.version, path);
    if ((start.node ?? node) !== node) {
      throw new UsageError(`${path} belongs to node ${start.node}. Move its folder back.`);
    }
    starts.push({ ...start, clockMs: clockOf(start, clocks) });
  }
  return { node, path, size, isFull: size === maxRecordBytes, starts };
}

function* happenings({
  node,
  path,
  size,
  isFull,
  starts,
}: Source): Generator<RecordedNodeEvent, void> {
  let lives = 0;
  let clockMs = 0;
  let at = 0;
  let safe = 0;
  let written = 0;
  let hasCrashed = false;
  for (const line of readLinesSync(path, size)) {
    const record = parse(line);
    if (!record) continue;
    const next = starts[lives];
    if ('life' in record) {
      const end = gapBefore(record, lives === 0, written);
      if (lives > 0 && !hasCrashed) yield { node, at, crash: true };
      clockMs = next?.clockMs ?? record.clockMs;
      at = record.timeMs + clockMs;
      if (end !== undefined) {
        yield { node, at, end: `${node} ${end}` };
        return;
      }
      yield { node, at, start: record, lost: Math.max(0, safe - record.line) };
      // A node that finds nothing on its disk writes its first line at once.
      [lives, safe, written, hasCrashed] = [lives + 1, 0, Math.max(1, record.line), false];
      continue;
    }
    [safe, written] = [record.safe, record.line];
    if (hasCrashed || lives === 0) continue;
    at = record.timeMs + clockMs;
    // The next start tells which line was the last one on the disk. What needed a later one has not happened.
    hasCrashed = next !== undefined && !next.isNew && record.line > next.line;
    yield { node, at, step: record, ...(hasCrashed && { isUnfinished: true }) };
  }
  if (isFull) yield { node, at, end: `the record of ${node} is full` };
}

/** Why the steps before a start do not lead to what the node found on its disk. */
function gapBefore({ line, isNew }: StartRecord, isFirst: boolean, written: number) {
  if (isNew && !isFirst) return 'started again with a new disk';
  return line > written ? 'has done more than its record says' : undefined;
}

/** Undefined for a line that a crash has cut off. */
const parse = (line: string) =>
  line.startsWith('{') ? (tryParseJson(line) as StartRecord | StepRecord | undefined) : undefined;

/** All processes of a computer share a clock until it restarts. */
function clockOf({ machine, clockMs }: StartRecord, clocks: Map<string, number>): number {
  const known = clocks.get(machine);
  if (known !== undefined && Math.abs(known - clockMs) < 60_000) return known;
  clocks.set(machine, clockMs);
  return clockMs;
}
