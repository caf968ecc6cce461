// Notices when a client uses a number again for another command. The rules would answer with the old result, and execute nothing.

import type { ClientCommand, NodeState, Snapshot } from '../lib/node/contract.ts';
import { execute, expectedBy, isRead, keyOf } from '../lib/node/key-value.ts';
import { logOf } from '../lib/node/log.ts';

type State = NodeState & Partial<Pick<Snapshot, 'machine' | 'sessions'>>;

/** The number of the client's latest command that this node has applied; 0 if there is none. */
export const latestOf = ({ sessions }: State, client: string): number =>
  sessions?.[client]?.sequence ?? 0;

/** True if the client's latest command has the same number, but is another command. */
export function isReused(state: State, { client = '', sequence, command }: ClientCommand): boolean {
  const session = state.sessions?.[client];
  if (!session || session.sequence !== sequence) return false;
  const log = logOf(state);
  if (state.snapshot?.sessions[client]?.sequence !== sequence) {
    for (let index = log.lastIncludedIndex + 1; index <= log.lastIndex; index++) {
      const entry = log.entryAt(index);
      if (entry?.client === client && entry.sequence === sequence) return entry.command !== command;
    }
  }
  // A snapshot keeps only the result, so all that is left to ask is whether this command could have had it.
  if (isRead(command)) return true;
  if (expectedBy(command) !== undefined && session.result === 'no') return false;
  const result = expectedBy(command) === undefined ? execute({}, command).result : 'yes';
  const isStored = !state.machine || Object.hasOwn(state.machine, keyOf(command) ?? '');
  return session.result !== result || !isStored;
}
