// Draws the clients in a strip above the cluster. An exchange is one request with its answer, if
// any. Each exchange is a speech bubble beside a person icon, with a line to the node that was
// asked. At most three bubbles are drawn, so this file also chooses which exchanges matter most.
// An exchange's `askedAt` and `changedAt` are the steps of its request and its latest change. It is
// "contradicted" if its answer is part of a broken guarantee, such as a stale read.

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

const requestFont = { size: 12.5 };
const answerFont = { size: 12.5, isBold: true };
const nameFont = { size: 11, fill: pictureColor('muted') };
const personWidthPx = 38;
const personGapPx = 4;
const paddingPx = 8;
const iconWidthPx = 15;

const statusStyles = {
  /** No node has been asked yet. */
  planned: { paint: pictureColor('muted'), icon: undefined },
  waiting: { paint: pictureColor('slow'), icon: hourglassIcon },
  /** The node crashed or stepped down before it answered. */
  abandoned: { paint: pictureColor('muted'), icon: undefined },
  /** A recording shows an answer, but not whether it means success or refusal. */
  answered: { paint: pictureColor('text'), icon: undefined },
  done: { paint: pictureColor('good'), icon: checkIcon },
  refused: {
    paint: pictureColor('muted'),
    icon: (at: Box) => crossIcon(at, 3.5, pictureColor('muted')),
  },
};

interface ShownExchange extends Exchange {
  /**
   * True for a read that was answered before a write of its key that has since finished. Next to
   * that write it would look like a stale read, so it is put in the past tense.
   */
  readonly isPast?: boolean;
  /** True if the request shows its sequence number. */
  readonly isNumbered: boolean;
  /** The round of heartbeats that a read waits for. */
  readonly round: number | undefined;
}

/** The one or two exchanges that share a person icon, oldest first. */
type Person = readonly ShownExchange[];

/** Returns the exchanges worth showing: those in a contradiction first, and then the latest. */
export function selectShownExchanges({ moment, features }: Scene): ShownExchange[] {
  const { exchanges } = moment;
  const latestFirst = exchanges.toSorted(
    (a, b) => b.changedAt - a.changedAt || b.askedAt - a.askedAt,
  );

  const isWorthShowing = (exchange: Exchange) => {
    if (exchanges.some((later) => isAnonymousRetry(later, exchange))) return false;
    // A leader that has handed over its leadership has nobody to answer.
    if (exchange.status === 'abandoned' && exchange.command.startsWith('leader ')) return false;
    if (isContradicted(exchange, moment)) return true;
    const isLatestChange = exchange.changedAt === latestFirst[0]?.changedAt;
    return isLatestChange || !isOutdated(exchange, exchanges);
  };

  return latestFirst
    .filter(isWorthShowing)
    .sort((a, b) => Number(isContradicted(b, moment)) - Number(isContradicted(a, moment)))
    .map((exchange) => ({
      ...exchange,
      isRetry:
        exchange.isRetry === true || exchanges.some((first) => isAnonymousRetry(exchange, first)),
      isPast: !isContradicted(exchange, moment) && isReadBeforeWrite(exchange, exchanges),
      isNumbered: features.retrier !== undefined && exchange.sequence !== undefined,
      round: features.rounds ? findAwaitedRound(exchange, moment) : undefined,
    }));
}

const isContradicted = ({ askedAt }: Exchange, { contradiction }: Moment): boolean =>
  contradiction?.answers?.includes(askedAt) ?? false;

/** Nameless clients differ only by command, so we take a repeat of a failed one as its retry. */
function isAnonymousRetry(later: Exchange, first: Exchange): boolean {
  const areNameless = (later.client ?? first.client) === undefined;
  if (!areNameless) return false;
  if (later.command !== first.command || later.askedAt <= first.askedAt) return false;
  // A client that asks another node has given up on waiting for the first.
  if (first.status === 'waiting') return later.node !== first.node;
  return first.status === 'abandoned' || first.status === 'refused';
}

function isOutdated(exchange: Exchange, all: readonly Exchange[]): boolean {
  const later = all.slice(all.indexOf(exchange) + 1);
  if (exchange.status === 'abandoned' && later.length >= 2) return true;

  // A client's next request replaces its last, but several nameless clients may be waiting at once.
  if (exchange.client === undefined && isUnanswered(exchange)) return false;
  return later.some(({ client }) => client === exchange.client);
}

const isReadBeforeWrite = (read: Exchange, all: readonly Exchange[]): boolean =>
  read.status === 'done' &&
  isRead(read.command) &&
  all.some(
    ({ status, command, changedAt }) =>
      status === 'done' &&
      changedAt > read.changedAt &&
      !isRead(command) &&
      keyOf(command) === keyOf(read.command),
  );

function findAwaitedRound(
  { node, client, command }: Exchange,
  { world }: Moment,
): number | undefined {
  const leader = world.states[node];
  const waitingRead = listFieldEntries(leader, 'waitingReads').findLast(
    ([, read]) => fieldOf(read, 'client') === client && fieldOf(read, 'command') === command,
  );
  const round = roundOf(waitingRead?.[1]);
  if (!leader || !round) return undefined;

  // Once a quorum has replied to its round, the read is waiting for something else.
  return isMajority(groupsOf(leader), findRoundConfirmers(leader, round)) ? undefined : round;
}

/** The command that reads `x` is `x?`. */
const keyOfRead = (command: string) => command.slice(0, -1);

export function formatClientRequest(exchange: ShownExchange): string {
  const { command, sequence, isRetry, isPast, isNumbered } = exchange;
  const transferTarget = /^leader (.*)/.exec(command)?.[1];
  if (transferTarget) return `let ${transferTarget} lead`;

  const again = isRetry ? ' again' : '';
  if (isPast) return `read ${keyOfRead(command)} earlier`;
  if (isRead(command)) return `read ${keyOfRead(command)}${again}`;
  if (isNumbered) return `#${sequence}${again}: ${command}`;
  if (isRetry) return `retry ${command}`;
  return keyOf(command) && !command.includes(' ') ? `write ${command}` : abbreviateCommand(command);
}

export function formatClientAnswer(exchange: ShownExchange): string {
  const { status, command, result, leaderId, node, isPast, round } = exchange;
  if (status === 'waiting' && round) return `waits for round ${round}`;
  if (status === 'waiting' || status === 'answered') return status;
  if (status === 'planned') return 'not sent';
  if (status === 'abandoned') return 'no answer';
  if (status === 'refused') return leaderId && leaderId !== node ? `ask ${leaderId}` : 'refused';

  if (!isRead(command)) {
    const showsResult = result !== undefined && hasInformativeResult(command);
    return showsResult ? `got ${formatValue(result)}` : 'done';
  }

  if (!isPast) return describeCommandResult(command, result);
  if (result === undefined) return `${command} was done`;
  if (result === null) return `${keyOfRead(command)} had no value`;
  return `${keyOfRead(command)} was ${result}`;
}

/**
 * Draws the clients in `strip`. Their lines to the nodes stay within `bounds` and avoid the
 * `partitionLines` if they can, and are returned separately so that they can go under the nodes.
 */
export function drawClients(
  scene: Scene,
  nodes: readonly PlacedNode[],
  strip: Box,
  bounds: Box,
  partitionLines: readonly Box[],
) {
  const { people, widthScale } = fitPeople(scene, strip, partitionLines.length > 0);
  const nodeOf = (exchange?: ShownExchange) => nodes.find(({ id }) => id === exchange?.node);

  // Each person would like to stand a little to the outside of the node that it asked last.
  const slots = people.map((person) => {
    const nodeX = nodeOf(person.at(-1))?.at.x ?? strip.x;
    const outward = nodeX > strip.x + 1 ? 1 : -1;
    const width = personWidthPx + personGapPx + widthScale * measureBubbles(person);
    return { x: nodeX + outward * (width / 2 + 20), width };
  });
  const centers = arrangeInRow(slots, leftOf(strip), rightOf(strip));
  const boxes = slots.map(({ width }, position) => ({
    ...strip,
    x: centers[position] ?? 0,
    width: width - personGapPx,
    height: 42,
  }));

  const drawn = people.map((person, position) => {
    const box = boxes[position] ?? strip;
    const otherPeople = boxes.filter((other) => other !== box);
    const obstacles = [...nodes, { at: box, boxes: [...partitionLines, ...otherPeople] }];

    // The icon stands between two bubbles, or else on the side of its bubble that faces the node.
    const hasLeftBubble = person.length > 1 || (nodeOf(person[0])?.at.x ?? 0) >= box.x;
    const leftBubbles = hasLeftBubble ? person.slice(0, 1) : [];
    // Measured from the box's center, the icon comes after the left edge and the left bubble.
    const iconX = widthScale * measureBubbles(leftBubbles) + (personWidthPx - box.width) / 2;
    const lineStart = { at: { x: box.x + iconX, y: box.y }, boxes: [box] };

    const lines = person.map((exchange) => {
      const node = nodeOf(exchange);
      const preferredBendPx = 0;
      const route = node && listRoutes(lineStart, node, obstacles, bounds, preferredBendPx)[0];
      const { paint } = chooseBubbleStyle(exchange, scene.moment);
      const dashes = exchange.status === 'done' ? undefined : '1 5';
      return route && path(formatBezierPath(route), stroke(paint, 1.5, dashes));
    });

    const bubbles = person.map((exchange) => {
      const iconSide = leftBubbles.includes(exchange) ? 1 : -1;
      const width = widthScale * measureBubble(exchange);
      const x = iconX - (iconSide * (personWidthPx + width)) / 2;
      return drawBubble(exchange, { x, y: 0, width, height: 38 }, iconSide, scene.moment);
    });

    const key = String(person[0]?.askedAt);
    return { lines, client: keyedGroup('client', key, box, drawPerson(person, iconX), bubbles) };
  });
  return { lines: drawn.map(({ lines }) => lines), clients: drawn.map(({ client }) => client) };
}

/** Takes three exchanges if they fit. Otherwise it takes two, and narrows them if necessary. */
function fitPeople(scene: Scene, strip: Box, isSplit: boolean) {
  const widthLeftBy = (people: readonly Person[]) =>
    strip.width - people.length * (personWidthPx + personGapPx);

  const candidates = selectShownExchanges(scene).slice(0, 3);
  const allFit = measureBubbles(candidates) <= widthLeftBy(groupByPerson(candidates, isSplit));
  const people = groupByPerson(allFit ? candidates : candidates.slice(0, 2), isSplit);
  return { people, widthScale: Math.min(1, widthLeftBy(people) / measureBubbles(people.flat())) };
}

function groupByPerson(exchanges: readonly ShownExchange[], isSplit: boolean): Person[] {
  // Exchanges with the same identity share an icon. It is the client's name, or else an exchange.
  const identityOf = (exchange: ShownExchange): string | ShownExchange | undefined => {
    const namelessAtNode = exchanges.filter(
      ({ client, node }) => client === undefined && node === exchange.node,
    );
    // During a partition, two nameless clients of one node both take the first as their identity,
    // because a second icon would be pushed across the partition line.
    const sharesIcon = isSplit && namelessAtNode.length === 2;
    const namelessIdentity = sharesIcon ? namelessAtNode[0] : exchange;
    return exchange.client ?? namelessIdentity;
  };

  return [...new Set(exchanges.map(identityOf))].map((identity) =>
    exchanges
      .filter((exchange) => identityOf(exchange) === identity)
      .slice(0, 2)
      .sort((a, b) => a.askedAt - b.askedAt),
  );
}

const measureBubble = (exchange: ShownExchange): number =>
  2 * paddingPx +
  Math.max(
    estimatePictureTextWidth(formatClientRequest(exchange), requestFont),
    estimatePictureTextWidth(formatClientAnswer(exchange), answerFont) + iconWidthPx,
  );

const measureBubbles = (exchanges: readonly ShownExchange[]) => sum(exchanges.map(measureBubble));

function drawPerson(person: Person, x: number): Shapes {
  const defaultName = person.length > 1 ? 'clients' : 'client';
  const { client: name = defaultName } = person[0] ?? {};
  return [
    personIcon({ x, y: -6 }, pictureColor(name === administrator ? 'muted' : 'text')),
    text(truncateToPixels(name, nameFont, personWidthPx), { x, y: 14 }, nameFont),
  ];
}

function chooseBubbleStyle(exchange: ShownExchange, moment: Moment) {
  if (isContradicted(exchange, moment)) {
    return { paint: pictureColor('bad'), icon: exclamationIcon };
  }
  if (exchange.isPast) return { paint: pictureColor('muted'), icon: undefined };
  return statusStyles[exchange.status];
}

/** `iconSide` is 1 if the person icon is to the right of the bubble, and -1 if to the left. */
function drawBubble(
  exchange: ShownExchange,
  bubble: Box,
  iconSide: number,
  moment: Moment,
): Shapes {
  const { paint, icon } = chooseBubbleStyle(exchange, moment);
  const borderPx = isContradicted(exchange, moment) ? 2.5 : 1.5;
  const tailX = bubble.x + (iconSide * bubble.width) / 2;

  const textWidthPx = bubble.width - 2 * paddingPx + 6;
  const request = truncateToPixels(formatClientRequest(exchange), requestFont, textWidthPx);
  const answer = truncateToPixels(
    formatClientAnswer(exchange),
    answerFont,
    textWidthPx - iconWidthPx,
  );
  const indentPx = icon ? iconWidthPx : 0;
  const answerLeft = bubble.x - (estimatePictureTextWidth(answer, answerFont) + indentPx) / 2;

  return [
    rect(bubble, 9, { fill: pictureColor('paper'), ...stroke(paint, borderPx) }),
    path(`M${tailX} -13l${iconSide * 6} 3l${-iconSide * 6} 5Z`, { fill: paint }),
    text(request, { x: bubble.x, y: -8 }, requestFont),
    icon?.({ ...bubble, x: answerLeft + 4, y: 8 }),
    text(answer, { x: bubble.x + indentPx / 2, y: 8 }, { ...answerFont, fill: paint }),
  ];
}
