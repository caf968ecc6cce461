// The challenges of chapter 6.

import { stateMachineSafety } from '../../../lib/checks/properties/log.ts';
import type { Start } from '../../../lib/cluster/cluster.ts';
import { islandsOf } from '../../../lib/cluster/world.ts';
import { noOp } from '../../../lib/node/key-value.ts';
import type { Entry } from '../../../lib/node/log.ts';
import { Log } from '../../../lib/node/log.ts';
import type { Challenge } from '../../../lib/chapter/challenge.ts';
import { applying, justNow, ledByA, stores, storing } from '../../../lib/chapter/goals.ts';
import {
  aCommit,
  aLeaderWith,
  aMajorityWith,
  anOverwrite,
  aRivalCommit,
} from '../../../lib/chapter/needs.ts';
import { leadersIn } from '../../../lib/presentation/moment/reach.ts';

const nodes = ['A', 'B', 'C', 'D', 'E'];

/** The entries of a leader: its no-op, and these commands. */
const entriesOf = (term: number, ...commands: string[]): Entry[] =>
  [noOp, ...commands].map((command) => ({ term, command }));

/** Like Figure 8 (b): entries from term 2 have reached only A and B. E has won term 3, and kept its entries to itself. */
function rivalLogs(ofTerm2: string[], ofTerm3: string[]): Start {
  const follower = (votedFor: string | null, entries: Entry[] = []) => ({
    currentTerm: 3,
    votedFor,
    log: Log.of([...entriesOf(1), ...entries]),
  });
  const ab = follower(null, entriesOf(2, ...ofTerm2));
  const cd = follower('E');
  return { A: ab, B: ab, C: cd, D: cd, E: follower('E', entriesOf(3, ...ofTerm3)) };
}

const splitBrain: Challenge = {
  name: 'split-brain',
  title: 'Get a leader on each side of a partition',
  about: 'A leads, and no rule is missing. Now you can cut nodes off, and heal the network again.',
  ...ledByA(nodes),
  powers: { drop: true, cut: true, requests: [{ command: 'x=1' }] },
  goals: [
    {
      says: 'Each side has a leader',
      holds: (world) =>
        islandsOf(world).filter((island) => leadersIn(world).some(({ id }) => island.includes(id)))
          .length >= 2,
    },
    {
      says: 'The older leader stores x=1',
      holds: (world) => {
        const leaders = leadersIn(world);
        const newest = Math.max(...leaders.map(({ currentTerm = 0 }) => currentTerm));
        return leaders.some((each) => each.currentTerm !== newest && stores(each, 'x=1'));
      },
    },
    {
      says: 'It has to delete x=1',
      needs: [anOverwrite('x=1')],
      holds: justNow((before, after) => stores(before, 'x=1') && !stores(after, 'x=1')),
    },
  ],
  hints: [
    {
      says: 'Cut off A, and hold an election on the other side. Nobody can tell A about it.',
      untilMove: 3,
    },
    'Ask A for x=1. Then heal the network, have the new leader send heartbeats, and let it talk to A.',
  ],
  solution: ['timeout B', 'talk B C D', 'cut A', 'ask A x=1', 'heal', 'talk A B'],
  lesson:
    'Raft allows two leaders at once, but never in the same term (§5.2). The older one can no longer get a majority to store a new entry, so it cannot commit one (§5.3). It also steps down by itself if no majority replies for an election timeout (thesis §6.2).',
};

const majorityIsNotEnough: Challenge = {
  name: 'majority-is-not-enough',
  title: 'Overwrite an entry that a majority has stored',
  about:
    'No rule is missing, and nobody leads. A and B have x=1 from term 2, and E has an entry from term 3.',
  nodes,
  start: rivalLogs(['x=1'], []),
  powers: { drop: true, crash: true, cut: true },
  goals: [
    {
      says: 'At least three nodes store x=1',
      needs: [aMajorityWith('x=1')],
      holds: (world) => storing(world, 'x=1').length >= 3,
    },
    {
      says: 'One of them overwrites it',
      needs: [anOverwrite('x=1')],
      holds: justNow((before, after) => stores(before, 'x=1') && !stores(after, 'x=1')),
    },
  ],
  hints: [
    {
      says: 'A new leader adds a no-op. E can win only as long as at most two nodes have an entry newer than its own.',
      untilMove: 3,
    },
    {
      says: 'Elect A, but let its entries reach only C: let A time out, let only A and D talk, and then only A and C.',
      untilMove: 3,
    },
    'B and D still vote for E. Let it time out until it is past the term of A, and let only B, D, and E talk.',
  ],
  solution: ['timeout A', 'talk A D E', 'talk A C', 'timeout E', 'talk B D E'],
  lesson:
    'An entry from an older term is not committed just because a majority stores it. It is safe once a majority also stores an entry from the term of the current leader (§5.4.2). Nobody had applied x=1, so no promise is broken.',
};

/** After the no-ops of terms 1 and 2. */
const indexOfX1 = 3;

const figure8: Challenge = {
  name: 'figure-8',
  title: 'Figure 8: lose an applied entry',
  about:
    'These leaders commit whatever a majority has stored, from any term. Nobody leads yet, and a message holds at most three entries.',
  nodes,
  start: rivalLogs(['x=1', 'x=2'], ['x=3']),
  without: { rule: 'advance-commit-index', asBefore: true },
  powers: { drop: true, crash: true, cut: true },
  goals: [
    {
      says: 'A leader commits x=1',
      needs: [aCommit, aLeaderWith('x=1')],
      holds: (_, steps) => applying(steps, 'x=1').size > 0,
    },
    {
      says: 'Another node applies something else at that index',
      needs: [aRivalCommit('x=1')],
      breaks: stateMachineSafety,
      // Another Figure 8 can be built out of no-ops at a later index, even when x=1 is safe.
      where: (steps) =>
        steps.some(({ effects = [] }) =>
          effects.some(
            (each) => each.type === 'apply' && each.index === indexOfX1 && each.command !== 'x=1',
          ),
        ),
    },
  ],
  hints: [
    {
      says: 'A must learn that three nodes store x=1. But if three store its new no-op, E can never win.',
      untilMove: 6,
    },
    {
      says: 'Let A time out. Let only A and D talk, and then only A and B. Then deliver the messages between A and C one at a time: the three entries from term 2 arrive without the no-op.',
      untilMove: 6,
    },
    'Stop as soon as A commits. Let E time out until it is past the term of A, and let C, D, and E talk.',
  ],
  solution: [
    'timeout A',
    'talk A D E',
    'talk A B',
    'deliver AppendEntries A C',
    'deliver AppendEntriesReply C A',
    'deliver AppendEntries A C',
    'timeout E',
    'talk A B C D E',
  ],
  lesson:
    'A majority stored x=1, but a node with a newer last entry could still win and overwrite it. So a leader counts replicas only for entries from its own term, and older ones are committed along with those (§5.4.2, Figure 8).',
};

export const challenges: readonly Challenge[] = [splitBrain, majorityIsNotEnough, figure8];
