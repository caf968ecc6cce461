// What a search remembers of the steps that led to a state: the claims that properties compare later steps with, and how
// many requests, restarts and changes there were.

import type { Claim, NodeStep, Property } from '../../checks/property.ts';
import { Interner, IntPairMemo, SetTable, TupleTable } from './tables.ts';

/** A claim without words, and the place of its property. */
type RememberedClaim = Claim & { readonly property: number };

/** What a step shows. */
interface StepClaims {
  /** The property that the step violates by itself. */
  readonly violates?: string;
  /** The claims to compare with earlier ones and to remember. */
  readonly claims: readonly number[];
  /** The claims to compare with earlier ones only. */
  readonly passing: readonly number[];
}

/** What a history counts, as bits, because a node may also crash while it handles a request. */
export const countedEventBits = { request: 1, restart: 2, change: 4 };

export class ClaimHistory {
  readonly claims = new Interner<RememberedClaim>();
  private readonly properties: readonly Property[];
  private readonly shown = new Interner<StepClaims>();
  private readonly claimSets = new SetTable();
  /** For each history, the set of claims, and the numbers of requests, restarts and changes. */
  private readonly table = new TupleTable(4);
  private readonly next = new IntPairMemo((history, mark) =>
    this.extend(history, this.shown.value(mark >> 3), mark & 7),
  );
  private readonly violated: string[] = [];

  constructor(properties: readonly Property[]) {
    this.properties = properties;
    // Number 0 of each is the one without anything.
    this.shown.intern({ claims: [], passing: [] });
    this.of([], [0, 0, 0]);
  }

  /** The history with these claims and these numbers of requests, restarts and changes. */
  of(claims: readonly number[], counts: readonly number[]): number {
    return this.table.intern(Int32Array.of(this.claimSets.of(claims), ...counts));
  }

  claimsOf(history: number): readonly number[] {
    return this.claimSets.membersOf(this.table.at(history, 0));
  }

  /** The numbers of requests, restarts and changes. */
  countsOf(history: number): readonly [number, number, number] {
    const { table } = this;
    return [table.at(history, 1), table.at(history, 2), table.at(history, 3)];
  }

  /**
   * The history after a step; below 0 if the step violates a property. The mark of a step is what it shows, and then the
   * three bits of what is counted.
   */
  after(history: number, mark: number): number {
    return mark === 0 ? history : this.next.of(history, mark);
  }

  /** The property that a step violated, by the number that `after` gave. */
  violatedAt(history: number): string {
    return this.violated[-2 - history] ?? '';
  }

  /** The number of a step that violates a property. */
  internViolation(property: string): number {
    return this.shown.intern({ violates: property, claims: [], passing: [] });
  }

  /** What a node shows in the steps after the first of these; or in the only one, which is then the start of a run. */
  internStepClaims(steps: readonly NodeStep[]): number {
    const claims: RememberedClaim[] = [];
    const passing: RememberedClaim[] = [];
    this.properties.forEach(({ remembers }, property) => {
      if (!remembers) return;
      const keep = (all: readonly Claim[]) =>
        all.map((claim) => ({ ...claim, says: '', property }));
      const { shows, forgets } = remembers;
      steps.forEach((now, place) => {
        const before = steps[place - 1];
        if (!before && steps.length > 1) return;
        const shown = keep(shows(now, before));
        if (!forgets) {
          claims.push(...shown);
          return;
        }
        passing.push(...shown);
        // The state of the node shows these claims, so they are remembered only when it no longer does.
        if (!before || forgets(now, before)) return;
        const held = shows(now, undefined);
        const isGone = ({ about, is }: Claim) =>
          !held.some((each) => each.about === about && each.is === is);
        claims.push(...keep(shows(before, undefined).filter(isGone)));
      });
    });
    const violates = this.violatedAlone(steps);
    return this.shown.intern({
      ...(violates !== undefined && { violates }),
      claims: claims.map((claim) => this.claims.intern(claim)),
      passing: passing.map((claim) => this.claims.intern(claim)),
    });
  }

  /** The property that a node violates, no matter what the others do. */
  private violatedAlone(steps: readonly NodeStep[]): string | undefined {
    const found = this.properties.find(({ remembers, watch }) => {
      if (remembers) return false;
      const violates = watch();
      return steps.some((now, place) => violates(now, steps[place - 1]) !== undefined);
    });
    return found?.name;
  }

  private extend(
    history: number,
    { violates, claims, passing }: StepClaims,
    counts: number,
  ): number {
    if (violates !== undefined) return this.violation(violates);
    let known = this.claimsOf(history);
    for (const [place, claim] of [...claims, ...passing].entries()) {
      const more = this.withClaim(known, claim);
      if (typeof more === 'string') return this.violation(more);
      if (place < claims.length) known = more;
    }
    const before = this.countsOf(history);
    return this.of(
      known,
      before.map((count, place) => count + ((counts >> place) & 1)),
    );
  }

  /** The claims with one more, or the name of the property that they violate together. */
  private withClaim(known: readonly number[], claim: number): readonly number[] | string {
    if (known.includes(claim)) return known;
    const added = this.claims.value(claim);
    const property = this.properties[added.property];
    const others = known.filter((each) => this.claims.value(each).property === added.property);
    const older = others.find((each) => this.claims.value(each).about === added.about);
    const contradicted = property?.remembers?.contradicted;
    const isWrong = contradicted
      ? contradicted(
          others.map((each) => this.claims.value(each)),
          added,
        ) !== undefined
      : older !== undefined;
    if (isWrong) return property?.name ?? '';
    return [...known.filter((each) => each !== older), claim];
  }

  private violation(property: string): number {
    const place = this.violated.indexOf(property);
    return -2 - (place >= 0 ? place : this.violated.push(property) - 1);
  }
}
