// The runs of chapter 4 that no page shows. Only the tests and the grader play them.

import type { Scenario } from '../../../lib/chapter/scenario.ts';
import { elections } from '../../03-voting/scenarios/elections.ts';
import { redirect } from './entries.ts';
import { lateAcknowledgment, staleRequest } from './leaders.ts';

export const testScenarios: readonly Scenario[] = [
  lateAcknowledgment,
  staleRequest,
  redirect,
  ...elections,
];
