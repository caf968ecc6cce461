// The challenges of chapter 1.

import type { Challenge } from '../../../lib/chapter/challenge.ts';
import { ledByA } from '../../../lib/chapter/goals.ts';
import { leadersIn } from '../../../lib/presentation/moment/reach.ts';

const firstLeader: Challenge = {
  name: 'first-leader',
  title: 'Get one leader with two followers',
  about: 'You are the network. No timer runs out and no message arrives until you say so.',
  nodes: ['A', 'B', 'C'],
  powers: {},
  goals: [
    {
      says: 'A node leads',
      holds: ({ states }) => Object.values(states).some(({ role }) => role === 'leader'),
    },
    {
      says: 'Both others get its heartbeat',
      holds: ({ states }, steps) =>
        Object.values(states).filter(({ role }) => role === 'leader').length === 1 &&
        new Set(steps.flatMap(({ envelope, node }) => (envelope && node) ?? [])).size >= 2,
    },
  ],
  hints: [
    {
      says: 'A follower that hears from nobody for a while takes over. Let one of them time out.',
      untilMove: 1,
    },
    'The new leader has sent two heartbeats. Deliver both.',
  ],
  solution: ['timeout A', 'deliver AppendEntries A B', 'deliver AppendEntries A C'],
  lesson:
    'A heartbeat resets the election timer of a follower. As long as heartbeats arrive, nobody else takes over (§5.2 of the Raft paper). Here, a node leads without asking anybody. Real Raft takes a vote, which chapter 3 adds.',
};

const rivalLeader: Challenge = {
  name: 'rival-leader',
  title: 'Give the leader a rival',
  about: 'A leads, and all is quiet. From now on, you can also drop messages.',
  ...ledByA(),
  powers: { drop: true },
  goals: [
    { says: 'Two nodes lead at once', holds: (world) => leadersIn(world).length >= 2 },
    {
      says: 'Both still lead when no message is left',
      holds: (world) => leadersIn(world).length >= 2 && world.inFlight.length === 0,
    },
  ],
  hints: [
    {
      says: 'A follower cannot tell a slow leader from a dead one. Let one time out.',
      untilMove: 1,
    },
    {
      says: 'A leader that gets a heartbeat steps down. Drop the one that is on its way to A.',
      untilMove: 2,
    },
  ],
  solution: ['timeout B', 'drop AppendEntries B A', 'deliver AppendEntries B C'],
  lesson:
    'A timeout does not prove that the leader is gone, and any message can be lost. So Raft never relies on timing for safety (§2, §5.6).',
};

const noLeader: Challenge = {
  name: 'no-leader',
  title: 'Make two leaders depose each other',
  about:
    'In this chapter, a node follows anyone who sends it a heartbeat. To save moves, pick some nodes and let them talk until they are quiet.',
  nodes: ['A', 'B', 'C'],
  powers: { drop: true },
  goals: [
    { says: 'Two nodes lead at once', holds: (world) => leadersIn(world).length >= 2 },
    { says: 'Then nobody leads', holds: (world) => leadersIn(world).length === 0 },
  ],
  hints: [
    'A heartbeat stays on its way even if its sender steps down.',
    'Let two nodes time out. Then deliver the heartbeat of each to the other, or let them talk.',
  ],
  solution: ['timeout A', 'timeout B', 'talk A B'],
  lesson:
    'Neither leader can tell whose claim is newer, so both give way. Raft numbers its elections with terms, and the newer term wins (§5.1).',
};

export const challenges: readonly Challenge[] = [firstLeader, rivalLeader, noLeader];
