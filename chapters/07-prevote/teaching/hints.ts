// Help with the exercise of chapter 7: for each rule three hints, from a question to nearly the answer.

import type { Hints } from '../../../lib/chapter/scenario.ts';

export const hints: Hints = {
  'start-pre-vote': [
    'The node wants to know whether it could win, without disturbing anybody. Which fields does an election change that it must leave alone for now? See thesis §9.6.',
    "Leave currentTerm and votedFor alone. Change role, leaderId, hearsLeader, votesGranted, and preVotesGranted. The 'PreVote' message says which term the node would start, and where its log ends.",
    "Set the role to 'pre-candidate', leaderId to null, hearsLeader to false, and votesGranted to an empty list. preVotesGranted contains only the node itself. Broadcast nextTerm (the current term plus 1) with lastLogIndex and lastLogTerm. You don't need to restart the timer, because restart-election-timer does that.",
  ],
  'grant-pre-vote': [
    'A pre-vote promises nothing, but it should be honest. Could this candidate get a real vote in that term? And is an election needed at all? See thesis §9.6 and §4.2.3.',
    'Compare request.nextTerm with me.currentTerm, and compare the logs with isUpToDate, as for a vote. Neither answer changes any field or timer. What if a node with a good log asks while the cluster is healthy?',
    "Say yes if the next term is greater than the current one and isUpToDate(request, me.log) is true. Add a condition: this node does not lead, and me.hearsLeader is false. Both replies are a 'PreVoteReply' with the current term and the nextTerm of the request.",
  ],
  'follow-leader': [
    'A node has just heard from a leader. For how long should it say no to pre-votes? And is it still a pre-candidate?',
    'Change two fields, me.hearsLeader and me.preVotesGranted, and restart a timer.',
    'Set hearsLeader to true and preVotesGranted to an empty list. Restart the contact timer.',
  ],
  'lose-contact': [
    'The contact timer has run out, so the node has not heard from a leader for the shortest election timeout. What may it do now?',
    'Only one field changes: me.hearsLeader.',
    'Set it to false. The node does not start an election yet. That is up to its election timer.',
  ],
  'count-pre-vote': [
    'This rule is like count-vote in chapter 3. But which term is a pre-vote about?',
    'Compare reply.nextTerm with me.currentTerm + 1, look at me.role and reply.voteGranted, and check whether me.preVotesGranted already contains reply.from.',
    'If all four conditions hold, add the sender to me.preVotesGranted. Make a new list and sort it.',
  ],
  'start-election': [
    'Now the real election starts. What did the rules of chapters 2 to 4 change and send when the election timer ran out? This rule replaces them, so it has to do all of it.',
    'Compare me.preVotesGranted.length with chapter3.majority(me). Then change role, currentTerm, votedFor, votesGranted, and preVotesGranted, restart a timer, and send RequestVote.',
    "Set the role to 'candidate', add 1 to the term, and vote for yourself. Empty preVotesGranted, so that the rule fires only once. Restart the election timer, and broadcast a RequestVote with the new term, lastLogIndex, and lastLogTerm.",
  ],
  'adopt-newer-term': [
    'A pre-candidate has asked about the term after its own. What are the answers worth when its term changes?',
    'Only one field changes: me.preVotesGranted.',
    'Set it to an empty list.',
  ],
};
