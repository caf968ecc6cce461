// Describes chapter 9 (clients) to the commands, the grader, and the website: its reference node,
// its scripted runs (scenarios), its exercise, and how that exercise is graded. `Chapter` in
// lib/chapter/scenario.ts explains each field.

import { linearizability } from '../../../lib/checks/properties/client.ts';
import type { Chapter } from '../../../lib/chapter/scenario.ts';
import { chapter as persistence } from '../../08-persistence/teaching/chapter.ts';
import { clients } from '../clients.ts';
import { challenges } from '../scenarios/challenges.ts';
import * as finished from '../finished.ts';
import { attacks } from './attacks.ts';
import { tasks } from './tasks.ts';
import { hints } from './hints.ts';
import { readsAtOnce, readsTooEarly } from '../scenarios/mistakes.ts';
import { rubric } from './rubric.ts';
import { scenarios, testScenarios } from '../scenarios/index.ts';

export const chapter: Chapter = {
  name: '09-clients',
  title: 'Clients',
  problem:
    'A client that gets no reply asks again, and its command may run twice. And a replaced leader must not answer reads with old data.',
  adds: 'Give the right answer. A request that is sent twice counts once, and a read never returns old data.',
  keywords: 'linearizability, sessions, ReadIndex, leases',
  node: clients,
  // Some scenarios run these alternative nodes for comparison.
  variants: { 'reads-at-once': readsAtOnce, 'reads-too-early': readsTooEarly },
  properties: [...persistence.properties, linearizability],
  rubric,
  scenarios,
  testScenarios,
  challenges,
  hints,
  tasks,
  attacks,
  // The exercise supplies these rules, so the student doesn't write them.
  finished: Object.values(finished),
};
