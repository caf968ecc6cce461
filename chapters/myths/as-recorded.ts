// Myths that the recorded runs of the chapters disprove.

import type { RefutedByRuns } from './myth.ts';

export const asRecorded: readonly RefutedByRuns[] = [
  {
    name: 'two-leaders-are-a-bug',
    claim: 'There is never more than one leader.',
    truth:
      'There is at most one leader per term. But a leader that was cut off may not notice for a while that a majority has ' +
      'elected a new one. It cannot commit anything new, because that majority rejects its entries.',
    paper: '§5.2, Fig. 3',
    runs: ['03-voting/old-leader'],
  },
  {
    name: 'each-term-has-a-leader',
    claim: 'Every term has a leader.',
    truth: 'If the votes are split, nobody wins. Then the next term starts with a new election.',
    paper: '§5.1, §5.2',
    runs: ['03-voting/split-vote'],
  },
  {
    name: 'clusters-must-be-odd',
    claim: 'Raft needs an odd number of nodes to avoid split brain.',
    truth:
      'Any number works. A majority of four is three, so two halves can never both elect a leader. But the fourth node ' +
      'does not help, either: a cluster of four can only lose one node, just like a cluster of three.',
    paper: '§5.2',
    runs: ['03-voting/even-cluster'],
  },
  {
    name: 'stored-entries-stay',
    claim: 'The log is append-only, so an entry never disappears from it.',
    truth:
      "That is only true for a leader. A follower deletes entries that conflict with the leader's log. They were " +
      'never committed, so nothing is lost.',
    paper: '§5.3, Fig. 3, Fig. 7',
    runs: ['05-conflict-backoff/figure-7', '05-conflict-backoff/conflict-repaired'],
  },
  {
    name: 'pre-vote-is-needed-for-safety',
    claim: 'Without PreVote, Raft is not safe.',
    truth:
      'Without PreVote, a node that was cut off can come back with a newer term and make a healthy leader step down. ' +
      'That costs time, but no data.',
    paper: 'thesis §9.6',
    runs: ['06-partitions/minority-returns'],
  },
  {
    name: 'safety-depends-on-timeouts',
    claim: 'With the wrong timeouts, Raft can lose data.',
    truth:
      'Safety does not depend on timing. If the timeouts are too short, there are many elections and the cluster gets ' +
      'little done. But there is never a second leader in a term, and no committed entry is lost.',
    paper: '§2, §5.6',
    runs: ['03-voting/one-vote-a-term'],
  },
  {
    name: 'leader-reads-are-fresh',
    claim: 'If you read from the leader, you always get the latest value.',
    truth:
      'A leader that was cut off may not know that there is a newer one, and its values may be old. Before it answers a ' +
      'read, it has to check with a majority that it still leads, or have a lease.',
    paper: '§8, thesis §6.4',
    runs: ['09-clients/stale-read', '09-clients/read-waits'],
  },
  {
    name: 'new-leader-reads-at-once',
    claim: 'A new leader has all committed entries, so it can answer reads right away.',
    truth:
      'It has them, but it may not know yet that they are committed, and so it has not applied them. First, it has to ' +
      'commit an entry of its own term.',
    paper: '§8, thesis §6.4',
    runs: ['09-clients/read-too-early', '09-clients/first-commit'],
  },
  {
    name: 'no-answer-means-not-done',
    claim: 'If a write times out, it did not happen.',
    truth:
      'Maybe only the answer was lost. The entry may already be committed, or a new leader may still commit it. So the ' +
      'client has to send its command again, with the same sequence number.',
    paper: '§8, thesis §6.3',
    runs: ['09-clients/executed-once'],
  },
  {
    name: 'commands-are-executed-exactly-once',
    claim: 'Raft executes every command exactly once.',
    truth:
      'If a client gets no answer and asks again, its command may be in the log twice. Raft does not notice. The state ' +
      'machine has to remember which commands it has executed.',
    paper: '§8, thesis §6.3',
    runs: ['08-persistence/executed-twice', '09-clients/twice-in-the-log'],
  },
  {
    name: 'one-node-at-a-time-is-safe',
    claim: 'Adding or removing one node at a time is always safe.',
    truth:
      'Two leaders can each change one node, and then their configurations differ by two. So a leader first has to commit ' +
      'an entry of its own term.',
    paper: 'thesis §4.1, corrected in 2015',
    runs: ['11-membership/no-own-entry-first', '11-membership/own-entry-first'],
  },
  {
    name: 'pre-vote-stops-removed-nodes',
    claim: 'With PreVote, a removed node cannot disturb the cluster.',
    truth:
      "It can if PreVote only compares logs. Right after its removal, the node's log is still as good as the others', so " +
      'they would vote for it. What stops it is another rule: nodes ignore candidates as long as they hear from a leader.',
    paper: 'thesis §4.2.3',
    runs: ['11-membership/disturbed', '11-membership/undisturbed'],
  },
];
