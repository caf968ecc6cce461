// The hints for the exercise of chapter 4, by the name of the rule. Each rule has three hints,
// which go from a question to nearly the answer.

import type { HintsByRule } from '../../../lib/chapter/scenario.ts';

const storing: HintsByRule = {
  'become-leader': [
    'A new leader does not know what the others store. What does it guess, and what does it know for sure? See Fig. 2, State on leaders.',
    'It has to set role, leaderId, nextIndex, and matchIndex. The last two have a number for each of me.peers. Then each peer gets its first AppendEntries, and a timer starts.',
    'leaderId is me.id. For each peer, nextIndex is me.log.lastIndex + 1, and matchIndex is 0. Make each record with Object.fromEntries(me.peers.map((peer) => [peer, …])). Then call sendEntries for each peer, and restart the heartbeat timer.',
  ],
  'append-command': [
    'What does a leader do with a new command first, and what next? And what can any other node tell the client? See Fig. 2 Leaders 2 and §8.',
    'An entry has a term and a command. me.log.append takes a list of entries and returns a new log. Other nodes use act.answer, which takes the command, whether it was applied, and the leader.',
    "A 'leader' sets its log to the log with { term: currentTerm, command } appended, and calls sendEntries for each peer. It does not answer yet. Any other node answers the command with false and leaderId.",
  ],
  'send-heartbeats': [
    'Each follower may need different entries. Can the leader still send the same message to everyone? See Fig. 2 Leaders 3.',
    'Instead of a broadcast, each peer gets the entries from its nextIndex on. See sendEntries in state.ts.',
    'Call sendEntries for each of me.peers, then restart the heartbeat timer.',
  ],
  'check-consistency': [
    'The message names the entry just before the new ones. When may the follower append the new ones? See §5.3 and Fig. 2 AppendEntries 2.',
    'Compare me.log.termAt(…) with append.prevLogTerm. After the end of the log, termAt returns undefined. At index 0, it returns 0.',
    'The condition is `me.log.termAt(append.prevLogIndex) !== append.prevLogTerm`. That includes a log that is too short. `then` calls `act.reply(replyTo(me, append, false))`.',
  ],
  'refuse-conflict': [
    'The entry before the new ones matches. Can the follower still have a different entry where the new ones belong? See Fig. 2 AppendEntries 3. (In this chapter, the follower only rejects them.)',
    'me.log.firstConflict takes the index of the first new entry, and the new entries. It returns undefined if nothing conflicts.',
    'The new entries begin right after prevLogIndex. If firstConflict returns an index, reply with replyTo and success false.',
  ],
  'append-entries': [
    'Where in the log do the entries of this message belong, and what may be there already? See Fig. 2 AppendEntries 4.',
    'Compare lastIndexOf(append) with me.log.lastIndex. Nothing conflicts at this point, so entries at the same index are identical.',
    'The condition is `lastIndexOf(append) > me.log.lastIndex`. In `then`: `me.log = me.log.upTo(append.prevLogIndex).append(append.entries);`.',
  ],
  acknowledge: [
    'If anything was wrong, an earlier rule has stopped the event. What does the leader want to know now?',
    'Send an AppendEntriesReply with success true. It says how far the logs are known to match. Is that the end of the message, or the end of this log?',
    'The reply has the current term, success true, the prevLogIndex of the message, and lastIndexOf(append) as lastIndex. Entries after that one may differ from those of the leader.',
  ],
  'count-acknowledgment': [
    "A reply reaches the leader. When does it prove something new about the follower's log? See Fig. 2 Leaders 3.",
    'Check reply.success, and compare reply.lastIndex with me.matchIndex[reply.from]. If nothing is known about that node yet, use 0. How long can a reply be in flight, and what can happen to the leader meanwhile?',
    'A reply counts if `reply.term === me.currentTerm && reply.success && reply.lastIndex > (me.matchIndex[reply.from] ?? 0)`. Then `me.matchIndex[reply.from] = reply.lastIndex; me.nextIndex[reply.from] = reply.lastIndex + 1;`.',
  ],
};

const committing: HintsByRule = {
  'advance-commit-index': [
    'Up to which index has a majority stored the log? Suppose that three nodes store entries up to 5, 3, and 1. And five nodes? See Fig. 2 Leaders 4.',
    "Take matchIndex for each peer (0 if it is missing), and the leader's own log.lastIndex. Sort them from the highest down. majority(me) says how many nodes are needed.",
    "In `majorityIndex`: `if (me.role !== 'leader') return 0; const stored = [me.log.lastIndex, ...me.peers.map((peer) => me.matchIndex[peer] ?? 0)]; return stored.sort((a, b) => b - a)[majority(me) - 1] ?? 0;`. If the result is greater than me.commitIndex, it becomes the new commitIndex.",
  ],
  'apply-committed': [
    'There may be several entries that are committed but not applied yet. In which order must they be applied, and which clients are waiting for an answer? See Fig. 2 All Servers 1.',
    'lastApplied catches up with commitIndex, one entry at a time. For each entry, applyCommand returns the new me.machine, and act.apply reports the command. Only a leader calls act.answer, and only for entries from its own term.',
    'While lastApplied is smaller than commitIndex: add one, take that entry from the log, apply its command to the machine, and call act.apply. If this node leads, the entry is from currentTerm, and the command is not noOp, then call act.answer(command, true, me.id).',
  ],
  'learn-commit-index': [
    'The leader says how much of its log is committed. How much of that log does this one message vouch for? See Fig. 2 AppendEntries 5.',
    'There are two limits: append.leaderCommit, and lastIndexOf(append), up to which the log is known to match. Compare them with me.commitIndex.',
    'The condition is `Math.min(append.leaderCommit, lastIndexOf(append)) > me.commitIndex`. In `then`: `me.commitIndex = Math.min(append.leaderCommit, lastIndexOf(append));`.',
  ],
};

const comparing: HintsByRule = {
  'request-votes': [
    "Voters compare the candidate's log with their own. What do they have to know about it? See Fig. 2, arguments of RequestVote.",
    'Besides the term, the message has lastLogIndex and lastLogTerm. See lastIndex and lastTerm of me.log.',
    "Broadcast a 'RequestVote' with the current term, the last index of the log, and the last term of the log.",
  ],
  'grant-vote': [
    "A voter knows only where the candidate's log ends. When may that log lack a committed entry that the voter has? See the last paragraph of §5.4.1.",
    'First compare lastLogTerm with the last term of the log. Only if they are equal, compare lastLogIndex with its last index.',
    '`isUpToDate` returns `candidate.lastLogTerm > log.lastTerm || (candidate.lastLogTerm === log.lastTerm && candidate.lastLogIndex >= log.lastIndex)`. The condition is `isUpToDate(request, me.log)`.',
  ],
};

const knowingTheLeader: HintsByRule = {
  'follow-leader': [
    'A client may ask this node who the leader is. Which message tells it?',
    'Change one field: me.leaderId. The message says who sent it.',
    'leaderId becomes append.from.',
  ],
  'start-election': [
    'A node starts an election. Does it still know a leader to whom it could send clients?',
    'Change one field: me.leaderId.',
    'No leader is known now, so leaderId becomes null.',
  ],
  'adopt-newer-term': [
    'What does a node know only because it is the leader, or only about the leader of its old term? In a newer term, none of that is true.',
    'There are three such fields: leaderId, nextIndex, and matchIndex. One function in state.ts resets them.',
    'Call stopLeading with the node.',
  ],
  'refuse-stale-leader': [
    'The node rejects the message, as in chapter 2. But a reply now also says which entries it is about.',
    'See the fields of AppendEntriesReply in state.ts, and the function there that makes one.',
    'Reply with the result of replyTo for this node, this message, and success false.',
  ],
};

export const hints: HintsByRule = { ...storing, ...committing, ...comparing, ...knowingTheLeader };
