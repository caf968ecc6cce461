// The runs of chapter 6 that no page shows. Only the tests and the grader play them.

import type { Scenario } from '../../../lib/chapter/scenario.ts';
import { elections } from '../../03-voting/scenarios/elections.ts';
import { replications } from '../../05-conflict-backoff/scenarios/for-tests.ts';
import { lateRefusal } from '../../05-conflict-backoff/scenarios/repairs.ts';
import { staleAcknowledgment } from './acknowledgments.ts';
import { lateAnswer } from './quorum.ts';

export const testScenarios: readonly Scenario[] = [
  staleAcknowledgment,
  lateAnswer,
  lateRefusal,
  ...replications,
  ...elections,
];
