// Says how much of what the nodes apply was checked.

import type { Applies } from '../judge/applies.ts';
import { plural } from './words.ts';

export function sayApplied({
  isShown,
  entries,
  snapshots,
}: Pick<Applies, 'isShown' | 'entries' | 'snapshots'>): string {
  if (!isShown)
    return 'not checked, because this run does not show what the nodes apply (State Machine Safety, the order of applying, and snapshots)';
  return `${plural(entries, 'entry', 'entries')} checked for State Machine Safety and their order, and ${plural(snapshots, 'snapshot')}`;
}
