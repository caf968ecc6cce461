// Hints for the exercise of chapter 9, keyed by the name of a rule. Each rule has three hints,
// which go from a question to nearly the answer.

import type { HintsByRule } from '../../../lib/chapter/scenario.ts';

export const hints: HintsByRule = {
  'append-command': [
    'Every node that applies the entry has to update the session of the client. What does the entry have to contain?',
    'The client and the number, if the request has them: whose(request). A node that is not the leader names the leader, and says which command it is talking about.',
    'Do the same as in chapter 8, with ...whose(request) in the entry. Otherwise: act.answer(request.command, false, me.leaderId, whose(request)).',
  ],
  'apply-committed': [
    'What must a node remember about a command, so that its client can get the same answer again?',
    "execute(me.machine, command.command) returns the new store and the result. me.sessions has the number and the result of each client's latest command. An entry's number may be higher than that, the same, or lower.",
    "In executeOnce: const { client, sequence = 0 } = command; const session = client === undefined ? undefined : me.sessions[client]; if (session && session.sequence > sequence) return undefined; if (session?.sequence === sequence) return { ...whose(command), result: session.result }; const { store, result } = execute(me.machine, command.command); me.machine = store; if (client !== undefined) me.sessions = { ...me.sessions, [client]: { sequence, result } }; return { ...whose(command), result }; If the rule's action has a todo, too, loop as in chapter 4: call executeOnce(me, entry) and act.apply, and pass what executeOnce returned, if anything, to act.answer.",
  ],
  'answer-again': [
    'How can a node tell that it has already executed this command?',
    "The client's session has the number of its latest command, and the result. See me.sessions. A request may have no client.",
    'The condition holds if the request has a client and a sequence number, and me.sessions[client] has the same number. Answer with applied true, me.leaderId, and { ...whose(request), result }. The result is the one in the session, or null.',
  ],
  'read-by-index': [
    'The leader cannot answer yet. What does it have to find out first, and what must it remember until then?',
    'The read waits in me.waitingReads. Its readIndex is how much of the log it must see, and its round is the one whose replies show that this node still leads. Is the commitIndex of every leader up to date?',
    "The rule fires if request.read !== undefined, me.role === 'leader', and me.log.termAt(me.commitIndex) === me.currentTerm. The action: startRound(me, act); me.waitingReads = [...me.waitingReads, { command: request.command, ...whose(request), readIndex: me.commitIndex, round: me.round }];",
  ],
  'note-round': [
    'What does the leader want to learn from a round? Does every reply tell it that?',
    'A round only asks whether the follower knows of a newer term, so a rejection counts, too. But a reply may be late, and this node may have led before.',
    "The rule fires if me.role === 'leader', reply.term === me.currentTerm, and reply.round > (me.roundAnswered[reply.from] ?? 0). The action: me.roundAnswered = { ...me.roundAnswered, [reply.from]: reply.round };",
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
    'What does a leader have to know before it may answer without sending any message?',
    'holdsLease(me) tells whether a majority has replied to a recent round. That takes the place of a new round, but of nothing else that a read needs.',
    "The rule fires if request.read === 'lease', holdsLease(me), and me.log.termAt(me.commitIndex) === me.currentTerm. holdsLease is confirmedRound(me) > 0 && me.round - confirmedRound(me) < leaseRounds. The action: const { result } = execute(me.machine, request.command); act.answer(request.command, true, me.id, { ...whose(request), result });",
  ],
  'grant-vote': [
    'What does a leader with a lease assume about the other nodes?',
    'It assumes that they elect nobody else for 150 ms. In chapter 7, we added a field that says whether a node has heard from a leader recently.',
    'The condition is !me.hearsLeader.',
  ],
};
