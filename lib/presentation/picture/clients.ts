// Draws the clients above the cluster: what each has asked, whom, and what it was told.

import type { Exchange } from '../moment/clients.ts';
import { administrator, isUnanswered } from '../moment/clients.ts';
import { fieldOf, listFieldEntries, roundOf } from '../moment/step-summary.ts';
import type { Moment } from '../moment/moment.ts';
import { findRoundConfirmers } from '../moment/tallies.ts';
import { groupsOf, isMajority } from '../../checks/quorums.ts';
import { abbreviateCommand } from '../narrator/messages.ts';
import { isRead, keyOf } from '../../node/key-value.ts';
import {
  hasInformativeResult,
  describeCommandResult,
  formatValue,
} from '../../trace/format-values.ts';
import { pictureColor } from './colors.ts';
import type { Box } from './geometry.ts';
import { arrangeInRow, leftOf, rightOf, sum } from './geometry.ts';
import { checkIcon, crossIcon, exclamationIcon, hourglassIcon, personIcon } from './icons.ts';
import type { PlacedNode } from './node.ts';
import { listRoutes } from './routes.ts';
import type { Scene } from './scene.ts';
import type { Shapes } from './shapes.ts';
import {
  formatBezierPath,
  truncateToPixels,
  keyedGroup,
  path,
  rect,
  stroke,
  text,
  estimatePictureTextWidth,
} from './shapes.ts';

export const clientStripHeightPx = 50;

const askFont = { size: 12.5 };
const toldFont = { size: 12.5, isBold: true };
const nameFont = { size: 11, fill: pictureColor('muted') };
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
    listFieldEntries(leader, 'waitingReads').findLast(
      ([, each]) => fieldOf(each, 'client') === client && fieldOf(each, 'command') === command,
    ) ?? [];
  const round = roundOf(read);
  return leader && round && !isMajority(groupsOf(leader), findRoundConfirmers(leader, round))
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

export function formatClientRequest({
  command,
  sequence,
  isRetry,
  isPast,
  isNumbered,
}: Shown): string {
  const [, target] = /^leader (.*)/.exec(command) ?? [];
  if (target) return `let ${target} lead`;
  if (isPast) return `read ${command.slice(0, -1)} earlier`;
  if (isRead(command)) return `read ${command.slice(0, -1)}${isRetry ? ' again' : ''}`;
  if (isNumbered) return `#${sequence}${isRetry ? ' again' : ''}: ${command}`;
  if (isRetry) return `retry ${command}`;
  return keyOf(command) && !command.includes(' ') ? `write ${command}` : abbreviateCommand(command);
}

export function formatClientAnswer({
  status,
  command,
  result,
  leaderId,
  node,
  isPast,
  round,
}: Shown): string {
  if (status === 'waiting' && round) return `waits for round ${round}`;
  if (status === 'waiting' || status === 'answered') return status;
  if (status === 'planned') return 'not sent';
  if (status === 'abandoned') return 'no answer';
  if (status === 'refused') return leaderId && leaderId !== node ? `ask ${leaderId}` : 'refused';
  if (!isRead(command)) {
    return result !== undefined && hasInformativeResult(command)
      ? `got ${formatValue(result)}`
      : 'done';
  }
  if (!isPast) return describeCommandResult(command, result);
  if (result === undefined) return `${command} was done`;
  return `${command.slice(0, -1)} ${result === null ? 'had no value' : `was ${result}`}`;
}

const looks = {
  planned: { paint: pictureColor('muted'), icon: undefined },
  waiting: { paint: pictureColor('slow'), icon: hourglassIcon },
  abandoned: { paint: pictureColor('muted'), icon: undefined },
  answered: { paint: pictureColor('text'), icon: undefined },
  done: { paint: pictureColor('good'), icon: checkIcon },
  refused: {
    paint: pictureColor('muted'),
    icon: (at: Box) => crossIcon(at, 3.5, pictureColor('muted')),
  },
};

const bubbleWidthOf = (exchange: Shown): number =>
  2 * paddingPx +
  Math.max(
    estimatePictureTextWidth(formatClientRequest(exchange), askFont),
    estimatePictureTextWidth(formatClientAnswer(exchange), toldFont) + iconPx,
  );

/** Clients without names are told apart by their commands: whoever has had no luck with one is the one who sends it again. */
const repeats = (later: Exchange, first: Exchange): boolean =>
  (later.client ?? first.client) === undefined &&
  later.command === first.command &&
  later.askedAt > first.askedAt &&
  (first.status === 'waiting'
    ? later.node !== first.node
    : first.status === 'abandoned' || first.status === 'refused');

/** The exchanges that are worth the room, the most important first: what contradicts, then the latest. */
export function selectShownExchanges({ moment, features: topics }: Scene): Shown[] {
  const { exchanges, contradiction } = moment;
  const isMarked = ({ askedAt }: Exchange) =>
    Number(contradiction?.answers?.includes(askedAt) ?? false);
  const latest = exchanges.toSorted((a, b) => b.changedAt - a.changedAt || b.askedAt - a.askedAt);
  const [newest] = latest;
  return latest
    .filter((each) => {
      if (exchanges.some((later) => repeats(later, each))) return false;
      // Of one client, and of those without a name, only the latest that is over.
      const isOutdated = latest.some(
        (other) =>
          other.client === each.client &&
          exchanges.indexOf(other) > exchanges.indexOf(each) &&
          (!isUnanswered(each) || each.client !== undefined),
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
      isRetry: each.isRetry === true || exchanges.some((first) => repeats(each, first)),
      isPast: !isMarked(each) && isOvertaken(each, exchanges),
      isNumbered: topics.retrier !== undefined && each.sequence !== undefined,
      round: topics.rounds ? roundAwaited(each, moment) : undefined,
    }));
}

/** The exchanges of each person, in the order of time. A person has room for a bubble on either side. */
function byPerson(shown: readonly Shown[], isSplit: boolean): Shown[][] {
  // One figure stands for two nameless clients of a node, since a second one would be pushed across the crack.
  const whoOf = (each: Shown) => {
    const fellows = shown.filter(({ client, node }) => client === undefined && node === each.node);
    return each.client ?? (isSplit && fellows.length === 2 ? fellows[0] : each);
  };
  return [...new Set(shown.map(whoOf))].map((who) =>
    shown
      .filter((each) => whoOf(each) === who)
      .slice(0, 2)
      .sort((a, b) => a.askedAt - b.askedAt),
  );
}

/** `strip` is their room, and `room` what their lines may cross, around the `cracks`. */
export function drawClients(
  scene: Scene,
  nodes: readonly PlacedNode[],
  strip: Box,
  room: Box,
  cracks: readonly Box[],
) {
  const wanted = selectShownExchanges(scene).slice(0, 3);
  const bubblesPxOf = (own: readonly Shown[]) => sum(own.map(bubbleWidthOf));
  const sparePxOf = ({ length }: readonly Shown[][]) => strip.width - length * (personPx + 4);
  const isSplit = cracks.length > 0;
  // Two always get their place, if need be with fewer words.
  const people = byPerson(
    wanted.slice(0, bubblesPxOf(wanted) > sparePxOf(byPerson(wanted, isSplit)) ? 2 : 3),
    isSplit,
  );
  const squeeze = Math.min(1, sparePxOf(people) / bubblesPxOf(people.flat()));
  const nodeOf = (exchange?: Shown) => nodes.find(({ id }) => id === exchange?.node);
  const wishes = people.map((own) => {
    const { x = strip.x } = nodeOf(own.at(-1))?.at ?? {};
    const width = personPx + 4 + squeeze * bubblesPxOf(own);
    return { x: x + (x > strip.x + 1 ? 1 : -1) * (width / 2 + 20), width };
  });
  const centers = arrangeInRow(wishes, leftOf(strip), rightOf(strip));
  const boxes = wishes.map(({ width }, place) => ({
    ...strip,
    x: centers[place] ?? 0,
    width: width - 4,
    height: 42,
  }));
  const drawn = people.map((own, place) => {
    const box = boxes[place] ?? strip;
    const { width } = box;
    const obstacles = { at: box, boxes: [...cracks, ...boxes.filter((each) => each !== box)] };
    const { client = own.length > 1 ? 'clients' : 'client', askedAt } = own[0] ?? {};
    // The person stands between two bubbles, or else on the side of the node.
    const onLeft = own.slice(0, own.length > 1 || (nodeOf(own[0])?.at.x ?? 0) >= box.x ? 1 : 0);
    const x = squeeze * bubblesPxOf(onLeft) + (personPx - width) / 2;
    const from = { at: { x: box.x + x, y: box.y }, boxes: [box] };
    const bubbles = own.map((exchange) => {
      const isMarked = scene.moment.contradiction?.answers?.includes(exchange.askedAt) ?? false;
      const usual = exchange.isPast ? pictureColor('muted') : looks[exchange.status].paint;
      const paint = isMarked ? pictureColor('bad') : usual;
      const side = onLeft.includes(exchange) ? 1 : -1;
      const widthPx = squeeze * bubbleWidthOf(exchange);
      const bubble = { x: x - (side * (personPx + widthPx)) / 2, y: 0, width: widthPx, height: 38 };
      const node = nodeOf(exchange);
      const [route] = node ? listRoutes(from, node, [...nodes, obstacles], room, 0) : [];
      const dashes = exchange.status === 'done' ? undefined : '1 5';
      return {
        line: route && path(formatBezierPath(route), stroke(paint, 1.5, dashes)),
        shapes: drawBubble(exchange, bubble, side, paint, isMarked),
      };
    });
    return {
      lines: bubbles.map(({ line }) => line),
      client: keyedGroup(
        'client',
        String(askedAt),
        box,
        personIcon({ x, y: -6 }, pictureColor(client === administrator ? 'muted' : 'text')),
        text(truncateToPixels(client, nameFont, personPx), { x, y: 14 }, nameFont),
        bubbles.map(({ shapes }) => shapes),
      ),
    };
  });
  return { lines: drawn.map(({ lines }) => lines), clients: drawn.map(({ client }) => client) };
}

/** `side` is where its person stands: 1 for the right, and -1 for the left. */
function drawBubble(
  exchange: Shown,
  bubble: Box,
  side: number,
  paint: string,
  isMarked: boolean,
): Shapes {
  const roomPx = bubble.width - 2 * paddingPx + 6;
  const told = truncateToPixels(formatClientAnswer(exchange), toldFont, roomPx - iconPx);
  const icon = isMarked
    ? exclamationIcon
    : exchange.isPast
      ? undefined
      : looks[exchange.status].icon;
  const before = icon ? iconPx : 0;
  const iconAt = {
    ...bubble,
    x: bubble.x - (estimatePictureTextWidth(told, toldFont) + before) / 2 + 4,
    y: 8,
  };
  const edge = bubble.x + (side * bubble.width) / 2;
  return [
    rect(bubble, 9, { fill: pictureColor('paper'), ...stroke(paint, isMarked ? 2.5 : 1.5) }),
    path(`M${edge} -13l${side * 6} 3l${-side * 6} 5Z`, { fill: paint }),
    text(
      truncateToPixels(formatClientRequest(exchange), askFont, roomPx),
      { x: bubble.x, y: -8 },
      askFont,
    ),
    icon?.(iconAt),
    text(told, { x: bubble.x + before / 2, y: 8 }, { ...toldFont, fill: paint }),
  ];
}
