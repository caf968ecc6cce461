// Gives each node and each client its column in a diagram, and each row its height.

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
  readonly y: number;
  readonly titleLines: readonly string[];
  readonly lines: readonly string[];
  /** The step after which the world is as this row leaves it. */
  readonly after: number;
  /** The middle of the empty space that stands for the silence before the row. */
  readonly silenceY: number;
  /** One for each arrow. */
  readonly clientMessages: readonly ClientMessage[];
}

export interface DiagramLayout {
  readonly nodes: readonly string[];
  /** The names on the clients' lifelines. None unless the run is about clients. */
  readonly clients: readonly string[];
  readonly rows: readonly PlacedRow[];
  /** The step after which the diagram begins. */
  readonly start: number;
  /** The lines above the lifelines: the title of the turning point that the setup ends with, and what the setup leaves behind. */
  readonly setup: Pick<PlacedRow, 'titleLines' | 'lines'>;
  readonly width: number;
  /** How much of the width is in view. On a phone, that is less, and the times give way to the lifelines. */
  readonly viewPx: number;
  /** Where the lifelines begin and end. */
  readonly top: number;
  readonly bottom: number;
  /** The step numbers end at `stepsEnd` and the times at `left`. The sentences begin at `right`. */
  readonly stepsEnd: number;
  readonly left: number;
  readonly right: number;
  readonly column: number;
  /** Where the room for the clients ends, and that for the nodes begins. */
  readonly nodesLeft: number;
  clientX(client: string): number;
  rowOf(step: number): PlacedRow | undefined;
  x(node: string): number;
  /** What has happened before the start is at the top. */
  y(step: number): number;
}

export const diagramLineHeightPx = 14;
const rowHeight = 36;
const quietRowHeight = 22;
const textWidth = 244;
/** The height of an arrow to or from a client, with its label. */
export const clientLinePx = 24;
const sharedLane = 'clients';
/** Bold letters are wider. */
const boldPart = 0.92;

/** For the margins of the page. */
const besideViewPx = 24;

/** `150`, or `150–160`. */
export const formatTimeRange = (steps: DiagramRow['steps']): string =>
  [...new Set([steps[0], steps.at(-1)].map((each) => Math.round(each?.time ?? 0)))].join('–');

/** On a screen of `screenPx`, the lifelines move together, so that all messages are in view. */
export function computeDiagramLayout(
  trace: Trace,
  { start, points, features: topics }: DiagramOutline,
  rows: readonly DiagramRow[],
  screenPx = Infinity,
): DiagramLayout {
  const { nodes, log } = trace.header;
  const nameWidth = Math.ceil(
    Math.max(...nodes.map((node) => estimateDiagramTextWidth(node, 18) + 18)),
  );
  const isPhone = screenPx < Infinity;
  const { step = 0, time = 0 } = trace.steps.at(-1) ?? {};
  const stepsEnd = Math.ceil(10 + estimateDiagramTextWidth(`${step}–${step}`.padStart(4)));
  const times = [
    String(Math.round(time)).padStart(3),
    ...(log ? [] : rows.map(({ steps }) => formatTimeRange(steps))),
  ];
  const timesPx = isPhone
    ? 4
    : 14 + Math.max(...times.map((each) => estimateDiagramTextWidth(each)));
  const left = Math.ceil(stepsEnd + timesPx);
  const margin = Math.max(isPhone ? 26 : 36, nameWidth / 2);
  // GitHub would shrink a wider diagram until its text is too small.
  const spanPx = Math.min(
    408,
    log ? Infinity : 504 - left,
    screenPx - besideViewPx - left - 2 * margin,
  );
  const isDrawn = new Set(
    rows.flatMap(({ kind, steps }) => (kind === 'fold' ? [] : steps.map((each) => each.step))),
  );
  const messages = topics.clients
    ? listClientMessages(trace, start).filter((each) => isDrawn.has(each.step))
    : [];
  const names = [...new Set(messages.map(({ client }) => client))];
  const lanePx = Math.ceil(
    Math.max(0, ...names.map((name) => estimateDiagramTextWidth(truncateToLength(name, 10)))) + 18,
  );
  // The labels of the clients' arrows lie between the last client and the first node.
  const clientsPx = (count: number) => count && (count - 1) * lanePx + (isPhone ? 76 : 92);
  const shareOf = (count: number) => (spanPx - clientsPx(count)) / Math.max(1, nodes.length - 1);
  // If a lifeline for each client would crowd the nodes, the clients share one.
  const isShared = names.length > 1 && shareOf(names.length) < (isPhone ? 56 : 66);
  const clients = isShared ? [sharedLane] : names;
  const sharePx = Math.min(isPhone ? 104 : 170, Math.floor(shareOf(clients.length)));
  const column = Math.max(isPhone ? 38 : 66, nameWidth, sharePx);
  const nodesLeft = left + clientsPx(clients.length);
  const right = nodesLeft + 2 * margin + column * (nodes.length - 1);
  const width = right + textWidth + 10;
  const wrapped = (text = '', px = textWidth) =>
    text ? wrapToWidth(truncateToLength(text, 500), px) : [];
  const { world, exchanges = [] } = listTraceMoments(trace)[start] ?? {};
  const viewPx = Math.min(width, screenPx - besideViewPx);
  const setupPx = viewPx - 24;
  const state = world
    ? [describeInitialVoters, describeNodeHoldings, describeCutLinks].flatMap((say) => say(world))
    : [];
  const waiting = clients.length > 0 ? describeWaitingClients(exchanges) : [];
  const setup = {
    titleLines: wrapped(points.findLast(({ step }) => step <= start)?.title, boldPart * setupPx),
    lines: [...state, ...waiting, ...describeClockRates(trace.header)].flatMap((says) =>
      wrapped(says, setupPx),
    ),
  };
  const above = setup.titleLines.length + setup.lines.length;
  const top = 74 + (above && 10 + above * diagramLineHeightPx);
  let bottom = top + 6;
  const placed = rows.map((row) => {
    const lines = wrapped(row.says);
    const titleLines = wrapped(row.title, boldPart * textWidth);
    const clientMessages = merged(
      messages.filter((each) => row.steps.some(({ step }) => step === each.step)),
      isShared,
    );
    const answers = clientMessages.filter(({ isAnswer }) => isAnswer).length;
    const stacked = Math.max(answers, clientMessages.length - answers);
    const height = Math.max(
      stacked && 2 * stacked * clientLinePx + 2,
      row.kind === 'quiet' ? quietRowHeight : rowHeight,
      (titleLines.length + lines.length) * diagramLineHeightPx + 12,
    );
    // Only up to a point does the space grow with the time, which may be hours.
    const silencePx = Math.min(110, Math.round(0.55 * row.silenceMs));
    const silenceY = bottom + silencePx / 2;
    bottom += silencePx + height;
    const after = Math.max(start, ...row.steps.map(({ step }) => step));
    return { ...row, titleLines, lines, after, silenceY, clientMessages, y: bottom - height / 2 };
  });
  const byStep = new Map(placed.flatMap((row) => row.steps.map(({ step }) => [step, row])));
  return {
    ...{ nodes, rows: placed, start, setup, width, viewPx, top, stepsEnd, left, right, column },
    ...{ clients, nodesLeft, bottom: bottom + 14 },
    clientX: (client) =>
      left + Math.min(margin, 30) + lanePx * Math.max(0, clients.indexOf(client)),
    x: (node) => nodesLeft + margin + column * nodes.indexOf(node),
    rowOf: (step) => byStep.get(step),
    y: (step) => byStep.get(step)?.y ?? top,
  };
}

/** The answers that one node gives to one lifeline in a row share an arrow. On a shared lifeline, a label names its client. */
function merged(messages: readonly ClientMessage[], isShared: boolean): ClientMessage[] {
  return messages.flatMap((message) => {
    const { client, node, isAnswer, says } = message;
    const alike = messages.filter(
      (each) =>
        each.node === node && each.isAnswer === isAnswer && (isShared || each.client === client),
    );
    if (alike[0] !== message) return [];
    const own = isShared ? `${client}: ${says}` : says;
    return {
      ...message,
      says: alike.length > 1 ? `${alike.length} answers` : truncateToLength(own, 22),
    };
  });
}
