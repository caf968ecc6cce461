// The parts of each rule that a student has to work out in the exercise of chapter 8. `writes`
// lists the actions and functions to write. A `then` replaces the action of an earlier chapter's
// rule, and an `also` adds to that action.

import type { ExerciseTask } from '../../../lib/chapter/task.ts';

export const tasks: Readonly<Record<string, ExerciseTask>> = {
  'adopt-newer-term': {
    purpose: 'A node that sees a newer term adopts it, becomes a follower, and may vote again.',
    writes: ['also'],
  },
  'grant-vote': { purpose: 'A node gives a candidate its vote.', writes: ['then'] },
  'append-command': {
    purpose: "The leader appends a client's command to its log, and replicates it.",
    writes: ['then'],
  },
  'truncate-conflict': {
    purpose: "A follower gives up the entries that conflict with the leader's.",
    writes: ['also'],
  },
  'append-entries': { purpose: "A follower appends the leader's entries.", writes: ['also'] },
};
