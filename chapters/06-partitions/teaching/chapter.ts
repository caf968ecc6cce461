// Collects what the commands, the grader, and the website need to know about chapter 6: its
// reference node, its scripted runs (scenarios), its exercise, and how that exercise is graded.

import type { Chapter } from '../../../lib/chapter/scenario.ts';
import { chapter as conflictBackoff } from '../../05-conflict-backoff/teaching/chapter.ts';
import { partitions } from '../partitions.ts';
import { challenges } from '../scenarios/challenges.ts';
import * as finished from '../finished.ts';
import { attacks } from './attacks.ts';
import { tasks } from './tasks.ts';
import { hints } from './hints.ts';
import { rubric } from './rubric.ts';
import { variant, withoutNoOp } from './without-no-op.ts';
import { scenarios, testScenarios } from '../scenarios/index.ts';

export const chapter: Chapter = {
  name: '06-partitions',
  title: 'Partitions',
  problem:
    'An entry from an older term can be overwritten even after a majority has stored it. And a leader doesn’t notice that it is cut off.',
  adds: 'Survive a broken network. A leader that is cut off gives up. A new leader must copy one new write to most servers before it declares older writes final.',
  keywords: 'commit rule, Figure 8, no-op, CheckQuorum',
  node: partitions,
  // Some scenarios run these alternative nodes for comparison.
  variants: { [variant]: withoutNoOp },
  properties: conflictBackoff.properties,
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
