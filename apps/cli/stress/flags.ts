// The flags of `stress`: their defaults, and which of them make sense together.

import { randomInt } from 'node:crypto';
import { parseSeedFlag, UsageError } from '../../../lib/terminal/flags.ts';
import type { Fault } from '../../stress/faults.ts';
import { parseFaultList } from '../../stress/faults.ts';
import type { VirtualRunPlan } from '../../stress/virtual/scenario-run.ts';

export interface StressFlags {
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

export const defaultStressNodes = 5;
export const defaultStressSeconds = 30;

/** About half a minute on two cores. It doesn't depend on the machine, so neither does the result. */
export const defaultStressRuns = 100;

/** Throws UsageError. */
export const buildStressPlan = (
  flags: StressFlags,
  usualFaults: readonly Fault[],
): VirtualRunPlan => ({
  seed: flags.seed === undefined ? randomInt(1, 1_000_000) : parseSeedFlag(flags.seed),
  seconds: flags.seconds ?? defaultStressSeconds,
  nodes: flags.nodes ?? defaultStressNodes,
  faults: flags.faults === undefined ? usualFaults : parseFaultList(flags.faults),
});

/** Throws UsageError if one of these flags is given. `why` follows its name. */
export function refuseStressFlags(
  flags: StressFlags,
  names: readonly (keyof StressFlags)[],
  why: string,
): void {
  const given = names.find((name) => name in flags);
  if (given) {
    throw new UsageError(`--${given.replace(/[A-Z]/g, (big) => `-${big.toLowerCase()}`)} ${why}`);
  }
}

/** Throws UsageError, before anything is built. */
export function checkFlagsOfRun(flags: StressFlags): void {
  buildStressPlan(flags, []);
  const virtual = ['runs', 'tests'] as const;
  if (flags.exec?.trim()) {
    refuseStressFlags(
      flags,
      virtual,
      'needs virtual time, which is only for a lab. A program with --exec runs once, in real time.',
    );
  }
  if (flags.realTime) {
    refuseStressFlags(flags, virtual, 'needs virtual time. Leave out --real-time.');
  }
  if (flags.firstNode === 0) {
    refuseStressFlags(
      flags,
      virtual,
      'needs virtual time, which names the nodes from n1. Leave out --first-node.',
    );
  }
  if (flags.tests !== undefined) {
    refuseStressFlags(
      flags,
      ['nodes', 'seconds', 'faults'],
      "is for our own scenario. With --tests, each of the course's tests decides that.",
    );
  }
}

/** A lab that builds on Raft has only the course's tests. Throws UsageError. */
export function checkFlagsOfService(flags: StressFlags, raft: string): void {
  refuseStressFlags(
    flags,
    ['nodes', 'seconds', 'faults', 'realTime', 'firstNode'],
    `is for our own scenario, which tests only Raft. For that, name ${raft}.`,
  );
}
