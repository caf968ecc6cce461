// Not every violated property should cost a student the same. This file defines a check: a property
// that is graded, plus its stake, which says how serious a violation is and so decides its cost.

import type { RaftNode } from '../node/contract.ts';
import type { Property } from './property.ts';

/**
 * How serious a violation is, from the most to the least:
 * - `guarantee`: a safety property itself (Fig. 3, linearizability). A violation costs the points
 *   for safety.
 * - `unsafe`: an invariant that a guarantee rests on. A violation costs those points, too. A run in
 *   traces/harm shows how the guarantee then breaks.
 * - `departure`: the node contradicts the passage of the paper or the dissertation that the
 *   property cites. A violation fails a small test.
 * - `difference`: the node only differs from our lesson. The student gets a note.
 *
 * If a property asks for more than the sources do, its citation says "our own addition", and it is
 * never a `departure`.
 */
export type Stake = 'guarantee' | 'unsafe' | 'departure' | 'difference';

/** A property by which a submission is graded. */
export interface Check {
  readonly property: Property;
  readonly stake: Stake;
  /** The consequence of a violation, in one sentence. The grader's explanation ends with it. */
  readonly harm: string;
  /** If present, the check applies only to the nodes for which this returns true. */
  readonly appliesTo?: (node: RaftNode) => boolean;
}

/** A check may probe the node to decide whether it applies, and does apply if the node throws. */
export function doesCheckApply({ appliesTo }: Check, node: RaftNode): boolean {
  try {
    return appliesTo?.(node) ?? true;
  } catch {
    return true;
  }
}

const checkFactoryFor =
  (stake: Stake) =>
  (property: Property, harm: string, appliesTo?: Check['appliesTo']): Check => ({
    property,
    stake,
    harm,
    ...(appliesTo && { appliesTo }),
  });

export const guarantee = checkFactoryFor('guarantee');
export const unsafe = checkFactoryFor('unsafe');
export const departure = checkFactoryFor('departure');
export const difference = checkFactoryFor('difference');

export const isAboutSafety = ({ stake }: Pick<Check, 'stake'>): boolean =>
  stake === 'guarantee' || stake === 'unsafe';

/** Names the stored run that shows the harm of a violation: `Log Matching` gives `log-matching`. */
export const harmRunNameOf = ({ name }: Property): string =>
  name
    .toLowerCase()
    .replace(/[^a-z0-9 -]/g, '')
    .replaceAll(' ', '-');

export const harmPagePathOf = (property: Property): string =>
  `traces/harm/${harmRunNameOf(property)}.md`;
