// Chooses the caption under a cluster that runs continuously, where events come too fast to read.
// A missing majority is shown for as long as it lasts. Otherwise the caption is the latest change
// that matters, and it is held briefly so that routine notices don't replace it at once.

import type { World } from '../../cluster/world.ts';
import { describeConsequence, describeMissingMajority, describeOverwrite } from './consequence.ts';

/** How long an important caption is held, in virtual time. */
const readingMs = 130;

export interface Caption {
  /** The state of the cluster at the last update. */
  readonly world: World;
  /** The simulation's latest notice at the last update, whether or not it was shown. */
  readonly lastNotice: string;
  /** The text to show. */
  readonly says: string;
  readonly heldUntilMs: number;
}

/** A key that changes when a node crashes or restarts, a link changes, or the leaders change. */
const situationOf = ({ states, down, cut }: World): string =>
  JSON.stringify([[...down], [...cut], Object.values(states).map(({ role }) => role === 'leader')]);

/** `notice` is the simulation's latest sentence about a single event, and may be empty. */
export function nextCaption(last: Caption | undefined, world: World, notice: string): Caption {
  const obstacle = describeMissingMajority(world);
  if (obstacle) return { world, lastNotice: notice, says: obstacle, heldUntilMs: 0 };

  // The clock goes back if the reader rewinds or starts over, and then the old caption is void.
  const isFreshStart = !last || world.time < last.world.time;
  if (isFreshStart) return { world, lastNotice: notice, says: notice, heldUntilMs: 0 };

  // A consequence says why a change matters, such as who has won a majority. It may be empty.
  const consequence = describeConsequence(last.world, world);
  const heldUntilMs = world.time + readingMs;

  // A new situation replaces even a caption that is still held.
  if (situationOf(world) !== situationOf(last.world)) {
    return { world, lastNotice: notice, says: consequence || notice, heldUntilMs };
  }

  // So does an overwritten entry. That follows soon after a heal, and would otherwise go untold.
  const overwrite = describeOverwrite(last.world, world);
  if (overwrite) return { world, lastNotice: notice, says: overwrite, heldUntilMs };

  const unchanged = { ...last, world, lastNotice: notice };
  if (world.time < last.heldUntilMs) return unchanged;
  if (consequence) return { world, lastNotice: notice, says: consequence, heldUntilMs };

  // A routine notice is shown if it is new, but it is not held.
  if (!notice || notice === last.lastNotice) return unchanged;
  return { world, lastNotice: notice, says: notice, heldUntilMs: world.time };
}
