// A replay hashes a node's store after each write. If that read the whole store, the time would
// grow with the square of the writes. So a store's hash is the XOR of one hash for each key with
// its value, and a write replaces just that key's share. Equal stores get the same hash, no matter
// in which order their keys were written.

import { createHash } from 'node:crypto';
import { canonical, isRecord } from '../../lib/node/canonical.ts';
import type { KeyValues } from '../../lib/node/key-value.ts';
import { changesSince, isTable } from '../../lib/node/table.ts';

/** What one key adds to the hash and to the length of a store. */
interface Share {
  readonly value: string;
  readonly hash: bigint;
  readonly length: number;
}

/** A key and its new value, which is undefined if the key is gone. */
type Change = readonly [key: string, value: string | undefined];

/** Hashes one version of a store after another. It is fast if each differs little from the last. */
export class StoreHasher {
  private readonly shares = new Map<string, Share>();
  private combinedHash = 0n;
  private length = canonical({}).length;
  /** The store that `shares` describes, if it is a table, whose changes are cheap to list. */
  private lastTable: KeyValues | undefined;

  /**
   * Returns the hash of a store, and the length of its `canonical` text. Returns undefined for
   * anything but a record of strings.
   */
  hash(store: unknown): { readonly hash: string; readonly length: number } | undefined {
    if (!isRecord(store)) return undefined;

    const table = isTable(store) ? store : undefined;
    const knownChanges = table && this.lastTable && changesSince(this.lastTable, table);
    const changes = knownChanges ?? this.findChanges(store);
    if (!changes) return undefined;

    for (const change of changes) this.apply(change);
    this.lastTable = table;
    return { hash: this.combinedHash.toString(16), length: this.length };
  }

  /** Compares every key with the last store. Returns undefined if a value is not a string. */
  private findChanges(store: Record<string, unknown>): Change[] | undefined {
    const changes: Change[] = [];
    for (const [key, value] of Object.entries(store)) {
      // As in `canonical`, an undefined value counts as missing.
      if (value !== undefined && typeof value !== 'string') return undefined;
      if (value !== this.shares.get(key)?.value) changes.push([key, value]);
    }

    for (const key of this.shares.keys()) {
      if (!Object.hasOwn(store, key)) changes.push([key, undefined]);
    }
    return changes;
  }

  private apply([key, value]: Change): void {
    const oldShare = this.shares.get(key);
    if (oldShare) {
      // A second XOR with the same number undoes the first.
      this.combinedHash ^= oldShare.hash;
      this.length -= oldShare.length;
      this.shares.delete(key);
    }
    if (value === undefined) return;

    // The text is `{x:"1",}`, and the length of the store already includes the braces.
    const text = canonical({ [key]: value });
    const length = text.length - canonical({}).length;
    const hash = BigInt(`0x${createHash('sha256').update(text).digest('hex')}`);

    this.combinedHash ^= hash;
    this.length += length;
    this.shares.set(key, { value, hash, length });
  }
}
