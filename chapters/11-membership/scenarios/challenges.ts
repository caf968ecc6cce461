// The challenges of chapter 11.

import { leaderCompleteness } from '../../../lib/checks/properties/log.ts';
import type { NodeState } from '../../../lib/node/contract.ts';
import type { Challenge, Goal } from '../../../lib/chapter/challenge.ts';
import { justNow } from '../../../lib/chapter/goals.ts';
import type { Need } from '../../../lib/chapter/needs.ts';
import { aLeaderOfTheOldVoters, aWinAfterRemoval } from '../../../lib/chapter/needs.ts';
import { leadersIn } from '../../../lib/presentation/moment/reach.ts';
import { elect, loseContact } from '../../08-persistence/scenarios/lead.ts';
import { ledByA } from './lead.ts';
import { isVoter } from '../state.ts';

const three = ['A', 'B', 'C'];
const five = [...three, 'D', 'E'];

const lostChange = (...needs: Need[]): Goal[] => [
  {
    says: 'A change of the voters is committed',
    holds: (world, steps) =>
      steps.some(({ effects = [] }) =>
        effects.some((effect) => effect.type === 'apply' && effect.command.startsWith('voters')),
      ),
  },
  { says: 'A later leader lacks a committed entry', needs, breaks: leaderCompleteness },
];

const twoMajorities: Challenge = {
  name: 'two-majorities',
  title: 'Find two majorities that never meet',
  about: 'A, B, and C are the voters, and A leads. An administrator wants to add D and E.',
  without: { rule: 'change-one', condition: 'one node is added or removed' },
  ...ledByA(three, ['D', 'E'], (run) => loseContact(run, 'B', 'C')),
  powers: { drop: true, voters: [five] },
  goals: lostChange(aLeaderOfTheOldVoters(three, five)),
  hints: [
    'Each node counts by the voters in its own log. Who is a majority of the five, and who of the three?',
    'Let A commit the change with D and E alone. B and C still think that two votes are enough, so let B time out, and let only those two talk.',
  ],
  solution: ['change A to A B C D E', 'talk A D E', 'timeout B', 'talk B C'],
  lesson:
    'Nodes cannot all switch at the same moment, and two of three need not overlap with three of five (§6, Fig. 10). So a large change goes through a joint configuration, which needs a majority of both the old and the new voters.',
};

const isOutsider = ({ id, configuration = [] }: NodeState) => !isVoter(configuration, id);

const outsider: Challenge = {
  name: 'elect-an-outsider',
  title: 'Elect a node that is not a voter',
  about: 'Nothing is missing here. A leads, and an administrator wants to remove it.',
  ...ledByA(three, [], (run) => {
    run.timeout('A');
    loseContact(run, 'B', 'C');
  }),
  powers: { drop: true, crash: true, restart: true, voters: [['B', 'C']] },
  goals: [
    {
      says: 'A leads, although it is not a voter',
      holds: (world) => leadersIn(world).some(isOutsider),
    },
    {
      says: 'A wins a new election, still not a voter',
      needs: [aWinAfterRemoval('A', ['B', 'C'])],
      holds: justNow(
        (before, after) =>
          before.role === 'candidate' && after.role === 'leader' && isOutsider(after),
      ),
    },
  ],
  hints: [
    {
      says: 'A uses the new voters as soon as they are in its log. It only retires once it knows that they are committed.',
      untilMove: 1,
    },
    {
      says: 'Make A lose its leadership before that: a leader that times out without any replies steps down.',
      untilMove: 2,
    },
    'Then let A time out again. B and C both have to vote for it, so drop the entries that are on their way to them before you let all three talk.',
  ],
  solution: [
    'change A to B C',
    'timeout A',
    'timeout A',
    'drop AppendEntries A B',
    'drop AppendEntries A C',
    'talk A B C',
  ],
  lesson:
    'Until its removal is committed, a node may be the only one that can be elected, so it still starts elections. It does not count its own vote, and steps down once the change is committed (thesis §4.2.2).',
};

const bugOf2015: Challenge = {
  name: 'bug-of-2015',
  title: 'Find the bug in the dissertation',
  about:
    'A was adding E when C and D elected B. Only A and E know of that change, and you may add or remove one voter at a time.',
  without: { rule: 'begin-change', condition: 'an entry of its own term is committed' },
  ...ledByA(['A', 'B', 'C', 'D'], ['E'], (run) => {
    run.change('A', ...five);
    run.settle('A', 'E');
    run.dropAll();
    loseContact(run, 'B', 'C', 'D', 'E');
    elect(run, 'B', 'C', 'D');
    run.timeout('A');
  }),
  powers: { drop: true, voters: 'one more or less' },
  goals: lostChange(),
  hints: [
    {
      says: 'A needs three of five votes. Can B choose voters whose majority has none of those three?',
      untilMove: 1,
    },
    {
      says: 'If B removes one of the others, two nodes are enough to commit. Those two must not be A, D, or E.',
      untilMove: 1,
    },
    'Let B remove A and talk to C alone. Then let A time out and talk to D and E, until it has stepped down, learned of term 2, and won term 3.',
  ],
  solution: [
    'change B to B C D',
    'timeout A',
    'timeout A',
    'talk A B C',
    'timeout A',
    'talk A D E',
  ],
  lesson:
    'Each leader changed only one voter, but their two configurations differ by two, so their majorities need not overlap. Ongaro reported this bug in thesis §4.1 in 2015. The fix is that a leader commits an entry of its own term before it changes the voters.',
};

export const challenges: readonly Challenge[] = [twoMajorities, outsider, bugOf2015];
