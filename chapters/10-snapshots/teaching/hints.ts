// Hints for the exercise of chapter 10, keyed by the name of a rule. Each rule has three hints,
// which go from a question to nearly the answer.

import type { HintsByRule } from '../../../lib/chapter/scenario.ts';

export const hints: HintsByRule = {
  'compact-log': [
    'Which entries can a node discard without asking anyone? What does it have to remember about the last one?',
    'It can discard the applied ones. Once compactAfter of them are in the log, take a snapshot at me.lastApplied with the term of that entry, and write it together with the shorter log.',
    'The condition is me.lastApplied - me.log.lastIncludedIndex >= compactAfter. The action: const lastIncludedIndex = me.lastApplied; const lastIncludedTerm = me.log.termAt(lastIncludedIndex) ?? 0; me.snapshot = { lastIncludedIndex, lastIncludedTerm, machine: me.machine, sessions: me.sessions }; me.log = me.log.compactedTo(lastIncludedIndex, lastIncludedTerm); act.persist({ snapshot: me.snapshot, log: { lastIncludedIndex, lastIncludedTerm } });',
  ],
  'send-heartbeats': [
    'Some followers need entries that the leader has discarded. Which function decides what a follower gets?',
    'state.ts of this chapter has its own startRound. It calls sendNext for each peer.',
    "Call this chapter's startRound(me, act).",
  ],
  'append-command': [
    'The leader appends and writes the command as in chapter 9. Which followers can it send the new entry to?',
    'It can send it to those that do not need a snapshot first. sendNext decides that for each peer.',
    'Append an entry with term, command and whose(request). Write it with act.persist, from its index on. Then call sendNext(me, peer, act) for each peer.',
  ],
  'read-by-index': [
    'A read starts a round of messages, and one of the followers may need a snapshot. What changes?',
    'Only the function that starts the round. The read waits as in chapter 9.',
    "Call this chapter's startRound(me, act). Then add { command, ...whose(request), readIndex: me.commitIndex, round: me.round } to me.waitingReads.",
  ],
  'catch-up': [
    'A follower rejects entries, and the leader goes back. What if it goes back to an index that it has discarded?',
    'sendNext sends either entries or a snapshot, whichever the follower needs.',
    'Call sendNext(me, reply.from, act).',
  ],
  'count-snapshot': [
    'What does a leader know about a follower that has installed a snapshot? Which replies must it ignore?',
    'This is like count-acknowledgment: only a leader counts, only in its own term, and only if the reply says more than it knew. The follower no longer needs this snapshot.',
    'The conditions are: is leader, current term, reply.installed, and lastIncludedIndex greater than matchIndex. Then set matchIndex to lastIncludedIndex, set nextIndex to one more, and remove the follower from me.sending.',
  ],
  'cancel-reads': [
    'Which of the new fields is only for leaders?',
    'me.sending says which snapshot each follower is getting.',
    'Set me.sending to {}.',
  ],
  'refuse-stale-snapshot': [
    'A node rejects everything from a leader of an older term. What does that leader have to learn from the reply? See refuse-stale-leader.',
    'The condition compares install.term with me.currentTerm. state.ts has a function for the reply while the snapshot is not complete.',
    'The condition is install.term < me.currentTerm. Then call act.reply(progress(me, install)).',
  ],
  'skip-old-snapshot': [
    'When does a snapshot contain nothing new? What would go wrong if the node installed it?',
    'Compare install.lastIncludedIndex with me.commitIndex. The leader still needs to know that nothing is missing.',
    'The condition is install.lastIncludedIndex <= me.commitIndex. Then call act.reply(installed(me, install)).',
  ],
  'discard-log': [
    'All chunks have arrived. When are the entries after the snapshot still good? See steps 6 and 7 of Fig. 13.',
    "They are good if the log has an entry with the index and term of the snapshot's last entry. me.log.termAt returns undefined if there is no entry.",
    'The condition is me.log.termAt(install.lastIncludedIndex) !== install.lastIncludedTerm. Then set me.log = me.log.upTo(me.log.lastIncludedIndex), which is a log without entries.',
  ],
  'install-snapshot': [
    'Which parts of the state does a snapshot replace? What has to be on disk before the node replies?',
    'It replaces snapshot, machine, and sessions, and everything in it is committed and applied. The log has to start after the snapshot. Write the snapshot and the log together.',
    'Set me.snapshot to snapshotOf(me.receiving), and take machine and sessions from it. commitIndex and lastApplied become lastIncludedIndex. Set me.receiving to null, and me.log to me.log.compactedTo(lastIncludedIndex, lastIncludedTerm). Then call act.persist with the snapshot and with log: upTo me.log.lastIndex, lastIncludedIndex and lastIncludedTerm. Last, call act.reply(installed(me, install)).',
  ],
  'skip-discarded': [
    'Entries arrive that start where this node has already discarded its log. Why can they not conflict with it?',
    'A snapshot only covers committed entries. So this node agrees with every leader up to me.log.lastIncludedIndex, and can say so.',
    'The condition is append.prevLogIndex < me.log.lastIncludedIndex. Then reply with replyTo(me, append, true), but with me.log.lastIncludedIndex as lastIndex.',
  ],
  'begin-snapshot': [
    'A chunk arrives. How can you tell that it belongs to a new snapshot, and not to an old one that no longer matters?',
    'It is new if the node is not receiving any snapshot, or is receiving one from an older term or with a lower lastIncludedIndex.',
    'The condition is: receiving === null, or receiving.term < install.term, or receiving.lastIncludedIndex < install.lastIncludedIndex. Then set me.receiving to the term, lastIncludedIndex and lastIncludedTerm of install, with empty data.',
  ],
  'store-chunk': [
    'What can the network do to a chunk? Which ones can you add to what has arrived?',
    'A chunk has to be from the snapshot in me.receiving, with the same term and lastIncludedIndex. It also has to begin where the data there ends.',
    'The chunk fits if me.receiving?.term === install.term && me.receiving.lastIncludedIndex === install.lastIncludedIndex && install.offset === me.receiving.data.length. The action: if (me.receiving) me.receiving = { ...me.receiving, data: [...me.receiving.data, ...install.data] };',
  ],
  'ask-for-chunk': [
    'How does the leader know which chunk to send next?',
    'All chunks have arrived if this is the last one, it belongs to me.receiving, and the data there ends where this chunk does. progress makes the reply.',
    'The condition holds if install.done is false, or me.receiving has another term or lastIncludedIndex, or the length of its data is not install.offset + install.data.length. Then call act.reply(progress(me, install)).',
  ],
  'send-more': [
    'A follower has replied to a chunk. What can it need next?',
    'It needs the chunk at reply.offset, or entries. sendNext finds that chunk in me.nextChunk. The first three conditions are the same as in catch-up. For the last one, see asksAgain.',
    "The follower's nextIndex is at most me.log.lastIndex, and asksAgain(me, reply) is false. Then set me.nextChunk[from] to the lastIncludedIndex and offset of the reply, and call sendNext(me, from, act).",
  ],
  'follow-snapshot-leader': [
    'A node that gets a snapshot hears from the leader of its term. What does it do if that leader sends entries?',
    'Do the same as follow-leader in chapter 7, including what earlier chapters do in it: role, leader, contact, pre-votes, and two timers.',
    "Set me.role = 'follower', me.leaderId = install.from, me.hearsLeader = true and me.preVotesGranted = []. Restart the election timer and the contact timer.",
  ],
  'note-snapshot-contact': [
    'A leader that does not hear from a majority steps down. Does a follower that is receiving a snapshot count?',
    'Yes. The conditions and the action are those of note-contact in chapter 6, but for another reply.',
    "The conditions are me.role === 'leader', reply.term === me.currentTerm, and that the sender is not in me.heardFrom. Then add it, in alphabetical order.",
  ],
  'postpone-compaction': [
    'A follower has just installed a snapshot. Which entries does it need next, and does the leader still have them?',
    'See isAnyCatchingUp and mostKept in state.ts. The log has me.lastApplied - me.log.lastIncludedIndex applied entries.',
    'The conditions: there are at least compactAfter applied entries, isAnyCatchingUp(me), and there are fewer than mostKept(me). The action does nothing.',
  ],
};
