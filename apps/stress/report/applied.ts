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
    return 'State Machine Safety, the order of applying, and snapshots were not checked, because this run does not show what the nodes apply';
  }
  return `${formatGroupedCount(entries, 'entry', 'entries')} checked for State Machine Safety and their order, and ${formatGroupedCount(snapshots, 'snapshot')}`;
}
