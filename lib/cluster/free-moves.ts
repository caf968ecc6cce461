// The moves that are too many to list, and are read from their names instead: any split, any cut link, and any command.

import type { NodeId } from '../node/contract.ts';
import { isRead } from '../node/key-value.ts';
import { list } from '../trace/format-values.ts';
import { linkKey } from './network.ts';
import type { Act } from './step.ts';
import type { World } from './world.ts';

export interface FreeMove {
  readonly says: string;
  readonly acts: readonly Act[];
}

export type FreeVerb = 'split' | 'cut' | 'ask';

/**
 * Reads `split A B | C D E`, `cut A B` (one direction), `cut A B both`, `ask A x=5`, or `ask A x? by index` (or `by lease`).
 * Undefined if the move is not allowed, or not possible now.
 */
export function parseFreeMove(
  world: World,
  allowed: readonly FreeVerb[],
  name: string,
): FreeMove | undefined {
  const [first, ...words] = name.split(' ');
  const verb = allowed.find((each) => each === first);
  return verb && { split, cut, ask }[verb](world, words);
}

export const formatSplitMove = (sides: readonly (readonly NodeId[])[]): string =>
  `split ${sides.map((side) => side.join(' ')).join(' | ')}`;

function split({ nodes }: World, words: readonly string[]): FreeMove | undefined {
  const groups = words
    .join(' ')
    .split(' | ')
    .map((side) => side.split(' '));
  const named = groups.flat();
  const hasEachOnce = named.length === nodes.length && nodes.every((node) => named.includes(node));
  if (groups.length < 2 || !hasEachOnce) return undefined;
  const says = `Split the network into sides of ${list(groups.map(({ length }) => String(length)))}`;
  return { says, acts: [{ type: 'partition', groups }] };
}

function cut(world: World, [from = '', to = '', ...rest]: readonly string[]): FreeMove | undefined {
  const isLink = from !== to && world.nodes.includes(from) && world.nodes.includes(to);
  if (!isLink || world.cut.has(linkKey(from, to))) return undefined;
  const there: Act = { type: 'cut', from, to };
  if (rest.length === 0) {
    return { says: `Cut the link from ${from} to ${to}, one way`, acts: [there] };
  }
  if (rest.join(' ') !== 'both' || world.cut.has(linkKey(to, from))) return undefined;
  const back: Act = { type: 'cut', from: to, to: from };
  return { says: `Cut the link between ${from} and ${to}, both ways`, acts: [there, back] };
}

function ask(
  { nodes, down }: World,
  [node = '', ...words]: readonly string[],
): FreeMove | undefined {
  const text = words.join(' ');
  if (!nodes.includes(node) || down.has(node) || text === '') return undefined;
  const [command = ''] = words;
  const read = (['index', 'lease'] as const).find((way) => text === `${command} by ${way}`);
  const request = read && isRead(command) ? { command, read } : { command: text };
  const how = isRead(text) ? ' through the log' : '';
  return { says: `A client asks ${text}${how}`, acts: [{ type: 'request', node, ...request }] };
}
