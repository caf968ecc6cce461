// What a student decides in the exercise of chapter 6.

import type { Decision, Task } from '../../../lib/chapter/task.ts';
import { leadersHearQuorum } from '../../../lib/checks/check-quorum.ts';
import { deafLeader } from '../../../lib/trials/cut-off.ts';

export const tasks: Readonly<Record<string, Task>> = {
  'advance-commit-index': {
    purpose: 'The leader commits entries, but never one that could still be lost.',
    when: {
      'more can be committed': ['a majority has stored an uncommitted entry from the current term'],
    },
    writes: ['then'],
  },
  'become-leader': {
    purpose: 'A candidate that has won the election takes over as leader.',
    writes: ['then'],
    note: 'A leader now uses its election timer, too (see step-down), so restart it.',
  },
  'step-down': {
    purpose: 'A leader that is cut off becomes a follower, and forgets that it led.',
    when: { 'is cut off': ['has not heard from a majority'] },
    writes: ['then'],
    note: 'A leader checks this at each election timeout. Finished rules fill me.heardFrom, and empty it after the check.',
  },
};

export const decisions: readonly Decision[] = [
  {
    attack: 'a rival that overwrites an entry on a majority',
    rule: 'advance-commit-index',
    condition: 'a majority has stored an uncommitted entry from the current term',
    hints: [
      'In which term was the committed entry created? Could a node that lacks it still win an election?',
      'A leader counts copies only of entries from its own term (§5.4.2, Figure 8). Voters compare the last terms first, so a node whose log ends in a later term can win without an older entry, and overwrite it. Older entries are committed along with one from the current term.',
      'Add `me.log.termAt(majorityIndex(me)) === me.currentTerm` to the condition.',
    ],
  },
  {
    attack: 'a change of leader while the clients are silent',
    rule: 'become-leader',
    hints: [
      'What has to happen before the new leader may commit the entries that it has inherited? Does it need a client for that?',
      'A new leader appends a no-op at the start of its term (§8). That entry is from its own term, so the leader may count its copies, and committing it commits all entries before it.',
      'Before the loop that calls sendEntries, add `me.log = me.log.append([{ term: me.currentTerm, command: noOp }]);`.',
    ],
  },
  {
    attack: 'a partition that leaves the leader one follower of four',
    rule: 'step-down',
    failures: [deafLeader.name, leadersHearQuorum.name],
    hints: [
      'The leader still hears from somebody. Is that enough to commit an entry?',
      'A leader steps down if an election timeout passes without replies from a majority of the cluster (thesis §6.2). It cannot commit anything, and its heartbeats may keep the others from electing a leader that can.',
      'The condition is `me.heardFrom.length + 1 < chapter3.majority(me)`. The 1 is the leader itself.',
    ],
  },
  {
    attack: 'a failure that leaves a bare majority',
    rule: 'step-down',
    condition: 'has not heard from a majority',
    hints: [
      'How many nodes could still store an entry when the leader gave up? Which of them are in me.heardFrom?',
      'The leader needs a majority of the cluster (thesis §6.2), and it is part of that majority, as it is for a vote or a commit. It sends itself no replies, so it is never in me.heardFrom.',
      'The condition is `me.heardFrom.length + 1 < chapter3.majority(me)`.',
    ],
  },
];
