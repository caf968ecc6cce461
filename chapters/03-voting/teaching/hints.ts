// Help with the exercise of chapter 3: for each rule three hints, from a question to nearly the answer.

import type { Hints } from '../../../lib/chapter/scenario.ts';

export const hints: Hints = {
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
    'A message can arrive twice. So when may a node that has already voted say yes again? And why should it then wait for a while before it starts an election? See Fig. 2 RequestVote 2 and Followers 2.',
    'Look at me.votedFor. It is null, or a name that you can compare with request.from. If the answer is yes, one field changes and one timer restarts. Both replies carry the term.',
    "The condition holds if votedFor is null or the candidate that asks. Then set votedFor, restart the election timer, and reply with voteGranted true. Otherwise, only reply with voteGranted false. Both replies are a 'RequestVoteReply' with the current term.",
  ],
  'refuse-stale-candidate': [
    'This rule is like refuse-stale-leader from chapter 2. What does a candidate from an older term need to know? See Fig. 2 RequestVote 1.',
    'Compare request.term with me.currentTerm. The reply has the fields term and voteGranted.',
    "The condition holds if request.term is smaller than me.currentTerm. Reply with a 'RequestVoteReply' that has this node's term, and voteGranted false.",
  ],
  'adopt-newer-term': [
    'A node has one vote per term (§5.2). Has it voted in a term that it has only just heard about?',
    'Two fields belong to the old term: me.votedFor and me.votesGranted.',
    'votedFor becomes null, and votesGranted becomes an empty list.',
  ],
  'count-vote': [
    'A vote may arrive late or twice. It may be a no, or the election may already be over. Which votes count? The four conditions name them.',
    'Compare reply.term with me.currentTerm. Look at me.role, at reply.voteGranted, and at whether me.votesGranted already includes reply.from.',
    'The terms are equal, the role is candidate, the vote was granted, and the list does not include the voter yet. Then replace the list by a new one that includes the voter, in alphabetical order (sort it).',
  ],
  'become-leader': [
    'How many votes does a candidate need so that no other candidate can get as many in the same term? Count the whole cluster: me.peers leaves out the node itself. See §5.2.',
    'majority(me) depends on me.peers.length. The new condition compares it with me.votesGranted.length.',
    'The cluster has one node more than me.peers. A majority is half of that, rounded down, plus one. The condition holds if the candidate has at least that many votes.',
  ],
};
