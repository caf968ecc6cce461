// A client numbers its writes, and its *session* stores the latest number and result, so that a
// retry is not executed twice. If a client reuses a number for another command, the node would
// answer with the old result and execute nothing. This file notices such a reuse. A session doesn't
// store the command, so it has to be found in the log, or remembered when the log is compacted.
// In doubt, a request counts as a retry, because a refusal would deny a write that has happened.

import type { ClientCommand, NodeState, Snapshot } from '../../lib/node/contract.ts';
import { execute, expectedBy, isRead } from '../../lib/node/key-value.ts';
import { logOf } from '../../lib/node/log.ts';
import { hashCommand } from './adapter-sessions.ts';
import { isAdapted } from './adapter.ts';
import { storeFullResult } from './commands.ts';
import type { Session } from './session-table.ts';
import { hashResultIfLong } from './store.ts';

type State = NodeState & Partial<Pick<Snapshot, 'sessions'>>;

/** The client's session, as of the entries that this node has applied. */
export const sessionOf = (state: State, client: string): Session | undefined =>
  (isAdapted(state) ? state.adapter : state).sessions?.[client];

/** A custom node's snapshot may keep the sessions under another name. */
function isInSnapshot(state: State, client: string, sequence: number): boolean {
  const snapshot: Partial<Snapshot> = state.snapshot ?? {};
  return snapshot.sessions?.[client]?.sequence === sequence;
}

export class UsedSequenceNumbers {
  /** The hashes of the commands that have left the log. A hash goes away with its session. */
  private readonly hashes = new WeakMap<Session, { sequence: number; hash: string }>();

  /** Notes the commands that a new snapshot has replaced. */
  rememberCompactedCommands(before: State, after: State): void {
    const log = logOf(before);
    const { snapshot } = after;
    if (!snapshot) return;

    // If a snapshot from the leader doesn't match this log, only the entries up to `commitIndex`
    // are known to be committed.
    const matchesLog = log.termAt(snapshot.lastIncludedIndex) === snapshot.lastIncludedTerm;
    const lastCommitted = matchesLog ? snapshot.lastIncludedIndex : (before.commitIndex ?? 0);

    for (const { client = '', sequence, command } of log.upTo(lastCommitted).entriesFrom(1)) {
      const session = after.sessions?.[client];
      if (!session || session.sequence !== sequence) continue;

      // Of several commands with the same number, the first was executed. It may have come earlier
      // in this log, or before the previous snapshot.
      if (this.findHash(session) !== undefined) continue;
      if (isInSnapshot(before, client, sequence)) continue;
      this.hashes.set(session, { sequence, hash: hashCommand(command) });
    }
  }

  /** True if the client's latest command has the same number, but is another command. */
  isReused(state: State, { client = '', sequence, command }: ClientCommand): boolean {
    const session = sessionOf(state, client);
    if (!session || session.sequence !== sequence) return false;

    // Compare with the best evidence of the executed command: its hash if it has left the log, or
    // else its entry in the log, or else only its result in the session.
    const hash = isAdapted(state)
      ? state.adapter.sessions?.[client]?.commandHash
      : this.findHash(session);
    if (hash !== undefined) return hash !== hashCommand(command);

    const log = logOf(state);
    if (!isInSnapshot(state, client, sequence)) {
      for (let index = log.lastIncludedIndex + 1; index <= log.lastIndex; index++) {
        const entry = log.entryAt(index);
        if (entry?.client === client && entry.sequence === sequence) {
          return entry.command !== command;
        }
      }
    }
    return !couldHaveProduced(session, command);
  }

  /** A custom node may update a session in place, which outdates its hash. */
  private findHash(session: Session): string | undefined {
    const known = this.hashes.get(session);
    return known?.sequence === session.sequence ? known.hash : undefined;
  }
}

/**
 * Whether this command could have produced the session's result. That is all that can be checked
 * after a snapshot from the disk or from the leader, which has results but no commands.
 */
function couldHaveProduced(session: Session, command: string): boolean {
  // A read is not executed under the client's number.
  if (isRead(command)) return false;
  // A custom node's session may keep the result under another name.
  if (typeof session.result !== 'string') return true;
  // Any write can find the store full, and any compare and set can fail.
  if (session.result === storeFullResult) return true;
  const isConditional = expectedBy(command) !== undefined;
  if (isConditional && session.result === 'no') return true;

  // The write has succeeded, so its result must match. A plain write's result is found by executing
  // it on an empty store. The real store proves nothing, because it drops deleted keys.
  const result = isConditional ? 'yes' : execute({}, command).result;
  return hashResultIfLong(session.result) === hashResultIfLong(result);
}
