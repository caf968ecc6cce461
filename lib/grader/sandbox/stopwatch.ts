// Measures how long one thread computes, as far as the system tells. It also runs in a browser, so it imports nothing of Node.js.

/** Linux counts CPU time in hundredths of a second. */
const tickMs = 10;

/** The ID and the CPU time of a thread of this process, or else of the calling thread. Only Linux tells them. */
export function readThreadUsage(id?: number): { id: number; cpuMs: number } | undefined {
  try {
    const folder = id === undefined ? 'thread-self' : `self/task/${id}`;
    const stat = process.getBuiltinModule('node:fs').readFileSync(`/proc/${folder}/stat`, 'utf8');
    return { id: parseInt(stat), cpuMs: parseStatCpuMs(stat) };
  } catch {
    return undefined;
  }
}

/** The sum of the fields utime and stime of proc(5). The name before them may have spaces. */
export function parseStatCpuMs(stat: string): number {
  const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
  return (Number(fields[11]) + Number(fields[12])) * tickMs;
}

export const totalCpuMs = ({ user, system }: NodeJS.CpuUsage): number => (user + system) / 1000;

function ownCpuMs(): number {
  // A browser has only the wall clock.
  if (typeof process === 'undefined') return performance.now();
  // Node.js 20 lacks this function.
  const { threadCpuUsage } = process as { threadCpuUsage?: () => NodeJS.CpuUsage };
  if (threadCpuUsage) return totalCpuMs(threadCpuUsage());
  return readThreadUsage()?.cpuMs ?? totalCpuMs(process.cpuUsage());
}

/** Small beside the seconds that a step may take. */
const readEveryMs = 100;

let reading = { tick: -1, cpuMs: 0 };

/** Asks the system only now and then, because asking in every step would slow grading down. */
function recentCpuMs(): number {
  const tick = Math.floor(performance.now() / readEveryMs);
  if (tick !== reading.tick) reading = { tick, cpuMs: ownCpuMs() };
  return reading.cpuMs;
}

/**
 * Starts now, and returns a function that tells the milliseconds since. The wall clock also runs while a busy machine makes us
 * wait, and some systems only tell the CPU time of all threads together, so the smaller one counts.
 */
export function startStopwatch(): () => number {
  const start = { wallMs: performance.now(), cpuMs: recentCpuMs() };
  return () => Math.min(performance.now() - start.wallMs, recentCpuMs() - start.cpuMs);
}
