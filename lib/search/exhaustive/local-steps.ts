// What a node can do next, given the messages that it has sent so far. Such a local state is a server and, for each node,
// the set of messages to it. The search makes each list of steps only once.

import { countedEventBits } from './history.ts';
import type { NodeSteps, SearchEvent } from './node-steps.ts';
import { outOfBoundsId } from './node-steps.ts';
import type { SearchProblem } from './problem.ts';
import { Ints, IntPairMemo, TupleTable } from './tables.ts';

export class LocalSteps {
  /** The server, and the set of messages to each node. */
  readonly locals: TupleTable;
  private readonly problem: SearchProblem;
  readonly nodeSteps: NodeSteps;
  /** Lists of steps: the length, and then three numbers for each step. */
  private readonly pool = new Ints();
  private readonly lists = new IntPairMemo((local, events) => this.listOf(local, events));
  private readonly tuple: Int32Array;

  constructor(problem: SearchProblem, nodeSteps: NodeSteps) {
    this.problem = problem;
    this.nodeSteps = nodeSteps;
    this.locals = new TupleTable(1 + problem.nodes.length);
    this.tuple = new Int32Array(1 + problem.nodes.length);
  }

  serverOf(local: number): number {
    return this.locals.at(local, 0);
  }

  /** The set of messages to the node at a place. */
  messagesTo(local: number, place: number): number {
    return this.locals.at(local, 1 + place);
  }

  withMessages(local: number, place: number, messages: number): number {
    this.locals.read(local, this.tuple);
    this.tuple[1 + place] = messages;
    return this.locals.intern(this.tuple);
  }

  /** The list of steps when one event of a set happens; if `mayCrash` is 1, also with a crash in the middle. */
  listSteps(local: number, events: number, mayCrash: number): number {
    return this.lists.of(local, 2 * events + mayCrash);
  }

  // A list is known by where it begins.
  lengthOf(list: number): number {
    return this.pool.get(list);
  }
  localAfter(list: number, nth: number): number {
    return this.pool.get(list + 1 + nth * 3);
  }
  eventOf(list: number, nth: number): number {
    return this.pool.get(list + 2 + nth * 3);
  }
  /** For History. */
  markOf(list: number, nth: number): number {
    return this.pool.get(list + 3 + nth * 3);
  }

  private listOf(local: number, eventsAndCrash: number): number {
    const { events, eventSets } = this.nodeSteps;
    const list = this.pool.length;
    this.pool.push(0);
    for (const event of eventSets.membersOf(eventsAndCrash >> 1)) {
      this.addStep(list, local, event);
      if ((eventsAndCrash & 1) === 0) continue;
      const { crashPoints } = this.nodeSteps.outcomeOf(this.serverOf(local), event);
      for (const crashAfter of crashPoints) {
        this.addStep(list, local, events.intern({ ...events.value(event), crashAfter }));
      }
    }
    return list;
  }

  /** Adds a step to the list at the end of the pool if it changes something. */
  private addStep(list: number, local: number, event: number): void {
    const { events, eventSets } = this.nodeSteps;
    const {
      server,
      isIdle,
      sends,
      claimsId: shown,
    } = this.nodeSteps.outcomeOf(this.serverOf(local), event);
    if (server === outOfBoundsId) return;
    this.locals.read(local, this.tuple);
    let changes = !isIdle;
    for (const message of sends) {
      const { handles } = events.value(message);
      const to = 1 + this.problem.nodes.indexOf(handles && 'to' in handles ? handles.to : '');
      const before = this.tuple[to] ?? 0;
      const after = eventSets.with(before, message);
      this.tuple[to] = after;
      changes ||= after !== before;
    }
    if (!changes) return;
    this.tuple[0] = server;
    this.pool.set(list, this.pool.get(list) + 1);
    this.pool.push(this.locals.intern(this.tuple));
    this.pool.push(event);
    this.pool.push((shown << 3) | this.countedIn(events.value(event)));
  }

  private countedIn({ handles, crashAfter }: SearchEvent): number {
    const restarts = !handles || crashAfter !== undefined;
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
