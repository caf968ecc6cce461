// The runs of chapter 9 that no page shows. Only the tests and the grader play them.

import type { Scenario } from '../../../lib/chapter/scenario.ts';
import { scenarios as shownBefore } from '../../08-persistence/scenarios/index.ts';
import { testScenarios as testedBefore } from '../../08-persistence/scenarios/for-tests.ts';
import { slowAnswer } from './leases.ts';
import { leadsAgain } from './new-leader.ts';
import { lateRequest } from './promises.ts';
import { onlyNodeReads, redirected } from './reads.ts';
import { lateCopy } from './sessions.ts';

/** Runs of earlier chapters. They test rules that the runs in this chapter don't. */
const asBefore = [...shownBefore, ...testedBefore].filter(({ name }) =>
  [
    'between-two-writes',
    'outvoted',
    'won-and-lost',
    'counted-once',
    'behind',
    'late-vote-again',
    'leader-steps-down',
    'late-refusal',
    'overtaken',
    'duplicate-vote',
  ].includes(name),
);

export const testScenarios: readonly Scenario[] = [
  lateCopy,
  redirected,
  leadsAgain,
  slowAnswer,
  lateRequest,
  onlyNodeReads,
  ...asBefore,
];
