// Asks the operating system how much CPU time and memory a process has used.

import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';

export interface Usage {
  readonly cpuMs: number;
  readonly residentBytes: number;
}

/** Linux counts CPU time in hundredths of a second, whatever its own clock does. */
const tickMs = 10;

/** Undefined if the process is gone. */
export function usageOf(pid: number): Usage | undefined {
  try {
    return process.platform === 'linux' ? usageInProc(pid) : usageByPs(pid);
  } catch {
    return undefined;
  }
}

function usageInProc(pid: number): Usage {
  const stat = readFileSync(`/proc/${pid}/stat`, 'utf8');
  // The fields utime and stime of proc(5). The name before them may have spaces.
  const [user, system] = stat
    .slice(stat.lastIndexOf(')') + 2)
    .split(' ')
    .slice(11, 13);
  const kilobytes = /^VmRSS:\s*(\d+)/m.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))?.[1];
  return {
    cpuMs: (Number(user) + Number(system)) * tickMs,
    residentBytes: Number(kilobytes ?? 0) * 1024,
  };
}

/** The time is written as 1:02.50 or 00:01:02. */
function usageByPs(pid: number): Usage {
  const text = execFileSync('ps', ['-o', 'time=', '-o', 'rss=', '-p', `${pid}`]).toString();
  const [time = '', kilobytes] = text.trim().split(/\s+/);
  const seconds = time.split(':').reduce((sum, part) => sum * 60 + Number(part), 0);
  return { cpuMs: seconds * 1000, residentBytes: Number(kilobytes) * 1024 };
}
