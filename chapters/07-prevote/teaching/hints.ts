// The hints for the exercise of chapter 7, by the name of the rule. Each rule has three hints,
// which go from a question to nearly the answer.

import type { HintsByRule } from '../../../lib/chapter/scenario.ts';

export const hints: HintsByRule = {
  'start-pre-vote': [
    'The node wants to know whether it could win, without disturbing anybody. Which fields does an election change that it must leave alone for now? See thesis §9.6.',
    "Leave currentTerm and votedFor alone. Change role, leaderId, hearsLeader, votesGranted, and preVotesGranted. The 'PreVote' message says which term the node would start, and where its log ends.",
    "Set the role to 'pre-candidate', leaderId to null, hearsLeader to false, and votesGranted to an empty list. preVotesGranted contains only the node itself. Broadcast nextTerm (the current term plus 1) with lastLogIndex and lastLogTerm. You don't need to restart the timer, because restart-election-timer does that.",
  ],
  'grant-pre-vote': [
    'A yes lets the other node start a new term, and everybody has to follow. When is that worth it?',
    'Say yes if the candidate could get your real vote in its next term, and you neither lead nor hear from a leader (thesis §9.6, §4.2.3). A pre-vote promises nothing, so neither answer changes any field or timer.',
    "The rule fires if `request.nextTerm > me.currentTerm`, `me.role !== 'leader' && !me.hearsLeader`, and `isUpToDate(request, me.log)`. The action is `act.reply({ type: 'PreVoteReply', term: me.currentTerm, nextTerm: request.nextTerm, voteGranted: true });`, and a refusal is the same with false.",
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
    'An answer can take a long time to arrive. What may have changed since the node asked?',
    'A yes counts once for each voter, only for the term that the node would start now, and only while the node is still asking (thesis §9.6).',
    "The rule fires if `reply.nextTerm === me.currentTerm + 1`, `me.role === 'pre-candidate'`, `reply.voteGranted`, and `!me.preVotesGranted.includes(reply.from)`. The action is `me.preVotesGranted = [...me.preVotesGranted, reply.from].sort();`.",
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
