// Writes the line of a stress summary that says how many applied entries and snapshots were
// checked. Messages don't reveal what a node applies, so this needs a run whose nodes report it.

import type { ApplyChecker } from '../judge/applies.ts';
import { formatGroupedCount } from './format.ts';

export function describeApplyCoverage({
  isShown,
  entries,
  snapshots,
}: Pick<ApplyChecker, 'isShown' | 'entries' | 'snapshots'>): string {
  if (!isShown) {
    return 'This run does not show what the nodes apply, so State Machine Safety, apply order, and snapshots were not checked';
  }
  return `${formatGroupedCount(entries, 'entry', 'entries')} checked for State Machine Safety and apply order, plus ${formatGroupedCount(snapshots, 'snapshot')}`;
}
