// Chooses the caption under a cluster that runs continuously, where events come too fast to read.
// A missing majority is shown for as long as it lasts. Otherwise the caption is the latest change
// that matters, and it is held briefly so that routine notices don't replace it at once.

import type { World } from '../../cluster/world.ts';
import { describeConsequence, describeMissingMajority } from './consequence.ts';

/** How long an important caption is held, in virtual time. */
const readingMs = 130;

export interface Caption {
  /** The state of the cluster at the last update. */
  readonly world: World;
  /** The simulation's latest notice at the last update, whether or not it was shown. */
  readonly news: string;
  /** The text to show. */
  readonly says: string;
  readonly heldUntilMs: number;
}

/** A key that changes when a node crashes or restarts, a link changes, or the leaders change. */
const situationOf = ({ states, down, cut }: World): string =>
  JSON.stringify([[...down], [...cut], Object.values(states).map(({ role }) => role === 'leader')]);

export function nextCaption(last: Caption | undefined, world: World, notice: string): Caption {
  const obstacle = describeMissingMajority(world);
  if (obstacle) return { world, news: notice, says: obstacle, heldUntilMs: 0 };

  const isFreshStart = !last || world.time < last.world.time;
  if (isFreshStart) return { world, news: notice, says: notice, heldUntilMs: 0 };

  const consequence = describeConsequence(last.world, world);
  const heldUntilMs = world.time + readingMs;
  if (situationOf(world) !== situationOf(last.world)) {
    return { world, news: notice, says: consequence || notice, heldUntilMs };
  }

  const unchanged = { ...last, world, news: notice };
  if (world.time < last.heldUntilMs) return unchanged;
  if (consequence) return { world, news: notice, says: consequence, heldUntilMs };
  if (!notice || notice === last.news) return unchanged;
  return { world, news: notice, says: notice, heldUntilMs: world.time };
}
