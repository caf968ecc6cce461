// Asks the operating system how much CPU time and memory a process has used.

import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { parseStatCpuMs } from '../../../lib/grader/sandbox/stopwatch.ts';

export interface ProcessUsage {
  readonly cpuMs: number;
  readonly residentBytes: number;
}

/** Undefined if the process is gone. */
export function readProcessUsage(pid: number): ProcessUsage | undefined {
  try {
    return process.platform === 'linux' ? readUsageFromProc(pid) : readUsageFromPs(pid);
  } catch {
    return undefined;
  }
}

function readUsageFromProc(pid: number): ProcessUsage {
  const stat = readFileSync(`/proc/${pid}/stat`, 'utf8');
  const kilobytes = /^VmRSS:\s*(\d+)/m.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))?.[1];
  return {
    cpuMs: parseStatCpuMs(stat),
    residentBytes: Number(kilobytes ?? 0) * 1024,
  };
}

/** `ps` writes the CPU time as 1:02.50 or 00:01:02, and the resident memory in kilobytes. */
function readUsageFromPs(pid: number): ProcessUsage {
  const text = execFileSync('ps', ['-o', 'time=', '-o', 'rss=', '-p', `${pid}`]).toString();
  const [time = '', kilobytes] = text.trim().split(/\s+/);
  const seconds = time.split(':').reduce((sum, part) => sum * 60 + Number(part), 0);
  return { cpuMs: seconds * 1000, residentBytes: Number(kilobytes) * 1024 };
}
