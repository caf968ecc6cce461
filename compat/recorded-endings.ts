// Reads the last event of a recording of `stress` from a release up to 0.4.0, which has only a sentence where we now have data.

interface Ending {
  readonly reason: string;
  readonly says?: string;
}

const deadlockFoundByGo = 'Every goroutine waits, and no timer is set that could wake one.';

/** A run that was cut short claimed this, however few rules had been checked. */
const unfoundedClaim = ' Up to there, nothing is broken.';

/** The ending as this release would record it. */
export function currentEnding<Event extends Ending>(ending: Event): Event {
  const { reason, says } = ending;
  if (reason === 'deadlock' && says === deadlockFoundByGo) return { ...ending, isFoundByGo: true };
  if (reason === 'trouble' && says) return { ...ending, says: says.replace(unfoundedClaim, '') };
  return ending;
}
