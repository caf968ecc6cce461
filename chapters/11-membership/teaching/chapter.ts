// Describes chapter 11 (membership) to the commands, the grader, and the website: its reference
// node, its scripted runs (scenarios), its exercise, and how that exercise is graded. `Chapter` in
// lib/chapter/scenario.ts explains each field.

import type { Chapter } from '../../../lib/chapter/scenario.ts';
import { chapter as snapshots } from '../../10-snapshots/teaching/chapter.ts';
import { challenges } from '../scenarios/challenges.ts';
import * as finished from '../finished.ts';
import { attacks } from './attacks.ts';
import { tasks } from './tasks.ts';
import { hints } from './hints.ts';
import { membership } from '../membership.ts';
import { changesAtOnce, noOwnEntryFirst, preVoteAlone } from '../scenarios/mistakes.ts';
import { rubric } from './rubric.ts';
import { scenarios, testScenarios } from '../scenarios/index.ts';

export const chapter: Chapter = {
  name: '11-membership',
  title: 'Membership',
  problem:
    'Machines have to be replaced. But nodes learn of a new list of members at different times, so two majorities could each elect a leader.',
  adds: 'Add and remove servers. The group can change, and the leader can hand over, while it keeps working.',
  keywords: 'joint consensus, learners, leadership transfer',
  node: membership,
  // Some scenarios run these alternative nodes for comparison.
  variants: {
    'changes-at-once': changesAtOnce,
    'no-own-entry-first': noOwnEntryFirst,
    'pre-vote-alone': preVoteAlone,
  },
  properties: snapshots.properties,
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
