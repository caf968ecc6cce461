// What a student decides in the exercise of chapter 4.

import type { Decision, Task } from '../../../lib/chapter/task.ts';
import { mismatchIsRejected } from '../../../lib/checks/explaining/followers.ts';
import { majoritiesCommit } from '../../../lib/checks/explaining/leaders.ts';
import { commitIsInLog } from '../../../lib/checks/follower-properties.ts';

export const tasks: Readonly<Record<string, Task>> = {
  'check-consistency': {
    purpose: "A follower rejects entries that don't fit onto its log.",
    when: { "the entries don't fit": ['the log has no such entry'] },
    note: 'Indexes start at 1. A heartbeat is an AppendEntries without entries.',
  },
  'append-entries': {
    purpose: 'A follower stores the entries that it has accepted.',
    when: { 'there is something to store': ['there are entries beyond the end of the log'] },
    writes: ['then'],
    note: 'A Log never changes, so assign the new one to me.log. By now, refuseConflict has rejected any message that has a different entry than the log at the same index.',
  },
  'count-acknowledgment': {
    purpose: 'The leader keeps track of what its followers store.',
    when: {
      'the reply counts': [
        'the reply is from the current term',
        'the entries were accepted',
        'the follower has stored more than the leader knew',
      ],
    },
  },
  'advance-commit-index': {
    purpose: 'The leader decides which entries are committed.',
    writes: ['majorityIndex'],
  },
  'learn-commit-index': {
    purpose: 'A follower finds out from its leader which entries are committed.',
    when: { 'there is something to learn': ['more is committed than this node knew'] },
    writes: ['then'],
  },
  'grant-vote': {
    purpose: 'Besides all that it checks in chapter 3, a voter now compares logs.',
    writes: ['isUpToDate'],
  },
};

export const decisions: readonly Decision[] = [
  {
    attack: "an old leader's entry just before the new ones",
    rule: 'check-consistency',
    condition: 'the log has no such entry',
    failures: [mismatchIsRejected.name],
    hints: [
      "What does the follower have at prevLogIndex? Is it the leader's entry?",
      'A follower accepts entries only if it has an entry at prevLogIndex, and that entry has prevLogTerm (Fig. 2 AppendEntries 2). An index and a term identify an entry, and if two logs share one, they are the same up to there (§5.3).',
      'The condition is `me.log.termAt(append.prevLogIndex) !== append.prevLogTerm`. That includes a log that is too short.',
    ],
  },
  {
    attack: 'entries that arrive twice',
    rule: 'append-entries',
    hints: [
      'At which indexes does the leader have these entries, and where did the follower put them?',
      'The leader sends entries again until they are acknowledged, so a follower may have some already. They belong right after prevLogIndex, and only those that are not in the log yet are appended (Fig. 2 AppendEntries 4).',
      'In `then`, set `me.log = me.log.upTo(append.prevLogIndex).append(append.entries)`.',
    ],
  },
  {
    attack: 'an AppendEntries that a later one has overtaken',
    rule: 'append-entries',
    condition: 'there are entries beyond the end of the log',
    hints: [
      'Does this message have any entry that the follower lacks? What happens to those that it had?',
      'A follower appends only the entries that are not in its log yet (Fig. 2 AppendEntries 4). A late message has none. It must change nothing, because the leader may have counted the entries after it.',
      'The condition is `lastIndexOf(append) > me.log.lastIndex`.',
    ],
  },
  {
    attack: 'a follower that rejects the entries',
    rule: 'count-acknowledgment',
    condition: 'the entries were accepted',
    hints: [
      'What did the follower answer, and what does it store?',
      'The leader updates matchIndex only if the AppendEntries was successful (Fig. 2 Leaders 3). A rejection has a lastIndex, too, but the follower has not stored those entries.',
      'Add `reply.success` to the condition.',
    ],
  },
  {
    attack: 'acknowledgments that arrive out of order',
    rule: 'count-acknowledgment',
    condition: 'the follower has stored more than the leader knew',
    hints: [
      'What did the leader know about this follower before the reply arrived? Does the reply tell it anything new?',
      'matchIndex increases monotonically (Fig. 2, State on leaders). Replies can overtake each other, so a lower lastIndex is only old news.',
      'Add `reply.lastIndex > (me.matchIndex[reply.from] ?? 0)` to the condition.',
    ],
  },
  {
    attack: 'an acknowledgment from an earlier term',
    rule: 'count-acknowledgment',
    condition: 'the reply is from the current term',
    hints: [
      'When were the entries sent that this reply acknowledges? What may have happened to the two logs since?',
      'A new leader knows nothing about the other logs, so matchIndex starts at 0 (Fig. 2, State on leaders). A reply from an earlier term proves nothing, either: by now, the leader or the follower may have other entries at those indexes.',
      'Add `reply.term === me.currentTerm` to the condition.',
    ],
  },
  {
    attack: 'a follower that falls behind',
    rule: 'advance-commit-index',
    condition: 'a majority has stored an uncommitted entry',
    failures: [majoritiesCommit.name],
    hints: [
      'How many nodes store each entry, and how many does this cluster have? What does your `majorityIndex` return?',
      'The leader commits an entry once more than half of all nodes store it (§5.3, Fig. 2 Leaders 4). The paper also requires an entry of the current term, which chapter 6 adds. The leader is one of the nodes, and matchIndex has only the others. If five nodes store entries up to 7, 5, 4, 2, and 1, then three of them store everything up to 4.',
      "In `majorityIndex`: `if (me.role !== 'leader') return 0; const stored = [me.log.lastIndex, ...me.peers.map((peer) => me.matchIndex[peer] ?? 0)]; return stored.sort((a, b) => b - a)[majority(me) - 1] ?? 0;`",
    ],
  },
  {
    attack: 'a commit of entries that a follower lacks',
    rule: 'learn-commit-index',
    condition: 'more is committed than this node knew',
    failures: [commitIsInLog.name],
    hints: [
      'Which entry would the follower apply at its new commitIndex?',
      "leaderCommit is an index in the leader's log. A message shows that the logs match only up to its last entry, so a follower commits no further than that (Fig. 2 AppendEntries 5). What it has after that entry may be from an old leader.",
      'The new commitIndex is `Math.min(append.leaderCommit, lastIndexOf(append))`. The condition is that this is greater than `me.commitIndex`. The bound `me.log.lastIndex` works only in this chapter: from chapter 5 on, a leader goes back, so a message can end before entries that an old leader left.',
    ],
  },
  {
    attack: 'a candidate whose log ends in an older term',
    rule: 'grant-vote',
    condition: "the candidate's log is at least as up to date",
    harm(run) {
      run.timeout('A');
      run.roundTrip('RequestVote', 'A', 'B');
      run.request('A', 'x=1');
      run.timeout('B');
      run.roundTrip('RequestVote', 'B', 'C');
      run.request('B', 'x=2');
      run.settle('B', 'C');
      // A learns of term 2, but not of its entry.
      run.deliver('RequestVote', 'B', 'A');
      run.timeout('A');
      run.settle('A', 'C');
    },
    hints: [
      'Look at the last entry of each log. Which of the two logs could hold a committed entry that the other lacks?',
      'The log whose last entry has the later term is more up to date. Only if those terms are equal does the longer log win (§5.4.1). A leader that is cut off can append many entries, and commit none of them.',
      '`isUpToDate` returns `candidate.lastLogTerm > log.lastTerm || (candidate.lastLogTerm === log.lastTerm && candidate.lastLogIndex >= log.lastIndex)`.',
    ],
  },
];
