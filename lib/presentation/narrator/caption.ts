// The caption of a cluster in continuous time: what stands in its way for as long as it does, otherwise the latest that matters.

import type { World } from '../../cluster/world.ts';
import { describeConsequence, describeMissingMajority } from './consequence.ts';

/** Virtual time in which a consequence can be read, before routine news replaces it. */
const readingMs = 130;

export interface Caption {
  readonly world: World;
  /** The latest event that the run had to tell. */
  readonly news: string;
  readonly says: string;
  readonly heldUntilMs: number;
}

const situationOf = ({ states, down, cut }: World): string =>
  JSON.stringify([[...down], [...cut], Object.values(states).map(({ role }) => role === 'leader')]);

export function nextCaption(last: Caption | undefined, world: World, news: string): Caption {
  const obstacle = describeMissingMajority(world);
  if (obstacle || !last || world.time < last.world.time) {
    return { world, news, says: obstacle || news, heldUntilMs: 0 };
  }
  const isUrgent = situationOf(world) !== situationOf(last.world);
  const consequence = describeConsequence(last.world, world);
  const says = consequence || (isUrgent || news !== last.news ? news : '');
  if (!isUrgent && (!says || world.time < last.heldUntilMs)) return { ...last, world, news };
  return { world, news, says, heldUntilMs: world.time + (consequence || isUrgent ? readingMs : 0) };
}
