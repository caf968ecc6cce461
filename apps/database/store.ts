// Executes entries as chapter 9 does, but keeps the store and the sessions within their limits. Every decision depends only on the
// entries so far, so all nodes make the same one.

import { keepsAllSessions } from '../../compat/unlimited-sessions.ts';
import { createHash } from 'node:crypto';
import { whose } from '../../chapters/09-clients/state.ts';
import type { ClientCommand, CommandResult, NodeState, Snapshot } from '../../lib/node/contract.ts';
import type { KeyValues } from '../../lib/node/key-value.ts';
import { execute, keyOf } from '../../lib/node/key-value.ts';
import { keysOf, tableOf, withValue } from '../../lib/node/table.ts';
import {
  deletedMarker,
  storeFullResult,
  isRegisteredClientName,
  noSessionResult,
  parseRegisterCommand,
  useLimitsCommand,
} from './commands.ts';
import { SessionTable } from './session-table.ts';

// Stored entries depend on these numbers. Other numbers need a new command like `useLimitsCommand`, and a new `applyVersion`.

/** Beyond this many clients, the one whose latest command is the oldest is forgotten (thesis §6.3). */
export const maxSessions = 50_000;

/** The same for the entries before `useLimitsCommand`. For those, the store has no limit. */
export const legacyMaxSessions = 1000;

/** A snapshot from the leader is written as one string, and the node does nothing else meanwhile. */
export const maxStoreBytes = 100_000_000;

/** What a key counts besides its text, because many small keys take longer than a few large ones. */
const bytesPerKey = 400;

/** Deleted keys are dropped once they count this much. That takes a copy of the store. */
const maxDeletedBytes = 10_000_000;

/** A session keeps only the hash of a longer result, so all sessions together stay small. */
const maxResultBytes = 64;

/** The session that shows, also in a snapshot, that `useLimitsCommand` was applied. No client can have this name. */
const limitsInUse = '<limits>';

const unused = { sequence: 0, result: null };

export const usesLimits = ({
  sessions,
}: NodeState & Partial<Pick<Snapshot, 'sessions'>>): boolean =>
  sessions?.[limitsInUse] !== undefined;

/** What a session keeps of a result. */
export const hashResultIfLong = (result: string | null): string | null =>
  result !== null && result.length > maxResultBytes
    ? `<${createHash('sha256').update(result).digest('base64')}>`
    : result;

/** The opposite, for a write that is sent again: its result is the value in the command. */
export function restoreHashedResult(kept: string, command: string): string {
  if (!kept.startsWith('<')) return kept;
  const { result } = execute({}, command);
  return result !== null && hashResultIfLong(result) === kept ? result : kept;
}

interface Size {
  readonly bytes: number;
  readonly deletedBytes: number;
}

/** Adds a key to a size, or takes it away. Stored text is escaped, so each character is a byte. */
function counting(size: Size, key: string, value: string | undefined, sign: 1 | -1): Size {
  if (value === undefined) return size;
  const field = value === deletedMarker ? 'deletedBytes' : 'bytes';
  return { ...size, [field]: size[field] + sign * (bytesPerKey + key.length + value.length) };
}

/** Only a store that comes from a snapshot has to be counted. */
const sizes = new WeakMap<KeyValues, Size>();

export function measureStore(machine: KeyValues): Size {
  const size =
    sizes.get(machine) ??
    keysOf(machine).reduce<Size>((sum, key) => counting(sum, key, machine[key], 1), {
      bytes: 0,
      deletedBytes: 0,
    });
  sizes.set(machine, size);
  return size;
}

/** Continues from a state, and leaves that as it is. */
export class LimitedStore {
  machine: KeyValues;
  sessions: SessionTable;
  /** True once it has refused a write or dropped deleted keys, which the chapter's state machine never does. */
  hasEnforced = false;

  constructor({ machine, sessions }: Pick<Snapshot, 'machine' | 'sessions'>) {
    this.machine = tableOf(machine);
    this.sessions = SessionTable.of(sessions);
  }

  /** Returns what to answer; undefined if the client has moved on to a later command. */
  executeOnce(entry: ClientCommand): CommandResult | undefined {
    const { client, sequence = 0, command } = entry;
    if (command === useLimitsCommand && !this.isLimited) this.beginLimits();
    if (client === undefined) {
      this.execute(command);
      return whose(entry);
    }
    const session = this.sessions.get(client);
    // A new session could not tell whether this command was executed before.
    if (!session && isRegisteredClientName(client)) {
      return { ...whose(entry), result: this.refuse(noSessionResult) };
    }
    if (session && session.sequence >= sequence) {
      this.remember(client, session);
      return session.sequence > sequence ? undefined : { ...whose(entry), result: session.result };
    }
    const result = this.execute(command);
    this.remember(client, { sequence, result: this.isLimited ? hashResultIfLong(result) : result });
    const registered = parseRegisterCommand(command);
    if (registered !== undefined) this.remember(registered, unused);
    return { ...whose(entry), result };
  }

  private get isLimited(): boolean {
    return this.sessions.get(limitsInUse) !== undefined;
  }

  private get keepsAll(): boolean {
    return this.sessions.get(keepsAllSessions) !== undefined;
  }

  private beginLimits(): void {
    const sessions = this.sessions.since();
    // The first release kept them in another order, so theirs depends on where this node's snapshot ends.
    if (this.keepsAll) sessions.sort(([one], [other]) => (one < other ? -1 : 1));
    for (const [client, { sequence, result }] of sessions) {
      this.sessions = this.sessions.with(client, { sequence, result: hashResultIfLong(result) });
    }
    this.sessions = this.sessions.with(limitsInUse, unused);
  }

  private remember(client: string, session: Snapshot['sessions'][string]): void {
    const { isLimited } = this;
    const most = isLimited ? maxSessions + 1 : this.keepsAll ? Infinity : legacyMaxSessions;
    this.sessions = this.sessions.with(client, session).latest(most);
    if (isLimited && !this.isLimited) {
      this.sessions = this.sessions.with(limitsInUse, unused).latest(most);
    }
  }

  private execute(command: string): string | null {
    const { machine } = this;
    const key = keyOf(command);
    if (key === undefined || !this.isLimited) {
      const { store, result } = execute(machine, command);
      this.machine = store;
      return result;
    }
    // It is tried on the key alone, because a table that is thrown away would make the next write copy all keys.
    const old = Object.hasOwn(machine, key) ? machine[key] : undefined;
    const alone = old === undefined ? {} : { [key]: old };
    const { store, result } = execute(alone, command);
    if (store === alone) return result;
    const [value = '', before] = [store[key], measureStore(machine)];
    const after = counting(counting(before, key, old, -1), key, value, 1);
    // A store from before the limit may be above it, and has to be able to shrink.
    if (after.bytes > Math.max(maxStoreBytes, before.bytes)) return this.refuse(storeFullResult);
    this.machine = withValue(machine, key, value);
    sizes.set(this.machine, after);
    // The copy is written to the disk as a whole, so it has to be within the limit.
    if (after.deletedBytes > maxDeletedBytes && after.bytes <= maxStoreBytes) this.dropDeleted();
    return result;
  }

  private dropDeleted(): void {
    const pairs = keysOf(this.machine).map(
      (key) => [key, this.machine[key] ?? deletedMarker] as const,
    );
    this.machine = tableOf(
      Object.fromEntries(pairs.filter(([, value]) => value !== deletedMarker)),
    );
    this.hasEnforced = true;
  }

  private refuse(reason: string): string {
    this.hasEnforced = true;
    return reason;
  }
}
