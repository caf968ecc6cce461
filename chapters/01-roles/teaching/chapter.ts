// Gathers what the commands, the website, and the grader need to know about chapter 1: its node,
// its scripted runs (scenarios), its puzzles (challenges), and how its exercise is graded.

import type { Chapter } from '../../../lib/chapter/scenario.ts';
import { roles } from '../roles.ts';
import { challenges } from '../scenarios/challenges.ts';
import { attacks } from './attacks.ts';
import { hints } from './hints.ts';
import { rubric } from './rubric.ts';
import { scenarios } from '../scenarios/index.ts';

export const chapter: Chapter = {
  name: '01-roles',
  title: 'Roles',
  problem:
    'Several servers must act as one, so one of them has to lead. Who takes over when the leader crashes?',
  adds: 'Pick a leader. When the leader goes silent, the first server to notice takes over.',
  keywords: 'leader, follower, heartbeat, election timeout',
  node: roles,
  properties: [],
  rubric,
  scenarios,
  challenges,
  hints,
  attacks,
};
