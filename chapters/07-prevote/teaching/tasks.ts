// What a student decides in the exercise of chapter 7.

import type { Decision, Task } from '../../../lib/chapter/task.ts';

export const tasks: Readonly<Record<string, Task>> = {
  'grant-pre-vote': {
    purpose: 'A node tells a pre-candidate whether to go ahead with an election.',
    when: {
      'it may go ahead': [
        'does not hear from a leader',
        "the candidate's log is at least as up to date",
      ],
    },
    writes: ['then'],
    note: 'A node whose election timer runs out now becomes a pre-candidate, and sends PreVote. It starts an election once preVotesGranted holds a majority. Those rules come finished.',
  },
  'count-pre-vote': {
    purpose: 'A node collects the pre-votes that it is granted.',
    when: {
      'the pre-vote counts': [
        'the reply is about the next term',
        'is still a pre-candidate',
        'the vote would be granted',
      ],
    },
    writes: ['then'],
  },
};

export const decisions: readonly Decision[] = [
  {
    attack: 'a node that returns to a healthy cluster',
    rule: 'grant-pre-vote',
    condition: 'does not hear from a leader',
    failures: ['quiet-return'],
    hints: [
      'Did the cluster need an election? What did the node that said yes know about the leader?',
      'A node says no while it hears from a leader (thesis §9.6, §4.2.3), or a node that was only cut off could depose a healthy one. The leader gets no heartbeats, but it has to say no, too: in a cluster of three, its yes would complete a majority.',
      "Add `!me.hearsLeader && me.role !== 'leader'` to the condition.",
    ],
  },
  {
    attack: 'a pre-candidate with an outdated log',
    rule: 'grant-pre-vote',
    condition: "the candidate's log is at least as up to date",
    hints: [
      'Would the node that said yes also give this candidate its real vote?',
      "A node grants a pre-vote only if the candidate's log is at least as up to date as its own (thesis §9.6, and §5.4.1 of the paper). Otherwise, a node that cannot win would still start a new term.",
      'Add `isUpToDate(request, me.log)` to the condition.',
    ],
  },
  {
    attack: 'a yes from an earlier round',
    rule: 'count-pre-vote',
    condition: 'the reply is about the next term',
    hints: [
      'Which election was this yes about, and which one would the node start now?',
      'A node starts a term only if a majority would vote for it in that term (thesis §9.6). A late yes may be about an election that is over. That is why a reply repeats the term that it was asked about.',
      'Add `reply.nextTerm === me.currentTerm + 1` to the condition.',
    ],
  },
  {
    attack: 'a yes that arrives after the leader is back',
    rule: 'count-pre-vote',
    condition: 'is still a pre-candidate',
    hints: [
      'What has the node learned since it asked? Does it still want an election?',
      'A pre-candidate that hears from the leader follows it again, in the same term. If it still counted the answers, it could depose the leader that it has just heard from, which PreVote is meant to prevent (thesis §9.6).',
      "Add `me.role === 'pre-candidate'` to the condition.",
    ],
  },
];
