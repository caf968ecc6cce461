// Describes chapter 13 (a real database) to the commands, the grader, and the website: its
// reference node, its scripted runs (scenarios), its exercise, and how that exercise is graded.
// `Chapter` in lib/chapter/scenario.ts explains each field.

import type { Chapter } from '../../../lib/chapter/scenario.ts';
import { chapter as membership } from '../../11-membership/teaching/chapter.ts';
import { database } from '../database.ts';
import * as finished from '../finished.ts';
import { attacks } from './attacks.ts';
import { tasks } from './tasks.ts';
import { hints } from './hints.ts';
import { rubric } from './rubric.ts';
import { scenarios, testScenarios } from '../scenarios/index.ts';

export const chapter: Chapter = {
  name: '13-database',
  title: 'A real database',
  problem:
    'So far, the disks, the clocks, and the network were simulated. A database has to run the same rules on real ones, and be fast enough.',
  adds: 'Run a real database. The same rules get real disks and a real network.',
  keywords: 'fsync, batching, pipelining',
  node: database,
  properties: membership.properties,
  rubric,
  scenarios,
  testScenarios,
  hints,
  tasks,
  attacks,
  // The exercise supplies these rules, so the student doesn't write them.
  finished: Object.values(finished),
};
