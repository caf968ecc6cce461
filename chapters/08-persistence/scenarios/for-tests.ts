// The runs of chapter 8 that no page shows. Only the tests and the grader play them.

import type { Scenario } from '../../../lib/chapter/scenario.ts';
import { scenarios as shownBefore } from '../../07-prevote/scenarios/index.ts';
import { testScenarios as testedBefore } from '../../07-prevote/scenarios/for-tests.ts';
import { commitInBetween } from './logs.ts';

/** The runs of chapter 7 that go as they should; with disks they go the same way. */
const asBefore = [...shownBefore, ...testedBefore].filter(
  ({ variant, outcome }) => variant === undefined && outcome.violates === undefined,
);

export const testScenarios: readonly Scenario[] = [commitInBetween, ...asBefore];
