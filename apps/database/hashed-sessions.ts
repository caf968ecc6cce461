// A replay compares the nodes' sessions after each write. If that read all sessions, the time would
// grow with the square of the clients. So a property never sees a large table of sessions. It
// compares a hash instead, which is updated client by client, like that of a store
// (store-hasher.ts). This is only for the built-in node, whose sessions are a SessionTable.

import { createHash } from 'node:crypto';
import type { ShownValue } from '../../lib/checks/differences.ts';
import { isValueInvariant, valuesAgree } from '../../lib/checks/differences.ts';
import type { NodeStep, Property } from '../../lib/checks/property.ts';
import { canonical } from '../../lib/node/canonical.ts';
import type { NodeState, Snapshot } from '../../lib/node/contract.ts';
import { HashedValue } from './hashed-claims.ts';
import type { Session } from './session-table.ts';
import { SessionTable } from './session-table.ts';

/** A property sees up to this many sessions, so that a violation can name those that differ. */
const maxShownSessions = 40;

/** A node's state, or its snapshot. */
type Holder = Partial<Pick<Snapshot, 'sessions'>>;

/** Returns a property that finds the same violations, but reads only the sessions that change. */
export function withHashedSessions(property: Property): Property {
  const { name, paper, says, remembers } = property;
  if (!remembers || !isValueInvariant(remembers)) return property;

  // Each field of each node has its own hasher, because such a field changes little at a time.
  const hashers = new Map<string, SessionHasher>();

  /** Replaces the empty sessions that the property has seen with the hash of the real ones. */
  const hashIfHidden = (shown: ShownValue, { node, state }: NodeStep): ShownValue => {
    const table = findLargeTable(findSessionHolder(state, shown.path));
    if (!table) return shown;

    const field = `${node} ${shown.path}`;
    const hasher = hashers.get(field) ?? new SessionHasher();
    hashers.set(field, hasher);
    return { ...shown, value: new HashedValue(hasher.hash(table)) };
  };

  return valuesAgree({
    name,
    paper,
    says,
    showsValues: (now, before) =>
      remembers
        .showsValues(hideLargeTables(now), before && hideLargeTables(before))
        .map((shown) => hashIfHidden(shown, now)),
  });
}

/** Returns undefined if the path names a field other than the sessions. */
function findSessionHolder(state: NodeState & Holder, path: string): Holder | undefined {
  if (path === 'sessions') return state;
  if (path === 'snapshot.sessions') return state.snapshot ?? undefined;
  return undefined;
}

function findLargeTable(holder: Holder | undefined): SessionTable | undefined {
  const table = holder?.sessions && SessionTable.of(holder.sessions);
  return table && table.size > maxShownSessions ? table : undefined;
}

const withoutLargeTable = <T extends object>(holder: T): T =>
  findLargeTable(holder) ? { ...holder, sessions: {} } : holder;

/** A property recognizes a new snapshot by its identity, so each snapshot has just one copy. */
const snapshotCopies = new WeakMap<Snapshot, Snapshot>();

function hideLargeTables(step: NodeStep): NodeStep {
  const state = withoutLargeTable(step.state);
  const { snapshot } = state;
  if (!snapshot) return { ...step, state };

  const copy = snapshotCopies.get(snapshot) ?? withoutLargeTable(snapshot);
  snapshotCopies.set(snapshot, copy);
  return { ...step, state: { ...state, snapshot: copy } };
}

/** Hashes one table after another. The hash is the XOR of one hash for each session. */
class SessionHasher {
  /** The hash of each client's session in `lastTable`, and in its order: the oldest first. */
  private readonly shares = new Map<string, bigint>();
  private combinedHash = 0n;
  private lastTable: SessionTable | undefined;

  hash(table: SessionTable): string {
    // A restart can lead back to an older table, which lacks the last one's latest changes. Then
    // all sessions are hashed again.
    const { lastTable } = this;
    const isSuccessor = lastTable?.since(table).length === 0;
    const changes = table.since(isSuccessor ? lastTable : undefined);
    for (const [client, session] of changes) this.add(client, session);

    // A table forgets its oldest clients first.
    for (const client of this.shares.keys()) {
      if (this.shares.size <= table.size) break;
      this.remove(client);
    }

    this.lastTable = table;
    return this.combinedHash.toString(16);
  }

  private add(client: string, { sequence, result }: Session): void {
    this.remove(client);

    const text = canonical([client, sequence, result]);
    const share = BigInt(`0x${createHash('sha256').update(text).digest('hex')}`);
    this.shares.set(client, share);
    this.combinedHash ^= share;
  }

  private remove(client: string): void {
    // A second XOR with the same number undoes the first.
    this.combinedHash ^= this.shares.get(client) ?? 0n;
    this.shares.delete(client);
  }
}
