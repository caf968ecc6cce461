// Collects what the members of a cluster say in their ordinary logs, and gives each statement its member and its term.

import type { LineSource } from '../../../lib/lines.ts';
import { UnusableLog } from '../../../lib/lines.ts';
import { binarySearchFirst } from '../binary-search.ts';
import type { LogTimestamp } from '../times.ts';
import { msBetween, toUtcTimestamp, parseLogTimestamp } from '../times.ts';
import type { ServerLogPhrase } from './phrases.ts';
import { cleanLogLine, parseLogPhrase } from './phrases.ts';
import { findTemporaryEtcdRuns } from './temporary-etcd.ts';
import type { EtcdWarning } from './warnings.ts';
import { parseEtcdWarning } from './warnings.ts';

export interface LoggedPhrase extends ServerLogPhrase {
  readonly file: string;
  readonly line: number;
  readonly time: LogTimestamp | undefined;
}

export interface ServerLogFact extends LoggedPhrase {
  readonly node: string;
  readonly term: number;
}

/** What tells the members in one file apart: the host in journald's prefix, or the name in that of Compose or kubectl. */
const writer = /^[\w.-]+ +\| |^\[pod\/[^\]]+\]|(?<!\S)\S+ [\w.-]+(?=\[\d+\]: )/;

export interface ServerLogs {
  /** Those of one member are in the order in which it wrote them. */
  readonly facts: readonly ServerLogFact[];
  readonly warnings: readonly EtcdWarning[];
  /** The first and the last line of each temporary etcd of k3s. Its lines are neither facts nor warnings. */
  readonly temporary: readonly (readonly [LoggedPhrase, LoggedPhrase])[];
  /** Where a member was forced to start a new cluster, with that member and its term if the log shows them. */
  readonly forced: readonly LoggedPhrase[];
}

/** What one file has from one writer. */
interface Stream {
  readonly lines: LoggedPhrase[];
  readonly warnings: Omit<EtcdWarning, 'term'>[];
}

export async function readServerLogs(sources: readonly LineSource[]): Promise<ServerLogs> {
  const streams = new Map<string, Stream>();
  const places: { time: LogTimestamp | undefined }[] = [];
  for (const [index, source] of sources.entries()) {
    let line = 0;
    for await (const some of source.lines()) {
      for (const text of some.map(cleanLogLine)) {
        line++;
        const phrase = parseLogPhrase(text);
        const warned = phrase ? undefined : parseEtcdWarning(text);
        if (!phrase && !warned) continue;
        const key = `${index} ${writer.exec(text)?.[0]}`;
        const stream = streams.get(key) ?? { lines: [], warnings: [] };
        streams.set(key, stream);
        const place = { file: source.name, line, time: parseLogTimestamp(text) };
        places.push(place);
        // Spreading two objects into a third would be the slowest part of reading a line.
        if (phrase) stream.lines.push(Object.assign(place, phrase));
        if (warned) stream.warnings.push(Object.assign(place, warned));
      }
    }
  }
  // Times from different zones can't be read side by side.
  if (new Set(places.flatMap(({ time }) => time?.offsetMs ?? [])).size > 1) {
    for (const place of places) place.time &&= toUtcTimestamp(place.time);
  }
  // Rotated files can be named in any order.
  const inOrder = [...streams.values()]
    .map(withoutTemporary)
    .sort((a, b) => msBetween(b.lines[0]?.time, a.lines[0]?.time) || 0);
  refuseSeveralClusters(inOrder.flatMap(({ lines }) => lines));
  return {
    facts: withTerms(inOrder.flatMap(({ lines }) => withMembers(lines))),
    warnings: inOrder.flatMap(warningsOf),
    temporary: inOrder.flatMap(({ temporary }) => temporary),
    forced: inOrder.flatMap(({ lines }) => forcedIn(lines)),
  };
}

function withoutTemporary(stream: Stream): Stream & Pick<ServerLogs, 'temporary'> {
  const lines = oldestFirst(stream.lines);
  const temporary = findTemporaryEtcdRuns(lines);
  // The numbers of the lines fall if the newest one comes first.
  const ranges = temporary
    .map(([a, b]) => ({ from: Math.min(a.line, b.line), to: Math.max(a.line, b.line) }))
    .sort((a, b) => a.from - b.from);
  const isReal = ({ line }: { readonly line: number }) =>
    line < (ranges[binarySearchFirst(ranges, ({ to }) => to >= line)]?.from ?? Infinity);
  return { lines: lines.filter(isReal), warnings: stream.warnings.filter(isReal), temporary };
}

/** The member names its term only in the line in which its Raft starts. */
function forcedIn(lines: readonly LoggedPhrase[]): LoggedPhrase[] {
  const marks = lines.filter(({ kind }) => kind === 'forced' || kind === 'starts');
  return marks.flatMap((each, index) => {
    if (each.kind !== 'forced') return [];
    const next = marks[index + 1];
    const node = each.detail ?? next?.node;
    return [{ ...each, node, term: next?.node === node ? next?.term : undefined }];
  });
}

/** Most warnings name no member. They get one only if no other member writes to this stream. */
function warningsOf({ lines, warnings }: Stream): EtcdWarning[] {
  const writers = new Set([...lines, ...warnings].flatMap(({ node }) => node ?? []));
  const [only] = writers.size === 1 ? writers : [];
  const named = lines.filter(({ term }) => term !== undefined);
  const isReversed = (lines[0]?.line ?? 0) > (lines.at(-1)?.line ?? 0);
  const termAt = (line: number) =>
    named[
      binarySearchFirst(named, (each) => (isReversed ? each.line < line : each.line > line)) - 1
    ]?.term;
  return warnings.map((each) => ({
    ...each,
    node: each.node ?? only,
    term: each.kind === 'panic' ? termAt(each.line) : undefined,
  }));
}

/** `journalctl -r` and many log viewers put the newest line first. */
function oldestFirst(lines: LoggedPhrase[]): LoggedPhrase[] {
  const steps = lines.map(({ time }, index) => msBetween(lines[index - 1]?.time, time));
  const isReversed = steps.filter((ms) => ms < 0).length > 1 && !steps.some((ms) => ms > 0);
  return isReversed ? lines.reverse() : lines;
}

function refuseSeveralClusters(lines: readonly LoggedPhrase[]): void {
  const [first, ...rest] = lines.filter(({ kind }) => kind === 'cluster');
  const other = rest.find(({ detail }) => detail !== first?.detail);
  if (!first || !other) return;
  const say = ({ detail, line, file }: LoggedPhrase) => `${detail} (line ${line} of ${file})`;
  throw new UnusableLog(
    `These logs are from two clusters, ${say(first)} and ${say(other)}. Their terms can't be compared, so check each cluster by itself.`,
  );
}

/** A line that names no member is from the one that wrote the line before it, unless members take turns in this stream. */
function withMembers(lines: readonly LoggedPhrase[]): LoggedPhrase[] {
  const turns = lines.flatMap(({ node }) => node ?? []).filter((id, at, all) => id !== all[at - 1]);
  if (new Set(turns).size < turns.length) return [...lines];
  let last: LoggedPhrase | undefined;
  return lines.map((each) => {
    if (each.node !== undefined) return (last = each);
    // Where files were joined, the time jumps back.
    return msBetween(last?.time, each.time) < -1000 ? each : { ...each, node: last?.node };
  });
}

function withTerms(lines: readonly LoggedPhrase[]): ServerLogFact[] {
  const terms = new Map<string, number>();
  return lines.flatMap((each, index) => {
    const { node, kind } = each;
    if (node === undefined || kind === 'cluster') return [];
    // A leader that steps down names its term in its next line, unless a filter has dropped that.
    const next = kind === 'no majority' ? lines[index + 1] : undefined;
    const isSameTerm =
      next?.node === node &&
      ['follower', 'loses', 'campaigns', 'pre-candidate'].includes(next.kind);
    const term = each.term ?? (isSameTerm ? next.term : undefined) ?? terms.get(node);
    if (term === undefined) return [];
    terms.set(node, term);
    return [{ ...each, node, term }];
  });
}

/** The fact with the earliest time, or the first one if they have no times. */
export const findEarliestFact = (facts: readonly ServerLogFact[]): ServerLogFact | undefined =>
  facts.reduce<ServerLogFact | undefined>(
    (best, each) => (!best || msBetween(best.time, each.time) < 0 ? each : best),
    undefined,
  );

/** When something happened, or where in the log if the line has no time. */
export const formatTimeOrLine = ({ time, line, file }: LoggedPhrase): string =>
  time?.text ?? `line ${line} of ${file}`;
