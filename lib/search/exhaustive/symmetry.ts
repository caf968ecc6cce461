// Raft treats all nodes alike, so a search needs to visit only one of all the states that differ only in the names of the
// nodes. Each new step is taken again under other names, to make sure that the node under search does so, too.

import { Log } from '../../node/log.ts';
import type { NodeId } from '../../node/contract.ts';
import type { ClaimHistory } from './history.ts';
import type { LocalSteps } from './local-steps.ts';
import type { NodeSteps, StepOutcome } from './node-steps.ts';
import { IntMemo } from './tables.ts';

/** The node under search would act differently under other names, so states that differ in names are not alike. */
export class AsymmetryError extends Error {}

/** For each place, the place to which its node moves. */
type Permutation = readonly number[];

/** Every permutation of that many places. The first one changes nothing. */
function permutationsOf(count: number): Permutation[] {
  if (count === 0) return [[]];
  return permutationsOf(count - 1).flatMap((shorter) =>
    Array.from({ length: count }, (_, place) => [
      ...shorter.map((to) => (to >= count - 1 - place ? to + 1 : to)),
      count - 1 - place,
    ]),
  );
}

/** Gives the nodes other names in everything that a search has numbered. */
class Renaming {
  /** For each place, the place from which a node moves there. */
  readonly from: readonly number[];
  readonly local: IntMemo;
  readonly history: IntMemo;
  readonly server: IntMemo;
  readonly event: IntMemo;
  private readonly names: ReadonlyMap<string, NodeId>;
  /** One or more names, one after the other. */
  private readonly namesInText: RegExp;

  constructor(
    nodes: readonly NodeId[],
    to: Permutation,
    localSteps: LocalSteps,
    history: ClaimHistory,
  ) {
    this.from = to.map((_, place) => to.indexOf(place));
    this.names = new Map(nodes.map((id, place) => [id, nodes[to[place] ?? place] ?? id]));
    this.namesInText = new RegExp(`\\b(${nodes.join('|')})( (${nodes.join('|')}))*\\b`, 'g');
    const { locals, nodeSteps } = localSteps;
    const { events, eventSets } = nodeSteps;
    this.server = new IntMemo((server) => {
      const { state, disk, timers } = nodeSteps.server(server);
      return nodeSteps.serverIdOf({ state: this.of(state), disk: this.of(disk), timers });
    });
    this.event = new IntMemo((event) => events.intern(this.of(events.value(event))));
    const messages = new IntMemo((set) =>
      eventSets.of(eventSets.membersOf(set).map((event) => this.event.of(event))),
    );
    this.local = new IntMemo((local) => {
      const sent = this.from.map((place) => messages.of(localSteps.messagesTo(local, place)));
      return locals.intern(Int32Array.of(this.server.of(localSteps.serverOf(local)), ...sent));
    });
    const { claims } = history;
    const claim = new IntMemo((number) => claims.intern(this.of(claims.value(number))));
    this.history = new IntMemo((past) =>
      history.of(
        history.claimsOf(past).map((each) => claim.of(each)),
        history.countsOf(past),
      ),
    );
  }

  /** The value with every node name replaced. A list of names that was in order is in order afterwards. */
  private of<T>(value: T): T {
    return this.renamed(value) as T;
  }

  private renamed(value: unknown): unknown {
    if (typeof value === 'string') return this.renamedText(value);
    if (typeof value !== 'object' || value === null) return value;
    if (value instanceof Log) return Log.of(this.of(value.toJSON()));
    if (Array.isArray(value)) {
      const items = value.map((item) => this.renamed(item));
      return this.areNamesInOrder(value) ? items.sort() : items;
    }
    return Object.fromEntries(
      Object.entries(value).map(([field, inner]): [string, unknown] => [
        this.renamedText(field),
        this.renamed(inner),
      ]),
    );
  }

  private renamedText(text: string): string {
    return text.replace(this.namesInText, (found) => {
      const names = found.split(' ');
      const renamed = names.map((name) => this.names.get(name) ?? name);
      return (this.areNamesInOrder(names) ? renamed.sort() : renamed).join(' ');
    });
  }

  private areNamesInOrder(list: readonly unknown[]): boolean {
    return list.every(
      (item, place) =>
        typeof item === 'string' &&
        this.names.has(item) &&
        (place === 0 || String(list[place - 1]) < item),
    );
  }
}

export class SymmetryReducer {
  private readonly renamings: readonly Renaming[];
  private readonly nodeSteps: NodeSteps;
  private best: Int32Array;
  private other: Int32Array;
  private checks = 0;

  constructor(nodes: readonly NodeId[], localSteps: LocalSteps, history: ClaimHistory) {
    const [, ...others] = permutationsOf(nodes.length);
    this.renamings = others.map((to) => new Renaming(nodes, to, localSteps, history));
    this.nodeSteps = localSteps.nodeSteps;
    this.nodeSteps.onStep = (server, event, outcome) => this.check(server, event, outcome);
    this.best = new Int32Array(nodes.length + 1);
    this.other = new Int32Array(nodes.length + 1);
  }

  /** Writes the state that stands for a given one: the smallest of all that differ from it only in names. */
  canonicalize(state: Int32Array, result: Int32Array): void {
    copy(state, this.best);
    for (const renaming of this.renamings) {
      if (this.isSmaller(renaming, state)) [this.best, this.other] = [this.other, this.best];
    }
    copy(this.best, result);
  }

  /** The same server under each of the other namings. */
  renamed(server: number): readonly number[] {
    return this.renamings.map((renaming) => renaming.server.of(server));
  }

  /** Writes the renamed state into `other`, as long as it may be smaller than the best one so far, and says if it is. */
  private isSmaller({ from, local, history }: Renaming, state: Int32Array): boolean {
    const { best, other } = this;
    const places = from.length;
    let isSmaller = false;
    for (let place = 0; place < places; place++) {
      const renamed = local.of(state[from[place] ?? 0] ?? 0);
      other[place] = renamed;
      if (isSmaller) continue;
      const held = best[place] ?? 0;
      if (renamed > held) return false;
      isSmaller = renamed < held;
    }
    const renamed = history.of(state[places] ?? 0);
    other[places] = renamed;
    return isSmaller || renamed < (best[places] ?? 0);
  }

  /** Takes a step again under other names, each time the next ones. Throws Asymmetry if its outcome is another one. */
  private check(server: number, event: number, { server: after, sends }: StepOutcome): void {
    const { nodeSteps } = this;
    const renaming = this.renamings[this.checks++ % this.renamings.length];
    if (!renaming) return;
    const other = nodeSteps.computeOutcome(renaming.server.of(server), renaming.event.of(event));
    const { eventSets } = nodeSteps;
    const sent = eventSets.of(sends.map((each) => renaming.event.of(each)));
    const isSame =
      other.server === (after < 0 ? after : renaming.server.of(after)) &&
      eventSets.of(other.sends) === sent;
    if (!isSame) throw new AsymmetryError();
  }
}

/** For a few numbers, a loop is faster than `set`. */
function copy(from: Int32Array, to: Int32Array): void {
  for (let place = 0; place < from.length; place++) to[place] = from[place] ?? 0;
}
