// Reads etcd's ordinary logs into "facts". A fact is a line about elections or leadership (a
// "phrase"; see phrases.ts), together with the member that wrote it and that member's term. Many
// lines name neither, so both are inferred from neighboring lines. One file may mix several
// members.

import type { LineSource } from '../../../lib/files/lines.ts';
import { UnusableLog } from '../../../lib/files/lines.ts';
import { binarySearchFirst } from '../binary-search.ts';
import type { LogTimestamp } from '../times.ts';
import { compareTimes, msBetween, toUtcTimestamp, parseLogTimestamp } from '../times.ts';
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

/**
 * Matches the prefix that tells the members in one file apart: `etcd1 | ` (Compose), `[pod/etcd-0]`
 * (kubectl), or the `host etcd` in `host etcd[12]: ` (journald).
 */
const writerPattern = /^[\w.-]+ +\| |^\[pod\/[^\]]+\]|(?<!\S)\S+ [\w.-]+(?=\[\d+\]: )/;

export interface ServerLogs {
  /** The facts of each member are in the order in which it wrote them. */
  readonly facts: readonly ServerLogFact[];
  readonly warnings: readonly EtcdWarning[];
  /**
   * The first and the last line of each temporary etcd of k3s. Its lines are neither facts nor
   * warnings.
   */
  readonly temporary: readonly (readonly [LoggedPhrase, LoggedPhrase])[];
  /**
   * Where a member was forced to start a new cluster, with that member and its term if the log
   * shows them.
   */
  readonly forced: readonly LoggedPhrase[];
}

/** What one file has from one writer. */
interface Stream {
  readonly lines: LoggedPhrase[];
  readonly warnings: Omit<EtcdWarning, 'term'>[];
}

export async function readServerLogs(sources: readonly LineSource[]): Promise<ServerLogs> {
  const streams = await readStreams(sources);
  convertMixedZonesToUtc(streams);

  // Rotated files can be named in any order.
  const sorted = streams
    .map(withoutTemporary)
    .sort((a, b) => compareTimes(a.lines[0]?.time, b.lines[0]?.time));
  refuseSeveralClusters(sorted.flatMap(({ lines }) => lines));
  return {
    facts: inferTerms(sorted.flatMap(({ lines }) => inferMembers(lines))),
    warnings: sorted.flatMap(completeWarnings),
    temporary: sorted.flatMap(({ temporary }) => temporary),
    forced: sorted.flatMap(({ lines }) => listForcedStarts(lines)),
  };
}

async function readStreams(sources: readonly LineSource[]): Promise<Stream[]> {
  const streams = new Map<string, Stream>();
  for (const [fileNumber, source] of sources.entries()) {
    let line = 0;
    const addLine = (text: string) => {
      line++;
      const phrase = parseLogPhrase(text);
      const warning = phrase ? undefined : parseEtcdWarning(text);
      if (!phrase && !warning) return;

      const key = `${fileNumber} ${writerPattern.exec(text)?.[0]}`;
      const stream = streams.get(key) ?? { lines: [], warnings: [] };
      streams.set(key, stream);
      const location = { file: source.name, line, time: parseLogTimestamp(text) };
      // Spreading two objects into a third would be the slowest part of reading a line.
      if (phrase) stream.lines.push(Object.assign(location, phrase));
      if (warning) stream.warnings.push(Object.assign(location, warning));
    };
    for await (const batch of source.lines()) {
      for (const text of batch) addLine(cleanLogLine(text));
    }
  }
  return [...streams.values()];
}

/** Times from different zones cannot be read side by side. This changes the lines in place. */
function convertMixedZonesToUtc(streams: readonly Stream[]): void {
  const timed: { time: LogTimestamp | undefined }[] = streams.flatMap(({ lines, warnings }) => [
    ...lines,
    ...warnings,
  ]);
  const offsets = new Set(timed.flatMap(({ time }) => time?.offsetMs ?? []));
  if (offsets.size <= 1) return;
  for (const line of timed) line.time &&= toUtcTimestamp(line.time);
}

/**
 * Puts a stream's oldest line first, and removes the lines of temporary etcds. k3s runs such an
 * etcd at startup, on a copy of the data, so its terms are not the cluster's.
 */
function withoutTemporary(stream: Stream): Stream & Pick<ServerLogs, 'temporary'> {
  const lines = oldestFirst(stream.lines);
  const temporary = findTemporaryEtcdRuns(lines);
  // The numbers of the lines fall if the newest one comes first.
  const ranges = temporary
    .map(([a, b]) => ({ from: Math.min(a.line, b.line), to: Math.max(a.line, b.line) }))
    .sort((a, b) => a.from - b.from);
  const isReal = ({ line }: { readonly line: number }) => {
    const range = ranges[binarySearchFirst(ranges, ({ to }) => to >= line)];
    return !range || line < range.from;
  };
  return { lines: lines.filter(isReal), warnings: stream.warnings.filter(isReal), temporary };
}

/** A forced member names its term only in the 'starts' line that follows the 'forced' line. */
function listForcedStarts(lines: readonly LoggedPhrase[]): LoggedPhrase[] {
  const starts = lines.filter(({ kind }) => kind === 'forced' || kind === 'starts');
  const forced: LoggedPhrase[] = [];
  for (const [position, phrase] of starts.entries()) {
    if (phrase.kind !== 'forced') continue;
    const next = starts[position + 1];
    // In a 'forced' line, `detail` is the member, if the line names it.
    const node = phrase.detail ?? next?.node;
    forced.push({ ...phrase, node, term: next?.node === node ? next?.term : undefined });
  }
  return forced;
}

/** Gives each warning its member, if the stream has only one, and each panic its term. */
function completeWarnings({ lines, warnings }: Stream): EtcdWarning[] {
  const writers = new Set([...lines, ...warnings].flatMap(({ node }) => node ?? []));
  const [onlyWriter] = writers.size === 1 ? writers : [];

  const linesWithTerm = lines.filter(({ term }) => term !== undefined);
  const isNewestFirst = (lines[0]?.line ?? 0) > (lines.at(-1)?.line ?? 0);
  const findTermBefore = (line: number) => {
    const isLater = (other: LoggedPhrase) =>
      isNewestFirst ? other.line < line : other.line > line;
    return linesWithTerm[binarySearchFirst(linesWithTerm, isLater) - 1]?.term;
  };
  return warnings.map((warning) => ({
    ...warning,
    node: warning.node ?? onlyWriter,
    term: warning.kind === 'panic' ? findTermBefore(warning.line) : undefined,
  }));
}

/** `journalctl -r` and many log viewers put the newest line first. */
function oldestFirst(lines: LoggedPhrase[]): LoggedPhrase[] {
  const deltasMs = lines.map(({ time }, position) => msBetween(lines[position - 1]?.time, time));
  const backwardSteps = deltasMs.filter((ms) => ms < 0).length;
  const hasForwardStep = deltasMs.some((ms) => ms > 0);
  // A single step back may just be where two files were joined.
  const isReversed = backwardSteps > 1 && !hasForwardStep;
  return isReversed ? lines.reverse() : lines;
}

function refuseSeveralClusters(lines: readonly LoggedPhrase[]): void {
  const [first, ...rest] = lines.filter(({ kind }) => kind === 'cluster');
  const other = rest.find(({ detail }) => detail !== first?.detail);
  if (!first || !other) return;
  const describe = ({ detail, line, file }: LoggedPhrase) => `${detail} (line ${line} of ${file})`;
  throw new UnusableLog(
    `These logs are from two clusters, ${describe(first)} and ${describe(other)}. Their terms can't be compared, so check each cluster's logs separately.`,
  );
}

/** Attributes a line that names no member to the last member that was named. */
function inferMembers(lines: readonly LoggedPhrase[]): LoggedPhrase[] {
  // If members take turns in this stream, as in A A B A, any attribution would be a guess.
  const writers = lines.flatMap(({ node }) => node ?? []);
  const turns = writers.filter((id, position) => id !== writers[position - 1]);
  const hasMemberWithTwoTurns = new Set(turns).size < turns.length;
  if (hasMemberWithTwoTurns) return [...lines];

  let lastNamed: LoggedPhrase | undefined;
  return lines.map((phrase) => {
    if (phrase.node !== undefined) {
      lastNamed = phrase;
      return phrase;
    }
    // A jump back by more than a second is taken to be where two files were joined.
    const isOtherFile = msBetween(lastNamed?.time, phrase.time) < -1000;
    return isOtherFile ? phrase : { ...phrase, node: lastNamed?.node };
  });
}

/** Gives a line without a term its member's last term. Drops lines that remain incomplete. */
function inferTerms(lines: readonly LoggedPhrase[]): ServerLogFact[] {
  const lastTerms = new Map<string, number>();
  const facts: ServerLogFact[] = [];
  for (const [position, phrase] of lines.entries()) {
    const { node, kind } = phrase;
    if (node === undefined || kind === 'cluster') continue;

    let term = phrase.term;
    // A leader that steps down names its term in its next line, unless a filter has dropped that.
    const next = lines[position + 1];
    if (kind === 'no majority' && next?.node === node && kindsAfterStepDown.includes(next.kind)) {
      term ??= next.term;
    }
    term ??= lastTerms.get(node);
    if (term === undefined) continue;

    lastTerms.set(node, term);
    facts.push({ ...phrase, node, term });
  }
  return facts;
}

const kindsAfterStepDown = ['follower', 'loses', 'campaigns', 'pre-candidate'];

/** The fact with the earliest time, or the first one if they have no times. */
export const findEarliestFact = (facts: readonly ServerLogFact[]): ServerLogFact | undefined =>
  facts.reduce<ServerLogFact | undefined>(
    (best, each) => (!best || msBetween(best.time, each.time) < 0 ? each : best),
    undefined,
  );

/** When something happened, or where in the log if the line has no time. */
export const formatTimeOrLine = ({ time, line, file }: LoggedPhrase): string =>
  time?.text ?? `line ${line} of ${file}`;
