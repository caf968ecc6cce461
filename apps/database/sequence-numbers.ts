// Notices when a client uses a number again for another command. The rules would answer with the old result, and execute nothing.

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
  /** For the sessions whose commands have left the log. A hash goes away with its session. */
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
    // With a snapshot from the leader, the entries that were here may never have been committed.
    if (!snapshot) return;
    const isOwn = log.termAt(snapshot.lastIncludedIndex) === snapshot.lastIncludedTerm;
    const last = isOwn ? snapshot.lastIncludedIndex : (before.commitIndex ?? 0);
    for (const { client = '', sequence, command } of log.upTo(last).entriesFrom(1)) {
      const session = after.sessions?.[client];
      // Of several commands with the same number, the first was executed.
      if (!session || session.sequence !== sequence || this.hashes.has(session)) continue;
      if (before.snapshot?.sessions[client]?.sequence === sequence) continue;
      this.hashes.set(session, hashOf(command));
    }
  }

  /** True if the client's latest command has the same number, but is another command. */
  isReused(state: State, { client = '', sequence, command }: ClientCommand): boolean {
    const session = state.sessions?.[client];
    if (!session || session.sequence !== sequence) return false;
    const hash = this.hashes.get(session);
    if (hash !== undefined) return hash !== hashOf(command);
    const log = logOf(state);
    if (state.snapshot?.sessions[client]?.sequence !== sequence) {
      for (let index = log.lastIncludedIndex + 1; index <= log.lastIndex; index++) {
        const entry = log.entryAt(index);
        if (entry?.client === client && entry.sequence === sequence) {
          return entry.command !== command;
        }
      }
    }
    return !couldHaveLeft(session, command, state);
  }
}

/** A snapshot from the disk or from the leader has only the result, so all that is left to ask is whether this command could have had it. */
function couldHaveLeft(session: Session, command: string, state: State): boolean {
  if (isRead(command)) return false;
  if (session.result === storeFullResult) return true;
  if (expectedBy(command) !== undefined && session.result === 'no') return true;
  const result = expectedBy(command) === undefined ? execute({}, command).result : 'yes';
  const isStored = !state.machine || Object.hasOwn(state.machine, keyOf(command) ?? '');
  return hashResultIfLong(session.result) === hashResultIfLong(result) && isStored;
}
