// The input and the output of the simulation: an act tells it what to do, and a step records what happened.

import type {
  Effect,
  Message,
  NodeEvent,
  NodeId,
  NodeState,
  RuleOutcome,
} from '../node/contract.ts';
import type { Disk } from '../node/disk.ts';
import type { Act, Question } from '../trace/trace.gen.ts';

export type { Act, Address } from '../trace/trace.gen.ts';

/** An act in which a node handles an event. */
export type NodeAct = Extract<
  Act,
  { type: 'deliver' | 'timeout' | 'request' | 'change' | 'transfer' }
>;

/** A message on its way. Times are virtual milliseconds. */
export interface Envelope {
  /** Unique in a run; a duplicate has its own. */
  readonly id: number;
  readonly message: Message;
  readonly dueAt: number;
  /** True when the link was cut, so that the message never was in flight. */
  readonly lost: boolean;
}

/** What the author of a scenario says to the reader at a step. */
export interface Narration {
  readonly note?: string;
  /** Asked before the step is shown. */
  readonly question?: Question;
  /** The short answers that a reader can choose from, the right one first. A trace does not have them. */
  readonly choices?: readonly string[];
  /** True for a step that only leads up to the point of the scenario. */
  readonly prologue?: true;
  /** What becomes of the node's disk. The simulation does nothing else for it. */
  readonly disk?: 'stalls' | 'destroyed';
}

/** An act and its result. What a node did is there when a node handled an event. */
export interface Step extends Narration {
  readonly act: Act;
  readonly time: number;
  /** The message that was delivered, dropped or duplicated. */
  readonly envelope?: Envelope;
  /** The second copy of a duplicated message. */
  readonly copy?: Envelope;
  readonly node?: NodeId;
  readonly event?: NodeEvent;
  readonly before?: NodeState;
  /** When the node crashed during the step: its state before it, with everything written since. */
  readonly after?: NodeState;
  /** The state that the node would have reached if it had not crashed during the step. */
  readonly lost?: NodeState;
  /** The disk of the node before and after the step. */
  readonly diskBefore?: Disk;
  readonly diskAfter?: Disk;
  /** What the node did, up to where it crashed. */
  readonly effects?: readonly Effect[];
  readonly fired?: readonly RuleOutcome[];
  /** The messages sent, in the order of the effects. */
  readonly sent?: readonly Envelope[];
  /** Why the node's code failed, when it did. Then the node did nothing in this step. */
  readonly error?: string;
}
