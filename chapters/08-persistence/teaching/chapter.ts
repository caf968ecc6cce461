// Collects what the commands, the grader, and the website need to know about chapter 8: its
// reference node, its scripted runs (scenarios), its exercise, and how that exercise is graded.

import type { Chapter } from '../../../lib/chapter/scenario.ts';
import { chapter as preVote } from '../../07-prevote/teaching/chapter.ts';
import { challenges } from '../scenarios/challenges.ts';
import * as finished from '../finished.ts';
import { attacks } from './attacks.ts';
import { tasks } from './tasks.ts';
import { hints } from './hints.ts';
import { replyBeforeWrite } from '../scenarios/mistakes.ts';
import { persistence } from '../persistence.ts';
import { rubric } from './rubric.ts';
import { scenarios, testScenarios } from '../scenarios/index.ts';

export const chapter: Chapter = {
  name: '08-persistence',
  title: 'Persistence',
  problem:
    'A node that restarts has forgotten its term, its vote, and its log. It can vote twice in one term, and committed entries can be lost.',
  adds: 'Survive a restart. A server saves its vote and its writes to disk before it tells anybody about them.',
  keywords: 'stable storage, crash recovery',
  node: persistence,
  // Some scenarios run these alternative nodes for comparison.
  variants: { 'reply-before-write': replyBeforeWrite },
  properties: preVote.properties,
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
