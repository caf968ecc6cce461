// The recorded runs of chapter 14.

import type { Scenario } from '../../lib/chapter/scenario.ts';
import { dataCenterScenarios } from './data-center-scenarios.ts';
import { diskScenarios } from './disk-scenarios.ts';
import { networkScenarios } from './network-scenarios.ts';

export const scenarios: readonly Scenario[] = [
  ...diskScenarios,
  ...networkScenarios,
  ...dataCenterScenarios,
];
