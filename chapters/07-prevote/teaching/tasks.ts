// The parts of each rule that a student has to work out in the exercise of chapter 7. `writes`
// lists the actions and functions to write. `when` maps each condition to write to the conditions
// of the reference rule that it replaces.

import type { ExerciseTask } from '../../../lib/chapter/task.ts';

export const tasks: Readonly<Record<string, ExerciseTask>> = {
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
