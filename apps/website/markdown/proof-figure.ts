// Draws the figure of the proof of Leader Completeness, for the marker `proof`. Each step of the proof adds to it.

import { pictureColor, termColor } from '../../../lib/presentation/picture/colors.ts';
import { renderShapesSvg } from '../../../lib/presentation/picture/svg-file.ts';
import { boxFrom } from '../../../lib/presentation/picture/geometry.ts';
import { arrowheadIcon, crownIcon } from '../../../lib/presentation/picture/icons.ts';
import type { Font, Shapes } from '../../../lib/presentation/picture/shapes.ts';
import {
  circle,
  fontFamily,
  group,
  path,
  rect,
  stroke,
  text,
  formatPolylinePath,
  tint,
} from '../../../lib/presentation/picture/shapes.ts';
import { pathBetween } from './links.ts';
import type { LessonPicture } from './pictures.ts';

const width = 400;
const [inT, between, inU] = [termColor(1), termColor(3), termColor(4)];
const [plain, quiet] = [pictureColor('text'), pictureColor('muted')];
/** Time runs from left to right, and each of five nodes has a lane. */
const x = { t: 120, between: 226, u: 332 };
const lane = (node: number) => 76 + 27 * node;
const [voter, winner] = [lane(2), lane(4)];

const label = (says: string, at: number, y: number, fill = plain, font?: Partial<Font>) =>
  text(says, { x: at, y }, { size: 13, fill, ...font });
const bold = (says: string, at: number, y: number, fill = plain) =>
  label(says, at, y, fill, { isBold: true });
const left = (says: string, y: number, fill = plain) =>
  label(says, 10, y, fill, { anchor: 'start', isBold: true });
const line = (fromX: number, fromY: number, toX: number, toY: number, paint: string, px = 2) =>
  path(formatPolylinePath({ x: fromX, y: fromY }, { x: toX, y: toY }), stroke(paint, px));

/** An entry of a log, or with `…`, any number of them. */
const entry = (
  says: string,
  at: number,
  y: number,
  paint: string,
  boxPx = 40,
  dashes?: string,
): Shapes => [
  rect({ x: at, y, width: boxPx, height: 21 }, 5, {
    fill: pictureColor('paper'),
    ...stroke(paint, 1.5, dashes),
  }),
  bold(says, at, y, paint),
];

const majority = (at: number, firstLane: number, paint: string) =>
  rect({ x: at, y: lane(firstLane + 1), width: 62, height: 86 }, 12, {
    ...tint(paint, 0.12),
    ...stroke(paint),
  });

const twoMajorities = (): Shapes => [
  bold('term T', x.t, 18, inT),
  label('terms in between', x.between, 18, quiet),
  bold('term U', x.u, 18, inU),
  [0, 1, 2, 3, 4].map((node) =>
    line(72, lane(node), width - 12, lane(node), pictureColor('line'), 1),
  ),
  [majority(x.t, 0, inT), majority(x.u, 2, inU)],
  label('a majority stores', x.t, 36, inT),
  label('the entry, e', x.t, 50, inT),
  label('a majority votes', x.u - 4, lane(4) + 29, inU),
  [0, 1, 2].map((node) => entry('e', x.t, lane(node), inT)),
  [2, 3].map((node) => entry('vote', x.u, lane(node), inU)),
  circle({ x: x.u, y: winner }, 11, { fill: pictureColor('paper'), ...stroke(inU) }),
  crownIcon({ x: x.u, y: winner + 1 }, 0.6),
  [left('voter', voter), left('winner', winner)],
];

const storedFirst = (): Shapes => [
  line(x.t + 22, voter, x.u - 28, voter, inT, 3),
  arrowheadIcon({ x: x.u - 27, y: voter }, 0, inT),
  label('stores, then votes', x.between, voter + 14, inT),
];

const leadersBetween = (): Shapes => [
  label('each leader has e', x.between + 4, 50, between),
  [x.between - 30, x.between + 30].map((at, node) => [
    line(at, lane(node) + 10, at, voter - 8, between),
    arrowheadIcon({ x: at, y: voter - 9 }, 90, between),
    entry('e', at, lane(node), between),
  ]),
];

const logY = { voter: 262, same: 324, later: 374 };

/** The logs are aligned. `undefined` stands for an entry about which nothing is known yet. */
const log = (
  y: number,
  ...entries: (readonly [says: string, paint: string] | undefined)[]
): Shapes =>
  entries.map((each, place) =>
    each
      ? entry(each[0], 104 + 58 * place, y, each[1], 56)
      : entry('?', 104 + 58 * place, y, quiet, 56, '4 3'),
  );
const [some, ours] = [
  ['…', quiet],
  ['e', inT],
] as const;
const caption = (says: string, y: number, fill = quiet) =>
  label(says, 77, y - 22, fill, { anchor: 'start' });

const votersLog = (): Shapes => [
  line(10, 226, width - 10, 226, pictureColor('line'), 1),
  caption('the log at the vote: it still has e', logY.voter),
  left('voter', logY.voter),
  log(logY.voter, some, ours, some, ['term V', plain]),
];

function winnersLog(isKnown: boolean): Shapes {
  const before = isKnown ? [some, ours] : [undefined, undefined];
  return [
    left('winner', (logY.same + logY.later) / 2),
    caption(
      isKnown ? 'either it contains the voter’s log' : 'either the same last term, and no shorter',
      logY.same,
    ),
    log(logY.same, ...before, isKnown ? some : undefined, isKnown ? ['term V', plain] : undefined, [
      'term V',
      plain,
    ]),
    caption(
      isKnown ? 'or the leader of W had e, and appended after it' : 'or a later last term',
      logY.later,
    ),
    log(logY.later, ...before, ['term W', isKnown ? between : plain]),
  ];
}

const contradiction = (): Shapes => [
  [logY.same, logY.later].map((y) =>
    rect(boxFrom(132, y - 12.5, 60, 25), 6, stroke(pictureColor('bad'), 2.5)),
  ),
  bold('So the winner has e. But we assumed that it doesn’t.', width / 2, 406, pictureColor('bad')),
];

const steps = [
  {
    height: 226,
    adds: twoMajorities,
    says: 'Of five nodes, three store the entry e in term T, and three vote for the winner in term U. The voter is in both majorities.',
  },
  { height: 226, adds: storedFirst, says: 'The voter stores e first, and votes later.' },
  {
    height: 284,
    adds: () => [leadersBetween(), votersLog()],
    says: 'Each leader between T and U has e, so the voter’s log still has e at the vote. It ends in term V.',
  },
  {
    height: 396,
    adds: (isLast: boolean) => isLast && winnersLog(false),
    says: 'The winner’s log either ends in term V, too, and is no shorter, or it ends in a later term, W.',
  },
  {
    height: 424,
    adds: () => [winnersLog(true), contradiction()],
    says: 'In both cases, the winner’s log has e, although we assumed that it doesn’t.',
  },
];

/** `step` counts from 1. */
export function drawProofFigure(page: string, step: number): LessonPicture {
  const last = steps[step - 1];
  if (!last) throw new Error(`expected a step from 1 to ${steps.length}`);
  const { height, says } = last;
  const shapes = steps.slice(0, step).map((each) => [each.adds(each === last)]);
  const file = `traces/06-partitions/proof-${step}.chart.svg`;
  const drawn = group({ fill: 'none', 'font-family': fontFamily, 'text-anchor': 'middle' }, shapes);
  return {
    file,
    svg: renderShapesSvg({ title: `The proof, up to step ${step}`, says, width, height }, [drawn]),
    line: `![${says}](${pathBetween(page, file)})`,
  };
}
