// Says how much of what the nodes apply was checked.

import type { ApplyChecker } from '../judge/applies.ts';
import { formatGroupedCount } from './format.ts';

export function describeApplyCoverage({
  isShown,
  entries,
  snapshots,
}: Pick<ApplyChecker, 'isShown' | 'entries' | 'snapshots'>): string {
  if (!isShown) {
    return 'not checked, because this run does not show what the nodes apply (State Machine Safety, the order of applying, and snapshots)';
  }
  return `${formatGroupedCount(entries, 'entry', 'entries')} checked for State Machine Safety and their order, and ${formatGroupedCount(snapshots, 'snapshot')}`;
}
