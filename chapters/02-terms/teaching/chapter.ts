// Gathers what the commands, the website, and the grader need to know about chapter 2: its node,
// its scripted runs (scenarios), its puzzles (challenges), and how its exercise is graded.

import { termsNeverDecrease } from '../../../lib/checks/properties/election.ts';
import type { Chapter } from '../../../lib/chapter/scenario.ts';
import { challenges } from '../scenarios/challenges.ts';
import { attacks } from './attacks.ts';
import { hints } from './hints.ts';
import { rubric } from './rubric.ts';
import { scenarios } from '../scenarios/index.ts';
import { terms } from '../terms.ts';

export const chapter: Chapter = {
  name: '02-terms',
  title: 'Terms',
  problem:
    'A leader that was cut off comes back, and now two nodes lead. Nobody can tell which of them is out of date.',
  adds: 'Tell a new leader from an old one. Every election gets a number, and the higher number wins.',
  keywords: 'term, logical clock',
  node: terms,
  properties: [termsNeverDecrease],
  rubric,
  scenarios,
  challenges,
  hints,
  attacks,
};
