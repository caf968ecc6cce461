// Help with the exercise of chapter 11: for each rule three hints, from a question to nearly the answer.

import type { Hints } from '../../../lib/chapter/scenario.ts';

export const hints: Hints = {
  'change-one': [
    'Every majority of the old voters must overlap with every majority of the new ones. For which changes is that always true?',
    'Check caughtUp(me), and count the nodes in difference(me). appendConfiguration writes the entry.',
    'The conditions are caughtUp(me), that difference(me) has length 1, and that me.transfer is null. Then append a configuration with one group, the voters of the change, and set me.change to null.',
  ],
  'use-configuration': [
    'Many rules add entries to the log or delete them. How can one rule notice every change of the configuration?',
    'latestConfiguration(me) finds the latest configuration in the log or in the snapshot. commandOf turns a configuration into text, so that you can compare two of them.',
    'If they differ, use the latest one, and set me.peers to receivers(me). If this node leads, call sendNext for each peer.',
  ],
  'begin-change': [
    'Two changes must never be under way at once. Can a new leader tell whether an earlier leader has begun one?',
    'Check the role and me.transfer, and compare the index from latestConfiguration(me) with me.commitIndex. What did a new leader have to wait for in chapter 9? Then set me.change to roundFor(me, voters), and me.peers to receivers(me). Some of the new nodes were not peers before.',
    'Add a condition: chapter9.knowsCommitted(me). In the action, first find the nodes in newcomers(me, voters) that are not in me.peers. After setting me.change and me.peers, give each of them nextIndex me.log.lastIndex + 1 and matchIndex 0, and call sendNext. If the rule refuses, answer commandOf([voters]) with applied false and me.leaderId.',
  ],
  'start-election': [
    'me.preVotesGranted names the nodes that said yes. Which of them count, and how many groups must agree?',
    'isMajority in state.ts takes a configuration and a list of nodes. becomeCandidate in state.ts does everything that starts an election.',
    'The condition is isMajority(me.configuration, me.preVotesGranted). The action is becomeCandidate(me, act, false), because no leader asked for this election.',
  ],
  'become-leader': [
    'me.votesGranted always includes the candidate itself. Does that count if the candidate is not a voter?',
    'me.configuration has one group of voters, or two during a joint configuration. Count the votes in each group by itself.',
    'The condition holds if, in every group of me.configuration, more than half of the voters are in me.votesGranted.',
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
    'Check the role, the number of groups in the configuration, and the same three things as in begin-change.',
    'If this node leads, me.configuration has more than one group, chapter9.knowsCommitted(me), the latest configuration is committed, and me.transfer is null, append the last group alone.',
  ],
  resign: [
    'A leader has removed itself. How long does the cluster still need it?',
    'Check the role, isVoter, and the index from latestConfiguration(me). stopLeading from chapter 4 clears the fields that only a leader needs.',
    'If this node leads, is not a voter, and that index is at most me.commitIndex, become a follower and call stopLeading(me).',
  ],
  'start-pre-vote': [
    'A node that was removed should not ask for votes forever. But if its removal is not committed yet, the cluster may still need it as leader. How can a node tell the difference?',
    'Check two things: whether this node is a voter in me.configuration, and whether the latest configuration is known to be committed.',
    'The condition holds if isVoter(me.configuration, me.id), or if latestConfiguration(me).index is greater than me.commitIndex.',
  ],
  'disregard-candidate': [
    'A removed node asks for votes in a newer term than everyone else. Which nodes have no reason to listen? And when does the leader itself want the election?',
    'Compare request.term with me.currentTerm. Look at me.role, me.hearsLeader, and request.transfer.',
    'Three conditions: the request has a newer term; this node is the leader or hears from one; request.transfer is false. The action does nothing, and later rules must not see the request.',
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
