// The challenges of chapter 8.

import { electionSafety } from '../../../lib/checks/properties/election.ts';
import { stateMachineSafety } from '../../../lib/checks/properties/log.ts';
import type { Step } from '../../../lib/cluster/step.ts';
import { logOf } from '../../../lib/node/log.ts';
import type { Challenge, Goal } from '../../../lib/chapter/challenge.ts';
import { ownCommits } from '../../../lib/chapter/goals.ts';
import { leadersIn } from '../../../lib/presentation/moment/reach.ts';
import { ledByA } from '../../07-prevote/scenarios/lead.ts';

const nodes = ['A', 'B', 'C'];

/** True if the node tells a client in this step that its command is done. */
export const confirms = ({ effects = [] }: Step, command: string): boolean =>
  effects.some(
    (effect) => effect.type === 'answer' && effect.applied && effect.command === command,
  );

/** The indexes at which the node applies a command in this step. */
export const applied = ({ effects = [] }: Step, command: string): number[] =>
  effects.flatMap((effect) =>
    effect.type === 'apply' && effect.command === command ? [effect.index] : [],
  );

/** A client is told that its write is done, and the leader of a later term does not have it. */
export const lostWrite = (command: string): Goal[] => [
  {
    says: `A client is told that ${command} is done`,
    holds: (world, steps) => steps.some((step) => confirms(step, command)),
  },
  {
    says: 'A later leader does not have that entry',
    holds: (world, steps) =>
      leadersIn(world).some((leader) => {
        const log = logOf(leader);
        const isLost = (index: number) =>
          index > log.lastIncludedIndex && log.entryAt(index)?.command !== command;
        return steps
          .filter(({ after }) => (after?.currentTerm ?? 0) < (leader.currentTerm ?? 0))
          .some((step) => confirms(step, command) && applied(step, command).some(isLost));
      }),
  },
];

const voteTwice: Challenge = {
  name: 'vote-twice',
  title: 'Elect two leaders with one voter',
  about: 'A and C are candidates in term 1, and both ask B. A node keeps its vote only in memory.',
  without: { rule: 'grant-vote', asBefore: true },
  nodes,
  setup(run) {
    for (const node of ['A', 'C']) run.timeout(node);
    for (const node of ['A', 'C']) run.roundTrip('PreVote', node, 'B');
    for (const type of ['PreVote', 'RequestVote']) {
      run.drop(type, 'A', 'C');
      run.drop(type, 'C', 'A');
    }
  },
  powers: { drop: true, crash: true, restart: true },
  goals: [
    {
      says: 'A node leads',
      holds: (world) => leadersIn(world).length > 0,
    },
    { says: 'Another node leads the same term', breaks: electionSafety },
  ],
  hints: [
    {
      says: 'B refuses the second candidate only as long as it remembers the first.',
      untilMove: 3,
    },
    "Deliver only A's request to B, and then crash and restart B. Deliver C's request before you let them talk. If A's first entry reaches B earlier, C's log is too old.",
  ],
  solution: ['deliver RequestVote A B', 'crash B', 'restart B', 'talk A B C'],
  lesson:
    'Any two majorities share a node, but that only helps if this node remembers its vote. So it writes votedFor to disk before it replies (Fig. 2, thesis §3.8).',
};

const forgottenWrite: Challenge = {
  name: 'forgotten-write',
  title: 'Lose a write that was acknowledged',
  about:
    'A leads, and a client wants to set x to 1. Followers keep new entries only in memory, but acknowledge them anyway.',
  without: { rule: 'append-entries', asBefore: true },
  ...ledByA(nodes, 'B', 'C'),
  powers: { drop: true, crash: true, restart: true, requests: [{ command: 'x=1' }] },
  goals: lostWrite('x=1'),
  hints: [
    {
      says: 'A needs only one follower to commit x=1. That follower is all that keeps the other one from being elected.',
      untilMove: 2,
    },
    'Commit x=1 with A and B alone. Crash and restart B. Then let C time out, and let only B and C talk.',
  ],
  solution: ['ask A x=1', 'talk A B', 'crash B', 'restart B', 'timeout C', 'talk B C'],
  lesson:
    'A leader commits an entry because a majority has promised to keep it. So a follower writes the entry to disk before it acknowledges it (Fig. 2, thesis §3.8).',
};

const forgottenTerm: Challenge = {
  name: 'forgotten-term',
  title: 'Let a deposed leader commit again',
  about:
    'A leads term 1, but the others have not heard from it for a while. A node that learns of a newer term does not write it to disk.',
  without: { rule: 'adopt-newer-term', asBefore: true },
  ...ledByA(nodes, 'B', 'C'),
  powers: { drop: true, crash: true, restart: true, requests: [{ command: 'x=1' }] },
  goals: [
    {
      says: 'A new leader commits an entry',
      holds: (world, steps) => ownCommits(steps).some(({ term }) => term > 1),
    },
    { says: 'Another entry is committed at the same index', breaks: stateMachineSafety },
  ],
  hints: [
    {
      says: 'A does not have to find out about the election. What makes the others reject its entries afterward?',
      untilMove: 4,
    },
    {
      says: 'A candidate writes its term to disk, but its voter does not. After a restart, the voter is back in term 1.',
      untilMove: 4,
    },
    'Elect C with the vote of B, and restart B. Then give A a command, and let it talk to B alone.',
  ],
  solution: ['timeout C', 'talk B C', 'crash B', 'restart B', 'ask A x=1', 'talk A B'],
  lesson:
    'Its current term is how a node recognizes a deposed leader (§5.1). If a restart could turn the term back, that leader could overwrite committed entries, so currentTerm is on disk (Fig. 2, thesis §3.8).',
};

export const challenges: readonly Challenge[] = [voteTwice, forgottenWrite, forgottenTerm];
