// Runs a command, and measures its time and its memory. Only Linux tells the CPU time and the memory of other processes.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, readFileSync } from 'node:fs';
import { text } from 'node:stream/consumers';

/** Often enough to see the type checker, which lives for about 200 ms. */
const sampleEveryMs = 50;

/** The unit of times in /proc. */
const ticksPerSecond = 100;

export interface Cost {
  readonly seconds: number;
  /** NaN if the system doesn't tell. */
  readonly cpuSeconds: number;
  /** The most that the process and its children held at the same time, or 0 if the system doesn't tell. */
  readonly megabytes: number;
}

/** Runs Node.js with these arguments. Throws unless it exits with this code. */
export async function costOf(args: readonly string[], cwd: string, code: number): Promise<Cost> {
  const begun = performance.now();
  const cpuBefore = cpuSecondsOfChildren();
  const child = spawn(process.execPath, args, { cwd, env: { ...process.env, INIT_CWD: cwd } });
  let kibibytes = 0;
  const sampling = setInterval(() => {
    kibibytes = Math.max(kibibytes, kibibytesOf(String(child.pid)));
  }, sampleEveryMs);
  const [out, errors] = await Promise.all([
    text(child.stdout),
    text(child.stderr),
    once(child, 'close'),
  ]).finally(() => clearInterval(sampling));
  if (child.exitCode !== code) {
    throw new Error(`${args.join(' ')} exits with ${child.exitCode}: ${out}${errors}`);
  }
  return {
    seconds: (performance.now() - begun) / 1000,
    cpuSeconds: cpuSecondsOfChildren() - cpuBefore,
    megabytes: (kibibytes * 1024) / 1e6,
  };
}

/** Of the children that have ended: the fields cutime and cstime of proc(5). */
function cpuSecondsOfChildren(): number {
  if (process.platform !== 'linux') return NaN;
  const stat = readFileSync('/proc/self/stat', 'utf8');
  const [user, system] = stat.slice(stat.lastIndexOf(')')).split(' ').slice(14);
  return (Number(user) + Number(system)) / ticksPerSecond;
}

/** The resident memory of a process and all its descendants. */
function kibibytesOf(pid: string): number {
  try {
    const [, own = 0] = /VmRSS:\s*(\d+)/.exec(readFileSync(`/proc/${pid}/status`, 'utf8')) ?? [];
    return readdirSync(`/proc/${pid}/task`)
      .flatMap((id) => readFileSync(`/proc/${pid}/task/${id}/children`, 'utf8').match(/\d+/g) ?? [])
      .reduce((sum, each) => sum + kibibytesOf(each), Number(own));
  } catch {
    // It has just ended, or there is no /proc.
    return 0;
  }
}
