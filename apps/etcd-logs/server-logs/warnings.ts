// Recognizes etcd's own warnings, and finds those from the time of a change of leader. That proves no cause, so they are only quoted.

import { binarySearchFirst } from '../binary-search.ts';
import type { LogTimestamp } from '../times.ts';
import { msBetween } from '../times.ts';

/** zap's phrase comes first, and then that of the plain text before etcd 3.5. */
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
const hint = /sync|heartbeat on|TCP streaming|inactive|prober|health check|tocommit|panic/;

/** A panic can have a whole data structure in its message. */
const maxQuoteLength = 200;

const shortened = (text: string) =>
  text.length > maxQuoteLength ? `${text.slice(0, maxQuoteLength)}…` : text;

/** The warning in a line, if it has one. */
export function parseEtcdWarning(line: string): ParsedEtcdWarning | undefined {
  if (!hint.test(line)) return undefined;
  // Docker and journald put JSON inside JSON.
  const text = line.replaceAll('\\"', '"').replaceAll('\\t', '\t').replaceAll('\\n"', '"');
  const field = (name: string) => new RegExp(`"${name}": ?"([^"]*)"`).exec(text)?.[1];
  for (const [kind, pattern] of phrases) {
    const match = pattern.exec(text);
    if (!match) continue;
    const fields = [
      'remote-peer-id',
      'peer-id',
      'to',
      'took',
      'exceeded-duration',
      'error',
    ].flatMap((name) => {
      const value = field(name);
      return value === undefined ? [] : [`${name}: ${shortened(value)}`];
    });
    const details = fields.length > 0 ? ` (${fields.join(', ')})` : '';
    return {
      kind,
      quote: `"${shortened(match[0].trim())}"${details}`,
      node: field('local-member-id'),
      peer: match.groups?.peer ?? field('remote-peer-id') ?? field('peer-id'),
      tookMs: msIn(field('took') ?? /sync duration of (\S+),/.exec(text)?.[1]),
    };
  }
  return undefined;
}

/** Go writes a duration of more than a second as `3.1s` or `1m3.1s`. */
function msIn(duration = ''): number {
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

/** It can take two election timeouts to notice trouble, and k3s sets them to five seconds. The rest is for clocks that disagree. */
const nearMs = 15_000;

/** The warnings of each change. A warning belongs to the change that is nearest in time, if any is near, and to only one. */
export function groupWarningsByLeaderChange(
  changes: readonly (LeaderChange | undefined)[],
  warnings: readonly EtcdWarning[],
): EtcdWarning[][] {
  const found = changes.map((): EtcdWarning[] => []);
  const byLeader = new Map(changes.map((each, index) => [`${each?.leader} ${each?.term}`, index]));
  const withYear = spansOf(changes, true);
  const withoutYear = spansOf(changes, false);
  for (const warning of warnings) {
    const { time, tookMs, kind, node, term } = warning;
    // Go prints a panic without a time, but a leader that panics leads no longer.
    const index = time
      ? nearest(time.hasYear ? withYear : withoutYear, time.ms - tookMs, time.ms)
      : kind === 'panic' && node !== undefined
        ? byLeader.get(`${node} ${term}`)
        : undefined;
    if (index !== undefined) found[index]?.push(warning);
  }
  return found;
}

interface Span {
  readonly index: number;
  readonly fromMs: number;
  readonly toMs: number;
}

/** The changes in the order of their starts and of their ends. One that lies within another is never nearer, so it is left out. */
function spansOf(changes: readonly (LeaderChange | undefined)[], hasYear: boolean): Span[] {
  const all = changes.flatMap((change, index) => {
    const from = change?.from ?? change?.to;
    const to = change?.to ?? change?.from;
    const isComparable = from?.hasYear === hasYear && to?.hasYear === hasYear;
    return isComparable ? [{ index, fromMs: from.ms, toMs: to.ms }] : [];
  });
  const spans: Span[] = [];
  for (const span of all.sort((a, b) => a.fromMs - b.fromMs)) {
    if (span.toMs > (spans.at(-1)?.toMs ?? -Infinity)) spans.push(span);
  }
  return spans;
}

function nearest(spans: readonly Span[], beganMs: number, endedMs: number): number | undefined {
  const distanceMs = (span: Span | undefined) =>
    span ? Math.max(0, span.fromMs - endedMs, beganMs - span.toMs) : Infinity;
  const at = binarySearchFirst(
    spans,
    ({ fromMs, toMs }) => beganMs - toMs <= Math.max(0, fromMs - endedMs),
  );
  const before = spans[at - 1];
  const after = spans[at];
  const best = distanceMs(before) < distanceMs(after) ? before : after;
  return distanceMs(best) <= nearMs ? best?.index : undefined;
}

/** The first warning of each kind from each member about each peer, because etcd repeats them many times. */
export function describeEtcdWarnings(warnings: readonly EtcdWarning[]): string[] {
  const groups = new Map<string, { first: EtcdWarning; count: number }>();
  for (const each of warnings.toSorted((a, b) => msBetween(b.time, a.time) || 0)) {
    const key = `${each.node ?? each.file} ${each.kind} ${each.peer}`;
    const { first = each, count = 0 } = groups.get(key) ?? {};
    groups.set(key, { first, count: count + 1 });
  }
  return [...groups.values()].map(({ first: { node, time, line, file, quote }, count }) => {
    const where = [node, time && `at ${time.text}`].filter(Boolean).join(' ');
    const place = `line ${line} of ${file}`;
    const more = count > 1 ? `, and ${count - 1} more of this kind` : '';
    return `${quote}, ${node ? 'says ' : ''}${where ? `${where} (${place})` : place}${more}.`;
  });
}
