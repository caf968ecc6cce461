// Tells the author of a lab that has only elections what was checked, and what was not.

import type { SummarySection } from '../../../lib/terminal/section.ts';
import { stressChecks } from '../judge/checks.ts';
import type { StressJudge } from '../judge/judge.ts';
import { listCheckedRules } from './coverage.ts';

/** True for a lab that has sent no entry, and whose votes we can read. A names file would turn on no more rules. */
export const lacksOnlyEntries = ({
  electionsOnly,
  messageCoverage: vocabulary,
}: StressJudge): boolean =>
  electionsOnly.isPossible && vocabulary.listMissingFeatures(stressChecks.oneVote).length === 0;

export function buildElectionsOnlySection(judge: StressJudge): SummarySection {
  const { finding, ending } = judge;
  const on = listCheckedRules(judge).map(({ name }) => name);
  const isClean = !finding && ending?.reason === 'done';
  return {
    heading: `This lab has only elections so far${isClean ? `, and breaks none of the ${on.length} rules that could be checked` : ''}`,
    lines: [
      [
        '',
        'It elects leaders, but no leader sent a command to a follower. If you have written that part, look at Start, and at the entries of your AppendEntries.',
      ],
      ['checked', on.join('; ')],
      ['unchecked', 'the rules for logs, and the answers to clients'],
      ['restarts', 'They need persistence, so such a lab gets them only if you ask with --faults.'],
    ],
  };
}
