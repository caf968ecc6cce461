// Finds out which signal has ended a student's program, and what that means. A process that the
// system kills, as when memory runs out, prints nothing, so only the signal tells it from a crash.

import { readFileSync } from 'node:fs';
import { constants } from 'node:os';

/** How a process has ended, in the terms of Node.js. */
export interface ExitStatus {
  readonly exitCode: number | null;
  readonly signalCode: string | null;
}

const findSignalName = (number: number): string | undefined =>
  Object.entries(constants.signals).find(([, each]) => each === number)?.[0];

/** A shell or bubblewrap passes on its child's signal as an exit code: 137 is 128 + SIGKILL's 9. */
export function findSignal({ exitCode, signalCode }: ExitStatus): string | undefined {
  return signalCode ?? findSignalName((exitCode ?? 0) - 128);
}

/** The signals with which the system or a user ends a process. No bug raises them by accident. */
export const killSignals: readonly string[] = ['SIGHUP', 'SIGKILL', 'SIGTERM'];

/** Returns the rest of a sentence that begins with "the program" or "the build". */
export function describeSignal(signal: string): string {
  if (signal === 'SIGXCPU') return 'exceeded its limit on CPU time';
  if (signal === 'SIGXFSZ') return 'exceeded its limit on the size of a file';
  if (killSignals.includes(signal)) {
    return `was killed (${signal}); it may have used too much memory or CPU time`;
  }
  return `crashed (${signal})`;
}

/**
 * Reads the status of a child that has ended, but that Node.js hasn't collected, because the event
 * loop is blocked. Returns 'running' if it hasn't ended, and undefined on systems other than Linux.
 */
export function readUncollectedStatus(pid: number): ExitStatus | 'running' | undefined {
  let stat: string;
  try {
    stat = readFileSync(`/proc/${pid}/stat`, 'utf8');
  } catch {
    return undefined;
  }

  // In `71 (my raft) Z 1 …`, field 3 is the state, and field 52 is the status. See proc(5).
  const fieldsFromThird = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
  const isZombie = fieldsFromThird[0] === 'Z';
  if (!isZombie) return 'running';

  // The low 7 bits of the status are the signal, and its second byte is the exit code.
  const status = Number(fieldsFromThird[52 - 3]);
  return { exitCode: status >> 8, signalCode: findSignalName(status & 0x7f) ?? null };
}
