// The challenges of chapter 3.

import { electionSafety } from '../../../lib/checks/properties/election.ts';
import type { World } from '../../../lib/cluster/world.ts';
import type { Challenge, Goal } from '../../../lib/chapter/challenge.ts';
import { justNow } from '../../../lib/chapter/goals.ts';
import { anElection } from '../../../lib/chapter/needs.ts';
import { leadersIn } from '../../../lib/presentation/moment/reach.ts';

const someoneLeads = (world: World) => leadersIn(world).length > 0;

/** Whether all four nodes have voted in one term, two for each candidate. */
function isTied({ states }: World): boolean {
  const all = Object.values(states);
  return all.every(
    ({ votedFor, currentTerm }) =>
      votedFor &&
      currentTerm === all[0]?.currentTerm &&
      all.filter((other) => other.votedFor === votedFor).length === 2,
  );
}

const twoLeadersInOneTerm: readonly Goal[] = [
  { says: 'A node wins an election', holds: someoneLeads },
  { says: 'Two nodes win the same term', breaks: electionSafety },
];

const tie: Challenge = {
  name: 'tie',
  title: 'Split the vote, then break the tie',
  about:
    'A leader now needs votes from a majority: three of these four nodes. Each node has one vote per term.',
  nodes: ['A', 'B', 'C', 'D'],
  powers: { drop: true },
  goals: [
    { says: 'Two candidates get two votes each', holds: isTied },
    { says: 'A node wins an election', holds: someoneLeads },
  ],
  hints: [
    { says: 'A candidate votes for itself. The others vote for whoever asks first.', untilMove: 4 },
    { says: 'Let two nodes time out, and let each talk with a different voter.', untilMove: 4 },
    {
      says: 'All votes of this term are spent. Let a node time out to start the next one.',
      untilMove: 5,
    },
  ],
  solution: ['timeout A', 'timeout B', 'talk A C', 'talk B D', 'timeout A', 'talk A B C'],
  lesson:
    'A term can end without a leader. That costs time, but does no harm. Raft picks election timeouts at random, so that one node usually starts well before the others (§5.2).',
};

const lastOneStanding: Challenge = {
  name: 'last-one-standing',
  title: 'Elect a leader while all others are down',
  about: 'No rule is missing, and a leader needs two of three votes. Now you can crash nodes.',
  nodes: ['A', 'B', 'C'],
  powers: { drop: true, crash: true },
  goals: [
    { says: 'Two nodes are down', holds: ({ down }) => down.size === 2 },
    {
      says: 'Only then, the third becomes leader',
      needs: [anElection],
      holds: justNow((before, after) => before.role !== 'leader' && after.role === 'leader'),
    },
  ],
  hints: [
    'A message outlives its sender.',
    'Deliver a request for a vote, but hold back the reply until you have crashed the other two nodes.',
  ],
  solution: [
    'timeout A',
    'deliver RequestVote A B',
    'crash B',
    'crash C',
    'deliver RequestVoteReply B A',
  ],
  lesson:
    'Winning shows that a majority has voted for a node, not that a majority is still there. This is safe: the votes are spent, so nobody else can win that term (§5.2).',
};

const countedTwice: Challenge = {
  name: 'counted-twice',
  title: 'Elect two leaders in the same term',
  about: 'Five nodes have five votes, and a leader needs three. Now you can copy messages.',
  nodes: ['A', 'B', 'C', 'D', 'E'],
  without: { rule: 'count-vote', condition: 'the voter has not been counted yet' },
  powers: { drop: true, copy: true },
  goals: twoLeadersInOneTerm,
  hints: [
    {
      says: 'Two leaders need six votes. Elect one with exactly three nodes, and keep the other two out of it.',
      untilMove: 2,
    },
    {
      says: 'The second candidate has its own vote and one voter left. Make that voter count twice.',
      untilMove: 4,
    },
    'Let C win with D and E. Let A time out, copy its request to B, and let A and B talk.',
  ],
  solution: ['timeout C', 'talk C D E', 'timeout A', 'copy RequestVote A B', 'talk A B'],
  lesson:
    'A network can deliver a message twice (§2), so a candidate counts voters, not replies. Any two majorities share a node, and that node votes only once in a term (§5.2).',
};

const expiredVote: Challenge = {
  name: 'expired-vote',
  title: 'Get two leaders out of three votes',
  about: 'Each voter counts only once again, and you cannot copy. But you can be very slow.',
  nodes: ['A', 'B', 'C'],
  without: { rule: 'count-vote', condition: 'the reply is from the current term' },
  powers: { drop: true },
  goals: twoLeadersInOneTerm,
  hints: [
    {
      says: 'Each node gets a new vote in each term. Can you save an old one for later?',
      untilMove: 4,
    },
    { says: 'Hold back a vote for A until A has timed out again.', untilMove: 4 },
    'Let A win term 2 with a vote from term 1. Then let B time out until it is in term 2, and let only B and C talk.',
  ],
  solution: ['timeout A', 'timeout B', 'timeout B', 'timeout A', 'talk A B C'],
  lesson:
    'A vote is good for one term only. In the next one, the voter is free to vote for somebody else, so a candidate ignores replies from older terms (§5.1, §5.2).',
};

export const challenges: readonly Challenge[] = [tie, lastOneStanding, countedTwice, expiredVote];
