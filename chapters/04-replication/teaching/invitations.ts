// What the figures (the interactive runs in the lesson) of chapter 4 invite a reader to try, by the
// name of the run. An invitation asks for a few moves, such as crashing a node, and a switch
// replays the run without a rule or a part of one. Each `outcome` has a sentence to show, and the
// values of the nodes' fields that make it true.

import type {
  Invitation,
  Invitations,
  RuleSwitch,
  Switches,
} from '../../../lib/chapter/invitation.ts';

export const voteForB: Invitation = {
  moves: ['expire B'],
  asks: 'Does C vote for it?',
  outcome: {
    says: 'C votes for B, whose log is more up to date. So the new leader has x=1.',
    nodes: { B: { role: 'leader', log: [{ term: 1, command: 'x=1' }] }, C: { votedFor: 'B' } },
  },
};

export const invitations: Invitations = {
  'one-entry': {
    moves: ['crash B'],
    asks: 'Can A still commit?',
    outcome: {
      says: 'A commits x=1 without B, because A and C are a majority.',
      nodes: {
        A: { commitIndex: 1, machine: { x: '1' } },
        B: { log: [] },
        C: { log: [{ term: 1, command: 'x=1' }] },
      },
    },
  },
  'counting-copies': {
    moves: ['crash B'],
    asks: 'How far can A commit?',
    outcome: {
      says: 'A commits all three entries. Any three of the five nodes will do.',
      nodes: { A: { commitIndex: 3 }, B: { log: [] } },
    },
  },
  'lost-after-commit': voteForB,
};

export const compareLogs: RuleSwitch = {
  label: 'Compare logs before voting',
  without: [{ rule: 'grant-vote', condition: "the candidate's log is at least as up to date" }],
  outcome: {
    says: 'B votes for C, so C leads without the committed x=1.',
    nodes: {
      A: { commitIndex: 1, log: [{ term: 1, command: 'x=1' }] },
      B: { votedFor: 'C' },
      C: { role: 'leader', log: [] },
    },
    violates: 'Leader Completeness',
  },
};

export const switches: Switches = {
  'entry-before': {
    label: 'The consistency check',
    without: [{ rule: 'check-consistency' }],
    outcome: {
      says: 'B appends y=1 after x=9, and applies both. Now x is 9 on B, and 3 on A and C.',
      nodes: {
        A: { machine: { x: '3', y: '1' } },
        B: { machine: { x: '9', y: '1' } },
        C: { machine: { x: '3', y: '1' } },
      },
      violates: 'State Machine Safety',
    },
  },
  'lost-after-commit': compareLogs,
};
