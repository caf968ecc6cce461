// Defines a check: a property, plus what is at stake if a node violates it. The stake decides what that costs in a grade.

import type { RaftNode } from '../node/contract.ts';
import type { Property } from './property.ts';

/**
 * - `guarantee`: a safety property itself (Fig. 3, linearizability). A violation costs the points for safety.
 * - `unsafe`: an invariant that a guarantee rests on. It costs them, too. A run in traces/harm shows how the guarantee then breaks.
 * - `departure`: the node contradicts the paper or the dissertation, at the place that the property names. It costs a small test.
 * - `difference`: the node only differs from our lesson. It gets a note.
 *
 * If a property asks for more than the sources do, its citation says "our own addition", and it is never a `departure`.
 */
export type Stake = 'guarantee' | 'unsafe' | 'departure' | 'difference';

/** A property by which a submission is graded. */
export interface Check {
  readonly property: Property;
  readonly stake: Stake;
  /** The consequence of a violation, in one sentence. A verdict ends with it. */
  readonly harm: string;
  /** Only nodes for which this is true have to keep it. */
  readonly appliesTo?: (node: RaftNode) => boolean;
}

const checkOf =
  (stake: Stake) =>
  (property: Property, harm: string, appliesTo?: Check['appliesTo']): Check => ({
    property,
    stake,
    harm,
    ...(appliesTo && { appliesTo }),
  });

export const guarantee = checkOf('guarantee');
export const unsafe = checkOf('unsafe');
export const departure = checkOf('departure');
export const difference = checkOf('difference');

export const isAboutSafety = ({ stake }: Pick<Check, 'stake'>): boolean =>
  stake === 'guarantee' || stake === 'unsafe';

/** The name of the stored run that shows the consequence of violating a property. */
export const harmRunNameOf = ({ name }: Property): string =>
  name
    .toLowerCase()
    .replace(/[^a-z0-9 -]/g, '')
    .replaceAll(' ', '-');

export const harmPagePathOf = (property: Property): string =>
  `traces/harm/${harmRunNameOf(property)}.md`;
