// The ways in which a lab can fail that are no rule of Raft: it panics, it deadlocks, or it spins.

import type { StressCheck, Proof } from './checks.ts';
import type { CrashKind, EndEvent, RecordingHeader } from './recording.ts';

/** They need no message to be understood, and neither the paper nor a lesson is about them. */
const crash = (name: string, wrong: string): StressCheck => ({ name, wrong, paper: '', needs: [] });

export const crashChecks: Readonly<Record<CrashKind, StressCheck>> = {
  panic: crash('No panic', 'The lab crashed'),
  deadlock: crash('No deadlock', 'A server hangs'),
  spin: crash('No endless loop', "Virtual time can't run code that never waits"),
};

export const isCrashCheck = (rule: StressCheck): boolean =>
  Object.values(crashChecks).includes(rule);

/** Go's own message. */
export const stackOverflowMessage = 'fatal error: stack overflow';

/** There is none unless one of our own limits has ended the run. */
function assumptionOf(
  { reason, says, isFoundByGo }: EndEvent,
  { test }: RecordingHeader,
): string | undefined {
  const onRealClock = test === undefined ? 'run stress with --real-time' : 'run go test';
  if (reason === 'spin') {
    return `The lab sleeps or blocks now and then, because the virtual clock needs that to move. A loop that polls can be correct on a real clock. Put a short time.Sleep into it, or ${onRealClock}.`;
  }
  if (reason === 'deadlock' && !isFoundByGo) {
    return `A wait this long never ends. Follow the lines above to see whether anything can end it. If so, shorten the wait, or ${onRealClock}.`;
  }
  if (says === stackOverflowMessage) {
    return `No goroutine needs a stack of more than 16 MB, the limit in virtual time. If this recursion does end, ${onRealClock}.`;
  }
  return undefined;
}

export function buildCrashProof(ending: EndEvent, header: RecordingHeader): Proof | undefined {
  const rule = Object.entries(crashChecks).find(([name]) => name === ending.reason)?.[1];
  const assumes = assumptionOf(ending, header);
  return rule && { rule, says: ending.says ?? '', exhibits: [], ...(assumes && { assumes }) };
}
