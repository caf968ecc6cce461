// Draws a recorded run as a space-time diagram, in an SVG file with light and dark colors. Each
// node is a vertical lifeline, time runs downward in rows of steps, and messages are arrows.
// From left to right, a row has its step numbers, its time, the lifelines, and a caption. A "fold"
// is a row that hides many steps, and faint, "quiet" arrows are messages that decide nothing.
// A "mark" is a step's dot on a lifeline. A shaded "band" shows that links are cut, and a dashed
// "wall" stands between the sides of a partition. `worlds[n]` is the cluster after step n.
// If `header.log` is set, the trace comes from a real system's log, and its times are line numbers.

import type { World } from '../../cluster/world.ts';
import { listTraceWorlds } from '../moment/worlds.ts';
import { isReply } from '../../node/contract.ts';
import { pictureColor, buildDarkModeCss } from '../picture/colors.ts';
import { normalizeTrace } from '../../trace/readable.ts';
import type { FactRecord } from '../../trace/trace.gen.ts';
import type { Trace } from '../../trace/trace.ts';
import { list } from '../../trace/format-values.ts';
import { layOutArrows, drawArrow, drawLossCross, drawDiagramArrowhead } from './arrows.ts';
import { layOutClientArrows, drawClientArrow, drawClientLifelines } from './client-lanes.ts';
import { sampleCurve } from './geometry.ts';
import type { LegendItem } from './legend.ts';
import { drawDiagramLegend } from './legend.ts';
import { refineLabelPositions, drawLabel, placeArrowLabels } from './labels.ts';
import type { DiagramLayout, PlacedRow } from './layout.ts';
import { computeDiagramLayout, diagramLineHeightPx, formatTimeRange } from './layout.ts';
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

type Diagram = ReturnType<typeof layOutDiagram>;

/**
 * The same trace always gives the same text. Each of the `facts` is a remark on a step, which is
 * added to its caption and keeps it from being folded. `screenPx` is the width of a phone's screen.
 */
export function renderDiagramSvg(
  recorded: Trace,
  facts: readonly FactRecord[] = [],
  screenPx?: number,
): string {
  const trace = normalizeTrace(recorded);
  const { header } = trace;
  const worlds = listTraceWorlds(trace);
  const diagram = layOutDiagram(trace, facts, screenPx);
  const { layout, marks, arrows, clientArrows, labels } = diagram;
  const { bands, walls } = drawCuts(worlds, layout);

  const legendTop = layout.bottom + 68;
  const legendItems = [
    ...listLifelineLegendItems(worlds, diagram),
    ...listArrowLegendItems(diagram),
    ...listBackgroundLegendItems(worlds, layout, walls.length > 0 && !header.log),
  ];
  const legend = drawDiagramLegend(
    legendItems,
    layout.viewPx,
    legendTop,
    header.log ? [noteForLogs] : [],
  );

  // Later elements are painted over earlier ones.
  const quietArrows = arrows.filter(({ isQuiet }) => isQuiet).map(drawArrow);
  const picture = element(
    'g',
    { class: 'picture' },
    ...bands,
    ...walls,
    ...drawCaption(layout.setup, 12, 22),
    ...drawRows(trace, layout),
    ...layout.rows.flatMap((row) => drawSilence(row, layout)),
    ...drawClientLifelines(layout),
    ...drawLifelines(worlds, layout),
    ...layout.rows
      .filter(({ kind }) => kind === 'fold')
      .map(({ y }) => drawFold(layout.left, y, layout.right - layout.left - 8)),
    ...(quietArrows.length > 0 ? [element('g', { class: 'quiet' }, ...quietArrows)] : []),
    ...arrows.filter(({ isQuiet }) => !isQuiet).map(drawArrow),
    ...clientArrows.map(drawClientArrow),
    ...marks.map(drawLifelineMark),
    ...labels.map(drawLabel),
    ...legend.parts,
  );

  const panel = {
    title: header.title,
    says: `${header.about} ${header.outcome.says} ${describeForScreenReaders(diagram)}`,
    width: layout.width,
    height: legendTop + legend.height,
    style: `${selectUsedCss(picture)}\n${buildDarkModeCss(picture)}`,
    colors: diagramColors,
  };
  return renderPanelSvg(panel, [picture]);
}

/** Decides what the diagram shows and where, without drawing anything. */
export function layOutDiagram(trace: Trace, facts: readonly FactRecord[] = [], screenPx?: number) {
  const worlds = listTraceWorlds(trace);
  const outline = buildDiagramOutline(trace, facts);
  const rows = buildDiagramRows(trace, outline, facts);
  const layout = computeDiagramLayout(trace, outline, rows, screenPx);
  const marks = placeLifelineMarks(worlds, layout, outline.features.disks === true);

  const messages = listDrawnMessages(trace, layout);
  const arrows = layOutArrows(messages, worlds, layout, marks);
  const clientArrows = layOutClientArrows(layout, marks);

  // Labels are placed roughly, and then refined. They avoid `occupied` both times. Refining also
  // moves them off `bars`: the wide parts of lifelines, the walls, and the clients' arrows.
  const occupied = [...marks, ...clientArrows.map(({ label }) => label)];
  const clientArrowPoints = clientArrows
    .flatMap(({ curve }) => sampleCurve(curve))
    .map((point) => ({ ...point, width: 0, height: 0 }));
  const bars = [...listBarAndWallBoxes(worlds, layout), ...clientArrowPoints];
  const roughLabels = placeArrowLabels(arrows, layout, occupied);
  // The diagram of a log has so few arrows that the rough positions are enough.
  const labels = trace.header.log
    ? roughLabels
    : refineLabelPositions(roughLabels, arrows, layout, occupied, bars);
  return { layout, marks, bars, arrows, clientArrows, labels };
}

function listDrawnMessages(trace: Trace, layout: DiagramLayout) {
  const messages = [...collectSentMessages(trace).values()];
  if (!trace.header.log) return messages;

  // The diagram of a log has rows for just some steps, and keeps the messages that end in those.
  return messages.filter(
    ({ endsAt }) => endsAt !== undefined && layout.rowOf(endsAt) !== undefined,
  );
}

function describeForScreenReaders({ layout, marks }: Diagram): string {
  const sentences = [
    `Time runs down the lifelines of ${list(layout.nodes)}, and each arrow is a message.`,
  ];
  if (layout.clients.length > 0) {
    sentences.push('Clients have lifelines at the left, with their requests and answers.');
  }
  if (marks.some(({ write }) => write)) sentences.push('Writes to disk are marked.');

  const longestMs = layout.rows.reduce((longest, { silenceMs }) => Math.max(longest, silenceMs), 0);
  if (longestMs > 0) sentences.push(`The longest silence lasts ${longestMs} ms.`);
  return sentences.join(' ');
}

/** Labels a long pause before a row on both sides, because captions are out of view on a phone. */
const drawSilence = ({ silenceMs, silenceY }: PlacedRow, { right }: DiagramLayout): string[] =>
  silenceMs > 0
    ? [
        textElement('text', { class: 'time', x: 12, y: silenceY + 4 }, `+${silenceMs} ms`),
        textElement('text', { class: 'time', x: right, y: silenceY + 4 }, `${silenceMs} ms later`),
      ]
    : [];

const noteForLogs =
  'Of the messages, only requests that got a vote and the deciding votes are drawn.';

const drawFold = (x: number, y: number, width: number) =>
  element('rect', { class: 'fold', x, y: y - 8, width, height: 16 });

const drawCaption = (
  { titleLines, lines }: Pick<PlacedRow, 'titleLines' | 'lines'>,
  x: number,
  y: number,
) =>
  [...titleLines, ...lines].map((line, position) => {
    const cssClass = position < titleLines.length ? 'point' : undefined;
    return textElement('text', { class: cssClass, x, y: y + position * diagramLineHeightPx }, line);
  });

/** Draws each row's step numbers, times, and caption, and a faint line between them. */
function drawRows({ header }: Trace, layout: DiagramLayout): string[] {
  const { rows, left, right, top } = layout;
  const guides = rows.map(({ y }) => `M${left},${y}H${right - 8}`).join('');
  const columnHeadings = drawGutter(layout, top - 9, 'step', [header.log ? 'line' : 'ms']);

  const drawnRows = rows.map(({ steps, titleLines, lines, y }) => {
    const first = steps[0];
    const last = steps.at(-1);
    const numbers = first === last ? `${first?.step}` : `${first?.step}–${last?.step}`;
    // A log's line numbers can be long, so a range of them is broken after the dash.
    const times = header.log ? formatTimeRange(steps).split(/(?<=–)/) : [formatTimeRange(steps)];
    // A baseline 4 pixels below `y` centers one line of text on it.
    const captionY = y + 4 - (diagramLineHeightPx * (titleLines.length + lines.length - 1)) / 2;
    return element(
      'g',
      { 'data-step': first?.step },
      ...drawGutter(layout, y + 4, numbers, times),
      ...drawCaption({ titleLines, lines }, right, captionY),
    );
  });
  return [element('path', { class: 'guide', d: guides }), ...columnHeadings, ...drawnRows];
}

function drawGutter(
  layout: DiagramLayout,
  y: number,
  stepNumbers: string,
  timeLines: readonly string[],
): string[] {
  const numbers = textElement('text', { class: 'time end', x: layout.stepsEnd, y }, stepNumbers);
  // A phone has no space for the times.
  const isPhone = layout.viewPx < layout.width;
  if (isPhone) return [numbers];

  const times = timeLines.map((time, position) => {
    const offset = (position - (timeLines.length - 1) / 2) * diagramLineHeightPx;
    return textElement('text', { class: 'time end', x: layout.left - 4, y: y + offset }, time);
  });
  return [numbers, ...times];
}

// The legend explains just those symbols that occur in the diagram.

const legendItem = (says: string, width: number, draw: LegendItem['draw']): LegendItem => ({
  says,
  width,
  draw,
});

const listShownWorlds = (worlds: readonly World[], { start, rows }: DiagramLayout) =>
  [start, ...rows.map(({ after }) => after)].map((step) => worlds[step]);

function listLifelineLegendItems(
  worlds: readonly World[],
  { layout, marks }: Diagram,
): LegendItem[] {
  const usedStyles = listShownWorlds(worlds, layout).flatMap((world) =>
    layout.nodes.map((node) => lifelineStyleOf(world, node)),
  );
  const items = lifelineStyles
    .filter((style) => usedStyles.includes(style))
    .map((style) =>
      legendItem(style, 10, (x, y) =>
        drawLifelineSegment(style, pictureColor('muted'), x + 5, y - 8, y + 8),
      ),
    );

  const newTerm = marks.find(({ isNewTerm }) => isNewTerm);
  if (newTerm) {
    const sample = { ...newTerm, height: 18, write: undefined };
    items.push(
      legendItem('new term', sample.width, (x, y) =>
        drawLifelineMark({ ...sample, x: x + sample.width / 2, y }),
      ),
    );
  }

  for (const write of ['done', 'begun'] as const) {
    const mark = marks.find((each) => each.write === write);
    if (!mark) continue;
    const sample = { ...mark, width: 16, height: 16, isNewTerm: false };
    const meaning = write === 'done' ? 'write to disk' : 'write that is not done yet';
    items.push(legendItem(meaning, 16, (x, y) => drawLifelineMark({ ...sample, x: x + 8, y })));
  }
  return items;
}

function listArrowLegendItems({ arrows, clientArrows }: Diagram): LegendItem[] {
  const muted = pictureColor('muted');
  const textColor = pictureColor('text');
  const items: LegendItem[] = [];
  const addArrow = (meaning: string, cssClass: string, color: string, head: 'open' | 'filled') => {
    const draw = (x: number, y: number) =>
      element('path', { class: cssClass, stroke: color, d: `M${x},${y} h20` }) +
      drawDiagramArrowhead({ x, y }, { x: x + 26, y }, color, head === 'open');
    items.push(legendItem(meaning, 26, draw));
  };
  const addFaintLine = (meaning: string, cssClass: string) => {
    const draw = (x: number, y: number) =>
      element('path', { class: `${cssClass} quiet`, stroke: muted, d: `M${x},${y} h22` });
    items.push(legendItem(meaning, 22, draw));
  };

  const notLost = arrows.filter(({ sent }) => !sent.isLost);
  if (notLost.some(({ sent }) => !isReply(sent.message))) {
    addArrow('request', 'message', muted, 'filled');
  }
  if (notLost.some(({ sent }) => isReply(sent.message))) {
    addArrow('reply', 'message', muted, 'open');
  }
  if (clientArrows.some(({ isAnswer }) => !isAnswer)) {
    addArrow("client's request", 'client', textColor, 'filled');
  }
  if (clientArrows.some(({ isAnswer }) => isAnswer)) {
    addArrow('answer to a client', 'client', textColor, 'open');
  }
  // A message has no `endsAt` if it is still in flight when the run ends.
  if (notLost.some(({ isQuiet, sent }) => isQuiet && sent.endsAt !== undefined)) {
    addFaintLine('routine message', 'thin');
  }
  if (arrows.some(({ sent }) => sent.endsAt === undefined)) {
    addFaintLine('not delivered in this run', 'delayed');
  }
  if (notLost.length < arrows.length) {
    items.push(legendItem('lost', 10, (x, y) => drawLossCross({ x: x + 5, y })));
  }
  return items;
}

function listBackgroundLegendItems(
  worlds: readonly World[],
  layout: DiagramLayout,
  hasPartition: boolean,
): LegendItem[] {
  const drawBand = (x: number, y: number) =>
    element('rect', { class: 'band', x, y: y - 8, width: 16, height: 16 });
  const drawWall = (x: number, y: number) =>
    element('path', { class: 'wall', d: `M${x + 3},${y - 9} v18` });

  const items: LegendItem[] = [];
  if (listShownWorlds(worlds, layout).some((world) => world?.cut.size)) {
    items.push(legendItem('links are cut', 16, drawBand));
  }
  if (hasPartition) items.push(legendItem('partition', 6, drawWall));
  if (layout.rows.some(({ kind }) => kind === 'fold')) {
    items.push(legendItem('folded steps', 22, (x, y) => drawFold(x, y, 22)));
  }
  return items;
}
