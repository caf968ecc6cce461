// Computes the coordinates of a space-time diagram, in pixels. From left to right, it has step
// numbers, times, the clients' lifelines, the nodes' lifelines, and captions. From top to bottom,
// it has a description of the setup (the steps before the diagram begins), and then rows of steps.
// A "lane" is a client's lifeline, and a "turning point" is a step with a title. On a desktop,
// `screenPx` is Infinity. If `header.log` is set, the trace comes from a real system's log.

import type { Trace } from '../../trace/trace.ts';
import { listTraceMoments } from '../moment/moment.ts';
import type { ClientMessage } from './clients.ts';
import { listClientMessages, describeWaitingClients } from './clients.ts';
import type { DiagramOutline } from './outline.ts';
import type { DiagramRow } from './rows.ts';
import {
  describeClockRates,
  describeCutLinks,
  describeNodeHoldings,
  describeInitialVoters,
} from './setup.ts';
import { wrapToWidth, truncateToLength, estimateDiagramTextWidth } from './text-layout.ts';

export interface PlacedRow extends DiagramRow {
  /** The middle of the row. */
  readonly y: number;
  /** The title and the caption, wrapped to the width of the captions' column. */
  readonly titleLines: readonly string[];
  readonly lines: readonly string[];
  /** The last step of the row. The lifelines below the row show the state after this step. */
  readonly after: number;
  /** The middle of the empty space that stands for the silence before the row. */
  readonly silenceY: number;
  /** The requests and answers in this row, merged so that each is one arrow. */
  readonly clientMessages: readonly ClientMessage[];
}

export interface DiagramLayout {
  readonly nodes: readonly string[];
  /** The names on the clients' lifelines. None unless the run is about clients. */
  readonly clients: readonly string[];
  readonly rows: readonly PlacedRow[];
  /** The step after which the diagram begins. */
  readonly start: number;
  /** Above the lifelines: the setup's last turning point, and the state that the setup leaves. */
  readonly setup: Pick<PlacedRow, 'titleLines' | 'lines'>;
  readonly width: number;
  /** How much of the width is visible without scrolling. On a phone, it is less than `width`. */
  readonly viewPx: number;
  /** Where the lifelines begin and end. */
  readonly top: number;
  readonly bottom: number;
  /** The step numbers end at `stepsEnd`, and the times at `left`. Captions begin at `right`. */
  readonly stepsEnd: number;
  readonly left: number;
  readonly right: number;
  /** The distance between the lifelines of neighboring nodes. */
  readonly column: number;
  /** Where the clients' area ends, and the nodes' area begins. */
  readonly nodesLeft: number;
  clientX(client: string): number;
  rowOf(step: number): PlacedRow | undefined;
  x(node: string): number;
  /** Returns the middle of a step's row, or `top` for a step without a row, as in the setup. */
  y(step: number): number;
}

export const diagramLineHeightPx = 14;
const rowHeight = 36;
const quietRowHeight = 22;
const captionWidth = 244;
/** The height of an arrow to or from a client, with its label. */
export const clientLinePx = 24;
const sharedLaneName = 'clients';
/** Bold letters are wider, so titles are wrapped to this fraction of the width. */
const boldWidthFactor = 0.92;

/** The part of a phone's screen that the margins of the page take. */
const pageMarginsPx = 24;

/** Formats the times of a row's first and last steps, like `150` or `150–160`. */
export const formatTimeRange = (steps: DiagramRow['steps']): string =>
  [...new Set([steps[0], steps.at(-1)].map((each) => Math.round(each?.time ?? 0)))].join('–');

/** Given a phone's `screenPx`, moves the lifelines together so that all messages are in view. */
export function computeDiagramLayout(
  trace: Trace,
  outline: DiagramOutline,
  rows: readonly DiagramRow[],
  screenPx = Infinity,
): DiagramLayout {
  const { nodes } = trace.header;
  const { start } = outline;
  const messages = outline.features.clients ? listVisibleClientMessages(trace, start, rows) : [];

  const { stepsEnd, left } = measureGutter(trace, rows, screenPx < Infinity);
  const columns = layOutColumns(trace, messages, left, screenPx);
  const { clients, column, nodesLeft, right, margin, lanePx } = columns;
  const width = right + captionWidth + 10;
  const viewPx = Math.min(width, screenPx - pageMarginsPx);

  const setup = describeSetup(trace, outline, clients.length > 0, viewPx - 24);
  const setupLines = setup.titleLines.length + setup.lines.length;
  const setupHeight = setupLines > 0 ? 10 + setupLines * diagramLineHeightPx : 0;
  // The nodes' names, roles, and terms go between the setup and the lifelines.
  const top = 74 + setupHeight;

  const { placedRows, bottom } = placeRows(rows, messages, columns.isLaneShared, start, top + 6);
  const rowsByStep = new Map(placedRows.flatMap((row) => row.steps.map(({ step }) => [step, row])));
  return {
    nodes,
    rows: placedRows,
    start,
    setup,
    width,
    viewPx,
    top,
    stepsEnd,
    left,
    right,
    column,
    clients,
    nodesLeft,
    bottom: bottom + 14,
    clientX: (client) => {
      const lane = columns.isLaneShared ? 0 : Math.max(0, clients.indexOf(client));
      return left + Math.min(margin, 30) + lanePx * lane;
    },
    x: (node) => nodesLeft + margin + column * nodes.indexOf(node),
    rowOf: (step) => rowsByStep.get(step),
    y: (step) => rowsByStep.get(step)?.y ?? top,
  };
}

function listVisibleClientMessages(
  trace: Trace,
  start: number,
  rows: readonly DiagramRow[],
): ClientMessage[] {
  const unfoldedRows = rows.filter(({ kind }) => kind !== 'fold');
  const visibleSteps = new Set(unfoldedRows.flatMap(({ steps }) => steps.map(({ step }) => step)));
  return listClientMessages(trace, start).filter(({ step }) => visibleSteps.has(step));
}

/** Makes space for the widest step numbers, and for the widest time unless this is a phone. */
function measureGutter(trace: Trace, rows: readonly DiagramRow[], isPhone: boolean) {
  const last = trace.steps.at(-1);
  const lastStep = last?.step ?? 0;
  const stepsEnd = Math.ceil(10 + estimateDiagramTextWidth(`${lastStep}–${lastStep}`.padStart(4)));

  // In the diagram of a log, a range takes two lines, so it is no wider than a single number.
  const ranges = trace.header.log ? [] : rows.map(({ steps }) => formatTimeRange(steps));
  const times = [String(Math.round(last?.time ?? 0)).padStart(3), ...ranges];
  const timesPx = isPhone
    ? 4
    : 14 + Math.max(...times.map((time) => estimateDiagramTextWidth(time)));
  return { stepsEnd, left: Math.ceil(stepsEnd + timesPx) };
}

const desktopSpacingPx = {
  /** The least space beside the outer nodes. */
  margin: 36,
  /** The space between the last client and the nodes, for the labels of the clients' arrows. */
  clientLabels: 92,
  minColumn: 66,
  /** All clients share one lane if separate lanes would make the columns narrower than this. */
  crowdedColumn: 66,
  maxColumn: 170,
};
const phoneSpacingPx = {
  margin: 26,
  clientLabels: 76,
  minColumn: 38,
  crowdedColumn: 56,
  maxColumn: 104,
};

/** Divides the width to the right of `left` among the lifelines of clients and nodes. */
function layOutColumns(
  trace: Trace,
  messages: readonly ClientMessage[],
  left: number,
  screenPx: number,
) {
  const { nodes, log } = trace.header;
  const spacing = screenPx < Infinity ? phoneSpacingPx : desktopSpacingPx;
  const nameWidth = Math.ceil(
    Math.max(...nodes.map((node) => estimateDiagramTextWidth(node, 18) + 18)),
  );
  const margin = Math.max(spacing.margin, nameWidth / 2);
  // The span is the width for the clients' lanes and the columns between the nodes. It is capped,
  // because GitHub would shrink a wider diagram until its text is too small.
  const maxSpanPx = log ? 408 : Math.min(408, 504 - left);
  const spanPx = Math.min(maxSpanPx, screenPx - pageMarginsPx - left - 2 * margin);

  const clientNames = [...new Set(messages.map(({ client }) => client))];
  const clientNameWidths = clientNames.map((name) =>
    estimateDiagramTextWidth(truncateToLength(name, 10)),
  );
  const lanePx = Math.ceil(Math.max(0, ...clientNameWidths) + 18);
  const clientAreaPx = (lanes: number) =>
    lanes === 0 ? 0 : (lanes - 1) * lanePx + spacing.clientLabels;
  const columnPxWith = (lanes: number) =>
    (spanPx - clientAreaPx(lanes)) / Math.max(1, nodes.length - 1);
  const isLaneShared =
    clientNames.length > 1 && columnPxWith(clientNames.length) < spacing.crowdedColumn;
  const clients = isLaneShared ? [sharedLaneName] : clientNames;

  const preferredColumn = Math.min(spacing.maxColumn, Math.floor(columnPxWith(clients.length)));
  const column = Math.max(spacing.minColumn, nameWidth, preferredColumn);
  const nodesLeft = left + clientAreaPx(clients.length);
  const right = nodesLeft + 2 * margin + column * (nodes.length - 1);
  return { clients, isLaneShared, lanePx, margin, column, nodesLeft, right };
}

function describeSetup(
  trace: Trace,
  { start, points }: DiagramOutline,
  showsClients: boolean,
  widthPx: number,
): DiagramLayout['setup'] {
  const moment = listTraceMoments(trace)[start];
  const sentences: string[] = [];
  if (moment) {
    const { world, exchanges } = moment;
    sentences.push(
      ...describeInitialVoters(world),
      ...describeNodeHoldings(world),
      ...describeCutLinks(world),
    );
    if (showsClients) sentences.push(...describeWaitingClients(exchanges));
  }
  sentences.push(...describeClockRates(trace.header));

  const title = points.findLast(({ step }) => step <= start)?.title;
  return {
    titleLines: wrapCaption(title, boldWidthFactor * widthPx),
    lines: sentences.flatMap((sentence) => wrapCaption(sentence, widthPx)),
  };
}

const wrapCaption = (text: string | undefined, widthPx: number) =>
  text ? wrapToWidth(truncateToLength(text, 500), widthPx) : [];

/** Stacks the rows from `top` down, each tall enough for its caption and its clients' arrows. */
function placeRows(
  rows: readonly DiagramRow[],
  messages: readonly ClientMessage[],
  isLaneShared: boolean,
  start: number,
  top: number,
) {
  const placedRows: PlacedRow[] = [];
  let bottom = top;
  for (const row of rows) {
    const lines = wrapCaption(row.says, captionWidth);
    const titleLines = wrapCaption(row.title, boldWidthFactor * captionWidth);
    const captionHeight = (titleLines.length + lines.length) * diagramLineHeightPx + 12;

    // Requests are stacked above the middle of the row, and answers below it.
    const messagesInRow = messages.filter((message) =>
      row.steps.some(({ step }) => step === message.step),
    );
    const clientMessages = mergeClientMessages(messagesInRow, isLaneShared);
    const answers = clientMessages.filter(({ isAnswer }) => isAnswer).length;
    const tallestStack = Math.max(answers, clientMessages.length - answers);
    const arrowsHeight = 2 * tallestStack * clientLinePx + 2;
    const height = Math.max(
      arrowsHeight,
      row.kind === 'quiet' ? quietRowHeight : rowHeight,
      captionHeight,
    );

    // The space for a silence is capped, because a silence may last for hours.
    const silencePx = Math.min(110, Math.round(0.55 * row.silenceMs));
    const silenceY = bottom + silencePx / 2;
    bottom += silencePx + height;

    const after = Math.max(start, ...row.steps.map(({ step }) => step));
    placedRows.push({
      ...row,
      titleLines,
      lines,
      after,
      silenceY,
      clientMessages,
      y: bottom - height / 2,
    });
  }
  return { placedRows, bottom };
}

/**
 * Merges the messages of a row that go the same way between one node and one lane into one arrow.
 * Several are always answers, because a request has a row to itself. On a shared lane, the label
 * of a single message names its client.
 */
function mergeClientMessages(
  messages: readonly ClientMessage[],
  isLaneShared: boolean,
): ClientMessage[] {
  const merged: ClientMessage[] = [];
  for (const message of messages) {
    const { client, node, isAnswer, says } = message;
    const onSameArrow = messages
      .filter((other) => other.node === node && other.isAnswer === isAnswer)
      .filter((other) => isLaneShared || other.client === client);
    const isFirstOnArrow = onSameArrow[0] === message;
    if (!isFirstOnArrow) continue;

    const label = truncateToLength(isLaneShared ? `${client}: ${says}` : says, 22);
    merged.push({
      ...message,
      says: onSameArrow.length > 1 ? `${onSameArrow.length} answers` : label,
    });
  }
  return merged;
}
