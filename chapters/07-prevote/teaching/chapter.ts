// Collects what the commands, the grader, and the website need to know about chapter 7: its
// reference node, its scripted runs (scenarios), its exercise, and how that exercise is graded.

import type { Chapter } from '../../../lib/chapter/scenario.ts';
import { hasPart } from '../../../lib/rules/node.ts';
import { chapter as partitions } from '../../06-partitions/teaching/chapter.ts';
import { preVote } from '../prevote.ts';
import { challenges } from '../scenarios/challenges.ts';
import * as finished from '../finished.ts';
import { attacks } from './attacks.ts';
import { tasks } from './tasks.ts';
import { hints } from './hints.ts';
import { rubric } from './rubric.ts';
import { scenarios, testScenarios } from '../scenarios/index.ts';

export const chapter: Chapter = {
  name: '07-prevote',
  title: 'PreVote',
  problem:
    'A node that is cut off keeps starting elections. When it comes back, its newer term forces a healthy leader to step down.',
  adds: 'Avoid needless elections. Before a server starts one, it asks the others whether it could win.',
  keywords: 'PreVote, pre-candidate',
  node: preVote,
  // Some scenarios run these alternative nodes for comparison.
  variants: {
    // This node lacks the rule step-down. A reader may already have deleted that rule from the
    // source, to see what happens, and then there is nothing to remove.
    'without-check-quorum': hasPart(preVote, { rule: 'step-down' })
      ? preVote.without('step-down')
      : preVote,
  },
  properties: partitions.properties,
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
