// Parses and compares the timestamps in log lines, in the formats that Go's loggers, journald, and
// container runtimes write. Some formats lack the year, the time zone, or fractions of a second, so
// a timestamp records how much is known.

export interface LogTimestamp {
  /** Only differences are meaningful, because the year or the time zone may be missing. */
  readonly ms: number;
  /** The time for display. It keeps the log's clock time, so that the user can search for it. */
  readonly text: string;
  /** How far its zone is ahead of UTC, if the log says so. */
  readonly offsetMs: number | undefined;
  readonly hasYear: boolean;
  readonly isWholeSeconds: boolean;
}

const months = 'Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec'.split(' ');

/** Matches `2024-03-09T` or `2024/03/09 `. */
const numericDate = String.raw`(?<year>\d{4})[-/](?<month>\d\d)[-/](?<day>\d\d)[T ]`;
/** Matches `Mar  9 `. */
const syslogDate = String.raw`\b(?<monthName>${months.join('|')}) +(?<syslogDay>\d\d?) `;
/** Matches `I0309 `, as Kubernetes writes it. The letter is the severity. */
const klogDate = String.raw`\b[IWEF](?<klogMonth>\d\d)(?<klogDay>\d\d) `;
/** Matches `14:05:09`, or `14:05:09.123+01:00`. */
const timeOfDay = String.raw`(?<clock>\d\d:\d\d:\d\d)(?:[.,](?<fraction>\d+))?(?: ?(?<zone>Z|[+-]\d\d:?\d\d)\b)?`;
/** Matches `1709993109.123` or `1.709993109e+09`, after `"ts":` or at the start of the line. */
const epochSeconds = String.raw`(?:"ts": ?|^)(?<seconds>\d{10}(?:\.\d+)?|\d\.\d+e\+09)\b`;
/** Matches the field in journald's JSON. */
const epochMicros = String.raw`"__REALTIME_TIMESTAMP" ?: ?"(?<micros>\d+)"`;

const timestampPattern = new RegExp(
  `(?:${numericDate}|${syslogDate}|${klogDate})${timeOfDay}|${epochSeconds}|${epochMicros}`,
);

/** A date without a year is placed in a leap year, because it may be February 29. */
const defaultYear = 2000;

/** Parses the first time in a line. So a prefix such as journald's wins, which every line has. */
export function parseLogTimestamp(line: string): LogTimestamp | undefined {
  const groups = timestampPattern.exec(line)?.groups;
  if (!groups) return undefined;

  if (groups.clock !== undefined) return fromDateAndClock(groups, groups.clock);
  if (groups.seconds !== undefined) return fromEpochMs(Number(groups.seconds) * 1000);
  return fromEpochMs(Number(groups.micros) / 1000);
}

function fromEpochMs(ms: number): LogTimestamp | undefined {
  const date = new Date(Math.round(ms));
  if (Number.isNaN(date.getTime())) return undefined;
  const text = date.toISOString().replace('T', ' ').slice(0, -1);
  return { ms, text, offsetMs: 0, hasYear: true, isWholeSeconds: false };
}

function fromDateAndClock(groups: Record<string, string>, clock: string): LogTimestamp {
  // Exactly one of the three date formats has matched.
  const { year, monthName, fraction, zone } = groups;
  const day = groups.day ?? groups.syslogDay ?? groups.klogDay;
  const month =
    monthName === undefined
      ? Number(groups.month ?? groups.klogMonth) - 1
      : months.indexOf(monthName);

  const [hours = 0, minutes = 0, seconds = 0] = clock.split(':').map(Number);
  const localMs = Date.UTC(
    Number(year ?? defaultYear),
    month,
    Number(day),
    hours,
    minutes,
    seconds,
  );
  const fractionMs = Number(`0.${fraction ?? 0}`) * 1000;
  const offsetMs = zone === undefined ? undefined : parseZoneOffsetMs(zone);

  const dateText =
    year === undefined ? `${months[month]} ${day}` : `${year}-${groups.month}-${day}`;
  const fractionText = fraction === undefined ? '' : `.${fraction.slice(0, 3)}`;
  return {
    ms: localMs + fractionMs - (offsetMs ?? 0),
    text: `${dateText} ${clock}${fractionText}`,
    offsetMs,
    hasYear: year !== undefined,
    isWholeSeconds: fraction === undefined,
  };
}

/** Returns the same time with its text in UTC, unless its zone is unknown. */
export function toUtcTimestamp(time: LogTimestamp): LogTimestamp {
  if (time.offsetMs === undefined) return time;
  const date = new Date(Math.floor(time.ms / 1000) * 1000);
  const [day, clock = ''] = date.toISOString().split(/[T.]/);
  const dateText = time.hasYear ? day : `${months[date.getUTCMonth()]} ${date.getUTCDate()}`;
  const fractionText = /\.\d+$/.exec(time.text)?.[0] ?? '';
  return { ...time, text: `${dateText} ${clock}${fractionText} UTC` };
}

/** Parses `Z`, `+01:00`, or `-0530`. */
function parseZoneOffsetMs(zone: string): number {
  if (zone === 'Z') return 0;
  const minutes = Number(zone.slice(1, 3)) * 60 + Number(zone.slice(-2));
  return (zone.startsWith('-') ? -minutes : minutes) * 60_000;
}

/** Returns `to` minus `from`, or NaN if they cannot be compared, so that comparisons are false. */
export const msBetween = (from: LogTimestamp | undefined, to: LogTimestamp | undefined): number =>
  from && to && from.hasYear === to.hasYear ? to.ms - from.ms : NaN;

/** True only if both times are known and comparable, and `a` is earlier than `b`. */
export const isKnownBefore = (a: LogTimestamp | undefined, b: LogTimestamp | undefined): boolean =>
  msBetween(a, b) > 0;

/** Sorts the earlier time first. Times that cannot be compared count as equal. */
export const compareTimes = (a: LogTimestamp | undefined, b: LogTimestamp | undefined): number => {
  const differenceMs = msBetween(b, a);
  return Number.isNaN(differenceMs) ? 0 : differenceMs;
};

/** Formats a duration. `isRough` means that it was measured in whole seconds. */
export function formatApproximateDuration(ms: number, isRough: boolean): string {
  if (ms < 1000) return isRough ? 'less than a second' : `about ${Math.max(1, Math.round(ms))} ms`;
  // The unit changes at two minutes, and at two hours.
  if (ms < 120_000) return `about ${(ms / 1000).toFixed(isRough ? 0 : 1)} s`;
  return ms < 7_200_000
    ? `about ${Math.round(ms / 60_000)} min`
    : `about ${Math.round(ms / 3_600_000)} h`;
}
