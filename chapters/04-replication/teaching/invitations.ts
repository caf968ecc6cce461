// The experiments that the figures of chapter 4 invite a reader to carry out.

import type { Invitations } from '../../../lib/chapter/invitation.ts';
import { onlyLeads, xOn } from '../../../lib/chapter/invitation.ts';

export const invitations: Invitations = {
  'one-entry': {
    moves: ['crash B'],
    asks: 'Can A still commit?',
    shows: (moment) => xOn(moment, 'A') === '1',
    conclusion: 'A commits x=1 without B, because A and C are a majority.',
  },
  'counting-copies': {
    moves: ['crash B'],
    asks: 'How far can A commit?',
    shows: (moment) => moment.world.states.A?.commitIndex === 3,
    conclusion: 'A commits all three entries. Any three of the five nodes will do.',
  },
  'lost-after-commit': {
    moves: ['expire B'],
    asks: 'Does C vote for it?',
    shows: (moment) => onlyLeads(moment, 'B') && moment.world.states.C?.votedFor === 'B',
    conclusion: 'C votes for B, whose log is more up to date. So the new leader has x=1.',
  },
};
