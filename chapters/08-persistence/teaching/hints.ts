// Help with the exercise of chapter 8: for each rule three hints, from a question to nearly the answer.

import type { Hints } from '../../../lib/chapter/scenario.ts';

export const hints: Hints = {
  'grant-vote': [
    'After a crash, this node must not vote for somebody else in the same term. When does its vote start to count for the candidate?',
    'If the term was new, adopt-newer-term has already written it, so only me.votedFor is left. Does the write come before or after the reply?',
    'Set me.votedFor to the sender, and write it with act.persist. Then restart the election timer, and reply with voteGranted true.',
  ],
  'adopt-newer-term': [
    'This node is about to reply in the newer term. Which of the fields that changed must it still know after a crash? See "Persistent state on all servers" in Fig. 2.',
    'There are two: me.currentTerm, and me.votedFor, which belongs to that term. Write both at once.',
    'Call act.persist with both fields. The rules that reply come later in the list, so their messages are sent later.',
  ],
  'start-election': [
    'The candidate is about to tell everybody that it has started a new term. What could go wrong if it forgot that, and its own vote?',
    'The action of chapter 7 is already there. Also write me.currentTerm and me.votedFor. Where does this write belong?',
    'Change the fields as in chapter 7. Then call act.persist with the term and the vote. Only after that, restart the election timer and broadcast the RequestVote.',
  ],
  'append-entries': [
    'The next rule tells the leader that the entries are stored. What has to happen before that?',
    'The first new entry belongs at the index after append.prevLogIndex.',
    'Call act.persist with log: { from: prevLogIndex + 1, entries }.',
  ],
  'truncate-conflict': [
    'New entries replace old ones on the disk, one by one. But what about the old entries after the last new one?',
    'me.log is already shorter. The log on disk has to end at the same index.',
    'Call act.persist with log: { upTo: me.log.lastIndex }.',
  ],
  'append-command': [
    'The leader counts itself among the nodes that store an entry. So where must the entry be?',
    'Write the entry at its index, me.log.lastIndex, before you send it to the others.',
    'After the entry is appended, call act.persist with log: { from: me.log.lastIndex, entries: me.log.entriesFrom(me.log.lastIndex) }. That comes before sendEntries.',
  ],
  'become-leader': [
    'The new leader counts itself among the nodes that store its first entry. Is that still true if it crashes and restarts?',
    'Append the entry first. Then write it at its index, which is me.log.lastIndex. See LogWrite in lib/node/contract.ts.',
    'After the no-op is appended, call act.persist with log: { from: me.log.lastIndex, entries: me.log.entriesFrom(me.log.lastIndex) }. That comes before the entries are sent.',
  ],
};
