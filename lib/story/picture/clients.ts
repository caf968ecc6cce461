// Draws the clients above the cluster: what each has asked, whom, and what it was told.

import type { Exchange } from '../moment/clients.ts';
import { administrator, isOpen } from '../moment/clients.ts';
import { fieldOf, recordIn, roundOf } from '../moment/happened.ts';
import type { Moment } from '../moment/moment.ts';
import { confirmersOf } from '../moment/tallies.ts';
import { groupsOf, isMajority } from '../../checks/quorums.ts';
import { shortCommand } from '../narrator/messages.ts';
import { isRead, keyOf } from '../../node/key-value.ts';
import { hasNewsInResult, sayResult, sayValue } from '../../trace/words.ts';
import { color } from './colors.ts';
import type { Box } from './geometry.ts';
import { inRow, leftOf, rightOf, sum } from './geometry.ts';
import { check, cross, exclamation, hourglass, person } from './icons.ts';
import type { PlacedNode } from './node.ts';
import { routesOf } from './routes.ts';
import type { Scene } from './scene.ts';
import type { Shapes } from './shapes.ts';
import { curved, fitted, part, path, rect, stroke, text, widthOf } from './shapes.ts';

export const clientsPx = 50;

const askFont = { size: 12.5 };
const toldFont = { size: 12.5, isBold: true };
const nameFont = { size: 11, fill: color('muted') };
const personPx = 38;
const paddingPx = 8;
const iconPx = 15;

interface Shown extends Exchange {
  /** True for a read that was answered before a write that is done by now. Side by side, it would look like a stale read. */
  readonly isPast?: boolean;
  readonly isNumbered: boolean;
  /** The round that a read waits for. */
  readonly round: number | undefined;
}

/** Once a quorum has replied to its round, a read waits for something else. */
function roundAwaited({ node, client, command }: Exchange, { world }: Moment): number | undefined {
  const leader = world.states[node];
  const [, read] =
    recordIn(leader, 'waitingReads').findLast(
      ([, each]) => fieldOf(each, 'client') === client && fieldOf(each, 'command') === command,
    ) ?? [];
  const round = roundOf(read);
  return leader && round && !isMajority(groupsOf(leader), confirmersOf(leader, round))
    ? round
    : undefined;
}

const isOvertaken = (read: Exchange, all: readonly Exchange[]): boolean =>
  read.status === 'done' &&
  isRead(read.command) &&
  all.some(
    ({ status, command, changedAt }) =>
      status === 'done' &&
      changedAt > read.changedAt &&
      !isRead(command) &&
      keyOf(command) === keyOf(read.command),
  );

export function sayAsked({ command, sequence, isRetry, isPast, isNumbered }: Shown): string {
  const [, target] = /^leader (.*)/.exec(command) ?? [];
  if (target) return `let ${target} lead`;
  if (isPast) return `read ${command.slice(0, -1)} earlier`;
  if (isRead(command)) return `read ${command.slice(0, -1)}${isRetry ? ' again' : ''}`;
  if (isNumbered) return `#${sequence}${isRetry ? ' again' : ''}: ${command}`;
  if (isRetry) return `${command} again`;
  return keyOf(command) && !command.includes(' ') ? `write ${command}` : shortCommand(command);
}

export function sayTold({ status, command, result, leaderId, node, isPast, round }: Shown): string {
  if (status === 'waiting' && round) return `waits for round ${round}`;
  if (status === 'waiting' || status === 'answered') return status;
  if (status === 'planned') return 'not sent';
  if (status === 'abandoned') return 'no answer';
  if (status === 'refused') return leaderId && leaderId !== node ? `ask ${leaderId}` : 'refused';
  if (!isRead(command))
    return result !== undefined && hasNewsInResult(command) ? `got ${sayValue(result)}` : 'done';
  if (!isPast) return sayResult(command, result);
  if (result === undefined) return `${command} was done`;
  return `${command.slice(0, -1)} ${result === null ? 'had no value' : `was ${result}`}`;
}

const looks = {
  planned: { paint: color('muted'), icon: undefined },
  waiting: { paint: color('slow'), icon: hourglass },
  abandoned: { paint: color('muted'), icon: undefined },
  answered: { paint: color('text'), icon: undefined },
  done: { paint: color('good'), icon: check },
  refused: { paint: color('muted'), icon: (at: Box) => cross(at, 3.5, color('muted')) },
};

const bubbleWidthOf = (exchange: Shown): number =>
  2 * paddingPx +
  Math.max(widthOf(sayAsked(exchange), askFont), widthOf(sayTold(exchange), toldFont) + iconPx);

/** The exchanges that are worth the room, the most important first: what contradicts, then the latest. */
export function exchangesShown({ moment, topics }: Scene): Shown[] {
  const { exchanges, contradiction } = moment;
  const isMarked = ({ askedAt }: Exchange) =>
    Number(contradiction?.answers?.includes(askedAt) ?? false);
  const latest = exchanges.toSorted((a, b) => b.changedAt - a.changedAt || b.askedAt - a.askedAt);
  const [newest] = latest;
  return latest
    .filter((each) => {
      // Of one client, and of those without a name, only the latest that is over.
      const isOutdated = latest.some(
        (other) =>
          other.client === each.client &&
          exchanges.indexOf(other) > exchanges.indexOf(each) &&
          (!isOpen(each) || each.client !== undefined),
      );
      // A leader that has handed over has nobody to tell.
      if (each.status === 'abandoned' && each.command.startsWith('leader ')) return false;
      const isForgotten =
        each.status === 'abandoned' && exchanges.indexOf(each) < exchanges.length - 2;
      return isMarked(each) || !(isOutdated || isForgotten) || each.changedAt === newest?.changedAt;
    })
    .sort((a, b) => isMarked(b) - isMarked(a))
    .map((each) => ({
      ...each,
      isPast: !isMarked(each) && isOvertaken(each, exchanges),
      isNumbered: topics.retrier !== undefined && each.sequence !== undefined,
      round: topics.rounds ? roundAwaited(each, moment) : undefined,
    }));
}

/** `strip` is their room, and `room` what their lines may cross. */
export function drawClients(scene: Scene, nodes: readonly PlacedNode[], strip: Box, room: Box) {
  const { moment } = scene;
  const wanted = exchangesShown(scene).slice(0, 3);
  const widthsOf = (some: readonly Shown[]) =>
    some.map((each) => personPx + bubbleWidthOf(each) + 4);
  // Two always get their place, if need be with fewer words.
  const shown = sum(widthsOf(wanted)) > strip.width ? wanted.slice(0, 2) : wanted;
  const squeeze = Math.min(1, strip.width / sum(widthsOf(shown)));
  const wishes = widthsOf(shown).map((width, place) => {
    const { x = strip.x } = nodes.find(({ id }) => id === shown[place]?.node)?.at ?? {};
    return { x: x + (x > strip.x + 1 ? 1 : -1) * (width / 2 + 20), width: width * squeeze };
  });
  const centers = inRow(wishes, leftOf(strip), rightOf(strip));
  const drawn = shown.map((exchange, place) => {
    const box = {
      ...strip,
      x: centers[place] ?? 0,
      width: (wishes[place]?.width ?? 0) - 4,
      height: 42,
    };
    const node = nodes.find(({ id }) => id === exchange.node);
    // The person stands on the side of the node.
    const side = (node?.at.x ?? 0) < box.x ? -1 : 1;
    const isMarked = moment.contradiction?.answers?.includes(exchange.askedAt) ?? false;
    const usual = exchange.isPast ? color('muted') : looks[exchange.status].paint;
    const paint = isMarked ? color('bad') : usual;
    const at = { x: box.x + (side * (box.width - personPx)) / 2, y: box.y };
    const [route] = node ? routesOf({ at, boxes: [box] }, node, nodes, room, 0) : [];
    return {
      line:
        route &&
        path(curved(route), stroke(paint, 1.5, exchange.status === 'done' ? undefined : '1 5')),
      client: part(
        'client',
        String(exchange.askedAt),
        box,
        drawClient(exchange, box.width, side, paint, isMarked),
      ),
    };
  });
  return { lines: drawn.map(({ line }) => line), clients: drawn.map(({ client }) => client) };
}

function drawClient(
  exchange: Shown,
  width: number,
  side: number,
  paint: string,
  isMarked: boolean,
): Shapes {
  const { client = 'client', status } = exchange;
  const x = (side * (width - personPx)) / 2;
  const bubble = { x: (-side * personPx) / 2, y: 0, width: width - personPx, height: 38 };
  const roomPx = bubble.width - 2 * paddingPx + 6;
  const told = fitted(sayTold(exchange), toldFont, roomPx - iconPx);
  const icon = isMarked ? exclamation : exchange.isPast ? undefined : looks[status].icon;
  const before = icon ? iconPx : 0;
  const iconAt = { ...bubble, x: bubble.x - (widthOf(told, toldFont) + before) / 2 + 4, y: 8 };
  const edge = bubble.x + (side * bubble.width) / 2;
  return [
    person({ x, y: -6 }, color(client === administrator ? 'muted' : 'text')),
    text(fitted(client, nameFont, personPx), { x, y: 14 }, nameFont),
    rect(bubble, 9, { fill: color('paper'), ...stroke(paint, isMarked ? 2.5 : 1.5) }),
    path(`M${edge} -13l${side * 6} 3l${-side * 6} 5Z`, { fill: paint }),
    text(fitted(sayAsked(exchange), askFont, roomPx), { x: bubble.x, y: -8 }, askFont),
    icon?.(iconAt),
    text(told, { x: bubble.x + before / 2, y: 8 }, { ...toldFont, fill: paint }),
  ];
}
