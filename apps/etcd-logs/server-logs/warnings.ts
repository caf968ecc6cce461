// Recognizes etcd's own warnings, such as "slow fdatasync", and matches them to the changes of
// leader that happened at about the same time. Closeness in time proves no cause, so the report
// only quotes the warnings.

import { binarySearchFirst } from '../binary-search.ts';
import type { LogTimestamp } from '../times.ts';
import { compareTimes } from '../times.ts';

/**
 * Where a pattern has two wordings, the first is that of zap (etcd's logger), and the second is
 * that of the plain text before etcd 3.5.
 */
const phrases = [
  ['slow disk', /slow fdatasync|sync duration of \S+, expected less than \w+/],
  [
    'late heartbeat',
    /leader failed to send out heartbeat on time[^"{\t]*|failed to send out heartbeat on time[^"]*/,
  ],
  [
    'lost peer',
    /lost TCP streaming connection with remote peer|lost the TCP streaming connection with peer (?<peer>[0-9a-f]+)/,
  ],
  ['lost peer', /peer (?:(?<peer>[0-9a-f]+) )?became inactive/],
  [
    'lost peer',
    /prober detected unhealthy status|health check for peer (?<peer>[0-9a-f]+) could not connect[^"]*/,
  ],
  ['lost entries', /tocommit\(\d+\) is out of range \[lastIndex\(\d+\)\][^"{\t]*/],
  // Kubernetes, which shares the journal of k3s, also logs panics from which it has recovered.
  ['panic', /(?<=^|\]: |\| |"(?:log|MESSAGE)" ?: ?"|stderr F |\dZ )panic: [^"]*/],
  [
    'panic',
    /(?<="level": ?"panic".{0,4000}"msg": ?")[^"]+|(?<=\tpanic\t(?:\S+\t){0,4})[^\t{]+(?=\t\{|$)/,
  ],
] as const;

export type EtcdWarningKind = (typeof phrases)[number][0];

export interface ParsedEtcdWarning {
  readonly kind: EtcdWarningKind;
  /** etcd's words, and the fields that say how bad it was. */
  readonly quote: string;
  /** The member that writes it, if that is known. */
  readonly node: string | undefined;
  readonly peer: string | undefined;
  /** A slow sync is logged only when it ends, so the trouble began this much earlier. */
  readonly tookMs: number;
}

export interface EtcdWarning extends ParsedEtcdWarning {
  readonly file: string;
  readonly line: number;
  readonly time: LogTimestamp | undefined;
  /** For a panic: the term that its writer last named. */
  readonly term: number | undefined;
}

/** Most lines are about something else, and one test is enough to skip them. */
const quickFilter = /sync|heartbeat on|TCP streaming|inactive|prober|health check|tocommit|panic/;

/** A panic can have a whole data structure in its message. */
const maxQuoteLength = 200;

const quotedFields = ['remote-peer-id', 'peer-id', 'to', 'took', 'exceeded-duration', 'error'];

const truncate = (text: string) =>
  text.length > maxQuoteLength ? `${text.slice(0, maxQuoteLength)}…` : text;

/** The warning in a line, if it has one. */
export function parseEtcdWarning(line: string): ParsedEtcdWarning | undefined {
  if (!quickFilter.test(line)) return undefined;
  // Docker and journald put JSON inside JSON.
  const text = line.replaceAll('\\"', '"').replaceAll('\\t', '\t').replaceAll('\\n"', '"');
  const field = (name: string) => new RegExp(`"${name}": ?"([^"]*)"`).exec(text)?.[1];
  for (const [kind, pattern] of phrases) {
    const match = pattern.exec(text);
    if (!match) continue;

    const fields: string[] = [];
    for (const name of quotedFields) {
      const value = field(name);
      if (value !== undefined) fields.push(`${name}: ${truncate(value)}`);
    }
    // Plain text has the peer and the duration in the message, and zap has them as fields.
    const peerField = field('remote-peer-id') ?? field('peer-id');
    const duration = field('took') ?? /sync duration of (\S+),/.exec(text)?.[1];
    const details = fields.length > 0 ? ` (${fields.join(', ')})` : '';
    return {
      kind,
      quote: `"${truncate(match[0].trim())}"${details}`,
      node: field('local-member-id'),
      peer: match.groups?.peer ?? peerField,
      tookMs: parseDurationMs(duration),
    };
  }
  return undefined;
}

/** Parses a Go duration such as `3.1s` or `1m3.1s`. A shorter one, such as `900ms`, counts as 0. */
function parseDurationMs(duration = ''): number {
  const [, hours = 0, minutes = 0, seconds = 0] =
    /^(?:(\d+)h)?(?:(\d+)m)?(\d+(?:\.\d+)?)s$/.exec(duration) ?? [];
  return ((Number(hours) * 60 + Number(minutes)) * 60 + Number(seconds)) * 1000;
}

/** The time from the end of a leadership to the start of the next one. */
export interface LeaderChange {
  readonly leader: string;
  readonly term: number;
  readonly from: LogTimestamp | undefined;
  readonly to: LogTimestamp | undefined;
}

/**
 * It can take two election timeouts to notice trouble, and k3s sets them to five seconds. The rest
 * is for clocks that disagree.
 */
const nearMs = 15_000;

/** Returns the warnings of each change. A warning goes to the nearest change, if any is near. */
export function groupWarningsByLeaderChange(
  changes: readonly (LeaderChange | undefined)[],
  warnings: readonly EtcdWarning[],
): EtcdWarning[][] {
  const positionsByLeader = new Map(
    changes.map((change, position) => [`${change?.leader} ${change?.term}`, position]),
  );
  // Times with a year cannot be compared to times without one.
  const spansWithYear = listSpans(changes, { hasYear: true });
  const spansWithoutYear = listSpans(changes, { hasYear: false });
  const findChange = ({ time, tookMs, kind, node, term }: EtcdWarning) => {
    if (time) {
      const spans = time.hasYear ? spansWithYear : spansWithoutYear;
      return findNearestChange(spans, time.ms - tookMs, time.ms);
    }
    // Go prints a panic without a time, but a leader that panics leads no longer.
    if (kind === 'panic' && node !== undefined) return positionsByLeader.get(`${node} ${term}`);
    return undefined;
  };

  const groups = changes.map((): EtcdWarning[] => []);
  for (const warning of warnings) {
    const position = findChange(warning);
    if (position !== undefined) groups[position]?.push(warning);
  }
  return groups;
}

/** The time that a change of leader took. `position` identifies the change. */
interface Span {
  readonly position: number;
  readonly fromMs: number;
  readonly toMs: number;
}

/**
 * Lists the changes' spans by their start. A span within another is never nearer to a warning, and
 * is left out. That sorts the spans by their end, too, which `findNearestChange` relies on.
 */
function listSpans(
  changes: readonly (LeaderChange | undefined)[],
  { hasYear }: { readonly hasYear: boolean },
): Span[] {
  const all: Span[] = [];
  for (const [position, change] of changes.entries()) {
    // A change with only one known time is treated as an instant.
    const from = change?.from ?? change?.to;
    const to = change?.to ?? change?.from;
    const isComparable = from?.hasYear === hasYear && to?.hasYear === hasYear;
    if (isComparable) all.push({ position, fromMs: from.ms, toMs: to.ms });
  }

  const spans: Span[] = [];
  for (const span of all.sort((a, b) => a.fromMs - b.fromMs)) {
    if (span.toMs > (spans.at(-1)?.toMs ?? -Infinity)) spans.push(span);
  }
  return spans;
}

function findNearestChange(
  spans: readonly Span[],
  beganMs: number,
  endedMs: number,
): number | undefined {
  const distanceMs = (span: Span | undefined) =>
    span ? Math.max(0, span.fromMs - endedMs, beganMs - span.toMs) : Infinity;

  // Find the first span that is not over before the warning begins. It or its predecessor is best.
  const at = binarySearchFirst(spans, ({ fromMs, toMs }) => {
    const msFromSpanToWarning = beganMs - toMs;
    const msFromWarningToSpan = Math.max(0, fromMs - endedMs);
    return msFromSpanToWarning <= msFromWarningToSpan;
  });
  const before = spans[at - 1];
  const after = spans[at];
  const best = distanceMs(before) < distanceMs(after) ? before : after;
  return distanceMs(best) <= nearMs ? best?.position : undefined;
}

/** Quotes the first warning of each kind, member, and peer, because etcd repeats them often. */
export function describeEtcdWarnings(warnings: readonly EtcdWarning[]): string[] {
  const groups = new Map<string, { first: EtcdWarning; count: number }>();
  for (const warning of warnings.toSorted((a, b) => compareTimes(a.time, b.time))) {
    const key = `${warning.node ?? warning.file} ${warning.kind} ${warning.peer}`;
    const group = groups.get(key);
    if (group) group.count++;
    else groups.set(key, { first: warning, count: 1 });
  }

  return [...groups.values()].map(({ first, count }) => {
    const more = count > 1 ? `, and ${count - 1} more like it` : '';
    return `${first.quote}, ${describeSource(first)}${more}.`;
  });
}

function describeSource({ node, time, line, file }: EtcdWarning): string {
  const location = `line ${line} of ${file}`;
  if (node && time) return `logged by ${node} at ${time.text} (${location})`;
  if (node) return `logged by ${node} (${location})`;
  return time ? `at ${time.text} (${location})` : location;
}
