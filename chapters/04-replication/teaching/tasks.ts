// The parts of each rule that a student has to work out in the exercise of chapter 4. `writes`
// lists the actions and functions to write. `when` maps each condition to write to the conditions
// of the reference rule that it replaces.

import type { ExerciseTask } from '../../../lib/chapter/task.ts';

export const tasks: Readonly<Record<string, ExerciseTask>> = {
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
