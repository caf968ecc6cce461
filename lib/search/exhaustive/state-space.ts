// Defines the states that the exhaustive search visits, and the steps between them. A sent message
// stays available, so it may arrive at any time, repeatedly, or never. Any running timer may fire.
//
// A state is an array of ids, such as `[localA, localB, localC, history]`. Each node's "local
// state" (local-steps.ts) includes the messages that it has sent, and its "position" is its index
// in the array. The "history" (history.ts) is what must be remembered of the earlier steps.

import { Run } from '../../cluster/run.ts';
import { MessageFilter } from './filter.ts';
import { ClaimHistory, toStepMark } from './history.ts';
import { LocalSteps } from './local-steps.ts';
import type { SearchEvent } from './node-steps.ts';
import { NodeSteps } from './node-steps.ts';
import type { SearchProblem } from './problem.ts';
import { SymmetryReducer } from './symmetry.ts';
import { emptySetId, IntMemo } from './tables.ts';

/** Receives each step from a state: which node takes it, and on which event. */
export interface StateSpaceVisitor {
  /** During this call, the state after the step is in `StateSpace.reached` and `.next`. */
  reach(position: number, eventId: number): void;
  violate(position: number, eventId: number, property: string): void;
}

export class StateSpace {
  readonly start: Int32Array;
  /** The state after the latest step. The array is reused, so copy it in order to keep it. */
  readonly reached: Int32Array;
  /**
   * The canonical form of `reached`: the one that stands for all states that differ from it only in
   * the names of the nodes (see symmetry.ts). Without symmetry, this is the same array.
   */
  readonly next: Int32Array;
  readonly localSteps: LocalSteps;
  private readonly problem: SearchProblem;
  private readonly history: ClaimHistory;
  private readonly filter: MessageFilter | undefined;
  private readonly symmetry: SymmetryReducer | undefined;
  /** For each history, the set of requests and crashes that the bounds still allow. */
  private readonly externalEvents = new IntMemo((historyId) =>
    this.internExternalEvents(historyId),
  );
  /** For each history, 1 if the bounds allow another crash and restart, and 0 otherwise. */
  private readonly mayCrash = new IntMemo((historyId) => {
    const [, restarts] = this.history.countsOf(historyId);
    return restarts < this.problem.bounds.restarts ? 1 : 0;
  });

  constructor(problem: SearchProblem, symmetry: boolean) {
    const { filter = 'none' } = problem;
    this.problem = problem;
    this.history = new ClaimHistory(problem.properties);
    this.localSteps = new LocalSteps(problem, new NodeSteps(problem, this.history));
    this.start = this.buildStartState();

    if (symmetry) this.symmetry = new SymmetryReducer(problem.nodes, this.localSteps, this.history);
    if (filter !== 'none') this.filter = new MessageFilter(filter, this.localSteps);
    this.filter?.applyToAll(this.start);

    this.reached = Int32Array.from(this.start);
    this.next = symmetry ? Int32Array.from(this.start) : this.reached;
  }

  /** Passes every possible step from a state to the visitor. */
  expand(state: Int32Array, visitor: StateSpaceVisitor): void {
    const { localSteps } = this;
    const nodeCount = state.length - 1;
    const historyId = state[nodeCount] ?? 0;
    const external = this.externalEvents.of(historyId);
    const mayCrash = this.mayCrash.of(historyId);

    // Each node may handle a timeout, an external event, or a message from any node.
    for (let position = 0; position < nodeCount; position++) {
      const localId = state[position] ?? 0;
      const timeouts = localSteps.nodeSteps.timeoutsOf(localSteps.serverOf(localId));
      this.takeSteps(state, position, localSteps.listSteps(localId, timeouts, mayCrash), visitor);
      this.takeSteps(state, position, localSteps.listSteps(localId, external, mayCrash), visitor);
      for (let from = 0; from < nodeCount; from++) {
        const messages = localSteps.messagesTo(state[from] ?? 0, position);
        if (messages === emptySetId) continue;
        this.takeSteps(state, position, localSteps.listSteps(localId, messages, mayCrash), visitor);
      }
    }
  }

  /** Replaces a state with its canonical form, in place. */
  canonicalize(state: Int32Array): void {
    this.symmetry?.canonicalize(state, state);
  }

  /** Whether the filter has forgotten only messages that could not have changed anything. */
  filterHolds(): boolean {
    if (!this.filter) return true;
    return this.filter.forgotOnlyDeadReplies(
      (serverId) => this.symmetry?.listRenamedServers(serverId) ?? [],
    );
  }

  /** Takes each step of a list from `LocalSteps`, always starting from `state`. */
  private takeSteps(
    state: Int32Array,
    position: number,
    list: number,
    visitor: StateSpaceVisitor,
  ): void {
    const { localSteps, reached } = this;
    const length = localSteps.lengthOf(list);
    const historyColumn = reached.length - 1;
    for (let nth = 0; nth < length; nth++) {
      const historyId = this.history.after(state[historyColumn] ?? 0, localSteps.markOf(list, nth));
      // For a step that violates a property, `after` returns a negative code instead of an id.
      if (historyId < 0) {
        visitor.violate(
          position,
          localSteps.eventOf(list, nth),
          this.history.violatedAt(historyId),
        );
        continue;
      }

      for (let other = 0; other < historyColumn; other++) reached[other] = state[other] ?? 0;
      reached[position] = localSteps.localAfter(list, nth);
      reached[historyColumn] = historyId;

      this.filter?.apply(reached, position, state[position] ?? 0);
      this.symmetry?.canonicalize(reached, this.next);
      visitor.reach(position, localSteps.eventOf(list, nth));
    }
  }

  /** Builds the state in which all nodes have just started, and have sent nothing. */
  private buildStartState(): Int32Array {
    const { history, localSteps, problem } = this;
    const { cluster } = new Run(problem.node, problem);
    const emptyMessageSets = problem.nodes.map(() => emptySetId);

    // Begin with the empty history, whose id is 0, and add what each node's first state shows.
    let historyId = 0;
    const locals = problem.nodes.map((id) => {
      const state = cluster.stateOf(id);
      const claimsId = history.internStepClaims([{ step: 0, node: id, state }]);
      historyId = history.after(historyId, toStepMark(claimsId, /* countedBits */ 0));

      const server = localSteps.nodeSteps.serverIdInCluster(cluster, id);
      return localSteps.locals.intern(Int32Array.of(server, ...emptyMessageSets));
    });
    return Int32Array.of(...locals, historyId);
  }

  private internExternalEvents(historyId: number): number {
    const { nodes, bounds } = this.problem;
    const [requests, restarts, changes] = this.history.countsOf(historyId);
    const events: SearchEvent[] = [];

    // An empty event is a crash between two steps.
    if (restarts < bounds.restarts) events.push({});
    if (requests < bounds.requests) {
      events.push({ handles: { type: 'ClientRequest', command: `x=${requests + 1}` } });
    }
    if (changes < (bounds.changes ?? 0)) {
      // Every nonempty subset of the nodes may be proposed. Of A, B, and C, 0b101 is A and C.
      for (let voterBits = 1; voterBits < 2 ** nodes.length; voterBits++) {
        const voters = nodes.filter((_, position) => (voterBits >> position) & 1);
        events.push({ handles: { type: 'ChangeConfiguration', voters } });
      }
      for (const target of nodes) events.push({ handles: { type: 'TransferLeadership', target } });
    }
    return this.localSteps.nodeSteps.internEventSet(events);
  }
}
