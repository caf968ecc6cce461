// The rules that a student has to work out from their purpose alone, in the exercise of chapter 11.
// `when` maps each condition that the student writes to the reference conditions that it replaces.

import type { ExerciseTask } from '../../../lib/chapter/task.ts';

export const tasks: Readonly<Record<string, ExerciseTask>> = {
  'begin-change': {
    purpose: 'The leader accepts a request to change the voters, or refuses it.',
    when: {
      'a change may begin': [
        'an entry of its own term is committed',
        'the latest configuration is committed',
      ],
    },
    note: 'Once the new nodes have caught up, a finished rule appends the new configuration to the log. Until then, the change only waits in me.change, and a new request must be able to replace it. Otherwise, a new node that never replies would block all later changes.',
  },
  'leave-joint': {
    purpose:
      'The leader ends joint consensus: it appends a configuration with only the new voters.',
    when: {
      'the old voters may go': [
        'an entry of its own term is committed',
        'the latest configuration is committed',
      ],
    },
    note: "A Configuration is a list of groups of voters: [['A', 'B', 'C']], or [oldVoters, newVoters] in joint consensus.",
  },
  'become-leader': {
    purpose: 'A candidate that has won the election becomes leader.',
    // The student's condition has to keep this name, or it would not replace that of chapter 3.
    when: { 'has votes from a majority': ['has votes from a majority'] },
  },
  resign: {
    purpose: 'A leader that removes itself from the cluster steps down.',
    when: { 'it is time to go': ['is not a voter', 'the latest configuration is committed'] },
  },
  'disregard-candidate': {
    purpose:
      'A node ignores a candidate that would only disrupt the cluster, such as a removed one.',
    when: { 'the election is needless': ['leads or hears from a leader'] },
    note: 'If this rule fires, no other rule sees the request or its term.',
  },
};
