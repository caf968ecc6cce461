// The experiments that the figures of chapter 1 invite a reader to carry out.

import type { Invitations } from '../../../lib/chapter/invitation.ts';
import { leadersAt, onlyLeads } from '../../../lib/chapter/invitation.ts';

export const invitations: Invitations = {
  'first-to-time-out': {
    moves: ['expire C'],
    asks: 'What do A and B do?',
    shows: (moment) => onlyLeads(moment, 'C') && moment.world.inFlight.length === 0,
    afterward: (moment) => onlyLeads(moment, 'C'),
    conclusion:
      'A and B follow C, which timed out first. Its heartbeats keep resetting their timers.',
  },
  'leader-crashes': {
    moves: ['expire C'],
    asks: 'What does B do?',
    shows: (moment) => onlyLeads(moment, 'C') && moment.happened?.node === 'B',
    afterward: (moment) => onlyLeads(moment, 'C'),
    conclusion: 'B follows C. Whichever node times out first takes over.',
  },
  'two-leaders': {
    moves: ['expire C'],
    asks: 'Does B stay leader? Does A?',
    shows: (moment) => leadersAt(moment).join() === 'A,C',
    conclusion: 'B gives way to C. A hears nothing of it, so there are still two leaders.',
  },
};
