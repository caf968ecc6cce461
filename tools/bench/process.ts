// Runs a Node.js command, and measures its wall time, CPU time, and memory, including those of the
// processes that it starts. CPU time and memory come from /proc, so they need Linux.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, readFileSync } from 'node:fs';
import { text } from 'node:stream/consumers';

/** Memory is sampled often enough to catch the type checker, which lives for about 200 ms. */
const sampleEveryMs = 50;

/** Reading a tree of many processes is slow, so it gets at most this share of one core. */
const samplingShare = 0.02;

/** The unit of times in /proc. */
const ticksPerSecond = 100;

/** With npm's variables, a command would take this checkout for the user's project. */
export const userEnv = Object.fromEntries(
  Object.entries(process.env).filter(([name]) => !/^npm_|^INIT_CWD$/.test(name)),
);

export interface ProcessCost {
  readonly seconds: number;
  /** NaN on systems other than Linux. */
  readonly cpuSeconds: number;
  /** The peak of the memory that the process and its descendants held together; 0 without /proc. */
  readonly megabytes: number;
}

/** Runs Node.js with `args`. Throws if it exits with an unexpected code. */
export async function measureProcess(
  args: readonly string[],
  cwd: string,
  expectedExitCode: number,
): Promise<ProcessCost & { readonly stdout: string }> {
  const startMs = performance.now();
  const cpuBefore = readCpuSecondsOfEndedChildren();
  const child = spawn(process.execPath, args, { cwd, env: userEnv });

  let peakMegabytes = 0;
  let nextSampleAtMs = 0;
  const sampling = setInterval(() => {
    const nowMs = performance.now();
    if (nowMs < nextSampleAtMs) return;

    peakMegabytes = Math.max(peakMegabytes, readTreeMegabytes(child.pid));
    nextSampleAtMs = nowMs + (performance.now() - nowMs) / samplingShare;
  }, sampleEveryMs);
  const [stdout, stderr] = await Promise.all([
    text(child.stdout),
    text(child.stderr),
    once(child, 'close'),
  ]).finally(() => clearInterval(sampling));

  if (child.exitCode !== expectedExitCode) {
    throw new Error(
      `The command \`node ${args.join(' ')}\` exited with code ${child.exitCode}: ${stdout}${stderr}`,
    );
  }
  return {
    stdout,
    seconds: (performance.now() - startMs) / 1000,
    cpuSeconds: readCpuSecondsOfEndedChildren() - cpuBefore,
    megabytes: peakMegabytes,
  };
}

/** Returns the sum of cutime and cstime, which are fields 16 and 17 of `stat` in proc(5). */
function readCpuSecondsOfEndedChildren(): number {
  if (process.platform !== 'linux') return NaN;
  const stat = readFileSync('/proc/self/stat', 'utf8');

  // The file reads "123 (node) S …", and the name may contain spaces. The slice starts in field 2,
  // at the last parenthesis, so field 16 is at position 14.
  const [userTicks, systemTicks] = stat.slice(stat.lastIndexOf(')')).split(' ').slice(14);
  return (Number(userTicks) + Number(systemTicks)) / ticksPerSecond;
}

/** Returns the resident memory (VmRSS) of a process and all its descendants. */
export const readTreeMegabytes = (pid: number | undefined): number =>
  (readTreeKibibytes(String(pid)) * 1024) / 1e6;

function readTreeKibibytes(pid: string): number {
  try {
    const [, residentKibibytes = 0] =
      /VmRSS:\s*(\d+)/.exec(readFileSync(`/proc/${pid}/status`, 'utf8')) ?? [];
    // Linux lists the children of each thread separately.
    return readdirSync(`/proc/${pid}/task`)
      .flatMap(
        (threadId) =>
          readFileSync(`/proc/${pid}/task/${threadId}/children`, 'utf8').match(/\d+/g) ?? [],
      )
      .reduce((sum, childPid) => sum + readTreeKibibytes(childPid), Number(residentKibibytes));
  } catch {
    // The process has just ended, or there is no /proc.
    return 0;
  }
}
