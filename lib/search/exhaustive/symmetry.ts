// Raft treats all nodes alike, so states that differ only in the names of the nodes are equivalent.
// The exhaustive search visits just one of them, the "canonical" state. A faulty node might depend
// on names, so each newly computed step is also repeated under other names, and compared.
//
// A state is an array of ids: a "local state" for each node, and then a "history" of claims such as
// "A leads term 2". A local state is a "server" (the node's state, disk, and timers) and the
// messages that it has sent to each node.

import { Log } from '../../node/log.ts';
import type { NodeId } from '../../node/contract.ts';
import type { ClaimHistory } from './history.ts';
import type { LocalSteps } from './local-steps.ts';
import type { NodeSteps, StepOutcome } from './node-steps.ts';
import { outOfBoundsId } from './node-steps.ts';
import { IntMemo } from './tables.ts';

/** Thrown if a node acts differently under other names, so that symmetry can't be used. */
export class AsymmetryError extends Error {}

/** For each position, where its node moves. `[1, 0, 2]` swaps A and B. */
type Permutation = readonly number[];

/** Lists all permutations of `count` positions. The identity comes first. */
function listPermutations(count: number): Permutation[] {
  if (count === 0) return [[]];

  // Each shorter permutation gets every possible last element, and its other elements make room.
  // So `[0, 1]` gives `[0, 1, 2]`, `[0, 2, 1]`, and `[1, 2, 0]`.
  const permutations: Permutation[] = [];
  for (const shorter of listPermutations(count - 1)) {
    for (let last = count - 1; last >= 0; last--) {
      const shifted = shorter.map((to) => (to >= last ? to + 1 : to));
      permutations.push([...shifted, last]);
    }
  }
  return permutations;
}

/** One permutation of the nodes' names. Each memo maps an id to the id of the renamed value. */
class Renaming {
  /** The inverse permutation: for each position, where its node comes from. */
  readonly from: readonly number[];
  readonly local: IntMemo;
  readonly history: IntMemo;
  readonly server: IntMemo;
  readonly event: IntMemo;
  /** Maps each node's old name to its new name. */
  private readonly names: ReadonlyMap<string, NodeId>;
  /** Matches a name, or several with spaces between them: `B`, or `A B C`. */
  private readonly namesInText: RegExp;

  constructor(
    nodes: readonly NodeId[],
    to: Permutation,
    localSteps: LocalSteps,
    history: ClaimHistory,
  ) {
    this.from = to.map((_, position) => to.indexOf(position));
    const newNames = to.map((position) => nodes[position]);
    this.names = new Map(nodes.map((id, position) => [id, newNames[position] ?? id]));
    const anyName = nodes.join('|');
    this.namesInText = new RegExp(`\\b(${anyName})( (${anyName}))*\\b`, 'g');

    const { locals, nodeSteps } = localSteps;
    const { events, eventSets } = nodeSteps;
    this.server = new IntMemo((server) => {
      const { state, disk, timers } = nodeSteps.server(server);
      return nodeSteps.serverIdOf({ state: this.rename(state), disk: this.rename(disk), timers });
    });
    this.event = new IntMemo((event) => events.intern(this.rename(events.value(event))));
    const messages = new IntMemo((set) =>
      eventSets.of(eventSets.membersOf(set).map((event) => this.event.of(event))),
    );
    this.local = new IntMemo((local) => {
      // The sets of messages are in the order of their receivers, so they move with the receivers.
      const sent = this.from.map((position) => messages.of(localSteps.messagesTo(local, position)));
      return locals.intern(Int32Array.of(this.server.of(localSteps.serverOf(local)), ...sent));
    });

    const { claims } = history;
    const claim = new IntMemo((claimId) => claims.intern(this.rename(claims.value(claimId))));
    this.history = new IntMemo((historyId) =>
      history.intern(
        history.claimsOf(historyId).map((each) => claim.of(each)),
        history.countsOf(historyId),
      ),
    );
  }

  /**
   * Copies a value, and replaces each name in its strings and keys. A sorted list of names probably
   * stands for a set, so it is sorted again.
   */
  private rename<T>(value: T): T {
    return this.renameUnknown(value) as T;
  }

  private renameUnknown(value: unknown): unknown {
    if (typeof value === 'string') return this.renameInText(value);
    if (typeof value !== 'object' || value === null) return value;
    if (value instanceof Log) return Log.of(this.rename(value.toJSON()));
    if (Array.isArray(value)) {
      const items = value.map((item) => this.renameUnknown(item));
      return this.areNamesInOrder(value) ? items.sort() : items;
    }
    return Object.fromEntries(
      Object.entries(value).map(([field, inner]): [string, unknown] => [
        this.renameInText(field),
        this.renameUnknown(inner),
      ]),
    );
  }

  private renameInText(text: string): string {
    return text.replace(this.namesInText, (match) => {
      const names = match.split(' ');
      const renamed = names.map((name) => this.names.get(name) ?? name);
      return (this.areNamesInOrder(names) ? renamed.sort() : renamed).join(' ');
    });
  }

  private areNamesInOrder(list: readonly unknown[]): boolean {
    return list.every(
      (item, position) =>
        typeof item === 'string' &&
        this.names.has(item) &&
        (position === 0 || String(list[position - 1]) < item),
    );
  }
}

export class SymmetryReducer {
  private readonly renamings: readonly Renaming[];
  private readonly nodeSteps: NodeSteps;
  // `canonicalize` reuses these two buffers, so that it allocates no states.
  private best: Int32Array;
  private candidate: Int32Array;
  private checkCount = 0;

  constructor(nodes: readonly NodeId[], localSteps: LocalSteps, history: ClaimHistory) {
    // The first permutation changes nothing, so it needs no renaming.
    const [, ...others] = listPermutations(nodes.length);
    this.renamings = others.map((to) => new Renaming(nodes, to, localSteps, history));
    this.nodeSteps = localSteps.nodeSteps;
    this.nodeSteps.onStep = (server, event, outcome) => this.checkStep(server, event, outcome);
    this.best = new Int32Array(nodes.length + 1);
    this.candidate = new Int32Array(nodes.length + 1);
  }

  /** Writes the canonical state into `result`: the lexicographically smallest of all renamings. */
  canonicalize(state: Int32Array, result: Int32Array): void {
    copy(state, this.best);
    for (const renaming of this.renamings) {
      const isCandidateSmaller = this.fillCandidate(renaming, state);
      if (isCandidateSmaller) {
        [this.best, this.candidate] = [this.candidate, this.best];
      }
    }
    copy(this.best, result);
  }

  /** Returns the id of a server (see node-steps.ts) under each renaming. */
  listRenamedServers(server: number): readonly number[] {
    return this.renamings.map((renaming) => renaming.server.of(server));
  }

  /**
   * Writes the renamed state into `candidate`, and returns whether it is smaller than `best`. It
   * stops early if the state turns out to be larger.
   */
  private fillCandidate({ from, local, history }: Renaming, state: Int32Array): boolean {
    const { best, candidate } = this;
    const nodeCount = from.length;

    let isSmaller = false;
    for (let position = 0; position < nodeCount; position++) {
      const renamed = local.of(state[from[position] ?? 0] ?? 0);
      candidate[position] = renamed;
      // The first difference decides the comparison. After that, the loop only fills `candidate`.
      if (isSmaller) continue;
      const bestSoFar = best[position] ?? 0;
      if (renamed > bestSoFar) return false;
      isSmaller = renamed < bestSoFar;
    }

    const renamed = history.of(state[nodeCount] ?? 0);
    candidate[nodeCount] = renamed;
    return isSmaller || renamed < (best[nodeCount] ?? 0);
  }

  /**
   * Repeats a step under one renaming, and throws if the outcome is not the renamed original. The
   * renamings take turns, so this is a spot check.
   */
  private checkStep(serverId: number, eventId: number, outcome: StepOutcome): void {
    const renaming = this.renamings[this.checkCount % this.renamings.length];
    this.checkCount += 1;
    // A cluster of one node has no renamings.
    if (!renaming) return;

    const { nodeSteps } = this;
    const { eventSets } = nodeSteps;
    const actual = nodeSteps.computeOutcome(
      renaming.server.of(serverId),
      renaming.event.of(eventId),
    );
    const expectedSends = eventSets.of(outcome.sends.map((sentId) => renaming.event.of(sentId)));
    const isOutOfBounds = outcome.server === outOfBoundsId;
    const expectedServer = isOutOfBounds ? outcome.server : renaming.server.of(outcome.server);

    if (actual.server !== expectedServer || eventSets.of(actual.sends) !== expectedSends) {
      throw new AsymmetryError();
    }
  }
}

/** For a few numbers, a loop is faster than `set`. */
function copy(from: Int32Array, to: Int32Array): void {
  for (let position = 0; position < from.length; position++) to[position] = from[position] ?? 0;
}
