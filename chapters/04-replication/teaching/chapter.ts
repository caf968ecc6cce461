// Collects what the commands, the grader, and the website need to know about chapter 4: its
// reference node, its scripted runs (scenarios), its exercise, and how that exercise is graded.

import {
  commitIndexNeverDecreases,
  leaderAppendOnly,
  leaderCompleteness,
  logMatching,
  stateMachineSafety,
} from '../../../lib/checks/properties/log.ts';
import type { Chapter } from '../../../lib/chapter/scenario.ts';
import { chapter as voting } from '../../03-voting/teaching/chapter.ts';
import { replication } from '../replication.ts';
import { challenges } from '../scenarios/challenges.ts';
import * as finished from '../finished.ts';
import { attacks } from './attacks.ts';
import { tasks } from './tasks.ts';
import { hints } from './hints.ts';
import { rubric } from './rubric.ts';
import { scenarios, testScenarios } from '../scenarios/index.ts';

export const chapter: Chapter = {
  name: '04-replication',
  title: 'Replication',
  problem:
    'The cluster has a leader, but stores nothing. Every node must carry out the clients’ commands, in the same order.',
  adds: 'Copy the data. The leader sends every write to the others, and all carry them out in the same order.',
  keywords: 'log, AppendEntries, commit, election restriction',
  node: replication,
  properties: [
    ...voting.properties,
    leaderAppendOnly,
    logMatching,
    leaderCompleteness,
    stateMachineSafety,
    commitIndexNeverDecreases,
  ],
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
