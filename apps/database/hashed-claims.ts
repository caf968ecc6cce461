// Some properties compare the nodes' stores, and remember the whole store after each entry to do
// that. In a real run, those copies would exhaust the memory: 500 writes that fill a store of
// 100 MB leave 25 GB of them. So a replay remembers only the hash of a large store.

import { createHash } from 'node:crypto';
import { contrastValueClaims } from '../../lib/checks/differences.ts';
import type { Claim, Property } from '../../lib/checks/property.ts';
import { claimsAgree } from '../../lib/checks/property.ts';

/** A value up to this length is kept, so that a violation can name the keys that differ. */
const maxKeptLength = 1000;

/** Returns a property that finds the same violations, but keeps no large values. */
export function withHashedClaims(property: Property): Property {
  const { name, paper, says, remembers } = property;
  if (!remembers) return property;

  const keepsValues = Reflect.get(remembers, 'contrast') === contrastValueClaims;
  if (!keepsValues) return property;

  return claimsAgree<Claim>({
    name,
    paper,
    says,
    shows: (now, before) => remembers.shows(now, before).map(hashIfLarge),
    contrast(known, claim) {
      if ('value' in known && 'value' in claim) return contrastValueClaims(known, claim);
      return [`${known.says} certain data`, `${claim.says} different data`];
    },
  });
}

function hashIfLarge(claim: Claim): Claim {
  const { about, is, says } = claim;
  if (is.length <= maxKeptLength) return claim;
  return { about, says, is: createHash('sha256').update(is).digest('base64') };
}
