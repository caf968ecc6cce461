// The flags of `stress`: their defaults, and which combinations make sense. stress.ts has the help
// text of each flag. A "lab" is a student's Go code for MIT 6.5840. It runs either our own scenario
// of random faults or the course's tests, normally in virtual time (with a simulated clock).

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

/**
 * This many runs take about half a minute on two cores. We fix the number rather than the time, so
 * that the result doesn't depend on the machine.
 */
export const defaultStressRuns = 100;

/** Fills in the defaults for one run. Throws UsageError if `--seed` or `--faults` is invalid. */
export const buildStressPlan = (
  flags: StressFlags,
  defaultFaults: readonly Fault[],
): VirtualRunPlan => ({
  seed: flags.seed === undefined ? randomInt(1, 1_000_000) : parseSeedFlag(flags.seed),
  seconds: flags.seconds ?? defaultStressSeconds,
  nodes: flags.nodes ?? defaultStressNodes,
  faults: flags.faults === undefined ? defaultFaults : parseFaultList(flags.faults),
});

/** Throws UsageError if a forbidden flag is given. `reason` follows the flag's name. */
export function refuseStressFlags(
  flags: StressFlags,
  forbidden: readonly (keyof StressFlags)[],
  reason: string,
): void {
  const given = forbidden.find((name) => name in flags);
  if (!given) return;

  // `firstNode` is typed as `--first-node`.
  const kebabCase = given.replace(/[A-Z]/g, (capital) => `-${capital.toLowerCase()}`);
  throw new UsageError(`\`--${kebabCase}\` ${reason}`);
}

/** Throws UsageError for invalid or conflicting flags. Call it before the slow build. */
export function checkFlagsOfRun(flags: StressFlags): void {
  // The plan is built only to validate --seed and --faults.
  buildStressPlan(flags, []);

  const virtualTimeFlags = ['runs', 'tests'] as const;
  if (flags.exec?.trim()) {
    refuseStressFlags(
      flags,
      virtualTimeFlags,
      'needs virtual time, which is available only for a 6.5840 lab. A program started with `--exec` runs once, in real time.',
    );
  }
  if (flags.realTime) {
    refuseStressFlags(
      flags,
      virtualTimeFlags,
      'needs virtual time, so it cannot be used with `--real-time`.',
    );
  }
  // `--first-node n0` is parsed as 0.
  if (flags.firstNode === 0) {
    refuseStressFlags(
      flags,
      virtualTimeFlags,
      'needs virtual time, so it cannot be used with `--first-node n0`. In virtual time, the first node is always n1.',
    );
  }

  if (flags.tests !== undefined) {
    refuseStressFlags(
      flags,
      ['nodes', 'seconds', 'faults'],
      "cannot be used with `--tests`, because each of the course's tests sets up its own cluster and faults.",
    );
  }
}

/**
 * A service is a later lab that builds on Raft, such as kvraft. It runs only the course's tests, so
 * this throws UsageError for the flags of our scenario.
 */
export function checkFlagsOfService(flags: StressFlags, raftFolder: string): void {
  refuseStressFlags(
    flags,
    ['nodes', 'seconds', 'faults', 'realTime', 'firstNode'],
    `applies only to the Raft lab, because later labs run only the 6.5840 tests. To test the Raft lab, pass the folder ${raftFolder} instead.`,
  );
}
