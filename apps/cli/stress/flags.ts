// The flags of `stress`: their defaults, and which of them make sense together.

import { randomInt } from 'node:crypto';
import { seedFrom, UsageError } from '../../../lib/terminal/flags.ts';
import type { Fault } from '../../stress/faults.ts';
import { faultsIn } from '../../stress/faults.ts';
import type { Plan } from '../../stress/virtual/scenario-run.ts';

export interface Flags {
  readonly exec?: string;
  readonly nodes?: number;
  readonly firstNode?: number;
  readonly seconds?: number;
  readonly runs?: number;
  readonly seed?: string;
  readonly faults?: string;
  readonly tests?: string;
  readonly realTime?: true;
  readonly names?: string;
  readonly out?: string;
}

export const usualNodes = 5;
export const usualSeconds = 30;

/** About half a minute on two cores. It doesn't depend on the machine, so neither does the result. */
export const usualRuns = 100;

/** Throws UsageError. */
export const planOf = (flags: Flags, usualFaults: readonly Fault[]): Plan => ({
  seed: flags.seed === undefined ? randomInt(1, 1_000_000) : seedFrom(flags.seed),
  seconds: flags.seconds ?? usualSeconds,
  nodes: flags.nodes ?? usualNodes,
  faults: flags.faults === undefined ? usualFaults : faultsIn(flags.faults),
});

/** Throws UsageError if one of these flags is given. `why` follows its name. */
export function refuse(flags: Flags, names: readonly (keyof Flags)[], why: string): void {
  const given = names.find((name) => name in flags);
  if (given)
    throw new UsageError(`--${given.replace(/[A-Z]/g, (big) => `-${big.toLowerCase()}`)} ${why}`);
}

/** Throws UsageError, before anything is built. */
export function checkFlagsOfRun(flags: Flags): void {
  planOf(flags, []);
  const virtual = ['runs', 'tests'] as const;
  if (flags.exec?.trim())
    refuse(
      flags,
      virtual,
      'needs virtual time, which is only for a lab. A program with --exec runs once, in real time.',
    );
  if (flags.realTime) refuse(flags, virtual, 'needs virtual time. Leave out --real-time.');
  if (flags.firstNode === 0)
    refuse(
      flags,
      virtual,
      'needs virtual time, which names the nodes from n1. Leave out --first-node.',
    );
  if (flags.tests !== undefined)
    refuse(
      flags,
      ['nodes', 'seconds', 'faults'],
      "is for our own scenario. With --tests, each of the course's tests decides that.",
    );
}

/** A lab that builds on Raft has only the course's tests. Throws UsageError. */
export function checkFlagsOfService(flags: Flags, raft: string): void {
  refuse(
    flags,
    ['nodes', 'seconds', 'faults', 'realTime', 'firstNode'],
    `is for our own scenario, which tests only Raft. For that, name ${raft}.`,
  );
}
