// Draws the space-time diagram of a run as an SVG file that follows the reader's light or dark setting.

import type { World } from '../../cluster/world.ts';
import { listTraceWorlds } from '../moment/worlds.ts';
import { isReply } from '../../node/contract.ts';
import { pictureColor, buildDarkModeCss } from '../picture/colors.ts';
import { normalizeTrace } from '../../trace/readable.ts';
import type { FactRecord } from '../../trace/trace.gen.ts';
import type { Trace } from '../../trace/trace.ts';
import { list } from '../../trace/format-values.ts';
import type { MessageArrow } from './arrows.ts';
import { layOutArrows, drawArrow, drawLossCross, drawDiagramArrowhead } from './arrows.ts';
import type { ClientArrow } from './client-lanes.ts';
import { layOutClientArrows, drawClientArrow, drawClientLifelines } from './client-lanes.ts';
import { sampleCurve } from './geometry.ts';
import type { LegendItem } from './legend.ts';
import { drawDiagramLegend } from './legend.ts';
import { refineLabelPositions, drawLabel, placeArrowLabels } from './labels.ts';
import type { DiagramLayout, PlacedRow } from './layout.ts';
import { computeDiagramLayout, diagramLineHeightPx, formatTimeRange } from './layout.ts';
import type { LifelineMark } from './lifelines.ts';
import {
  listBarAndWallBoxes,
  drawCuts,
  drawLifelines,
  drawLifelineMark,
  drawLifelineSegment,
  lifelineStyleOf,
  lifelineStyles,
  placeLifelineMarks,
} from './lifelines.ts';
import { collectSentMessages } from './messages.ts';
import { buildDiagramOutline } from './outline.ts';
import { buildDiagramRows } from './rows.ts';
import { diagramColors, selectUsedCss } from './style.ts';
import { element, renderPanelSvg, textElement } from './svg.ts';

/** What a diagram shows, and where. */
export function layOutDiagram(trace: Trace, facts: readonly FactRecord[] = [], screenPx?: number) {
  const outline = buildDiagramOutline(trace, facts);
  const layout = computeDiagramLayout(
    trace,
    outline,
    buildDiagramRows(trace, outline, facts),
    screenPx,
  );
  const marks = placeLifelineMarks(listTraceWorlds(trace), layout, outline.features.disks === true);
  const messages = [...collectSentMessages(trace).values()].filter(
    ({ endsAt = 0 }) => !trace.header.log || layout.rowOf(endsAt),
  );
  const arrows = layOutArrows(messages, listTraceWorlds(trace), layout, marks);
  const clientArrows = layOutClientArrows(layout, marks);
  const bars = [
    ...listBarAndWallBoxes(listTraceWorlds(trace), layout),
    ...clientArrows
      .flatMap(({ curve }) => sampleCurve(curve))
      .map((point) => ({ ...point, width: 0, height: 0 })),
  ];
  const taken = [...marks, ...clientArrows.map(({ label }) => label)];
  const placed = placeArrowLabels(arrows, layout, taken);
  // The diagram of a log has only a few arrows.
  const labels = trace.header.log
    ? placed
    : refineLabelPositions(placed, arrows, layout, taken, bars);
  return { layout, marks, bars, arrows, clientArrows, labels };
}

/** Draws a trace. The same trace gives the same text. The step of a fact is never folded, and is labeled with the fact. */
export function renderDiagramSvg(
  recorded: Trace,
  facts: readonly FactRecord[] = [],
  screenPx?: number,
): string {
  const trace = normalizeTrace(recorded);
  const { header } = trace;
  const worlds = listTraceWorlds(trace);
  const parts = layOutDiagram(trace, facts, screenPx);
  const { layout, marks, arrows, clientArrows, labels } = parts;
  const height = layout.bottom + 68;
  const { bands, walls } = drawCuts(worlds, layout);
  const signs = signsOf(
    worlds,
    layout,
    marks,
    arrows,
    clientArrows,
    walls.length > 0 && !header.log,
  );
  const key = drawDiagramLegend(signs, layout.viewPx, height, header.log ? [onlyVotes] : []);
  const quiet = arrows.filter(({ isQuiet }) => isQuiet).map(drawArrow);
  const drawn = element(
    'g',
    { class: 'picture' },
    ...bands,
    ...walls,
    ...drawLines(layout.setup, 12, 22),
    ...drawRows(trace, layout),
    ...layout.rows.flatMap((row) => drawSilence(row, layout)),
    ...drawClientLifelines(layout),
    ...drawLifelines(worlds, layout),
    ...layout.rows
      .filter(({ kind }) => kind === 'fold')
      .map(({ y }) => drawFold(layout.left, y, layout.right - layout.left - 8)),
    ...(quiet.length > 0 ? [element('g', { class: 'quiet' }, ...quiet)] : []),
    ...arrows.filter(({ isQuiet }) => !isQuiet).map(drawArrow),
    ...clientArrows.map(drawClientArrow),
    ...marks.map(drawLifelineMark),
    ...labels.map(drawLabel),
    ...key.parts,
  );
  const about = {
    title: header.title,
    says: `${header.about} ${header.outcome.says} ${sayParts(parts)}`,
    width: layout.width,
    height: height + key.height,
    style: `${selectUsedCss(drawn)}\n${buildDarkModeCss(drawn)}`,
    colors: diagramColors,
  };
  return renderPanelSvg(about, [drawn]);
}

/** What is drawn, for readers who cannot see it. */
function sayParts({
  layout: { clients, nodes, rows },
  marks,
}: ReturnType<typeof layOutDiagram>): string {
  const longestMs = rows.reduce((most, { silenceMs }) => Math.max(most, silenceMs), 0);
  return [
    `Time runs down the lifelines of ${list(nodes)}, and each arrow is a message.`,
    clients.length > 0 && 'Clients have lifelines at the left, with their requests and answers.',
    marks.some(({ write }) => write) && 'Writes to disk are marked.',
    longestMs > 0 && `The longest silence lasts ${longestMs} ms.`,
  ]
    .filter(Boolean)
    .join(' ');
}

/** The words are out of view on a phone, so the margin has the time, too. */
const drawSilence = ({ silenceMs, silenceY }: PlacedRow, { right }: DiagramLayout): string[] =>
  silenceMs > 0
    ? [
        textElement('text', { class: 'time', x: 12, y: silenceY + 4 }, `+${silenceMs} ms`),
        textElement('text', { class: 'time', x: right, y: silenceY + 4 }, `${silenceMs} ms later`),
      ]
    : [];

const onlyVotes =
  'Of the messages, only requests that got a vote and the deciding votes are drawn.';

const drawFold = (x: number, y: number, width: number) =>
  element('rect', { class: 'fold', x, y: y - 8, width, height: 16 });

const drawLines = (
  { titleLines, lines }: Pick<PlacedRow, 'titleLines' | 'lines'>,
  x: number,
  y: number,
) =>
  [...titleLines, ...lines].map((line, place) => {
    const look = place < titleLines.length ? 'point' : undefined;
    return textElement('text', { class: look, x, y: y + place * diagramLineHeightPx }, line);
  });

/** The step numbers and times at the left, the sentences at the right, and a faint line between them. */
function drawRows({ header }: Trace, layout: DiagramLayout): string[] {
  const { rows, stepsEnd, left, right, top, width, viewPx } = layout;
  const gutter = (y: number, steps: string, ...times: string[]) => [
    textElement('text', { class: 'time end', x: stepsEnd, y }, steps),
    ...(viewPx < width ? [] : times).map((time, place) =>
      textElement(
        'text',
        {
          class: 'time end',
          x: left - 4,
          y: y + (place - (times.length - 1) / 2) * diagramLineHeightPx,
        },
        time,
      ),
    ),
  ];
  return [
    element('path', {
      class: 'guide',
      d: rows.map(({ y }) => `M${left},${y}H${right - 8}`).join(''),
    }),
    ...gutter(top - 9, 'step', header.log ? 'line' : 'ms'),
    ...rows.map(({ steps, titleLines, lines, y }) => {
      const first = steps[0];
      const last = steps.at(-1);
      const numbers = first === last ? `${first?.step}` : `${first?.step}–${last?.step}`;
      // A log's line numbers can be long, so a range of them takes two lines.
      const times = header.log ? formatTimeRange(steps).split(/(?<=–)/) : [formatTimeRange(steps)];
      const firstLine = y + 4 - (diagramLineHeightPx * (titleLines.length + lines.length - 1)) / 2;
      return element(
        'g',
        { 'data-step': first?.step },
        ...gutter(y + 4, numbers, ...times),
        ...drawLines({ titleLines, lines }, right, firstLine),
      );
    }),
  ];
}

/** The signs that occur in a diagram. */
function signsOf(
  worlds: readonly World[],
  { nodes, rows, start }: DiagramLayout,
  marks: readonly LifelineMark[],
  arrows: readonly MessageArrow[],
  clientArrows: readonly ClientArrow[],
  hasWall: boolean,
): LegendItem[] {
  const plain = pictureColor('muted');
  const shown = [start, ...rows.map(({ after }) => after)].map((step) => worlds[step]);
  const arrived = arrows.flatMap(({ sent }) => (sent.isLost ? [] : isReply(sent.message)));
  const newTerm = marks.find(({ isNewTerm }) => isNewTerm);
  const sign = (says: string, width: number, draw: LegendItem['draw']) => ({ says, width, draw });
  const arrow = (says: string, isOpen: boolean, paint: string, look: string) =>
    sign(
      says,
      26,
      (x, y) =>
        element('path', { class: look, stroke: paint, d: `M${x},${y} h20` }) +
        drawDiagramArrowhead({ x, y }, { x: x + 26, y }, paint, isOpen),
    );
  const faint = (says: string, look: string) =>
    sign(says, 22, (x, y) =>
      element('path', { class: `${look} quiet`, stroke: plain, d: `M${x},${y} h22` }),
    );
  return [
    ...lifelineStyles
      .filter((look) =>
        shown.some((world) => nodes.some((node) => lifelineStyleOf(world, node) === look)),
      )
      .map((look) =>
        sign(look, 10, (x, y) => drawLifelineSegment(look, plain, x + 5, y - 8, y + 8)),
      ),
    newTerm &&
      sign('new term', newTerm.width, (x, y) =>
        drawLifelineMark({ ...newTerm, x: x + newTerm.width / 2, y, height: 18, write: undefined }),
      ),
    ...(['done', 'begun'] as const).map((write) => {
      const mark = marks.find((each) => each.write === write);
      const disk = { width: 16, height: 16, isNewTerm: false };
      return (
        mark &&
        sign(write === 'done' ? 'write to disk' : 'write that is not done yet', 16, (x, y) =>
          drawLifelineMark({ ...mark, ...disk, x: x + 8, y }),
        )
      );
    }),
    ...[false, true].map(
      (isOpen) =>
        arrived.includes(isOpen) && arrow(isOpen ? 'reply' : 'request', isOpen, plain, 'message'),
    ),
    ...[false, true].map(
      (isOpen) =>
        clientArrows.some(({ isAnswer }) => isAnswer === isOpen) &&
        arrow(
          isOpen ? 'answer to a client' : "client's request",
          isOpen,
          pictureColor('text'),
          'client',
        ),
    ),
    arrows.some(({ isQuiet, sent }) => isQuiet && sent.endsAt && !sent.isLost) &&
      faint('routine message', 'thin'),
    arrows.some(({ sent }) => !sent.endsAt) && faint('not delivered in this run', 'delayed'),
    arrived.length < arrows.length && sign('lost', 10, (x, y) => drawLossCross({ x: x + 5, y })),
    shown.some((world) => world?.cut.size) &&
      sign('links are cut', 16, (x, y) =>
        element('rect', { class: 'band', x, y: y - 8, width: 16, height: 16 }),
      ),
    hasWall &&
      sign('partition', 6, (x, y) =>
        element('path', { class: 'wall', d: `M${x + 3},${y - 9} v18` }),
      ),
    rows.some(({ kind }) => kind === 'fold') &&
      sign('folded steps', 22, (x, y) => drawFold(x, y, 22)),
  ].flatMap((each) => each || []);
}
