// The parts of each rule that a student has to work out in the exercise of chapter 5. `writes`
// lists the actions and functions to write. `when` maps each condition to write to the conditions
// of the reference rule that it replaces.

import type { ExerciseTask } from '../../../lib/chapter/task.ts';

export const tasks: Readonly<Record<string, ExerciseTask>> = {
  'truncate-conflict': {
    purpose: "A follower makes room for the leader's entries.",
    when: { 'some of its entries have to go': ['an entry conflicts with the log'] },
    writes: ['then'],
    note: 'The message has passed checkConsistency. Only delete here: the next rule appends. A Log never changes, so assign the new one to me.log.',
  },
  'check-consistency': {
    purpose: 'A follower that rejects entries helps the leader to find where their logs match.',
    writes: ['hintFor'],
    note: 'The hint from hintFor should let the leader skip all that the follower lacks, or all of its entries of conflictTerm. Send the leader no further back than that, or it resends entries that the follower has.',
  },
  'jump-back': {
    purpose: 'After a rejection, the leader picks the next entry to send.',
    when: { 'the leader has to go back': ['the logs are not known to match there'] },
    writes: ['then'],
    note: "Use the follower's hint to go back in one jump. This asks for more than the paper's jump past a whole term: if both logs have entries of conflictTerm, don't send the shared ones again.",
  },
};
