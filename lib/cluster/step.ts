// The input and the output of the simulation. An "act" tells the cluster what to do, such as
// "deliver this message" or "crash B". A "step" records the act and what came of it.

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
  /** The id is unique in a run. A duplicate of the message gets a new id. */
  readonly id: number;
  readonly message: Message;
  /** The earliest time at which the message can be delivered. */
  readonly dueAt: number;
  /** True when the link was cut, so that the message never was in flight. */
  readonly lost: boolean;
}

/** What the author of a scenario says to the reader at a step. */
export interface Narration {
  readonly note?: string;
  /** A question that the reader is asked before the step is shown. */
  readonly question?: Question;
  /** The answers to choose from, with the right one first. A recorded run does not store them. */
  readonly choices?: readonly string[];
  /** True for a step that only leads up to the point of the scenario. */
  readonly prologue?: true;
  /** What the reader is told about the node's disk. It has no effect on the simulation. */
  readonly disk?: 'stalls' | 'destroyed';
}

/**
 * An act and its result. The fields from `node` on describe a node that handled an event. A restart
 * has only the node, its states and disks, and any error. A plain crash has only the node.
 */
export interface Step extends Narration {
  readonly act: Act;
  /** The virtual clock after the act, in milliseconds. */
  readonly time: number;
  /** The message that was delivered, dropped or duplicated. */
  readonly envelope?: Envelope;
  /** The second copy of a duplicated message. */
  readonly copy?: Envelope;
  readonly node?: NodeId;
  readonly event?: NodeEvent;
  /** The node's state before the step. */
  readonly before?: NodeState;
  /**
   * The node's state after the step. If it crashed during the step, this is its earlier state plus
   * the fields that it made durable.
   */
  readonly after?: NodeState;
  /** The state that the node would have reached if it had not crashed during the step. */
  readonly lost?: NodeState;
  /** The disk of the node before and after the step. */
  readonly diskBefore?: Disk;
  readonly diskAfter?: Disk;
  /** The effects that were carried out. After a crash, the rest are left out. */
  readonly effects?: readonly Effect[];
  /** The rules that acted on the event, if the node is made of rules. */
  readonly fired?: readonly RuleOutcome[];
  /** The messages sent, in the order of the effects. */
  readonly sent?: readonly Envelope[];
  /** The error message if the node's code failed. Then the node did nothing in this step. */
  readonly error?: string;
}
