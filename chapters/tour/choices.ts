// Builds the buttons with which a reader of the tour acts on a server, so that they have the same
// labels at every stop. A stop supplies the script that a click runs. The script drives a `Play`
// (the simulated cluster), and returns a sentence that tells the reader what happened.

import type { Act } from '../../lib/cluster/step.ts';
import type { NodeId } from '../../lib/node/contract.ts';
import type { Play } from './play.ts';
import type { TourChoice } from './stop.ts';

export const three = ['A', 'B', 'C'];
export const five = [...three, 'D', 'E'];

/**
 * Returns a function that builds a row of choices, one for each node: "Crash A", "Crash B", and so
 * on. `actOn` only describes the choice to the picture. The script is what changes the cluster.
 */
function createRowBuilder(verb: string, actOn: (node: NodeId) => Act) {
  return (nodes: readonly NodeId[], script: (play: Play, node: NodeId) => string): TourChoice[] =>
    nodes.map((node) => ({
      verb,
      what: node,
      move: { on: node, act: actOn(node) },
      play: (play) => script(play, node),
    }));
}

export const writeTo = createRowBuilder('Write to', (node) => ({
  type: 'request',
  node,
  // The script picks the real command, so this description leaves it empty.
  command: '',
}));
export const crash = createRowBuilder('Crash', (node) => ({ type: 'crash', node }));
export const cutOff = createRowBuilder('Cut off', (node) => ({
  type: 'partition',
  groups: [[node]],
}));
export const timeOut = createRowBuilder('Time out', (node) => ({
  type: 'timeout',
  node,
  timer: 'election',
}));

/** Builds a row of choices for a number of servers, from one to five. */
export const howMany = (
  verb: string,
  script: (play: Play, count: number) => string,
): TourChoice[] =>
  five.map((_, position) => ({
    verb,
    what: String(position + 1),
    play: (play) => script(play, position + 1),
  }));

/** Lets a node time out, and plays its election to the end. The node may lose. */
export function elect(play: Play, node: NodeId): void {
  play.timeOut(node);
  play.settle();
}

/** Sends a write, and runs the cluster until nothing changes anymore. */
export function write(play: Play, client: string, node: NodeId, command: string): void {
  play.write(client, node, command);
  play.settle();
}
