// Describes chapter 12 (Paxos) to the commands, the grader, and the website: its reference node,
// its scripted runs (scenarios), its exercise, and how that exercise is graded. `Chapter` in
// lib/chapter/scenario.ts explains each field.

import { electionSafety, termsNeverDecrease } from '../../../lib/checks/properties/election.ts';
import type { Chapter } from '../../../lib/chapter/scenario.ts';
import { attacks } from './attacks.ts';
import { tasks } from './tasks.ts';
import { hints } from './hints.ts';
import { promiseNotWritten, withoutPromises } from '../scenarios/mistakes.ts';
import { paxos } from '../paxos.ts';
import { learnedIsChosen, oneValueIsChosen } from './properties.ts';
import { rubric } from './rubric.ts';
import { scenarios } from '../scenarios/index.ts';

export const chapter: Chapter = {
  name: '12-paxos',
  title: 'Paxos beside Raft',
  problem:
    'Nodes must agree even if some crash and messages get lost. Paxos solved that before Raft. What does it do differently?',
  adds: 'Compare Raft with its predecessor. An older method solves the same problem, and lets any server lead.',
  keywords: 'Paxos, Multi-Paxos',
  // This chapter builds on no other, because it teaches another protocol for comparison.
  beside: true,
  node: paxos,
  // Some scenarios run these alternative nodes for comparison.
  variants: {
    'without-promises': withoutPromises,
    'promise-not-written': promiseNotWritten,
  },
  properties: [oneValueIsChosen, learnedIsChosen, electionSafety, termsNeverDecrease],
  rubric,
  scenarios,
  hints,
  tasks,
  attacks,
};
