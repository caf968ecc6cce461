// The runs of chapter 3 that no page shows. Only the tests and the grader play them.

import { elections } from './elections.ts';

export const testScenarios = elections.filter(({ name }) => name === 'stale-candidate');
