// What a student decides in the exercise of chapter 11.

import type { Decision, Task } from '../../../lib/chapter/task.ts';
import { leavesAtOnce, rivalChanges, voteOfOutsider } from './harms.ts';

export const tasks: Readonly<Record<string, Task>> = {
  'begin-change': {
    purpose: 'The leader accepts a request to change the voters, or refuses it.',
    when: {
      'a change may begin': [
        'an entry of its own term is committed',
        'the latest configuration is committed',
      ],
    },
    note: 'Once the new nodes have caught up, a finished rule appends the new configuration to the log. Until then, a new request may replace me.change.',
  },
  'leave-joint': {
    purpose:
      'The leader ends joint consensus: it appends a configuration with only the new voters.',
    when: {
      'the old voters may go': [
        'an entry of its own term is committed',
        'the latest configuration is committed',
      ],
    },
    note: "A Configuration is a list of groups of voters: [['A', 'B', 'C']], or [oldVoters, newVoters] in joint consensus.",
  },
  'become-leader': {
    purpose: 'A candidate that has won the election becomes leader.',
    // Only under this name does it replace the condition of chapter 3.
    when: { 'has votes from a majority': ['has votes from a majority'] },
  },
  resign: {
    purpose: 'A leader that removes itself from the cluster steps down.',
    when: { 'it is time to go': ['is not a voter', 'the latest configuration is committed'] },
  },
  'disregard-candidate': {
    purpose:
      'A node ignores a candidate that would only disrupt the cluster, such as a removed one.',
    when: { 'the election is needless': ['leads or hears from a leader'] },
    note: 'If this rule fires, no other rule sees the request or its term.',
  },
};

export const decisions: readonly Decision[] = [
  {
    attack: 'a second change before the first is committed',
    rule: 'begin-change',
    condition: 'the latest configuration is committed',
    // If both conditions are missing, the harm comes from the second change, and not from an earlier leader.
    failures: ['One change at a time', 'Leader Completeness'],
    hints: [
      'Which configurations may be in use on some node right now? Does every majority of the oldest overlap every majority of the newest?',
      'A leader begins a change only after the previous one is committed (thesis §4.1). Majorities that are one change apart always overlap. Two changes apart, they may not, and each could elect a leader.',
      'Add `latestConfiguration(me).index <= me.commitIndex` to the condition.',
    ],
  },
  {
    attack: 'a change that an earlier leader left behind',
    rule: 'begin-change',
    condition: 'an entry of its own term is committed',
    harm: rivalChanges,
    nodesForHarm: 4,
    hints: [
      'This leader has just been elected. If an earlier leader had begun a change, would this one know? Could a node that stores that change still win an election?',
      'A leader begins a change only after it has committed an entry of its own term. After that, no node can be elected with a rival change from an earlier term. The dissertation missed this (thesis §4.1), and Ongaro corrected it in 2015.',
      'Add `me.log.termAt(me.commitIndex) === me.currentTerm` to the condition.',
    ],
  },
  {
    attack: 'old voters that have not heard of the change',
    rule: 'leave-joint',
    condition: 'the latest configuration is committed',
    harm: leavesAtOnce,
    hints: [
      'From here on, the new voters decide alone. What keeps the old voters from doing so, too?',
      'The leader appends the new configuration only after the joint one is committed (§6). Then a majority of the old voters has it, so they can no longer elect a leader without the new ones.',
      'The condition is `latestConfiguration(me).index <= me.commitIndex`.',
    ],
  },
  {
    attack: 'a majority of the wrong nodes',
    rule: 'become-leader',
    harm: voteOfOutsider,
    hints: [
      'Which group of voters does each of these votes belong to? Could the nodes that did not vote for this candidate elect somebody else?',
      'In joint consensus, a candidate needs separate majorities of the old voters and of the new ones (§6). A vote counts only in a group that has the voter, even if it is the candidate itself (thesis §4.2.2).',
      'The condition is `me.configuration.every((voters) => voters.filter((voter) => me.votesGranted.includes(voter)).length > voters.length / 2)`.',
    ],
  },
  {
    attack: 'a removal that only the leader knows of',
    rule: 'resign',
    condition: 'the latest configuration is committed',
    hints: [
      'Who else has the entry that removes the leader? Who is left to replicate it?',
      'A leader that removes itself steps down only once that configuration is committed (§6, thesis §4.2.2). Before that, the others may be unable to elect anybody without it. Meanwhile, it leads, but does not count itself.',
      'The condition is `!isVoter(me.configuration, me.id) && latestConfiguration(me).index <= me.commitIndex`.',
    ],
  },
  {
    attack: 'a candidate that would depose a healthy leader',
    rule: 'disregard-candidate',
    hints: [
      'Whoever the candidate is, how can the node that it asks tell whether the cluster needs an election?',
      'A node ignores candidates as long as it believes that there is a leader (§6, thesis §4.2.3), and the leader believes so, too. Membership is no test: a node that was just added may need the vote of one that has not heard of it (thesis §4.1).',
      "The whole condition is `me.role === 'leader' || me.hearsLeader`.",
    ],
  },
];
