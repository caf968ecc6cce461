// What a reader can try in the interactive figures of chapter 1, by the name of the figure's run.
// An invitation suggests moves, such as `expire C` (C's timer runs out), and asks what will happen.
// A switch replays the run without a rule or a condition. The sentence of an `outcome` appears once
// the nodes have the listed fields.

import type { Invitations, Switches } from '../../../lib/chapter/invitation.ts';

export const invitations: Invitations = {
  'first-to-time-out': {
    moves: ['expire C'],
    asks: 'What do A and B do?',
    outcome: {
      says: 'A and B follow C, which timed out first. Its heartbeats keep resetting their timers.',
      nodes: { A: { role: 'follower' }, B: { role: 'follower' }, C: { role: 'leader' } },
    },
    // `when` is an extra condition, in case the fields match too early.
    when: ({ world }) => world.inFlight.length === 0,
  },
  'leader-crashes': {
    moves: ['expire C'],
    asks: 'What does B do?',
    outcome: {
      says: 'B follows C. Whichever node times out first takes over.',
      nodes: { B: { role: 'follower' }, C: { role: 'leader' } },
    },
    when: ({ lastStep }) => lastStep?.node === 'B',
  },
  'two-leaders': {
    moves: ['expire C'],
    asks: 'Does B stay leader? Does A?',
    outcome: {
      says: 'B gives way to C. A hears nothing of it, so there are still two leaders.',
      nodes: { A: { role: 'leader' }, B: { role: 'follower' }, C: { role: 'leader' } },
    },
  },
};

export const switches: Switches = {
  'first-to-time-out': {
    label: 'The leader sends heartbeats',
    without: [{ rule: 'send-heartbeats' }],
    // After the recorded run ends, the cluster takes this many more steps by itself.
    steps: 1,
    outcome: {
      says: 'Nothing resets C’s timer, so C times out, and now both A and C lead.',
      nodes: { A: { role: 'leader' }, B: { role: 'follower' }, C: { role: 'leader' } },
    },
  },
};
