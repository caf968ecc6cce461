// The states of a small cluster, and the steps from one to the next: any message may arrive, any timer may run out. A state
// is a number for each node, with the messages that it has sent, and a number for the history.

import { Run } from '../../cluster/run.ts';
import { MessageFilter } from './filter.ts';
import { ClaimHistory } from './history.ts';
import { LocalSteps } from './local-steps.ts';
import type { SearchEvent } from './node-steps.ts';
import { NodeSteps } from './node-steps.ts';
import type { SearchProblem } from './problem.ts';
import { SymmetryReducer } from './symmetry.ts';
import { IntMemo } from './tables.ts';

/** Is told of every step from a state. */
export interface StateSpaceVisitor {
  /** The state after the step is in `next`. */
  reach(place: number, event: number): void;
  violate(place: number, event: number, property: string): void;
}

export class StateSpace {
  readonly start: Int32Array;
  /** The state after the latest step. */
  readonly reached: Int32Array;
  /** The one that stands for it and for all others that differ only in names; without symmetry, the same. */
  readonly next: Int32Array;
  readonly localSteps: LocalSteps;
  private readonly problem: SearchProblem;
  private readonly history: ClaimHistory;
  private readonly filter: MessageFilter | undefined;
  private readonly symmetry: SymmetryReducer | undefined;
  /** For each history, the set of what can happen to any node besides messages and timeouts. */
  private readonly openEvents = new IntMemo((past) => this.openAfter(past));
  private readonly mayRestart = new IntMemo((past) =>
    this.history.countsOf(past)[1] < this.problem.bounds.restarts ? 1 : 0,
  );

  constructor(problem: SearchProblem, symmetry: boolean) {
    const { filter = 'none' } = problem;
    this.problem = problem;
    this.history = new ClaimHistory(problem.properties);
    this.localSteps = new LocalSteps(problem, new NodeSteps(problem, this.history));
    this.start = this.freshNodes();
    if (symmetry) this.symmetry = new SymmetryReducer(problem.nodes, this.localSteps, this.history);
    if (filter !== 'none') this.filter = new MessageFilter(filter, this.localSteps);
    this.filter?.applyToAll(this.start);
    this.reached = Int32Array.from(this.start);
    this.next = symmetry ? Int32Array.from(this.start) : this.reached;
  }

  /** Shows every step from a state. */
  expand(state: Int32Array, visitor: StateSpaceVisitor): void {
    const { localSteps } = this;
    const count = state.length - 1;
    const past = state[count] ?? 0;
    const open = this.openEvents.of(past);
    const mayCrash = this.mayRestart.of(past);
    for (let place = 0; place < count; place++) {
      const local = state[place] ?? 0;
      const timeouts = localSteps.nodeSteps.timeoutsOf(localSteps.serverOf(local));
      this.take(state, place, localSteps.listSteps(local, timeouts, mayCrash), visitor);
      this.take(state, place, localSteps.listSteps(local, open, mayCrash), visitor);
      for (let from = 0; from < count; from++) {
        const messages = localSteps.messagesTo(state[from] ?? 0, place);
        if (messages === 0) continue;
        this.take(state, place, localSteps.listSteps(local, messages, mayCrash), visitor);
      }
    }
  }

  /** Replaces a state by the one that stands for it. */
  canonicalize(state: Int32Array): void {
    this.symmetry?.canonicalize(state, state);
  }

  /** Whether the filter has forgotten only messages that could not have changed anything. */
  filterHolds(): boolean {
    return (
      this.filter?.forgotOnlyDeadReplies((server) => this.symmetry?.renamed(server) ?? []) ?? true
    );
  }

  private take(state: Int32Array, place: number, list: number, visitor: StateSpaceVisitor): void {
    const { localSteps, reached } = this;
    const length = localSteps.lengthOf(list);
    const last = reached.length - 1;
    for (let nth = 0; nth < length; nth++) {
      const past = this.history.after(state[last] ?? 0, localSteps.markOf(list, nth));
      if (past < 0) {
        visitor.violate(place, localSteps.eventOf(list, nth), this.history.violatedAt(past));
        continue;
      }
      for (let other = 0; other < last; other++) reached[other] = state[other] ?? 0;
      reached[place] = localSteps.localAfter(list, nth);
      reached[last] = past;
      if (this.filter) this.filter.apply(reached, place, state[place] ?? 0);
      this.symmetry?.canonicalize(reached, this.next);
      visitor.reach(place, localSteps.eventOf(list, nth));
    }
  }

  /** Nodes that have just started, and have sent nothing. */
  private freshNodes(): Int32Array {
    const { history, localSteps, problem } = this;
    const { cluster } = new Run(problem.node, problem);
    let past = 0;
    const locals = problem.nodes.map((id) => {
      const state = cluster.stateOf(id);
      past = history.after(past, history.internStepClaims([{ step: 0, node: id, state }]) << 3);
      const server = localSteps.nodeSteps.serverIdInCluster(cluster, id);
      return localSteps.locals.intern(Int32Array.of(server, ...problem.nodes.map(() => 0)));
    });
    return Int32Array.of(...locals, past);
  }

  private openAfter(past: number): number {
    const { nodes, bounds } = this.problem;
    const [requests, restarts, changes] = this.history.countsOf(past);
    const events: SearchEvent[] = [];
    if (restarts < bounds.restarts) events.push({});
    if (requests < bounds.requests) {
      events.push({ handles: { type: 'ClientRequest', command: `x=${requests + 1}` } });
    }
    if (changes < (bounds.changes ?? 0)) {
      for (let choice = 1; choice < 2 ** nodes.length; choice++) {
        const voters = nodes.filter((_, place) => (choice >> place) & 1);
        events.push({ handles: { type: 'ChangeConfiguration', voters } });
      }
      for (const target of nodes) events.push({ handles: { type: 'TransferLeadership', target } });
    }
    return this.localSteps.nodeSteps.internEventSet(events);
  }
}
