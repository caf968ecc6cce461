// A client numbers its writes, and its *session* stores the latest number and result, so that a
// retry is not executed twice. If a client reuses a number for another command, the node would
// answer with the old result and execute nothing. This file notices such a reuse. A session doesn't
// store the command, so it has to be found in the log, or remembered when the log is compacted.

import { createHash } from 'node:crypto';
import type { ClientCommand, NodeState, Snapshot } from '../../lib/node/contract.ts';
import { execute, expectedBy, isRead, keyOf } from '../../lib/node/key-value.ts';
import { logOf } from '../../lib/node/log.ts';
import { requestKeyOf } from './attempts.ts';
import { storeFullResult } from './commands.ts';
import type { Session } from './session-table.ts';
import { hashResultIfLong } from './store.ts';

type State = NodeState & Partial<Pick<Snapshot, 'machine' | 'sessions'>>;

/** The number of the client's latest command that this node has applied; 0 if there is none. */
export const latestSequenceOf = ({ sessions }: State, client: string): number =>
  sessions?.[client]?.sequence ?? 0;

const hashOf = (command: string) => createHash('sha256').update(command).digest('base64');

export class UsedSequenceNumbers {
  /** The hashes of the commands that have left the log. A hash goes away with its session. */
  private readonly hashes = new WeakMap<Session, string>();

  /** The numbers whose writes wait for an answer, and how many attempts wait under each. */
  private readonly held = new Map<string, { readonly command: string; attempts: number }>();

  /** Reserves a client's number for its command until `attempt` is over. */
  async hold<Result>(command: ClientCommand, attempt: () => Promise<Result>): Promise<Result> {
    const key = requestKeyOf(command);
    const holder = this.held.get(key) ?? { command: command.command, attempts: 0 };
    this.held.set(key, holder);
    holder.attempts += 1;

    try {
      return await attempt();
    } finally {
      holder.attempts -= 1;
      if (holder.attempts === 0) this.held.delete(key);
    }
  }

  /** True if another command waits for an answer under the same client and number. */
  isHeldByAnother(command: ClientCommand): boolean {
    const holder = this.held.get(requestKeyOf(command));
    return holder !== undefined && holder.command !== command.command;
  }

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
      if (this.hashes.has(session)) continue;
      if (before.snapshot?.sessions[client]?.sequence === sequence) continue;
      this.hashes.set(session, hashOf(command));
    }
  }

  /** True if the client's latest command has the same number, but is another command. */
  isReused(state: State, { client = '', sequence, command }: ClientCommand): boolean {
    const session = state.sessions?.[client];
    if (!session || session.sequence !== sequence) return false;

    // Compare with the best evidence of the executed command: its hash if it has left the log, or
    // else its entry in the log, or else only its result in the session.
    const hash = this.hashes.get(session);
    if (hash !== undefined) return hash !== hashOf(command);

    const log = logOf(state);
    const wasCompacted = state.snapshot?.sessions[client]?.sequence === sequence;
    if (!wasCompacted) {
      for (let index = log.lastIncludedIndex + 1; index <= log.lastIndex; index++) {
        const entry = log.entryAt(index);
        if (entry?.client === client && entry.sequence === sequence) {
          return entry.command !== command;
        }
      }
    }
    return !couldHaveProduced(session, command, state);
  }
}

/**
 * Whether this command could have produced the session's result. That is all that can be checked
 * after a snapshot from the disk or from the leader, which has results but no commands.
 */
function couldHaveProduced(session: Session, command: string, state: State): boolean {
  // A read is not executed under the client's number.
  if (isRead(command)) return false;
  // Any write can find the store full, and any compare and set can fail.
  if (session.result === storeFullResult) return true;
  const isConditional = expectedBy(command) !== undefined;
  if (isConditional && session.result === 'no') return true;

  // The write has succeeded, so its result must match, and its key must be in the store, if the
  // node has one. A plain write's result is found by executing it on an empty store.
  const result = isConditional ? 'yes' : execute({}, command).result;
  const isStored = !state.machine || Object.hasOwn(state.machine, keyOf(command) ?? '');
  return hashResultIfLong(session.result) === hashResultIfLong(result) && isStored;
}
