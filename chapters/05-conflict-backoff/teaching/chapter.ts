// Collects what the commands, the grader, and the website need to know about chapter 5: its
// reference node, its scripted runs (scenarios), its exercise, and how that exercise is graded.

import type { Chapter } from '../../../lib/chapter/scenario.ts';
import { chapter as replication } from '../../04-replication/teaching/chapter.ts';
import { conflictBackoff, oneByOne } from '../conflict-backoff.ts';
import { challenges } from '../scenarios/challenges.ts';
import * as finished from '../finished.ts';
import { attacks } from './attacks.ts';
import { tasks } from './tasks.ts';
import { hints } from './hints.ts';
import { ownTermCommits } from './own-term-commits.ts';
import { rubric } from './rubric.ts';
import { scenarios, testScenarios } from '../scenarios/index.ts';

export const chapter: Chapter = {
  name: '05-conflict-backoff',
  title: 'Conflict backoff',
  problem:
    'A follower’s log can lack entries, or have entries that differ from the leader’s. Then it rejects new entries, and may never catch up.',
  adds: 'Repair a copy. The leader finds where a server’s writes differ from its own, and replaces the rest.',
  keywords: 'nextIndex, conflicting entries, truncation',
  node: conflictBackoff,
  // Some scenarios run these alternative nodes for comparison.
  variants: { 'one-by-one': oneByOne, ...ownTermCommits },
  properties: replication.properties,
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
