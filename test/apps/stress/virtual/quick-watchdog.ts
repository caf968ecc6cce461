// The watchdog stops a lab that computes for 3 s of CPU time while virtual time stands still.
// watchdog.test.ts checks that limit, so a test of a lab that spins need not wait for all of it.

import type { Test } from 'tape';
import { LabWatchdog } from '../../../../apps/stress/virtual/watchdog.ts';
import { isNightly } from '../../../tiers.ts';

/** Until the test ends, the watchdog counts CPU time six times over, except in the nightly tier. */
export function hastenWatchdog(t: Test): void {
  if (isNightly) return;

  const { see } = LabWatchdog.prototype;
  LabWatchdog.prototype.see = function (usage, ms) {
    return see.call(this, { ...usage, cpuMs: 6 * usage.cpuMs }, ms);
  };
  t.teardown(() => (LabWatchdog.prototype.see = see));
}
