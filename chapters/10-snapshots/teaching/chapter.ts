// Describes chapter 10 (snapshots) to the commands, the grader, and the website: its reference
// node, its scripted runs (scenarios), its exercise, and how that exercise is graded. `Chapter` in
// lib/chapter/scenario.ts explains each field.

import type { Chapter } from '../../../lib/chapter/scenario.ts';
import { chapter as clients } from '../../09-clients/teaching/chapter.ts';
import { challenges } from '../scenarios/challenges.ts';
import * as finished from '../finished.ts';
import { attacks } from './attacks.ts';
import { tasks } from './tasks.ts';
import { hints } from './hints.ts';
import { logBeforeSnapshot } from '../scenarios/mistakes.ts';
import { rubric } from './rubric.ts';
import { scenarios, testScenarios } from '../scenarios/index.ts';
import { snapshots } from '../snapshots.ts';

export const chapter: Chapter = {
  name: '10-snapshots',
  title: 'Snapshots',
  problem: 'The log grows forever, and a node that restarts has to apply all of it again.',
  adds: 'Keep the disk from filling up. A server saves its data as it is now, and throws away the old writes.',
  keywords: 'log compaction, InstallSnapshot',
  node: snapshots,
  // Some scenarios run these alternative nodes for comparison.
  variants: { 'log-before-snapshot': logBeforeSnapshot },
  properties: clients.properties,
  rubric,
  scenarios,
  testScenarios,
  challenges,
  hints,
  // The exercise supplies these rules, so the student doesn't write them.
  finished: Object.values(finished),
  tasks,
  attacks,
};
