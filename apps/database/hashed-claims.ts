// Some properties compare the nodes' stores, and remember the whole store after each entry to do
// that. In a real run, those copies would exhaust the memory: 500 writes that fill a store of
// 100 MB leave 25 GB of them. So a replay remembers only the hash of a large store.

import { createHash } from 'node:crypto';
import type { ShownValue, ValueClaim } from '../../lib/checks/differences.ts';
import {
  buildValueClaim,
  contrastValueClaims,
  isValueInvariant,
} from '../../lib/checks/differences.ts';
import type { Claim, Property } from '../../lib/checks/property.ts';
import { claimsAgree } from '../../lib/checks/property.ts';
import { StoreHasher } from './store-hasher.ts';

/** A value up to this length is kept, so that a violation can name the keys that differ. */
const maxKeptLength = 1000;

/** Stands for a large value whose hash is already known. */
export class HashedValue {
  readonly hash: string;

  constructor(hash: string) {
    this.hash = hash;
  }
}

/** Returns a property that finds the same violations, but keeps no large values. */
export function withHashedClaims(property: Property): Property {
  const { name, paper, says, remembers } = property;
  if (!remembers || !isValueInvariant(remembers)) return property;
  const { showsValues } = remembers;

  // Each field of each node has its own hasher, because such a field changes little at a time.
  const hashers = new Map<string, StoreHasher>();
  const hasherOf = (field: string) => {
    const hasher = hashers.get(field) ?? new StoreHasher();
    hashers.set(field, hasher);
    return hasher;
  };

  return claimsAgree<Claim | ValueClaim>({
    name,
    paper,
    says,
    shows: (now, before) =>
      showsValues(now, before).map((shown) =>
        hashIfLarge(shown, hasherOf(`${now.node} ${shown.path}`)),
      ),
    contrast(known, claim) {
      if ('value' in known && 'value' in claim) return contrastValueClaims(known, claim);
      return [`${known.says} certain data`, `${claim.says} different data`];
    },
  });
}

function hashIfLarge(shown: ShownValue, hasher: StoreHasher): Claim | ValueClaim {
  const { about, says, value } = shown;
  if (value instanceof HashedValue) return { about, says, is: value.hash };

  const store = hasher.hash(value);
  if (store && store.length > maxKeptLength) return { about, says, is: store.hash };

  // The value is small, or it is no store of strings, like the sessions.
  const claim = buildValueClaim(shown);
  if (claim.is.length <= maxKeptLength) return claim;
  return { about, says, is: createHash('sha256').update(claim.is).digest('base64') };
}
