// Some properties can't be checked from the current state alone: a second leader of term 2 is a
// violation even if the first has stepped down. So each state of the exhaustive search includes a
// "history". It holds the claims that earlier steps have established, such as "the leader of term 2
// is A", and counts the requests, restarts, and membership or leadership changes, which are
// bounded. Histories and claims are passed around as integer ids.

import type { Claim, NodeStep, Property } from '../../checks/property.ts';
import { Interner, IntPairMemo, SetTable, TupleTable } from './tables.ts';

/**
 * A claim says that a subject (`about`) has a value (`is`). Here, its sentence (`says`) is left
 * empty, so that equal claims get one id. `property` is a position in the list of properties.
 */
type RememberedClaim = Claim & { readonly property: number };

/** What one step contributes to the checking of properties. */
interface StepClaims {
  /** The name of a property that the step violates, whatever the history. */
  readonly violates?: string;
  /** The claims to compare with earlier claims, and then to remember. */
  readonly claims: readonly number[];
  /** The claims to compare with earlier claims, but not to remember. */
  readonly transient: readonly number[];
}

/** What a step counts as. These are bits, because a node may crash while it handles a request. */
export const countedEventBits = { request: 1, restart: 2, change: 4 };

/**
 * Packs all that a step adds to a history into one integer, its "mark". The low three bits are
 * `countedEventBits`, and the rest is the id of its `StepClaims`. A mark of 0 adds nothing.
 */
export const toStepMark = (claimsId: number, countedBits: number): number =>
  (claimsId << 3) | countedBits;

/** Violated properties get the codes -2, -3, and so on, because `IntPairMemo` can't cache -1. */
const firstViolationCode = -2;

export class ClaimHistory {
  readonly claims = new Interner<RememberedClaim>();
  private readonly properties: readonly Property[];
  private readonly stepClaims = new Interner<StepClaims>();
  private readonly claimSets = new SetTable();
  /** Interns histories as `[set of claims, requests, restarts, changes]`. */
  private readonly table = new TupleTable(4);
  private readonly successors = new IntPairMemo((historyId, mark) =>
    this.extend(historyId, this.stepClaims.value(mark >> 3), mark & 0b111),
  );
  private readonly violatedProperties: string[] = [];

  constructor(properties: readonly Property[]) {
    this.properties = properties;
    // Reserve id 0 for a step without claims, and for the empty history.
    this.stepClaims.intern({ claims: [], transient: [] });
    this.intern([], [0, 0, 0]);
  }

  /** Returns the id of the history with these claims, and these counts as in `countsOf`. */
  intern(claimIds: readonly number[], counts: readonly number[]): number {
    return this.table.intern(Int32Array.of(this.claimSets.of(claimIds), ...counts));
  }

  claimsOf(historyId: number): readonly number[] {
    return this.claimSets.membersOf(this.table.at(historyId, 0));
  }

  countsOf(historyId: number): readonly [requests: number, restarts: number, changes: number] {
    const { table } = this;
    return [table.at(historyId, 1), table.at(historyId, 2), table.at(historyId, 3)];
  }

  /**
   * Returns the id of the history after a step. If the step violates a property, it returns a
   * negative code instead, which `violatedAt` turns into the property's name.
   */
  after(historyId: number, mark: number): number {
    return mark === 0 ? historyId : this.successors.of(historyId, mark);
  }

  /** Returns the name of the property that a negative code from `after` stands for. */
  violatedAt(code: number): string {
    return this.violatedProperties[firstViolationCode - code] ?? '';
  }

  /** Returns the id of the `StepClaims` of a step that violates a property. */
  internViolation(property: string): number {
    return this.stepClaims.intern({ violates: property, claims: [], transient: [] });
  }

  /**
   * Returns the id of the `StepClaims` of one node's consecutive steps. The first step only gives
   * the starting state, unless it is alone: then it is the start of a run, and its claims count.
   */
  internStepClaims(steps: readonly NodeStep[]): number {
    const { claims, transient } = this.collectClaims(steps);
    const violates = this.findLocalViolation(steps);
    return this.stepClaims.intern({
      ...(violates !== undefined && { violates }),
      claims: claims.map((claim) => this.claims.intern(claim)),
      transient: transient.map((claim) => this.claims.intern(claim)),
    });
  }

  private collectClaims(steps: readonly NodeStep[]) {
    const claims: RememberedClaim[] = [];
    const transient: RememberedClaim[] = [];

    this.properties.forEach(({ remembers }, property) => {
      if (!remembers) return;
      // `shows` lists the claims of a step. Without a step before it, it lists those of the state.
      const { shows, forgets } = remembers;
      const toRemembered = (claim: Claim) => ({ ...claim, says: '', property });

      steps.forEach((now, position) => {
        const before = steps[position - 1];
        const onlyGivesStartingState = !before && steps.length > 1;
        if (onlyGivesStartingState) return;

        const shown = shows(now, before).map(toRemembered);
        if (!forgets) {
          claims.push(...shown);
          return;
        }

        // A property with `forgets` has claims that the node's state keeps showing, such as its
        // vote. While the state shows a claim, the history doesn't have to remember it.
        transient.push(...shown);
        if (!before) return;

        // A claim that has just left the state must be remembered, unless `forgets` says that
        // nothing can contradict it anymore, as with a vote once the node is in a later term.
        if (forgets(now, before)) return;
        const stillShown = shows(now, undefined);
        const isGone = ({ about, is }: Claim) =>
          !stillShown.some((claim) => claim.about === about && claim.is === is);
        claims.push(...shows(before, undefined).filter(isGone).map(toRemembered));
      });
    });
    return { claims, transient };
  }

  /** Finds a property that these steps violate, among the properties that need no history. */
  private findLocalViolation(steps: readonly NodeStep[]): string | undefined {
    const violated = this.properties.find(({ remembers, watch }) => {
      if (remembers) return false;
      const check = watch();
      return steps.some((now, position) => check(now, steps[position - 1]) !== undefined);
    });
    return violated?.name;
  }

  /** Computes the result of `after`. */
  private extend(historyId: number, step: StepClaims, countedBits: number): number {
    const { violates, claims, transient } = step;
    if (violates !== undefined) return this.encodeViolation(violates);

    let knownIds = this.claimsOf(historyId);
    for (const claimId of claims) {
      const violated = this.findViolatedProperty(knownIds, claimId);
      if (violated !== undefined) return this.encodeViolation(violated);
      knownIds = this.withClaim(knownIds, claimId);
    }
    for (const claimId of transient) {
      const violated = this.findViolatedProperty(knownIds, claimId);
      if (violated !== undefined) return this.encodeViolation(violated);
    }

    // The counts are in the same order as the bits of `countedEventBits`.
    const counts = this.countsOf(historyId).map((count, bit) => count + ((countedBits >> bit) & 1));
    return this.intern(knownIds, counts);
  }

  /** If a new claim contradicts a known claim, returns the name of their property. */
  private findViolatedProperty(knownIds: readonly number[], claimId: number): string | undefined {
    if (knownIds.includes(claimId)) return undefined;

    const added = this.claims.value(claimId);
    const property = this.properties[added.property];
    const related = knownIds
      .map((id) => this.claims.value(id))
      .filter((known) => known.property === added.property);

    // Unless the property has its own test, two different claims about one subject conflict.
    const findConflict = property?.remembers?.contradicted;
    const conflict = findConflict
      ? findConflict(related, added)
      : related.find(({ about }) => about === added.about);
    return conflict === undefined ? undefined : property?.name;
  }

  /** Adds a claim, which replaces any older claim of its property about the same subject. */
  private withClaim(knownIds: readonly number[], claimId: number): readonly number[] {
    if (knownIds.includes(claimId)) return knownIds;

    const added = this.claims.value(claimId);
    const olderId = knownIds.find((id) => {
      const known = this.claims.value(id);
      return known.property === added.property && known.about === added.about;
    });
    return [...knownIds.filter((id) => id !== olderId), claimId];
  }

  private encodeViolation(property: string): number {
    if (!this.violatedProperties.includes(property)) this.violatedProperties.push(property);
    return firstViolationCode - this.violatedProperties.indexOf(property);
  }
}
