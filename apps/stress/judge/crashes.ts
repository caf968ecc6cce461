// Turns the crash of a *lab* (a student's Go code for MIT 6.5840) into a finding: it panicked,
// deadlocked, or spun in a loop. Labs can run in *virtual time*, on a simulated clock that advances
// only while all goroutines wait.

import type { StressCheck, Proof } from './checks.ts';
import type { CrashKind, EndEvent, RecordingHeader } from './recording.ts';

/** A crash check needs no message to be understood, and has no paper citation or lesson. */
const defineCrashCheck = (name: string, wrong: string): StressCheck => ({
  name,
  wrong,
  paper: '',
  needs: [],
});

export const crashChecks: Readonly<Record<CrashKind, StressCheck>> = {
  panic: defineCrashCheck('No panic', 'The lab crashed'),
  deadlock: defineCrashCheck('No deadlock', 'A server hangs'),
  spin: defineCrashCheck('No endless loop', "Virtual time can't run code that never waits"),
};

export const isCrashCheck = (rule: StressCheck): boolean =>
  Object.values(crashChecks).includes(rule);

/** Go's own message. */
export const stackOverflowMessage = 'fatal error: stack overflow';

/** Returns a caveat if one of our limits ended the run, since the lab may work without it. */
function describeAssumption(
  { reason, says, isFoundByGo }: EndEvent,
  { test }: RecordingHeader,
): string | undefined {
  const onRealClock = test === undefined ? 'run `stress` with `--real-time`' : 'run `go test`';
  if (reason === 'spin') {
    return `The virtual clock advances only when your code sleeps or blocks, so this result assumes that your code does so regularly. A loop that polls without sleeping might be correct on a real clock, but it stops the virtual clock. Add a short time.Sleep to the loop, or ${onRealClock}.`;
  }
  if (reason === 'deadlock' && !isFoundByGo) {
    return `This result assumes that a wait this long will never end. Check the lines of code listed above to see whether anything can end the wait. If something can, shorten the wait, or ${onRealClock}.`;
  }
  if (says === stackOverflowMessage) {
    return `This result assumes that no goroutine needs more than 16 MB of stack, which is the limit in virtual time. If your recursion is deep but finite, ${onRealClock}.`;
  }
  return undefined;
}

/** Returns undefined if the run did not end in a crash. */
export function buildCrashProof(ending: EndEvent, header: RecordingHeader): Proof | undefined {
  const rule = Object.entries(crashChecks).find(([name]) => name === ending.reason)?.[1];
  if (!rule) return undefined;

  const proof = { rule, says: ending.says ?? '', exhibits: [] };
  const assumes = describeAssumption(ending, header);
  return assumes ? { ...proof, assumes } : proof;
}
