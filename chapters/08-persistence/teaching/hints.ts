// The hints for the exercise of chapter 8, by the name of the rule. Each rule has three hints,
// which go from a question to nearly the answer.

import type { HintsByRule } from '../../../lib/chapter/scenario.ts';

export const hints: HintsByRule = {
  'grant-vote': [
    'Suppose that the node crashes after any line of this action. What have others heard from it by then, and what does it still know?',
    'A node must not vote for somebody else in the same term, even after a crash. So its vote is on disk before the reply leaves (Fig. 2). If the term was new, adopt-newer-term has already written it.',
    "The action is `me.votedFor = request.from; act.persist({ votedFor: me.votedFor }); act.restartElectionTimer(); act.reply({ type: 'RequestVoteReply', term: me.currentTerm, voteGranted: true });`.",
  ],
  'adopt-newer-term': [
    'This rule changes several fields. Which of them, if any, must the node still know after a crash?',
    'currentTerm and votedFor are persistent state (Fig. 2), and the vote belongs to the term, so write both at once. The rules that reply come later in the list.',
    'The action is `act.persist({ currentTerm: me.currentTerm, votedFor: me.votedFor });`.',
  ],
  'start-election': [
    'The candidate is about to tell everybody that it has started a new term. What could go wrong if it forgot that, and its own vote?',
    'The action of chapter 7 is already there. Also write me.currentTerm and me.votedFor. Where does this write belong?',
    'Change the fields as in chapter 7. Then call act.persist with the term and the vote. Only after that, restart the election timer and broadcast the RequestVote.',
  ],
  'append-entries': [
    'The next rule replies to the leader. What does the leader conclude from that reply?',
    'The leader counts the reply as a copy of the entries, so they must be on disk by then (Fig. 2). The first of them belongs at the index after prevLogIndex.',
    'The action is `act.persist({ log: { from: append.prevLogIndex + 1, entries: append.entries } });`.',
  ],
  'truncate-conflict': [
    'Which log is on disk if this follower crashes between two writes, yours and that of the new entries? And after both?',
    'New entries replace old ones on the disk one by one, but the old entries after the last new one stay. me.log is already shorter, and the log on disk has to end at the same index. If it ends earlier, a crash before the next write loses entries that match, and may be committed.',
    'The action is `act.persist({ log: { upTo: me.log.lastIndex } });`.',
  ],
  'append-command': [
    'Which copies of this entry will the leader count when it commits?',
    'The leader counts its own copy, too, so that one must survive a crash (thesis §3.8). Write the entry at its index, me.log.lastIndex, before you send it to the others.',
    'The action is `me.log = me.log.append([{ term: me.currentTerm, command: request.command }]); act.persist({ log: { from: me.log.lastIndex, entries: me.log.entriesFrom(me.log.lastIndex) } }); for (const peer of me.peers) sendEntries(me, peer, act);`.',
  ],
  'become-leader': [
    'The new leader counts itself among the nodes that store its first entry. Is that still true if it crashes and restarts?',
    'Append the entry first. Then write it at its index, which is me.log.lastIndex. See LogWrite in lib/node/contract.ts.',
    'After the no-op is appended, call act.persist with log: { from: me.log.lastIndex, entries: me.log.entriesFrom(me.log.lastIndex) }. That comes before the entries are sent.',
  ],
};
