// The rules that a student has to work out from their purpose alone, in the exercise of chapter 9.
// `when` maps each condition that the student writes to the reference conditions that it replaces.
// `writes` names the actions and functions that the student writes. `given` names the functions
// that they may call.

import type { ExerciseTask } from '../../../lib/chapter/task.ts';

export const tasks: Readonly<Record<string, ExerciseTask>> = {
  'apply-committed': {
    purpose: 'Every node applies the committed entries in order, and the leader answers.',
    writes: ['executeOnce'],
    note: "In executeOnce, update me.machine and the client's session, and return { ...whose(command), result }. Assign a new object to me.sessions. A command without a client has no session. A client that sends its next command is done with all earlier ones, so return undefined for those. Until then, it may still be waiting for an answer. The finished rule answer-again answers a request that has the number of its client's session.",
  },
  'read-by-index': {
    purpose: 'The leader takes a read without adding it to the log.',
    when: { 'can take the read': ['an entry of its own term is committed'] },
    writes: ['then'],
    note: 'A round is one AppendEntries to every peer, with a number that the replies repeat. Add { command, ...whose(request), readIndex, round } to the end of me.waitingReads. You choose the two numbers: the finished rule answer-reads answers once that index is applied, and a majority has replied to that round or a later one. A read that this rule does not take is handled like a write.',
  },
  'note-round': {
    purpose: 'The leader notes the latest round that each follower has replied to.',
    when: { 'the reply counts': ['the reply is from the current term'] },
  },
  'read-by-lease': {
    purpose: 'A leader with a lease answers a read at once.',
    when: {
      'may answer at once': ['the leader holds a lease', 'an entry of its own term is committed'],
    },
    given: ['holdsLease'],
  },
  'grant-vote': {
    purpose: 'A node answers a candidate, in a cluster whose leaders use leases.',
    when: { 'is free to vote': ['does not hear from a leader'] },
  },
};
