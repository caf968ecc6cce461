// Gathers what the commands, the website, and the grader need to know about chapter 3: its node,
// its scripted runs (scenarios), its puzzles (challenges), and how its exercise is graded.

import { electionSafety, oneVotePerTerm } from '../../../lib/checks/properties/election.ts';
import type { Chapter } from '../../../lib/chapter/scenario.ts';
import { challenges } from '../scenarios/challenges.ts';
import * as finished from '../finished.ts';
import { attacks } from './attacks.ts';
import { tasks } from './tasks.ts';
import { hints } from './hints.ts';
import { chapter as terms } from '../../02-terms/teaching/chapter.ts';
import { rubric } from './rubric.ts';
import { scenarios, testScenarios } from '../scenarios/index.ts';
import { voting } from '../voting.ts';

export const chapter: Chapter = {
  name: '03-voting',
  title: 'Voting',
  problem:
    'Two nodes that time out together pick the same term, and both lead it. A term must have at most one leader.',
  adds: 'Hold a vote. Each server votes once in an election, and the winner needs more than half of them.',
  keywords: 'RequestVote, quorum, split vote',
  node: voting,
  properties: [...terms.properties, electionSafety, oneVotePerTerm],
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
