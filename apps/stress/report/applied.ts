// Says how much of what the nodes apply was checked.

import type { Applies } from '../judge/applies.ts';

export function sayApplied({
  isShown,
  entries,
  snapshots,
}: Pick<Applies, 'isShown' | 'entries' | 'snapshots'>): string {
  if (!isShown)
    return 'not checked, because this run does not show what the nodes apply (State Machine Safety, the order of applying, and snapshots)';
  const count = (times: number, one: string, many: string) =>
    `${times.toLocaleString('en-US')} ${times === 1 ? one : many}`;
  return `${count(entries, 'entry', 'entries')} checked for State Machine Safety and their order, and ${count(snapshots, 'snapshot', 'snapshots')}`;
}
