// The runs of chapter 5 that no page shows. Only the tests and the grader play them.

import type { Scenario } from '../../../lib/chapter/scenario.ts';
import { elections } from '../../03-voting/scenarios/elections.ts';
import { overtaken, pastNine, redirect } from '../../04-replication/scenarios/entries.ts';
import { lateAcknowledgment, staleRequest } from '../../04-replication/scenarios/leaders.ts';
import { figure7Election } from './figure-7.ts';

/** Runs of chapter 4 that must still go well in later ones. */
export const replications: readonly Scenario[] = [
  overtaken,
  lateAcknowledgment,
  staleRequest,
  redirect,
];

export const testScenarios: readonly Scenario[] = [
  figure7Election,
  pastNine,
  ...replications,
  ...elections,
];
