// Lists the steps that one node can take in the exhaustive search, and caches each list.
//
// A "local state" is one node's share of a cluster's state: its "server" (state, disk, and timers;
// see node-steps.ts), and for each receiver, the set of messages that it has sent there so far.
// Local states, servers, events, and sets of events are all passed around as integer ids.

import { countedEventBits, toStepMark } from './history.ts';
import type { NodeSteps, SearchEvent } from './node-steps.ts';
import { outOfBoundsId } from './node-steps.ts';
import type { SearchProblem } from './problem.ts';
import { Ints, IntPairMemo, TupleTable } from './tables.ts';

/**
 * A step is stored as the local state after it, its event, and its "mark". The mark packs what the
 * search must remember of the step: its claims, such as who leads a term, and what it counts as.
 */
const intsPerStep = 3;

export class LocalSteps {
  /** Interns local states as `[server, messages to A, messages to B, …]`. */
  readonly locals: TupleTable;
  private readonly problem: SearchProblem;
  readonly nodeSteps: NodeSteps;
  /** All lists, end to end: a length, and then the steps. A list's id is its offset here. */
  private readonly pool = new Ints();
  /** Caches `listSteps`. The memo takes only two integers, so `key` packs two of the arguments. */
  private readonly lists = new IntPairMemo((localId, key) => {
    const eventSetId = key >> 1;
    const mayCrash = (key & 1) === 1;
    return this.buildList(localId, eventSetId, mayCrash);
  });
  /** A reusable buffer for building a local state. */
  private readonly tuple: Int32Array;

  constructor(problem: SearchProblem, nodeSteps: NodeSteps) {
    this.problem = problem;
    this.nodeSteps = nodeSteps;
    this.locals = new TupleTable(1 + problem.nodes.length);
    this.tuple = new Int32Array(1 + problem.nodes.length);
  }

  serverOf(localId: number): number {
    return this.locals.at(localId, 0);
  }

  /** Returns the set of messages sent to the node at a position in `problem.nodes`. */
  messagesTo(localId: number, position: number): number {
    return this.locals.at(localId, 1 + position);
  }

  /** Returns the local state with its set of messages to one node replaced. */
  withMessages(localId: number, position: number, messages: number): number {
    this.locals.read(localId, this.tuple);
    this.tuple[1 + position] = messages;
    return this.locals.intern(this.tuple);
  }

  /**
   * Returns the id of the list of steps in which one event of a set happens. If `mayCrash` is 1,
   * the list includes the steps that a crash cuts short.
   */
  listSteps(localId: number, eventSetId: number, mayCrash: number): number {
    return this.lists.of(localId, 2 * eventSetId + mayCrash);
  }

  lengthOf(list: number): number {
    return this.pool.get(list);
  }

  localAfter(list: number, nth: number): number {
    return this.pool.get(list + 1 + nth * intsPerStep);
  }

  eventOf(list: number, nth: number): number {
    return this.pool.get(list + 2 + nth * intsPerStep);
  }

  /** Returns what a step adds to the search's history; see `toStepMark`. */
  markOf(list: number, nth: number): number {
    return this.pool.get(list + 3 + nth * intsPerStep);
  }

  private buildList(localId: number, eventSetId: number, mayCrash: boolean): number {
    const { events, eventSets } = this.nodeSteps;
    const list = this.pool.length;
    this.pool.push(0); // `addStep` raises this length.

    for (const event of eventSets.membersOf(eventSetId)) {
      this.addStep(list, localId, event);
      if (!mayCrash) continue;

      const { crashPoints } = this.nodeSteps.outcomeOf(this.serverOf(localId), event);
      for (const crashAfter of crashPoints) {
        this.addStep(list, localId, events.intern({ ...events.value(event), crashAfter }));
      }
    }
    return list;
  }

  /** Appends a step to the last list in the pool, unless it is out of bounds or changes nothing. */
  private addStep(list: number, localId: number, event: number): void {
    const { events, eventSets } = this.nodeSteps;
    const { server, isIdle, sends, claimsId } = this.nodeSteps.outcomeOf(
      this.serverOf(localId),
      event,
    );
    if (server === outOfBoundsId) return;

    // Build the next local state in `tuple`. An idle step leaves the node as it is, so it matters
    // only if it sends a new message.
    this.locals.read(localId, this.tuple);
    let hasChanged = !isIdle;
    for (const message of sends) {
      // A sent message is stored as the event in which its receiver handles it, so it has a `to`.
      const { handles } = events.value(message);
      const receiver = handles && 'to' in handles ? handles.to : '';
      const column = 1 + this.problem.nodes.indexOf(receiver);
      const before = this.tuple[column] ?? 0;
      const after = eventSets.with(before, message);
      this.tuple[column] = after;
      hasChanged ||= after !== before;
    }
    if (!hasChanged) return;

    this.tuple[0] = server;
    this.pool.set(list, this.pool.get(list) + 1);
    this.pool.push(this.locals.intern(this.tuple));
    this.pool.push(event);
    this.pool.push(toStepMark(claimsId, this.countedBitsOf(events.value(event))));
  }

  /** Returns which of the search's bounds an event counts against. */
  private countedBitsOf({ handles, crashAfter }: SearchEvent): number {
    // A node restarts after a crash between two steps (nothing is handled), or within a step.
    const restarts = !handles || crashAfter !== undefined;
    // Unlimited requests aren't counted, or each one would lead to a new state.
    const requests = handles?.type === 'ClientRequest' && this.problem.bounds.requests < Infinity;
    const changes =
      handles?.type === 'ChangeConfiguration' || handles?.type === 'TransferLeadership';
    return (
      (requests ? countedEventBits.request : 0) |
      (restarts ? countedEventBits.restart : 0) |
      (changes ? countedEventBits.change : 0)
    );
  }
}
