// The runs of chapter 10 that no page shows. Only the tests and the grader play them.

import type { Scenario } from '../../../lib/chapter/scenario.ts';
import { scenarios as shownBefore } from '../../09-clients/scenarios/index.ts';
import { testScenarios as testedBefore } from '../../09-clients/scenarios/for-tests.ts';
import { formerTerm, steppedDown } from './leaders.ts';
import { roundForAll } from './sending.ts';
import { signOfLife } from './trouble.ts';

/** Runs of earlier chapters. They test rules that the runs in this chapter don't, and snapshots change nothing in them. */
const recalled = [
  'leads-again',
  'counted-once',
  'won-and-lost',
  'between-two-writes',
  'read-by-lease',
  'no-lease-yet',
  'behind',
  'late-refusal',
  'duplicate-vote',
  'leader-steps-down',
  'redirected',
  'overtaken',
  'late-vote-again',
  'only-node-reads',
];

const asBefore = [...shownBefore, ...testedBefore].filter(({ name }) => recalled.includes(name));

export const testScenarios: readonly Scenario[] = [
  roundForAll,
  signOfLife,
  steppedDown,
  formerTerm,
  ...asBefore,
];
