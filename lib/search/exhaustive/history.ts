// Some properties can't be checked from the current state alone: a second leader of term 2 is a
// violation even if the first has stepped down. So each state of the exhaustive search includes a
// "history". It holds the claims that earlier steps have established, such as "the leader of term 2
// is A", and counts the requests, restarts, and membership or leadership changes, which are
// bounded. Histories and claims are passed around as integer ids.

import type { Claim, NodeStep, Property } from '../../checks/property.ts';
import { Interner, IntPairMemo, SetTable, TupleTable } from './tables.ts';

/** A claim with an empty `says`, and the position of its property in the search's list. */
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

  /** Returns the history after a step, or a negative code if the step violates a property. */
  after(historyId: number, mark: number): number {
    return mark === 0 ? historyId : this.successors.of(historyId, mark);
  }

  /** Returns the name of the property that a negative code from `after` stands for. */
  violatedAt(code: number): string {
    return this.violatedProperties[-2 - code] ?? '';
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
      const { shows, forgets } = remembers;
      const toRemembered = (claim: Claim) => ({ ...claim, says: '', property });

      steps.forEach((now, position) => {
        const before = steps[position - 1];
        if (!before && steps.length > 1) return;

        const shown = shows(now, before).map(toRemembered);
        if (!forgets) {
          claims.push(...shown);
          return;
        }

        // With `forgets`, the node's state itself shows the claims. So the history needs a claim
        // only once the state has stopped showing it, and only if it may not be forgotten.
        transient.push(...shown);
        if (!before || forgets(now, before)) return;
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
    for (const [position, claimId] of [...claims, ...transient].entries()) {
      const result = this.addClaim(knownIds, claimId);
      if (typeof result === 'string') return this.encodeViolation(result);
      const isTransient = position >= claims.length;
      if (!isTransient) knownIds = result;
    }

    // The counts are in the same order as the bits of `countedEventBits`.
    const counts = this.countsOf(historyId).map((count, bit) => count + ((countedBits >> bit) & 1));
    return this.intern(knownIds, counts);
  }

  /**
   * Returns the known claims with a new claim, which replaces any older claim about the same
   * subject. If it contradicts a known claim, returns the name of the violated property instead.
   */
  private addClaim(knownIds: readonly number[], claimId: number): readonly number[] | string {
    if (knownIds.includes(claimId)) return knownIds;

    const added = this.claims.value(claimId);
    const property = this.properties[added.property];
    const relatedIds = knownIds.filter((id) => this.claims.value(id).property === added.property);
    const olderId = relatedIds.find((id) => this.claims.value(id).about === added.about);

    // By default, two different claims about the same subject contradict each other.
    let isContradicted = olderId !== undefined;
    const findConflict = property?.remembers?.contradicted;
    if (findConflict) {
      const related = relatedIds.map((id) => this.claims.value(id));
      isContradicted = findConflict(related, added) !== undefined;
    }
    if (isContradicted) return property?.name ?? '';

    return [...knownIds.filter((id) => id !== olderId), claimId];
  }

  /** Gives each violated property a code: -2, -3, and so on. `IntPairMemo` can't store -1. */
  private encodeViolation(property: string): number {
    if (!this.violatedProperties.includes(property)) this.violatedProperties.push(property);
    return -2 - this.violatedProperties.indexOf(property);
  }
}
