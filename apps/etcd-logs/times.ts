// Finds the time in a line of a log, in the forms that Go's loggers, journald, and container runtimes write.

export interface LogTimestamp {
  /** Milliseconds. Only differences mean something, because the year or the time zone may be missing. */
  readonly ms: number;
  /** As the log has it, so that a reader can search for it. */
  readonly text: string;
  /** How far its zone is ahead of UTC, if the log says so. */
  readonly offsetMs: number | undefined;
  readonly hasYear: boolean;
  readonly isWholeSeconds: boolean;
}

const months = 'Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec'.split(' ');

const forms = new RegExp(
  [
    String.raw`(?:(?<year>\d{4})[-/](?<month>\d\d)[-/](?<day>\d\d)[T ]`,
    String.raw`\b(?<name>${months.join('|')}) +(?<nameDay>\d\d?) `,
    String.raw`\b[IWEF](?<klogMonth>\d\d)(?<klogDay>\d\d) )(?<clock>\d\d:\d\d:\d\d)(?:[.,](?<part>\d+))?(?: ?(?<zone>Z|[+-]\d\d:?\d\d)\b)?`,
    String.raw`(?:"ts": ?|^)(?<seconds>\d{10}(?:\.\d+)?|\d\.\d+e\+09)\b`,
    String.raw`"__REALTIME_TIMESTAMP" ?: ?"(?<micros>\d+)"`,
  ].join('|'),
);

/** The first time in a line. A prefix such as journald's wins, because every line of the file has it. */
export function parseLogTimestamp(line: string): LogTimestamp | undefined {
  const found = forms.exec(line)?.groups;
  if (!found) return undefined;
  const { year, name, clock, part, zone, seconds, micros } = found;
  if (clock === undefined) {
    const ms = seconds === undefined ? Number(micros) / 1000 : Number(seconds) * 1000;
    const date = new Date(Math.round(ms));
    if (Number.isNaN(date.getTime())) return undefined;
    const text = date.toISOString().replace('T', ' ').slice(0, -1);
    return { ms, text, offsetMs: 0, hasYear: true, isWholeSeconds: false };
  }
  const month =
    name === undefined ? Number(found.month ?? found.klogMonth) - 1 : months.indexOf(name);
  const day = found.day ?? found.nameDay ?? found.klogDay;
  const [hours = 0, minutes = 0, whole = 0] = clock.split(':').map(Number);
  // A log without years may have a February 29.
  const local = Date.UTC(Number(year ?? 2000), month, Number(day), hours, minutes, whole);
  const date = year === undefined ? `${months[month]} ${day}` : `${year}-${found.month}-${day}`;
  return {
    ms: local + Number(`0.${part ?? 0}`) * 1000 - offsetOf(zone),
    text: `${date} ${clock}${part === undefined ? '' : `.${part.slice(0, 3)}`}`,
    offsetMs: zone === undefined ? undefined : offsetOf(zone),
    hasYear: year !== undefined,
    isWholeSeconds: part === undefined,
  };
}

/** The same time with its text in UTC, unless its zone is unknown. */
export function toUtcTimestamp(time: LogTimestamp): LogTimestamp {
  if (time.offsetMs === undefined) return time;
  const date = new Date(Math.floor(time.ms / 1000) * 1000);
  const [day, clock = ''] = date.toISOString().split(/[T.]/);
  const shown = time.hasYear ? day : `${months[date.getUTCMonth()]} ${date.getUTCDate()}`;
  return { ...time, text: `${shown} ${clock}${/\.\d+$/.exec(time.text)?.[0] ?? ''} UTC` };
}

function offsetOf(zone = 'Z'): number {
  if (zone === 'Z') return 0;
  const minutes = Number(zone.slice(1, 3)) * 60 + Number(zone.slice(-2));
  return (zone.startsWith('-') ? -minutes : minutes) * 60_000;
}

/** The milliseconds from one time to another; NaN if they cannot be compared, so that every comparison is false. */
export const msBetween = (from: LogTimestamp | undefined, to: LogTimestamp | undefined): number =>
  from && to && from.hasYear === to.hasYear ? to.ms - from.ms : NaN;

/** A duration in words. It is rough if the log has only whole seconds. */
export function formatApproximateDuration(ms: number, isRough: boolean): string {
  if (ms < 1000) return isRough ? 'less than a second' : `about ${Math.max(1, Math.round(ms))} ms`;
  if (ms < 120_000) return `about ${(ms / 1000).toFixed(isRough ? 0 : 1)} s`;
  return ms < 7_200_000
    ? `about ${Math.round(ms / 60_000)} min`
    : `about ${Math.round(ms / 3_600_000)} h`;
}
