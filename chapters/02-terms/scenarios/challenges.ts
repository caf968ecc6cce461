// The challenges of chapter 2.

import type { World } from '../../../lib/cluster/world.ts';
import type { Challenge } from '../../../lib/chapter/challenge.ts';
import { ledByA } from '../../../lib/chapter/goals.ts';
import { leadersIn } from '../../../lib/presentation/moment/reach.ts';

const leadOneTerm = (count: number) => (world: World) => {
  const terms = leadersIn(world).map(({ currentTerm }) => currentTerm);
  return terms.some((term) => terms.filter((each) => each === term).length >= count);
};

const oldBeatsNew: Challenge = {
  name: 'old-beats-new',
  title: 'Make an old leader depose a new one',
  about: 'A leads term 1. Each election now starts a new term, and every message carries a term.',
  ...ledByA(),
  powers: { drop: true },
  without: { rule: 'refuse-stale-leader' },
  goals: [
    {
      says: 'A node leads a newer term',
      holds: (world) => leadersIn(world).some(({ currentTerm = 0 }) => currentTerm > 1),
    },
    {
      says: 'A leader gives way to one from an older term',
      holds: (_, steps) =>
        steps.some(
          ({ before, after, event }) =>
            before?.role === 'leader' &&
            after?.role === 'follower' &&
            event !== undefined &&
            'term' in event &&
            Number(event.term) < (before.currentTerm ?? 0),
        ),
    },
  ],
  hints: [
    {
      says: 'A keeps leading until it hears of the newer term. Keep that news from it.',
      untilMove: 2,
    },
    'Let B time out. Then have A send heartbeats, and deliver the one for B.',
  ],
  solution: ['timeout B', 'heartbeat A', 'deliver AppendEntries A B'],
  lesson:
    'A leader can be out of date without knowing it. So a node rejects every request from an older term, and its reply makes the sender step down (§5.1).',
};

const threeLeaders: Challenge = {
  name: 'three-leaders',
  title: 'Make all three nodes lead the same term',
  about: 'A leads term 1. These nodes follow every rule about terms, but nobody votes yet.',
  ...ledByA(),
  powers: { drop: true },
  goals: [
    { says: 'Two nodes lead the same term', holds: leadOneTerm(2) },
    { says: 'All three lead the same term', holds: leadOneTerm(3) },
  ],
  hints: [
    {
      says: 'A leader does not start a new term. Get all three to be followers in one term.',
      untilMove: 3,
    },
    { says: 'Two leaders of the same term still depose each other.', untilMove: 3 },
    'Let B and C time out, and let all three talk. Then let A, B, and C time out.',
  ],
  solution: ['timeout B', 'timeout C', 'talk A B C', 'timeout A', 'timeout B', 'timeout C'],
  lesson:
    'Terms say which leader is newer, but any number of nodes can start the same term. That is why a leader also needs votes from a majority (§5.2).',
};

export const challenges: readonly Challenge[] = [oldBeatsNew, threeLeaders];
