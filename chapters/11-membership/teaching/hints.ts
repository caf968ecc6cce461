// Hints for the exercise of chapter 11, keyed by the name of a rule. Each rule has three hints,
// which go from a question to nearly the answer.

import type { HintsByRule } from '../../../lib/chapter/scenario.ts';

export const hints: HintsByRule = {
  'change-one': [
    'Every majority of the old voters must overlap with every majority of the new ones. For which changes is that always true?',
    'Check caughtUp(me), and count the nodes in difference(me). appendConfiguration writes the entry.',
    'The conditions are caughtUp(me), that difference(me) has length 1, and that me.transfer is null. Then append a configuration with one group, the voters of the change, and set me.change to null.',
  ],
  'use-configuration': [
    'Many rules add entries to the log or delete them. How can one rule notice every change of the configuration?',
    'latestConfiguration(me) finds the latest configuration in the log or in the snapshot. commandOf turns a configuration into text, so that you can compare two of them.',
    "The condition is commandOf(latestConfiguration(me).configuration) !== commandOf(me.configuration). The action: me.configuration = latestConfiguration(me).configuration; me.peers = receivers(me); if (me.role === 'leader') for (const peer of me.peers) sendNext(me, peer, act);",
  ],
  'begin-change': [
    'What could go wrong if the leader accepted every request at once?',
    "A change has to wait until the previous one in the log is committed, and a new leader can't tell whether an earlier one has begun one. A change that only waits in me.change is no reason to refuse. Compare the index from latestConfiguration(me) with me.commitIndex. What did a new leader have to wait for in chapter 9?",
    "A change may begin if me.role === 'leader' && me.transfer === null && me.log.termAt(me.commitIndex) === me.currentTerm && latestConfiguration(me).index <= me.commitIndex. If the actions are yours to write: find the nodes in newcomers(me, voters) that are not in me.peers. Set me.change = roundFor(me, voters) and me.peers = receivers(me). Give each of those nodes nextIndex me.log.lastIndex + 1 and matchIndex 0, and call sendNext(me, node, act). To refuse, call act.answer(commandOf([voters]), false, me.leaderId).",
  ],
  'start-election': [
    'me.preVotesGranted names the nodes that said yes. Which of them count, and how many groups must agree?',
    'isMajority in state.ts takes a configuration and a list of nodes. becomeCandidate in state.ts does everything that starts an election.',
    'The condition is isMajority(me.configuration, me.preVotesGranted). The action is becomeCandidate(me, act, false), because no leader asked for this election.',
  ],
  'become-leader': [
    'The voters can change now. Whose votes count, and how many does a candidate need?',
    'me.configuration has one group of voters, or two in joint consensus. Count the votes in each group by itself. The candidate is in me.votesGranted even if it is not a voter.',
    'The condition is me.configuration.every((voters) => voters.filter((voter) => me.votesGranted.includes(voter)).length > voters.length / 2).',
  ],
  'step-down': [
    'The leader counts the nodes that have replied. Does it always count itself?',
    'me.heardFrom names the nodes that have replied. isMajority ignores nodes that are not voters.',
    'The condition holds if isMajority(me.configuration, …) is false for the leader and me.heardFrom together.',
  ],
  'read-alone': [
    'A leader with peers can still be the only voter. Who are those peers?',
    'They are learners, so ask the configuration instead of me.peers.',
    'The node leads, and isMajority(me.configuration, [me.id]).',
  ],
  'answer-reads': [
    'Only the meaning of a majority has changed. When can the oldest read be answered?',
    'mayAnswer in state.ts checks that.',
    'The condition is mayAnswer(me). The action is the one from chapter 9: answer the oldest read, and repeat as long as mayAnswer(me).',
  ],
  'advance-commit-index': [
    'A follower may be the only voter in its configuration. What would it commit by itself?',
    'majorityIndex in state.ts counts by the configuration. Keep the two conditions from before, but use this function.',
    'majorityIndex(me) is greater than me.commitIndex, and the entry there has the term me.currentTerm. Also, me.role is leader. Then set me.commitIndex to majorityIndex(me).',
  ],
  'note-slow-round': [
    'Reads start rounds of messages, so many rounds can pass in a short time. Which event says that real time has passed?',
    'me.change is null unless a change waits. Its field timedOut is for this.',
    'The condition is me.change !== null. Then set me.change to a copy with timedOut: true.',
  ],
  'begin-next-round': [
    'The new nodes have everything that they were supposed to get, but it took a long time. What have they missed since?',
    'tookTooLong in state.ts checks that. roundFor starts a new round.',
    'Set me.change to roundFor(me, …) with the same voters.',
  ],
  'compact-log': [
    'The log may already contain a newer configuration than the snapshot covers. Which one belongs in the snapshot?',
    'latestConfiguration takes the index up to which it looks.',
    'Do the same as in chapter 10, and add the configuration from latestConfiguration(me, lastIncludedIndex). Find it before you compact the log.',
  ],
  'begin-snapshot': [
    'What does a snapshot contain in this chapter that it did not contain before?',
    'The message has a field configuration, next to lastIncludedIndex and lastIncludedTerm.',
    'Set me.receiving as in chapter 10, and add the configuration from the message.',
  ],
  'enter-joint': [
    'change-one handles changes of one node. What should the leader append for all other changes?',
    'A joint configuration has two groups: the current voters and the voters of the change.',
    'If caughtUp(me) and me.transfer is null, append [me.configuration.flat(), the voters of the change], and set me.change to null.',
  ],
  'leave-joint': [
    'When may the leader leave the joint configuration? It may not be the leader that started the change.',
    'The old voters must no longer be able to decide alone. Compare the index from latestConfiguration(me) with me.commitIndex.',
    "Ours fires if me.role === 'leader' && me.configuration.length > 1 && me.log.termAt(me.commitIndex) === me.currentTerm && latestConfiguration(me).index <= me.commitIndex && me.transfer === null. The action is appendConfiguration(me, me.configuration.slice(-1), act).",
  ],
  resign: [
    'Which configuration tells a leader whether it was removed? And how long does the cluster still need it then?',
    'A node goes by its latest configuration, committed or not (§6). A leader that is not a voter in that configuration keeps leading until the configuration is committed. See isVoter, and the index from latestConfiguration(me).',
    "It steps down if me.role === 'leader' && !isVoter(me.configuration, me.id) && latestConfiguration(me).index <= me.commitIndex. The action: me.role = 'follower'; stopLeading(me);",
  ],
  'start-pre-vote': [
    'A node that was removed should not ask for votes forever. But if its removal is not committed yet, the cluster may still need it as leader. How can a node tell the difference?',
    'Check two things: whether this node is a voter in me.configuration, and whether the latest configuration is known to be committed.',
    'The condition holds if isVoter(me.configuration, me.id), or if latestConfiguration(me).index is greater than me.commitIndex.',
  ],
  'disregard-candidate': [
    'A removed node asks for votes in a newer term than everyone else. Which nodes have no reason to listen?',
    'Those that believe that there is a leader: look at me.role and me.hearsLeader. The exception is an election that the leader has asked for.',
    "Ignore the request if request.term > me.currentTerm && (me.role === 'leader' || me.hearsLeader) && !request.transfer. The action is empty.",
  ],
  'transfer-leadership': [
    'Which nodes can take over, and what do they need first?',
    'The target must be another node that is a voter: see isVoter. me.transfer is null unless a transfer is under way.',
    'Set me.transfer to the target with told false. Restart the election timer, which limits how long the transfer may take, and call sendNext for the target. If the rule refuses, answer `leader X`, where X is the target, with applied false and me.leaderId.',
  ],
  'send-timeout-now': [
    'What must the next leader store before it starts an election? And what may this leader no longer do after it has asked for one?',
    'Look at me.transfer.told and me.leaseGivenUp, and compare the matchIndex of the target with me.log.lastIndex.',
    'The conditions are that me.transfer?.told is false, and that the matchIndex of the target equals me.log.lastIndex. Send TimeoutNow with the current term, set told to true, and set me.leaseGivenUp to true.',
  ],
  'obey-timeout-now': [
    'The message has the same effect as an election timeout. Who may send it, and which node should not act on it?',
    'Compare request.term with me.currentTerm. A node that knows that it was removed does nothing; see mayLead.',
    'Two conditions: the terms are equal, and mayLead(me). The action is becomeCandidate(me, act, true), so that the voters know that the leader wants this.',
  ],
  'abort-transfer': [
    'An election timeout has passed, and this node still leads. What has it refused to do in the meantime?',
    'me.transfer is null unless the leader is handing over.',
    'If me.transfer is not null, tell the administrator that it did not work: answer `leader X`, where X is the target, with applied false and me.leaderId. Then set me.transfer to null.',
  ],
  'append-command': [
    'If new entries kept coming, the next leader might never catch up. And which node should a client ask in the meantime?',
    'me.transfer is null unless the leader is handing over.',
    'Add one condition: me.transfer is null. If the rule refuses, answer as before, but name no leader while me.transfer is set.',
  ],
  'grant-vote': [
    'A voter that hears from a leader votes for nobody. In this chapter, there is one exception.',
    'The condition from chapter 9 checks me.hearsLeader. The request says whether the leader asked for the election.',
    'The condition holds if me.hearsLeader is false or request.transfer is true.',
  ],
  'read-by-lease': [
    'A lease promises that nobody else can be elected for a while. How can a leader break that promise itself?',
    'holdsLease in state.ts counts by the configuration. me.leaseGivenUp says whether the leader has told another node to start an election.',
    'Two conditions: holdsLease(me), which replaces the one from chapter 9, and me.leaseGivenUp is false.',
  ],
  'cancel-reads': [
    'Which fields of this chapter only mean something on a leader? If this node leads again, it must start without them.',
    'They are me.change, me.transfer, and me.leaseGivenUp. Also, me.peers may still name new nodes that were catching up.',
    'Set change and transfer to null, leaseGivenUp to false, and peers to receivers(me).',
  ],
  'restart-election-timer': [
    'A node that knows that its removal is committed starts no election. What would it keep believing after its leader is gone?',
    'As long as me.hearsLeader is true, a node refuses to vote.',
    'Add to what the rule already does: set me.hearsLeader to false.',
  ],
};
