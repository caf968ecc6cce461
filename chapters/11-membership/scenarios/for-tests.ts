// The runs of chapter 11 that no page shows. Only the tests and the grader play them.

import { scenarios as shownBefore } from '../../10-snapshots/scenarios/index.ts';
import { testScenarios as testedBefore } from '../../10-snapshots/scenarios/for-tests.ts';
import { changeWaits } from './transfer.ts';

/** Runs of earlier chapters that exercise the rules which no run in this chapter is about. */
const earlier = [...shownBefore, ...testedBefore].filter(({ name }) =>
  [
    'leads-again',
    'read-by-index',
    'chunks-twice',
    'late-refusal',
    'snapshot-of-a-former-leader',
    'counted-once',
    'leader-steps-down',
    'read-by-lease',
    'no-lease-yet',
    'answer-to-a-former-term',
    'behind',
    'conflict-goes',
    'won-and-lost',
    'duplicate-vote',
    'retry-after-snapshot',
    'redirected',
    'mixed-chunks',
    'suffix-stays',
    'begins-before',
    'late-vote-again',
    'overtaken',
    'only-node-reads',
    'compaction-waits',
    'answer-after-stepping-down',
  ].includes(name),
);

export const testScenarios = [...earlier, changeWaits];
