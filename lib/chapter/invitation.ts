// A small experiment that a figure invites its reader to carry out, from the step at which the figure opens.

import type { NodeId } from '../node/contract.ts';
import { recordIn } from '../story/moment/happened.ts';
import type { Moment } from '../story/moment/moment.ts';

export interface Invitation {
  /** What to do to which nodes, such as `crash A` (lib/cluster/moves.ts). The figure asks for each in the words of its menu. */
  readonly moves: readonly string[];
  /** The question that the experiment answers. */
  readonly asks: string;
  /** Whether a moment after the moves shows the answer. Next stops at the first one that does. */
  readonly shows: (moment: Moment) => boolean;
  /** What stays true from then on, if not all of that does. */
  readonly afterward?: (moment: Moment) => boolean;
  /** Appears with the answer, and stays as long as the run bears it out. */
  readonly conclusion: string;
}

/** By the name of the run. */
export type Invitations = Readonly<Record<string, Invitation>>;

/** The running nodes that act as leaders. */
export const leadersAt = ({ world: { nodes, states, down } }: Moment): NodeId[] =>
  nodes.filter((node) => !down.has(node) && states[node]?.role === 'leader');

export const onlyLeads = (moment: Moment, node: NodeId): boolean =>
  leadersAt(moment).join() === node;

/** What a node's state machine has for the key x. */
export const xOn = ({ world }: Moment, node: NodeId): unknown =>
  new Map(recordIn(world.states[node], 'machine')).get('x');

export const leaderHasX = (moment: Moment, value: string): boolean =>
  leadersAt(moment).some((node) => xOn(moment, node) === value);
