// What a student decides in the exercise of chapter 10.

import type { Decision, Task } from '../../../lib/chapter/task.ts';

export const tasks: Readonly<Record<string, Task>> = {
  'compact-log': {
    purpose: 'A node keeps its log short: it replaces entries with a snapshot.',
    when: { 'it is time to compact': ['the log has enough applied entries'] },
    writes: ['then'],
    note: 'A Snapshot is { lastIncludedIndex, lastIncludedTerm, machine, sessions }. Save it and shorten the log on disk in one write: act.persist({ snapshot, log: { lastIncludedIndex, lastIncludedTerm } }).',
  },
  'store-chunk': {
    purpose: 'A follower puts a snapshot together from its chunks.',
    when: {
      'the chunk fits': [
        'it belongs to the snapshot being received',
        'it begins where the last one ended',
      ],
    },
    note: 'An earlier rule starts me.receiving over, with no data, if it is null or the chunk is from a newer snapshot. Installing a snapshot sets it to null. A later rule tells the leader how much has arrived.',
  },
  'discard-log': {
    purpose:
      'A follower that is about to install a snapshot throws away its whole log, if it must.',
    when: { 'the log has to go': ['the log does not have the last entry of the snapshot'] },
    note: 'The next rule installs the snapshot, and removes the entries that it replaces.',
  },
  'skip-old-snapshot': {
    purpose: 'A follower skips a snapshot that it does not need.',
    when: { 'does not need it': ['everything in it is already committed here'] },
  },
};

export const decisions: readonly Decision[] = [
  {
    attack: 'an entry that is not applied yet',
    rule: 'compact-log',
    condition: 'the log has enough applied entries',
    // The condition may be right, and the action still take too many entries.
    failures: ['State Machine Safety', 'A follower commits only what its leader has committed'],
    hints: [
      'Which entries have left their mark on me.machine? What becomes of the others, once the log has discarded them?',
      'A snapshot is the state after the last entry that the state machine has applied (§7). A later entry is not in that state, and may not even be committed, so it has to stay in the log.',
      'The condition is `me.lastApplied - me.log.lastIncludedIndex >= compactAfter`. In the action, lastIncludedIndex is `me.lastApplied`, and lastIncludedTerm is `me.log.termAt(me.lastApplied) ?? 0`.',
    ],
  },
  {
    attack: 'a chunk that arrives twice, or too early',
    rule: 'store-chunk',
    condition: 'it begins where the last one ended',
    hints: [
      'Where in the snapshot does this chunk belong, and where did the follower put it?',
      'A chunk goes at its offset (Fig. 13, step 3). Our follower can only append, so it takes just the chunk that begins where its data ends. The leader then sends what is missing.',
      'Add `install.offset === me.receiving?.data.length` to the condition.',
    ],
  },
  {
    attack: 'a late chunk of another snapshot',
    rule: 'store-chunk',
    condition: 'it belongs to the snapshot being received',
    hints: [
      'Which snapshot is this chunk from, and which one is the follower putting together?',
      'Each chunk names its snapshot (Fig. 13). A chunk of an older one may arrive late, even with the right offset. A mix of the two can lack a committed write.',
      'Add `me.receiving?.term === install.term && me.receiving.lastIncludedIndex === install.lastIncludedIndex` to the condition.',
    ],
  },
  {
    attack: 'a snapshot that ends before the log does',
    rule: 'discard-log',
    condition: 'the log does not have the last entry of the snapshot',
    hints: [
      'Does the snapshot replace every entry that the follower threw away? Who may be counting on the others?',
      'If the log has the last entry of the snapshot, the entries after it are still valid, and must stay (§7; Fig. 13, step 6). The follower may have acknowledged them, and the leader may have committed them for that reason.',
      'The condition is `me.log.termAt(install.lastIncludedIndex) !== install.lastIncludedTerm`.',
    ],
  },
  {
    attack: 'a log that conflicts with the snapshot',
    rule: 'discard-log',
    hints: [
      'The follower kept some entries. Do they continue the history that is in the snapshot?',
      'Only an entry with the same index and the same term shows that two logs agree up to there (§5.3). Without one, the whole log goes, however long it is (Fig. 13, step 7).',
      'The condition is `me.log.termAt(install.lastIncludedIndex) !== install.lastIncludedTerm`.',
    ],
  },
  {
    attack: 'a long log of the wrong entries',
    rule: 'skip-old-snapshot',
    condition: 'everything in it is already committed here',
    hints: [
      'The follower tells the leader that it has everything in the snapshot. Does it? Which of its entries can it be sure of?',
      'A log may end in uncommitted entries that conflict with the snapshot (§7), so its length proves nothing. Committed entries are the same on every node.',
      'The condition is `install.lastIncludedIndex <= me.commitIndex`.',
    ],
  },
  {
    attack: 'a snapshot that arrives late',
    rule: 'skip-old-snapshot',
    hints: [
      'How far had the follower come before this snapshot arrived, and where is it now?',
      'A snapshot may be retransmitted or delayed, and cover only a prefix of what the follower has (§7). Installing it would take the state machine back, and commitIndex and lastApplied only ever increase (Fig. 2).',
      'The condition is `install.lastIncludedIndex <= me.commitIndex`.',
    ],
  },
];
