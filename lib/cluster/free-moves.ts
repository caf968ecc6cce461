// A player who controls the network makes "moves", which have names such as `crash A`. moves.ts
// lists the possible moves, but some kinds are too many to list: any partition, any cut link, and
// any client command. Those are "free moves", and this file parses them from their names.

import type { NodeId } from '../node/contract.ts';
import { isRead } from '../node/key-value.ts';
import { list } from '../trace/format-values.ts';
import { linkKey } from './network.ts';
import type { Act } from './step.ts';
import type { World } from './world.ts';

export interface FreeMove {
  /** Describes the move to the player. */
  readonly says: string;
  readonly acts: readonly Act[];
}

export type FreeVerb = 'split' | 'cut' | 'ask';

const parsers = { split: parseSplit, cut: parseCut, ask: parseAsk };

/** Parses the name of a free move. Returns undefined if it is not allowed, or not possible now. */
export function parseFreeMove(
  world: World,
  allowed: readonly FreeVerb[],
  name: string,
): FreeMove | undefined {
  const [firstWord, ...args] = name.split(' ');
  const verb = allowed.find((each) => each === firstWord);
  return verb && parsers[verb](world, args);
}

export const formatSplitMove = (sides: readonly (readonly NodeId[])[]): string =>
  `split ${sides.map((side) => side.join(' ')).join(' | ')}`;

/** Parses the arguments of `split A B | C D E`. */
function parseSplit({ nodes }: World, args: readonly string[]): FreeMove | undefined {
  const groups = args
    .join(' ')
    .split(' | ')
    .map((side) => side.split(' '));
  const named = groups.flat();
  const hasEachOnce = named.length === nodes.length && nodes.every((node) => named.includes(node));
  if (groups.length < 2 || !hasEachOnce) return undefined;

  const sizes = groups.map((group) => String(group.length));
  const says = `Split the network into sides of ${list(sizes)}`;
  return { says, acts: [{ type: 'partition', groups }] };
}

/** Parses the arguments of `cut A B`, which cuts one direction, or of `cut A B both`. */
function parseCut(world: World, args: readonly string[]): FreeMove | undefined {
  const [from = '', to = '', ...rest] = args;
  const isLink = from !== to && world.nodes.includes(from) && world.nodes.includes(to);
  if (!isLink || world.cut.has(linkKey(from, to))) return undefined;

  const forward: Act = { type: 'cut', from, to };
  if (rest.length === 0) {
    return { says: `Cut the link from ${from} to ${to}, one way`, acts: [forward] };
  }

  if (rest.join(' ') !== 'both' || world.cut.has(linkKey(to, from))) return undefined;
  const backward: Act = { type: 'cut', from: to, to: from };
  return { says: `Cut the link between ${from} and ${to}, both ways`, acts: [forward, backward] };
}

/** Parses the arguments of `ask A x=5`, `ask A x?`, `ask A x? by index`, or `ask A x? by lease`. */
function parseAsk({ nodes, down }: World, args: readonly string[]): FreeMove | undefined {
  const [node = '', ...tokens] = args;
  const text = tokens.join(' ');
  const isRunning = nodes.includes(node) && !down.has(node);
  if (!isRunning || text === '') return undefined;

  // `by index` and `by lease` select the two ways to answer a read without a log entry.
  const [command = ''] = tokens;
  const read = (['index', 'lease'] as const).find((mode) => text === `${command} by ${mode}`);
  if (read && isRead(command)) {
    return { says: `A client asks ${text}`, acts: [{ type: 'request', node, command, read }] };
  }

  // Otherwise the whole text is the command, which may have spaces, as in `x=2 if x=1`.
  const suffix = isRead(text) ? ' through the log' : '';
  const act: Act = { type: 'request', node, command: text };
  return { says: `A client asks ${text}${suffix}`, acts: [act] };
}
