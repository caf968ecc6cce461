// The few things that a reader of the tour can do to a server. They have the same names at every stop.

import type { Act } from '../../lib/cluster/step.ts';
import type { NodeId } from '../../lib/node/contract.ts';
import type { Play } from './play.ts';
import type { TourChoice } from './stop.ts';

export const three = ['A', 'B', 'C'];
export const five = [...three, 'D', 'E'];

const rowOf =
  (verb: string, actOn: (node: NodeId) => Act) =>
  (nodes: readonly NodeId[], script: (play: Play, node: NodeId) => string): TourChoice[] =>
    nodes.map((on) => ({
      verb,
      what: on,
      move: { on, act: actOn(on) },
      play: (play) => script(play, on),
    }));

export const writeTo = rowOf('Write to', (node) => ({ type: 'request', node, command: '' }));
export const crash = rowOf('Crash', (node) => ({ type: 'crash', node }));
export const cutOff = rowOf('Cut off', (node) => ({ type: 'partition', groups: [[node]] }));
export const timeOut = rowOf('Time out', (node) => ({ type: 'timeout', node, timer: 'election' }));

/** A number of servers, from one to five. */
export const howMany = (
  verb: string,
  script: (play: Play, count: number) => string,
): TourChoice[] =>
  five.map((_, place) => ({
    verb,
    what: String(place + 1),
    play: (play) => script(play, place + 1),
  }));

export function elect(play: Play, node: NodeId): void {
  play.timeOut(node);
  play.settle();
}

export function write(play: Play, client: string, node: NodeId, command: string): void {
  play.write(client, node, command);
  play.settle();
}
