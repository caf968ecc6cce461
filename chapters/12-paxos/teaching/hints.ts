// Hints for the exercise of chapter 12, keyed by the name of a rule. Each rule has three hints,
// which go from a question to nearly the answer.

import type { HintsByRule } from '../../../lib/chapter/scenario.ts';

export const hints: HintsByRule = {
  'note-request': [
    'A node proposes nothing until its timer runs out. Where does it keep the value until then?',
    'me.wanted is null until a client asks.',
    'If me.wanted is null, set it to request.command.',
  ],
  prepare: [
    'The election timer of every node runs out now and then. Which nodes have a reason to start a term?',
    'A node has a reason if me.wanted is not null and me.chosen is still null. nextTerm(me) returns its next term.',
    'Become a candidate in nextTerm(me), with one promise: { [me.id]: me.accepted }. Persist currentTerm, restart the election timer, and broadcast a Prepare. Otherwise only restart the timer.',
  ],
  'adopt-newer-term': [
    'In Raft, a node that sees a newer term adopts it. What does a Paxos node promise by doing so, and what if it crashes?',
    'Two fields change, currentTerm and role. One of them must be on disk before any reply leaves.',
    'Set me.currentTerm to message.term and the role to follower. Persist currentTerm. You may also restart the election timer, which gives the candidate more time to get its value chosen.',
  ],
  promise: [
    'When this rule sees the request, adopt-newer-term has already made the promise. What does the candidate need to know?',
    'Reply with two fields of your state.',
    'Reply with a PrepareReply with me.currentTerm and me.accepted. If you have promised a newer term, the reply says so.',
  ],
  'count-promise': [
    'What does a candidate need to remember from a reply? Is every reply a promise that it can use?',
    'me.promises holds what each node had accepted. What exactly did the sender promise, and what may this node have done since it asked?',
    "The rule fires if me.role === 'candidate' and reply.term === me.currentTerm. The action: me.promises = { ...me.promises, [reply.from]: reply.accepted };",
  ],
  propose: [
    'Which value may already have been chosen in an older term, and which of the promises would tell you?',
    'me.promises holds what each node had accepted, or null. Only the entry with the highest term counts. If there is none, you are free to propose me.wanted.',
    'If you are a candidate with majority(me) promises, take the command of the entry with the highest term, or else me.wanted. Become leader, accept that value yourself in currentTerm, set acceptedBy to [me.id], persist accepted, and broadcast an Accept.',
  ],
  accept: [
    'A node may accept a value in a term that it never promised. When must it refuse?',
    'Compare request.term with me.currentTerm. The accepted value must be on disk before the reply leaves.',
    'If the term is at least me.currentTerm, set me.accepted to that term and value, persist it, and reply with success true. Otherwise reply with me.currentTerm and success false. A node that accepts may also restart its election timer, which gives the leader more time.',
  ],
  'count-acceptance': [
    'A value is chosen by a majority in one term. Which replies say nothing about your current term?',
    'Compare reply.term with me.currentTerm, and look at reply.success.',
    'If the terms are equal and reply.success is true, add reply.from to me.acceptedBy. Each node counts once, in alphabetical order.',
  ],
  choose: [
    'When is a value chosen, and who needs to know?',
    'Count me.acceptedBy, which includes yourself. The value is in me.accepted.',
    'If you are the leader and acceptedBy has majority(me) members, become a follower, set me.chosen to the command in me.accepted, and broadcast a Chosen.',
  ],
  learn: [
    'This node may have missed both phases. Where does it find the chosen value?',
    'The message has the value. Besides the role, only me.chosen changes.',
    'Set me.chosen to the value in the message, and become a follower.',
  ],
};
