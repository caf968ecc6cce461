// The runs of chapter 3 that no page shows. Only the tests and the grader play them.

import { elections } from '../elections.ts';
import { scenarios } from '../scenarios.ts';

export const testScenarios = elections.filter((each) => !scenarios.includes(each));
