// Measures the CPU time of one thread, as far as the system reports it, so that a busy machine does
// not push a student's step over its time limit. This file also runs in a browser, so it imports
// nothing from Node.js.

/** In microseconds. */
interface CpuUsage {
  readonly user: number;
  readonly system: number;
}

/** What we use of Node's `process`, whose types the browser's code can't see. */
declare const process: {
  getBuiltinModule(name: 'node:fs'): { readFileSync(path: string, encoding: 'utf8'): string };
  threadCpuUsage(): CpuUsage;
};

/** Linux counts CPU time in hundredths of a second. */
const tickMs = 10;

/**
 * Reads the ID and the CPU time of a thread of this process, by default the calling thread. Returns
 * undefined if that fails, as on any system but Linux.
 */
export function readThreadUsage(id?: number): { id: number; cpuMs: number } | undefined {
  try {
    const folder = id === undefined ? 'thread-self' : `self/task/${id}`;
    const stat = process.getBuiltinModule('node:fs').readFileSync(`/proc/${folder}/stat`, 'utf8');
    return { id: parseInt(stat), cpuMs: parseStatCpuMs(stat) };
  } catch {
    return undefined;
  }
}

/**
 * Adds up utime and stime, fields 14 and 15 of a `stat` file in proc(5). Field 2 is a name in
 * parentheses that may contain spaces, so we split the text after it, where field 3 has position 0.
 */
export function parseStatCpuMs(stat: string): number {
  const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
  return (Number(fields[11]) + Number(fields[12])) * tickMs;
}

export const totalCpuMs = ({ user, system }: CpuUsage): number => (user + system) / 1000;

function readCurrentCpuMs(): number {
  // A browser has only the wall clock.
  if (typeof process === 'undefined') return performance.now();

  return totalCpuMs(process.threadCpuUsage());
}

/** A reading may be this old, which is little beside the seconds that a step may take. */
const readEveryMs = 100;

/** `period` numbers the spans of `readEveryMs`. It starts at -1, so that the first call reads. */
let lastReading = { period: -1, cpuMs: 0 };

/** Asks the system only now and then, because asking in every step would slow grading down. */
function recentCpuMs(): number {
  const period = Math.floor(performance.now() / readEveryMs);
  if (period !== lastReading.period) lastReading = { period, cpuMs: readCurrentCpuMs() };
  return lastReading.cpuMs;
}

/**
 * Returns a function that gives the milliseconds since this call. The wall clock also runs while a
 * busy machine makes us wait, and the first reading of the CPU time may be out of date. Both can
 * overstate the time, so the smaller value counts.
 */
export function startStopwatch(): () => number {
  const start = { wallMs: performance.now(), cpuMs: recentCpuMs() };
  return () => Math.min(performance.now() - start.wallMs, recentCpuMs() - start.cpuMs);
}
