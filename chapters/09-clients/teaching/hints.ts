// Hints for the exercise of chapter 9: three for each rule, from a question to nearly the answer.

import type { Hints } from '../../../lib/chapter/scenario.ts';

export const hints: Hints = {
  'append-command': [
    'Every node that applies the entry has to update the session of the client. What does the entry have to contain?',
    'The client and the number, if the request has them: whose(request). A node that is not the leader names the leader, and says which command it is talking about.',
    'Do the same as in chapter 8, with ...whose(request) in the entry. Otherwise: act.answer(request.command, false, me.leaderId, whose(request)).',
  ],
  'apply-committed': [
    'An entry may contain a command that was already executed. Do you still apply the entry? Do you execute the command?',
    "executeOnce compares the command's number with the latest one of its client in me.sessions. If it is lower, do nothing and return undefined. If it is the same, return the saved result. Otherwise, execute the command and save the result.",
    'Work as in chapter 4, in a loop up to commitIndex: executeOnce(me, entry), then act.apply, then act.answer if this leader has a client waiting and executeOnce returned something. executeOnce sets me.machine and me.sessions (to a new object) and returns { ...whose(command), result }. For a command without a client, there is no session, and it returns {}.',
  ],
  'answer-again': [
    'How can a node tell that it has already executed this command?',
    "The client's session has the number of its latest command, and the result. See me.sessions. A request may have no client.",
    'The condition holds if the request has a client and a sequence number, and me.sessions[client] has the same number. Answer with applied true, me.leaderId, and { ...whose(request), result }. The result is the one in the session, or null.',
  ],
  'read-by-index': [
    'The read has to wait for replies to a round that starts after it arrived. What does the leader need to remember until then?',
    'It remembers the command, its client and number, the current commitIndex as readIndex, and the number of the round. Start the round first. Is the commitIndex of every leader up to date?',
    'The conditions: request.read is set, and me.role is leader. Add a third one: knowsCommitted(me). Then call startRound(me, act) and add { command, ...whose(request), readIndex: me.commitIndex, round: me.round } to the end of me.waitingReads.',
  ],
  'note-round': [
    'Replies can be late or duplicated, or come from an earlier term in which this node was also leader. Which replies say something new?',
    'Check me.role. Compare reply.term with me.currentTerm, and reply.round with the latest round that this follower has replied to (0 if there is none).',
    'Store reply.round under reply.from in a new object for me.roundAnswered. It does not matter whether the follower accepted the entries.',
  ],
  'answer-reads': [
    'Reads wait in the order in which they arrived. When can the leader answer the oldest one?',
    'It can answer once a majority has replied to its round or a later one, and everything up to its readIndex is applied. See confirmedRound in state.ts.',
    'Remove the oldest read, get its result from execute(me.machine, read.command), and answer with applied true, me.id, and { ...whose(read), result }. Repeat this as long as the next read can be answered, too.',
  ],
  'cancel-reads': [
    'A leader steps down while clients wait for their reads. Who tells them? And which of its fields are only for leaders?',
    'If me.round is above 0, this node was leader and has not cleaned up yet. Only a leader needs waitingReads, round, and roundAnswered.',
    'If me.role is not leader and me.round is above 0: call act.answer(read.command, false, me.leaderId, whose(read)) for each waiting read. Then set the three fields to [], 0 and {}.',
  ],
  'read-alone': [
    'A read waits until a majority has replied. Who replies in a cluster of one node?',
    'Look at request.read, me.role, and me.peers. The answer is the same as for a read by lease.',
    'The conditions: request.read is set, and the node leads and has no peers. Then get the result from execute(me.machine, request.command), and call act.answer(request.command, true, me.id, { ...whose(request), result }).',
  ],
  'skip-old-acknowledgment': [
    'A reply can acknowledge nothing new and still be news. What else does the leader learn from it?',
    'Compare reply.round with the latest round that this follower has replied to.',
    'The condition is reply.round <= me.roundAnswered[reply.from] (0 if there is none).',
  ],
  'become-leader': [
    'The first messages of a leader are a round, too. What has to be counted?',
    'This works as in chapter 8, but one function now counts the round, sends the messages, and restarts the heartbeat timer: startRound in state.ts.',
    'Do the same as in chapter 8 up to act.persist. Then call startRound(me, act) and restart the election timer.',
  ],
  'send-heartbeats': [
    'What is the difference between a heartbeat and a round of messages?',
    'There is none. Each heartbeat starts a round.',
    'Call startRound(me, act).',
  ],
  'catch-up': [
    'These messages do not start a new round. Which round do they belong to?',
    'They belong to the latest one. sendEntries in state.ts fills it in.',
    'Call sendEntries(me, reply.from, act).',
  ],
  acknowledge: [
    'This reply says how far the logs match. What else does the leader learn from it?',
    'It learns that this node still accepted it as leader when the message of that round arrived.',
    'Call act.reply(replyTo(me, append, true)).',
  ],
  'check-consistency': [
    'This reply also repeats the round. What else does it say?',
    'It has the hint from chapter 5: hintFor(me, append).',
    'Call act.reply(replyTo(me, append, false, hintFor(me, append))).',
  ],
  'refuse-stale-leader': [
    'Every AppendEntriesReply has a new field, round. Whose round is it?',
    'A reply repeats the round of the message that it answers. Otherwise, this one is like any other rejection.',
    'Send the same reply as in check-consistency.',
  ],
  'read-by-lease': [
    'Three things must be true before a leader may answer without sending any message. The client has to allow it. What are the other two?',
    "request.read is 'lease' if the client allows it. holdsLease compares me.round with confirmedRound(me): how many rounds ago did a majority reply? knowsCommitted checks the term of the entry at commitIndex.",
    'holdsLease: confirmedRound(me) is above 0, and me.round is less than leaseRounds above it. knowsCommitted: me.log.termAt(me.commitIndex) is me.currentTerm. Then execute the command on me.machine, use the result but not the new store, and answer with applied true, me.id and { ...whose(request), result }.',
  ],
  'grant-vote': [
    'A leader with a lease relies on its followers for 150 ms. What must they not do in that time?',
    'They must not vote for anyone else. In chapter 7, we added a field that says whether a node has heard from a leader recently.',
    'The condition is !me.hearsLeader.',
  ],
};
