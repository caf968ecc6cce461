// The rules that a student has to work out from their purpose alone, in the exercise of chapter 10.
// `when` maps each condition that the student writes to the reference conditions that it replaces.
// `writes` names the actions and functions that the student writes.

import type { ExerciseTask } from '../../../lib/chapter/task.ts';

export const tasks: Readonly<Record<string, ExerciseTask>> = {
  'compact-log': {
    purpose: 'A node keeps its log short: it replaces entries with a snapshot.',
    when: { 'it is time to compact': ['the log has enough applied entries'] },
    writes: ['then'],
    note: 'Snapshots are costly, so take one only when it lets the log discard at least compactAfter entries. You may wait for a few more. A Snapshot is { lastIncludedIndex, lastIncludedTerm, machine, sessions }. Save it and shorten the log on disk in one write: act.persist({ snapshot, log: { lastIncludedIndex, lastIncludedTerm } }).',
  },
  'store-chunk': {
    purpose: 'A follower puts a snapshot together from its chunks.',
    when: {
      'the chunk fits': [
        'it belongs to the snapshot being received',
        'it begins where the last one ended',
      ],
    },
    note: 'A snapshot is sent as a list of pieces: its keys and sessions. install.data has the pieces of this chunk, and me.receiving.data those that are stored so far. An earlier rule starts me.receiving over, with no data, if it is null or the chunk is from a newer snapshot. Installing a snapshot sets it to null. A later rule tells the leader how much has arrived.',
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
