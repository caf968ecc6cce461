// The hints for the exercise of chapter 3, by the name of the rule. Each rule has three, which go
// from a question to nearly the answer.

import type { HintsByRule } from '../../../lib/chapter/scenario.ts';

export const hints: HintsByRule = {
  'start-election': [
    'A candidate needs votes. Who is the first to vote for it? See Fig. 2 Candidates 1.',
    'Two fields change: me.votedFor is the node that this node voted for, and me.votesGranted lists the nodes that voted for this one.',
    'votedFor becomes me.id, and votesGranted becomes a list with only that name.',
  ],
  'request-votes': [
    'This rule reacts to the same event as start-election, but comes after it. What has start-election done to the node by now?',
    "The condition looks at me.role. The message is a 'RequestVote' with the candidate's term.",
    "If the role is 'candidate', broadcast { type: 'RequestVote', term: … } with the current term.",
  ],
  'grant-vote': [
    "A candidate asks for this node's vote. When should the node say yes, and what does it do then? See Fig. 2 RequestVote 2 and Followers 2.",
    'Look at me.votedFor. It is null, or a name that you can compare with request.from. If the answer is yes, one field changes and one timer restarts. Every reply carries the term.',
    "The condition is `me.votedFor === null || me.votedFor === request.from`. In `then`: `me.votedFor = request.from; act.restartElectionTimer(); act.reply({ type: 'RequestVoteReply', term: me.currentTerm, voteGranted: true });`. `otherwise` only replies, with voteGranted false.",
  ],
  'refuse-stale-candidate': [
    'This rule is like refuse-stale-leader from chapter 2. What does a candidate from an older term need to know? See Fig. 2 RequestVote 1.',
    'Compare request.term with me.currentTerm. The reply has the fields term and voteGranted.',
    "The condition holds if request.term is smaller than me.currentTerm. Reply with a 'RequestVoteReply' that has this node's term, and voteGranted false.",
  ],
  'adopt-newer-term': [
    'This chapter adds two fields to a node. Are they still true once the node is in a newer term? See Fig. 2, State.',
    'Two fields belong to the old term: me.votedFor and me.votesGranted.',
    'In `also`: `me.votedFor = null; me.votesGranted = [];`.',
  ],
  'count-vote': [
    'A reply reaches a candidate. What must be true of it before the candidate may take it for a vote? See §5.2.',
    'Compare reply.term with me.currentTerm. Look at reply.voteGranted, and at whether me.votesGranted already includes reply.from.',
    "A vote counts if `reply.term === me.currentTerm && reply.voteGranted && !me.votesGranted.includes(reply.from)`, and the node is still a candidate: `me.role === 'candidate'`. Then `me.votesGranted = [...me.votesGranted, reply.from].sort();`.",
  ],
  'become-leader': [
    'How many votes does a candidate need so that no other candidate can get as many in the same term? See §5.2.',
    'It needs more than half of the whole cluster, which has one node more than `peers`.',
    '`majority` returns `Math.floor((me.peers.length + 1) / 2) + 1`. The condition is `me.votesGranted.length >= majority(me)`.',
  ],
};
