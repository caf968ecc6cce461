// The hints for the exercise of chapter 2, by the name of the rule. Each rule has three, which go
// from a question to nearly the answer.

import type { HintsByRule } from '../../../lib/chapter/scenario.ts';

export const hints: HintsByRule = {
  'adopt-newer-term': [
    'What does a newer term tell a node about its own role? See §5.1. And if the node was the leader: is its election timer still running?',
    'Compare message.term with me.currentTerm. The action sets me.currentTerm and me.role. The election timer depends on the role that the node had before.',
    "The condition holds when message.term is greater than me.currentTerm. If the role is 'leader', restart the election timer. Then adopt the term, and become a 'follower'.",
  ],
  'refuse-stale-leader': [
    'How does a node recognize the heartbeat of an old leader? And how does that leader find out that it is old? See Fig. 2 AppendEntries 1.',
    'Compare heartbeat.term with me.currentTerm. The reply has the fields term and success. Whose term helps the sender?',
    "The condition holds when heartbeat.term is smaller than me.currentTerm. Reply with an 'AppendEntriesReply' that has this node's term, and success false.",
  ],
  'start-election': [
    'The action of chapter 1 made the node a candidate. What makes its attempt newer than all earlier ones? See §5.2.',
    'Only one field has to change: me.currentTerm.',
    'Add one to the term. The earlier action does everything else.',
  ],
  'become-leader': [
    'This action replaces the one of chapter 1, so it has to do the same three things. What does every message carry from now on? See §5.1.',
    'The AppendEntries has a new field, term. Take it from me.currentTerm.',
    "As in chapter 1: become 'leader', broadcast, restart the heartbeat timer. The message is { type: 'AppendEntries', term: … }.",
  ],
  'send-heartbeats': [
    'A heartbeat of chapter 1 had no term. What is missing for a node that receives it now?',
    'The AppendEntries has a new field, term. Take it from me.currentTerm.',
    'As in chapter 1: broadcast, and restart the heartbeat timer. The message also has the current term.',
  ],
};
