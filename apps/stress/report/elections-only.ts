// A student may stress a lab (Go code for MIT 6.5840) that elects leaders, but does not replicate
// entries yet. This file writes the section of the summary that tells them what was checked, and
// what was not.

import type { SummarySection } from '../../../lib/terminal/section.ts';
import { stressChecks } from '../judge/checks.ts';
import type { StressJudge } from '../judge/judge.ts';
import { listCheckedRules } from './coverage.ts';

/**
 * True for a lab that has sent no entry, and whose votes we can read. Explaining its messages with
 * `--names` would turn on no more rules.
 */
export const lacksOnlyEntries = ({ electionsOnly, messageCoverage }: StressJudge): boolean =>
  electionsOnly.isPossible &&
  messageCoverage.listMissingFeatures(stressChecks.oneVote).length === 0;

export function buildElectionsOnlySection(judge: StressJudge): SummarySection {
  const { finding, ending } = judge;
  const checked = listCheckedRules(judge).map(({ name }) => name);
  const isClean = !finding && ending?.reason === 'done';
  const result = isClean
    ? `, and breaks none of the ${checked.length} rules that could be checked`
    : '';

  return {
    heading: `This lab has only elections so far${result}`,
    lines: [
      [
        '',
        'The lab elects leaders, but no leader sent a command to a follower. If you have already implemented log replication, check Start() and the entries in your AppendEntries requests.',
      ],
      ['checked', checked.join('; ')],
      ['unchecked', 'the rules for logs, and the answers to clients'],
      [
        'restarts',
        'Restarts require persistence, so by default they are skipped for a lab that has only elections. To test restarts, include `restart` in `--faults`.',
      ],
    ],
  };
}
