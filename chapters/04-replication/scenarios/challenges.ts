// The challenges of chapter 4.

import { stateMachineSafety } from '../../../lib/checks/properties/log.ts';
import type { Challenge } from '../../../lib/chapter/challenge.ts';
import {
  applying,
  commitsOwnEntry,
  laterLeaderLacksIt,
  ledByA,
  storing,
} from '../../../lib/chapter/goals.ts';
import {
  aLaterLeader,
  aLeader,
  aMessageTo,
  aNodeLeftOut,
  everyLogInStep,
  running,
} from '../../../lib/chapter/needs.ts';
import { leadersIn } from '../../../lib/presentation/moment/reach.ts';

const firstCommand: Challenge = {
  name: 'first-command',
  title: 'Get a command applied on every node',
  about: 'A leads, and each node now has a log. You play the clients, too: ask a node to set x=1.',
  ...ledByA(),
  powers: { drop: true, requests: [{ command: 'x=1' }] },
  goals: [
    { says: 'A majority stores x=1', holds: (world) => storing(world, 'x=1').length >= 2 },
    { says: 'The leader applies it', holds: (_, steps) => applying(steps, 'x=1').size >= 1 },
    {
      says: 'All three apply it',
      needs: [everyLogInStep],
      holds: (_, steps) => applying(steps, 'x=1').size === 3,
    },
  ],
  hints: [
    { says: 'Only the leader takes commands. Ask A, and let the nodes talk.', untilMove: 2 },
    {
      says: 'The followers do not know yet that the entry is committed. Have A send heartbeats.',
      untilMove: 3,
    },
  ],
  solution: ['ask A x=1', 'talk A B C', 'heartbeat A', 'talk A B C'],
  lesson:
    'The leader commits an entry of its own term once a majority has stored it. Followers learn that from a later message, and only then apply the command (§5.3).',
};

const ignorantLeader: Challenge = {
  name: 'ignorant-leader',
  title: 'Elect a leader that lacks a committed entry',
  about: 'A leads, and the logs are empty. A client that is told "done" expects its write to last.',
  ...ledByA(),
  without: { rule: 'grant-vote', condition: "the candidate's log is at least as up to date" },
  powers: { drop: true, crash: true, requests: [{ command: 'x=1' }] },
  goals: [commitsOwnEntry, { ...laterLeaderLacksIt, needs: [aLaterLeader, aNodeLeftOut] }],
  hints: [
    { says: 'Two of three nodes are enough to commit. Leave the third in the dark.', untilMove: 2 },
    'Ask A, and let only A and B talk. Then let C time out, and let only B and C talk.',
  ],
  solution: ['ask A x=1', 'talk A B', 'timeout C', 'talk B C'],
  lesson:
    'Entries flow only from the leader to its followers, so a new leader must already have all that are committed. Every majority includes a node that stores the entry, and that node refuses a candidate whose log is behind its own (§5.4.1).',
};

const differentCommands: Challenge = {
  name: 'different-commands',
  title: 'Make two nodes apply different commands',
  about:
    'A stored x=1 in term 1, but nobody else got it. B leads term 2, and has applied x=2 at the same index.',
  nodes: ['A', 'B', 'C'],
  without: { rule: 'check-consistency' },
  setup(run) {
    ledByA().setup(run);
    run.request('A', 'x=1');
    run.dropAll();
    run.timeout('B');
    run.settle();
    run.request('B', 'x=2');
    run.settle('B', 'C');
    run.dropAll();
  },
  powers: { drop: true, crash: true },
  goals: [
    {
      says: 'A leader believes that A stores x=2',
      needs: [aLeader],
      holds: (world) => leadersIn(world).some(({ matchIndex }) => (matchIndex?.A ?? 0) > 0),
    },
    {
      says: 'A applies x=1 instead',
      needs: [running('A'), aMessageTo('A')],
      breaks: stateMachineSafety,
    },
  ],
  hints: [
    {
      says: 'A rejects an entry that conflicts with its own. But it trusts a heartbeat without entries.',
      untilMove: 2,
    },
    {
      says: 'A new leader assumes that every log ends where its own does, so it sends no entries at first.',
      untilMove: 2,
    },
    'Let C win an election with A. Its next heartbeat tells A that index 1 is committed.',
  ],
  solution: ['timeout C', 'talk A C', 'heartbeat C', 'deliver AppendEntries C A'],
  lesson:
    'The same index does not mean the same entry. Each AppendEntries names the index and term of the entry before the new ones, and a follower that lacks that entry rejects it (§5.3).',
};

export const challenges: readonly Challenge[] = [firstCommand, ignorantLeader, differentCommands];
