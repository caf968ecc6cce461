// A simulated student of chapter 9: for each rule, the code that replaces its todos, in order. The
// code is obvious but wrong until the student `knows` the attack that exposes the mistake. With
// every attack known, it is a correct solution.

import type { Student } from '../student.ts';
import { all } from '../student.ts';

/** A leader knows all that is committed only once it has committed an entry of its own term. */
const knowsCommitted = 'me.log.termAt(me.commitIndex) === me.currentTerm';

/** Joins lines of code, leaving out those that are false. */
const lines = (...code: (string | false)[]) => code.filter(Boolean).join('\n  ');

export const student: Student = (knows) => ({
  'apply-committed': [
    lines(
      'const { client, sequence = 0 } = command;',
      "const session = me.sessions[client ?? ''];",
      knows('a late copy of an earlier command') &&
        'if (session && session.sequence > sequence) return undefined;',
      knows('a command that is in the log twice') &&
        'if (session && session.sequence >= sequence) return { ...whose(command), result: session.result };',
      'const { store, result } = execute(me.machine, command.command);',
      'me.machine = store;',
      'if (client) me.sessions = { ...me.sessions, [client]: { sequence, result } };',
      'return { ...whose(command), result }',
    ),
  ],
  'read-by-index': [
    all(knows('a read at a leader that was just elected') && knowsCommitted),
    lines(
      knows('a read at a leader that has been replaced') && 'startRound(me, act);',
      'const read = { command: request.command, ...whose(request), readIndex: me.commitIndex, round: me.round };',
      'me.waitingReads = [...me.waitingReads, read]',
    ),
  ],
  'note-round': [
    knows('a reply to a round of an earlier term')
      ? 'reply.term === me.currentTerm'
      : 'reply.success',
  ],
  'read-by-lease': [
    all(
      knows('a lease that has run out') && 'holdsLease(me)',
      knows('a lease at a leader that was just elected') && knowsCommitted,
    ),
  ],
  'grant-vote': [all(knows('an election during a lease') && '!me.hearsLeader')],
});
