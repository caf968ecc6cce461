// The recorded runs of chapter 14.

import type { Scenario } from '../../../lib/chapter/scenario.ts';
import { dataCenterScenarios } from './data-centers.ts';
import { diskScenarios } from './disks.ts';
import { networkScenarios } from './network.ts';

export const scenarios: readonly Scenario[] = [
  ...diskScenarios,
  ...networkScenarios,
  ...dataCenterScenarios,
];
