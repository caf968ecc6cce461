// The `stress` command tests a Raft program and records the run, whose last event says why it
// ended. Releases up to 0.4.0 put some of that information only into a sentence. This file upgrades
// such an event to the current format.

interface Ending {
  /** For example `deadlock`, or `trouble` if the run was cut short. */
  readonly reason: string;
  /** A sentence for the user. */
  readonly says?: string;
}

/** Current recordings mark this kind of deadlock with `isFoundByGo`. */
const deadlockFoundByGo = 'Every goroutine waits, and no timer is set that could wake one.';

/** Those releases claimed this of a run that was cut short, however few rules had been checked. */
const unfoundedClaim = ' Up to there, nothing is broken.';

/** Returns the event as this release would record it. */
export function currentEnding<Event extends Ending>(ending: Event): Event {
  const { reason, says } = ending;
  if (reason === 'deadlock' && says === deadlockFoundByGo) return { ...ending, isFoundByGo: true };
  if (reason === 'trouble' && says) return { ...ending, says: says.replace(unfoundedClaim, '') };
  return ending;
}
