// The hints for the exercise of chapter 6, by the name of the rule. Each rule has three hints,
// which go from a question to nearly the answer.

import type { HintsByRule } from '../../../lib/chapter/scenario.ts';

export const hints: HintsByRule = {
  'advance-commit-index': [
    'When did the leader of chapter 4 commit an entry? Could such an entry still be lost?',
    'In Figure 8, a majority stores an entry from an old term, and it is still lost. So a leader counts copies only of entries from its own term (§5.4.2). majorityIndex(me) is the highest index that a majority stores.',
    'The condition is `majorityIndex(me) > me.commitIndex && me.log.termAt(majorityIndex(me)) === me.currentTerm`. The action is `me.commitIndex = majorityIndex(me);`.',
  ],
  'become-leader': [
    'A new leader may find entries in its log that are not committed yet. What happens to them?',
    'They are committed only along with an entry of the new term, so the leader appends a no-op right away (§8). Its election timer now tells it when to check for a quorum, so it starts that period afresh (thesis §6.2).',
    'The action is `startLeading(me); me.heardFrom = []; me.log = me.log.append([{ term: me.currentTerm, command: noOp }]); for (const peer of me.peers) sendEntries(me, peer, act); act.restartHeartbeatTimer(); act.restartElectionTimer();`.',
  ],
  'note-contact': [
    'A rejection shows that a follower is still there, too. Which replies prove that the leader can reach a follower in its current term?',
    'Look at me.role, and compare reply.term with me.currentTerm. Then see how step-down uses the list. What does its length have to mean?',
    'Add a condition: me.heardFrom must not contain reply.from yet. Then add the sender to it. Make a new list and sort it. It does not matter whether the follower accepted the entries.',
  ],
  'step-down': [
    'The leader has a list of the followers that replied. When is the leader no longer of any use to its clients? And what does a node forget when it stops leading?',
    'A leader steps down if it has not heard from a majority, of which it is a part (thesis §6.2). It becomes a follower and forgets who leads. It stays in its term, so it keeps its vote.',
    "The rule fires if `me.role === 'leader'` and `me.heardFrom.length + 1 < chapter3.majority(me)`. The action is `me.role = 'follower'; stopLeading(me);`.",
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
