// Help with the exercise of chapter 6: for each rule three hints, from a question to nearly the answer.

import type { Hints } from '../../../lib/chapter/scenario.ts';

export const hints: Hints = {
  'advance-commit-index': [
    'In Figure 8, a majority stores an entry from an old term, and it is still lost. So which entries may a leader count? See §5.4.2.',
    'majorityIndex(me) is the highest index that a majority stores. Compare it with me.commitIndex, as before. Then compare the term of the entry there with me.currentTerm.',
    'Both must be true: the index is greater than me.commitIndex, and me.log.termAt(index) is me.currentTerm. The action is the same as in chapter 4.',
  ],
  'become-leader': [
    'A leader no longer counts entries from older terms, so they might wait forever. What can it do right away to get them committed (§8)? And why does a leader need its election timer now? See thesis §6.2.',
    'Begin as in chapter 4, by hand or with startLeading. Then send entries to all peers, and restart the heartbeat timer. New are me.heardFrom, an entry with the command noOp, and the election timer.',
    'Once nextIndex and matchIndex are set, set heardFrom to an empty list. Append { term: me.currentTerm, command: noOp } before you send entries, so that it is among them. Restart both timers.',
  ],
  'note-contact': [
    'A rejection shows that a follower is still there, too. Which replies prove that the leader can reach a follower in its current term?',
    'Look at me.role, and compare reply.term with me.currentTerm. Then see how step-down uses the list. What does its length have to mean?',
    'Add a condition: me.heardFrom must not contain reply.from yet. Then add the sender to it. Make a new list and sort it. It does not matter whether the follower accepted the entries.',
  ],
  'step-down': [
    'The leader has a list of the followers that replied. Does it count itself, too? And what must it forget when it stops leading? See thesis §6.2.',
    'Look at me.role, and compare me.heardFrom.length with chapter3.majority(me). The file state.ts of chapter 4 has a function for a leader that stops leading.',
    "The followers on the list and the leader itself are fewer than a majority. Then set the role to 'follower' and call stopLeading. The term stays the same.",
  ],
  'restart-election-timer': [
    'A timer that has run out does not start again by itself, neither on a leader nor on any other node. And do the replies of the last period say anything about the next one?',
    'Change one field, me.heardFrom, and restart one timer. There is no condition.',
    'Set me.heardFrom to an empty list and restart the election timer. This rule comes after step-down, which still needs the list.',
  ],
  'count-acknowledgment': [
    'A leader that steps down stays in its term. What should it do with acknowledgments that arrive after that?',
    'The new condition looks at me.role.',
    "It holds if the role is 'leader'.",
  ],
  'adopt-newer-term': [
    'A leader has noted which followers replied to it. What is this list worth once there is a newer term?',
    'Only one field changes: me.heardFrom.',
    'Set it to an empty list.',
  ],
};
