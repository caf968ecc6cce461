// A Raft node is a pure function that returns *effects*, such as "write this" or "send that". The
// host gives it real timers, a disk, and a network. It handles events in batches, so that many
// writes share one sync, and holds back messages and answers until the writes before them are safe.

import { normalizeEffects } from '../../lib/node-readers/fields.ts';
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
  // While this timer runs, a node counts its contact with the leader as recent.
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

/** An event that waits for the node: a message, a timeout, or a request. */
interface QueuedEvent {
  readonly event: NodeEvent;
  /** For a message, its identity in the recording. */
  readonly sent?: MessageStamp;
  /** For a timeout, the timer that has run out. */
  readonly timer?: NodeJS.Timeout;
}

/** An effect that the host has yet to perform, and the event that led to it. */
interface PendingEffect {
  readonly effect: Effect;
  readonly cause: NodeEvent;
}

/**
 * In a batch, requests come first, so that the next message to each follower contains them.
 * Timeouts come last, so that a heartbeat in the same batch can still prevent an election.
 */
function rankOf({ event, timer }: QueuedEvent): number {
  if (timer) return 2;
  return isMessage(event) ? 1 : 0;
}

export class Host {
  state: NodeState;
  private readonly node: RaftNode;
  private readonly environment: HostEnvironment;
  private readonly timers = new Map<TimerName, NodeJS.Timeout>();
  private queue: QueuedEvent[] = [];

  /** Runs a node in the state in which it starts. */
  constructor(node: RaftNode, state: NodeState, environment: HostEnvironment) {
    this.node = node;
    this.state = state;
    this.environment = environment;
    this.restartTimer('election');
  }

  /** Gives an event to the node as soon as it has time. */
  handle(event: NodeEvent, sent?: MessageStamp): void {
    this.enqueue({ event, ...(sent && { sent }) });
  }

  private enqueue(queued: QueuedEvent): void {
    // Everything that arrives at the same time, or while the disk is busy, becomes one batch.
    this.queue.push(queued);
    if (this.queue.length === 1) setImmediate(() => this.processBatch());
  }

  /** Handles all queued events. Their writes go to the disk together, because a sync is slow. */
  private processBatch(): void {
    const { disk, recorder, changed } = this.environment;
    const roleBefore = this.state.role;
    const batch = this.queue.sort((one, other) => rankOf(one) - rankOf(other));
    this.queue = [];

    const { beforeWrites, writes, afterWrites } = this.stepThrough(batch);

    // The recording comes first, so that it explains whatever leaves this process.
    recorder.write();
    for (const pending of beforeWrites) this.perform(pending);
    if (writes.length > 0) disk.write(writes);
    for (const pending of afterWrites) this.perform(pending);

    if (this.state.role !== roleBefore) changed(this.state);
  }

  /** Gives each event to the node. Sets timers at once, and returns the other effects. */
  private stepThrough(batch: readonly QueuedEvent[]) {
    const { disk, recorder } = this.environment;
    const beforeWrites: PendingEffect[] = [];
    const writes: Write[] = [];
    const afterWrites: PendingEffect[] = [];

    for (const { event, sent, timer } of batch) {
      if (timer) {
        const name = this.findTimerName(timer);
        // The timer may have been stopped or restarted since it ran out.
        if (name === undefined) continue;
        this.timers.delete(name);
      }

      const effects = this.stepNode(event);
      // An effect that follows a write of this batch has to wait until that write is safe.
      for (const effect of effects) {
        if (effect.type === 'persist') writes.push(effect.fields);
        else if (effect.type === 'restartTimer') this.restartTimer(effect.timer);
        else if (effect.type === 'stopTimer') this.stopTimer(effect.timer);
        else if (writes.length > 0) afterWrites.push({ effect, cause: event });
        else beforeWrites.push({ effect, cause: event });
      }

      // The disk file has a line for each batch of writes. The recording notes the last line that
      // is already safe, and the `line` that this step relies on: the next one if the batch has
      // written anything so far.
      const line = disk.lastLineNumber + (writes.length > 0 ? 1 : 0);
      recorder.note({
        event,
        line,
        safe: disk.lastLineNumber,
        effects: effects.length,
        ...(sent && { sent }),
      });
    }
    return { beforeWrites, writes, afterWrites };
  }

  private stepNode(event: NodeEvent): readonly Effect[] {
    const result = this.node.step(this.state, event);
    const { state } = result;
    const effects = normalizeEffects(result);
    if (state.snapshot !== this.state.snapshot) this.environment.compacted?.(this.state, state);
    this.state = state;
    return effects;
  }

  /** An `apply` effect needs nothing, because the state machine is part of the node's state. */
  private perform({ effect, cause }: PendingEffect): void {
    if (effect.type === 'send') this.environment.send(effect.message);
    else if (effect.type === 'answer') this.environment.answer(effect, cause);
  }

  private restartTimer(name: TimerName): void {
    this.stopTimer(name);
    const timer = setTimeout(
      () => this.enqueue({ event: timeoutEvent[name], timer }),
      durationMs[name](),
    );
    this.timers.set(name, timer);
  }

  private stopTimer(name: TimerName): void {
    clearTimeout(this.timers.get(name));
    this.timers.delete(name);
  }

  /** Returns undefined unless the timer is still the latest one of its name. */
  private findTimerName(timer: NodeJS.Timeout): TimerName | undefined {
    for (const [name, latest] of this.timers) {
      if (latest === timer) return name;
    }
    return undefined;
  }
}
