// Mistakes about sessions: a command is executed twice or not at all, or the client gets the wrong result.

import { noEntry, whose } from '../../chapters/09-clients/state.ts';
import type { ClientsState } from '../../chapters/09-clients/state.ts';
import * as chapter9 from '../../chapters/09-clients/clients.ts';
import { execute, noOp } from '../../lib/node/key-value.ts';
import type { ClientCommand, CommandResult } from '../../lib/node/contract.ts';
import type { Bug } from './bug.ts';
import { inChapter9 } from './in-chapter.ts';

/** Chapter 9 with another way to execute a command of the log. */
const executingBy = (
  run: (me: ClientsState, command: ClientCommand) => CommandResult | undefined,
) =>
  inChapter9(chapter9.applyCommitted, {
    then(me, event, act) {
      do {
        me.lastApplied += 1;
        const entry = me.log.entryAt(me.lastApplied) ?? noEntry;
        const told = run(me, entry);
        act.apply(me.lastApplied, entry.command);
        const waiting =
          me.role === 'leader' && entry.term === me.currentTerm && entry.command !== noOp;
        if (waiting && told) act.answer(entry.command, true, me.id, told);
      } while (me.lastApplied < me.commitIndex);
    },
  });

/** Executes a command and saves it in the client's session, even if it was executed before. */
function executeAgain(me: ClientsState, command: ClientCommand): CommandResult {
  const { client, sequence = 0 } = command;
  const { store, result } = execute(me.machine, command.command);
  me.machine = store;
  if (client === undefined) return {};
  me.sessions = { ...me.sessions, [client]: { sequence, result } };
  return { ...whose(command), result };
}

export const sessions: readonly Bug[] = [
  {
    name: 'executed-each-time',
    wrong: 'The node checks for a repeated command when it arrives, but not when it is applied.',
    origin: '§8; thesis §6.3',
    ...executingBy(executeAgain),
  },
  {
    name: 'only-the-same-number-is-known',
    wrong:
      'A command counts as new if its number differs from the latest one, even if it is lower.',
    origin: 'thesis §6.3',
    ...executingBy((me, command) => {
      const session = command.client === undefined ? undefined : me.sessions[command.client];
      return session !== undefined && session.sequence === command.sequence
        ? { ...whose(command), result: session.result }
        : executeAgain(me, command);
    }),
  },
  {
    name: 'sessions-without-results',
    wrong: 'A session has the number of the latest command, but not its result.',
    origin: 'thesis §6.3',
    ...inChapter9(chapter9.answerAgain, {
      then(me, request, act) {
        act.answer(request.command, true, me.leaderId, { ...whose(request), result: null });
      },
    }),
  },
  {
    name: 'one-session-for-all',
    wrong: 'Sessions go by the number of a command alone, so clients share them.',
    origin: 'thesis §6.3',
    ...executingBy((me, command) => {
      const { sequence = 0 } = command;
      const known = Object.values(me.sessions).some((session) => session.sequence >= sequence);
      return known && command.client !== undefined ? undefined : executeAgain(me, command);
    }),
  },
  {
    name: 'noted-when-appended',
    wrong: 'A command counts as executed as soon as the leader appends it.',
    origin: 'https://github.com/redpanda-data/redpanda/issues/3003',
    ...inChapter9(chapter9.answerAgain, {
      when: {
        'the command was executed before': (me, { client, sequence }) =>
          client !== undefined &&
          me.log
            .entriesFrom(1)
            .some((entry) => entry.client === client && entry.sequence === sequence),
      },
      then(me, request, act) {
        const { result } = execute(me.machine, request.command);
        act.answer(request.command, true, me.leaderId, { ...whose(request), result });
      },
    }),
    damages: ['answer-again', 'append-command'],
  },
];
