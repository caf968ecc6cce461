// The ways in which a lab can fail that are no rule of Raft: it panics, it deadlocks, or it spins.

import type { Check, Proof } from './checks.ts';
import type { Crash, Ending } from './recording.ts';

/** They need no message to be understood, and neither the paper nor a lesson is about them. */
const crash = (name: string, wrong: string): Check => ({ name, wrong, paper: '', needs: [] });

export const crashes: Readonly<Record<Crash, Check>> = {
  panic: crash('No panic', 'The lab crashed'),
  deadlock: crash('No deadlock', 'A server hangs'),
  spin: crash('No endless loop', 'The lab keeps running without waiting'),
};

export const isCrash = (rule: Check): boolean => Object.values(crashes).includes(rule);

export function proofOfCrash({ reason, says = '' }: Ending): Proof | undefined {
  const rule = Object.entries(crashes).find(([name]) => name === reason)?.[1];
  return rule && { rule, says, exhibits: [] };
}
