// Runs a node for real. The node only says what to do. The host does it, in the same order, and tells the node what happens.

import { normalizeEffects } from '../../lib/meaning/fields.ts';
import type {
  ClientAnswer,
  Effect,
  Message,
  NodeEvent,
  NodeState,
  RaftNode,
  TimerName,
  Write,
} from '../../lib/node/contract.ts';
import { isMessage, timeoutEvent } from '../../lib/node/contract.ts';
import type { DiskFile } from './disk.ts';
import type { NodeRecorder, MessageStamp } from './record.ts';

/** Like the simulated cluster, three heartbeats fit into the shortest election timeout (§5.6). */
const heartbeatMs = 75;
const shortestElectionMs = 225;

const durationMs: Readonly<Record<TimerName, () => number>> = {
  election: () => shortestElectionMs * (1 + Math.random()),
  heartbeat: () => heartbeatMs,
  contact: () => shortestElectionMs,
};

/** What a host needs besides the node. */
export interface HostEnvironment {
  readonly disk: DiskFile;
  readonly recorder: NodeRecorder;
  /** Sends a message if possible. It may be lost. */
  readonly send: (message: Message) => void;
  /** `cause` is the event that the node was handling: the very object that `handle` got. */
  readonly answer: (answer: ClientAnswer, cause: NodeEvent) => void;
  /** Called after a step in which the node has got a new snapshot. */
  readonly compacted?: (before: NodeState, after: NodeState) => void;
  /** Called after the node has changed its role. */
  readonly changed: (state: NodeState) => void;
}

/** An event that waits for the node: a message with its number, a timer that has run out, or a request. */
interface Waiting {
  readonly event: NodeEvent;
  readonly sent?: MessageStamp;
  readonly timer?: NodeJS.Timeout;
}

/** An effect that the host has yet to perform, and the event that led to it. */
interface Pending {
  readonly effect: Effect;
  readonly cause: NodeEvent;
}

/**
 * Of all events that wait, requests come first, so that the next message to each follower contains them. Timers come last: if a
 * heartbeat waits, too, the node still hears from the leader.
 */
const rankOf = ({ event, timer }: Waiting): number => (timer ? 2 : isMessage(event) ? 1 : 0);

export class Host {
  state: NodeState;
  private readonly node: RaftNode;
  private readonly around: HostEnvironment;
  private readonly timers = new Map<TimerName, NodeJS.Timeout>();
  private waiting: Waiting[] = [];

  /** Runs a node in the state in which it starts. */
  constructor(node: RaftNode, state: NodeState, around: HostEnvironment) {
    this.node = node;
    this.state = state;
    this.around = around;
    this.restartTimer('election');
  }

  /** Gives an event to the node as soon as it has time. */
  handle(event: NodeEvent, sent?: MessageStamp): void {
    this.add({ event, ...(sent && { sent }) });
  }

  private add(waiting: Waiting): void {
    // Everything that arrives at the same time, or while the disk is busy, becomes one batch.
    if (this.waiting.push(waiting) === 1) setImmediate(() => this.work());
  }

  /** Handles all waiting events. Their writes go to the disk together, because waiting for it takes the longest. */
  private work(): void {
    const { disk, recorder, changed } = this.around;
    const { role } = this.state;
    const batch = this.waiting.sort((one, other) => rankOf(one) - rankOf(other));
    this.waiting = [];
    const early: Pending[] = [];
    const late: Pending[] = [];
    const writes: Write[] = [];
    for (const { event, sent, timer } of batch) {
      // The timer may have been restarted since it ran out.
      if (timer && !this.hasRunOut(timer)) continue;
      const result = this.node.step(this.state, event);
      const [state, effects] = [result.state, normalizeEffects(result)];
      if (state.snapshot !== this.state.snapshot) this.around.compacted?.(this.state, state);
      this.state = state;
      for (const effect of effects) {
        if (effect.type === 'persist') writes.push(effect.fields);
        else if (effect.type === 'restartTimer') this.restartTimer(effect.timer);
        else if (effect.type === 'stopTimer') this.stopTimer(effect.timer);
        // What comes after a write has to wait until the write is safe.
        else (writes.length > 0 ? late : early).push({ effect, cause: event });
      }
      const line = disk.lastLineNumber + (writes.length > 0 ? 1 : 0);
      recorder.note({
        event,
        line,
        safe: disk.lastLineNumber,
        effects: effects.length,
        ...(sent && { sent }),
      });
    }
    recorder.write();
    early.forEach((pending) => this.perform(pending));
    if (writes.length > 0) disk.write(writes);
    late.forEach((pending) => this.perform(pending));
    if (this.state.role !== role) changed(this.state);
  }

  /** The state machine is part of the node's state, or of its adapter's, so there is nothing left to do for `apply`. */
  private perform({ effect, cause }: Pending): void {
    if (effect.type === 'send') this.around.send(effect.message);
    else if (effect.type === 'answer') this.around.answer(effect, cause);
  }

  private restartTimer(name: TimerName): void {
    this.stopTimer(name);
    const timer = setTimeout(
      () => this.add({ event: timeoutEvent[name], timer }),
      durationMs[name](),
    );
    this.timers.set(name, timer);
  }

  private stopTimer(name: TimerName): void {
    clearTimeout(this.timers.get(name));
    this.timers.delete(name);
  }

  /** True if the timer is still the latest one of its name. Then it is no longer running. */
  private hasRunOut(timer: NodeJS.Timeout): boolean {
    for (const [name, latest] of this.timers) {
      if (latest === timer) return this.timers.delete(name);
    }
    return false;
  }
}
