// Draws a cluster after one step as text for the terminal. Each node gets a row with its role,
// term, timer, and log, followed by "asides": short notes and incoming messages. An arrow in the
// left margin leads from the sender of the step's message to its receiver.
// lib/presentation decides what to show, and passes that in as a `Scene`: the cluster after the
// step (`moment`), the topics to show (`features`), and maybe an earlier cluster (`since`).

import type { NodeState } from '../../node/contract.ts';
import { isMessage } from '../../node/contract.ts';
import { computeNodeGrouping } from '../../presentation/picture/groups.ts';
import type { NodeLogRow } from '../../presentation/picture/log-contents.ts';
import { buildNodeLogRows } from '../../presentation/picture/log-contents.ts';
import { listStillMessageGroups } from '../../presentation/picture/message-groups.ts';
import type { Scene } from '../../presentation/picture/scene.ts';
import { isNodeMarked } from '../../presentation/picture/scene.ts';
import { selectShownTallies } from '../../presentation/picture/tallies.ts';
import {
  colorByTerm,
  packIntoLines,
  padToWidth,
  applyStyle,
  displayWidthOf,
} from '../../terminal/text.ts';
import {
  drawIncomingMessages,
  listNotesBesideNode,
  formatNumberChange,
  drawTimerBar,
} from './asides.ts';
import { drawCaptions } from './captions.ts';
import type { TextLogsDrawing } from './logs.ts';
import { drawLogsAsText } from './logs.ts';

export interface TextClusterDrawing {
  readonly nodes: readonly string[];
  /** What is about several nodes: cut links, voters, tallies, and clients. */
  readonly captions: readonly string[];
  /** Lines that explain the symbols in this drawing. */
  readonly legend: readonly string[];
  /** The items of the legend, one for each symbol, without styles or line breaks. */
  readonly marks: readonly string[];
}

interface DrawnRow {
  readonly text: string;
  /** Only the first line of a node has this. */
  readonly node?: string;
}

const arrowWidth = 4;

/** The share of a line that is reserved for asides. A narrow line reserves nothing. */
const asideShare = 0.25;
const minWidthForShare = 60;

/** Asides that would get fewer columns than this go below their node. */
const minAsideWidth = 16;
const indentBelowNode = 3;

/** Changes are marked relative to the previous step, or to `sinceStep` if the scene has one. */
export function drawClusterAsText(
  scene: Scene & { readonly sinceStep?: number },
  fullWidth: number,
): TextClusterDrawing {
  const { features } = scene;
  const { world } = scene.moment;
  const width = fullWidth - arrowWidth;
  const states = world.nodes.flatMap((id) => world.states[id] ?? []);
  const logRows = features.logs ? buildNodeLogRows(scene) : [];
  const tallies = selectShownTallies(scene);
  const messageGroups = listStillMessageGroups(scene);

  // Divide the width among the status columns, the logs, and the asides.
  const [statusHeading, ...statusLines] = drawStatusColumns(states, scene);
  const statusWidth = displayWidthOf(statusHeading ?? '');
  const reservedWidth = width < minWidthForShare ? 0 : Math.floor(asideShare * width);
  const logsWidth = width - statusWidth - reservedWidth;
  const logs = logRows.length > 0 ? drawLogsAsText(scene, logRows, tallies, logsWidth) : undefined;
  const heading = `${statusHeading}${logs?.indexes ?? ''} `;
  const asidesFitBeside = width - displayWidthOf(heading) >= minAsideWidth;
  const asideIndent = asidesFitBeside ? displayWidthOf(heading) : indentBelowNode;

  const drawNode = (state: NodeState): DrawnRow[] => {
    const { id } = state;
    const { log = '', deleted } = logs?.byNode.get(id) ?? {};
    const nodeLines = [statusLines[states.indexOf(state)] + log];
    if (deleted) nodeLines.push(padToWidth(applyStyle('bad', '   deleted'), statusWidth) + deleted);

    const logRow = logRows.find(({ node }) => node === id);
    const asides = [
      ...listNotesBesideNode(state, logRow, scene, tallies),
      ...drawIncomingMessages(id, messageGroups, scene),
    ];

    // Asides that don't fit beside the node start after its lines, so they begin with blank ones.
    const skippedLines = asidesFitBeside ? [] : nodeLines.map(() => '');
    const asideLines = [...skippedLines, ...packIntoLines(asides, width - asideIndent)];

    return Array.from({ length: Math.max(nodeLines.length, asideLines.length) }, (_, line) => {
      const text = padToWidth(nodeLines[line] ?? '', asideIndent) + (asideLines[line] ?? '');
      return line === 0 ? { text, node: id } : { text };
    });
  };
  const rows = drawSides(scene, states, width, drawNode);
  if (heading.trim()) rows.unshift({ text: applyStyle('quiet', heading) });

  const { symbols, changeMarks } = listLegendItems(scene, states, logRows, logs);
  const sinceLabel = scene.sinceStep === undefined ? '' : `changes since step ${scene.sinceStep}`;
  const changeLegend = [sinceLabel, changeMarks.join(' ')].filter(Boolean).join(': ');
  return {
    nodes: withArrow(rows, scene),
    captions: drawCaptions(scene, features.majorities ? tallies : [], fullWidth),
    legend: packIntoLines([...symbols, changeLegend], fullWidth).map((line) =>
      applyStyle('quiet', line),
    ),
    marks: [...symbols, ...changeMarks],
  };
}

/** Returns a heading, and then a line for each node with its name, role, term, and timer. */
function drawStatusColumns(states: readonly NodeState[], scene: Scene): string[] {
  const since = scene.since ?? scene.moment.before;
  const drawTerm = ({ id, currentTerm }: NodeState) =>
    colorByTerm(currentTerm, formatNumberChange(since.states[id]?.currentTerm, currentTerm));

  // A blank heading keeps the first column from changing its width along with the roles.
  return joinTextColumns([
    [' '.repeat('A *candidate'.length), ...states.map((state) => formatNodeAndRole(state, scene))],
    ['term', ...states.map(drawTerm)],
    ['election timer ', ...states.map((state) => drawTimerBar(state, scene))],
  ]);
}

/** Draws all nodes. If the network is split, they are grouped by side, with a line in between. */
function drawSides(
  scene: Scene,
  states: readonly NodeState[],
  width: number,
  drawNode: (state: NodeState) => DrawnRow[],
): DrawnRow[] {
  // In a split, `zones` has the nodes of each side, and `outlines` the sides' labels, in one order.
  const { zones, outlines, isSplit } = computeNodeGrouping(scene);
  const sides = isSplit ? zones : [scene.moment.world.nodes];
  const formatSideLabel = (position: number, arrow: string) => {
    const { label, voters } = outlines[position] ?? {};
    if (!label) return '';
    return voters ? ` ${arrow} ${label} ${voters} ╌╌` : ` ${arrow} ${label} ╌╌`;
  };

  const rows: DrawnRow[] = [];
  for (const [position, side] of sides.entries()) {
    if (position > 0) {
      const labels = formatSideLabel(position - 1, '↑') + formatSideLabel(position, '↓');
      const divider = `╌╌ the network is split ╌╌${labels}`.padEnd(width, '╌');
      rows.push({ text: applyStyle('bad', divider) });
    }
    rows.push(...states.filter(({ id }) => side.includes(id)).flatMap(drawNode));
  }
  return rows;
}

function listLegendItems(
  scene: Scene,
  states: readonly NodeState[],
  logRows: readonly NodeLogRow[],
  logs: TextLogsDrawing | undefined,
): { symbols: string[]; changeMarks: string[] } {
  const inFlight = scene.moment.world.inFlight.length > 0 ? '◁╌ in flight' : '';
  const symbols = [...(logs?.legend ?? []), inFlight];

  const changeMarks: string[] = [];
  const hasAppended = logRows.some(({ entries }) => entries.some(({ appended }) => appended));
  if (hasAppended) changeMarks.push('+added');
  if (states.some((state) => hasNewRole(state, scene))) changeMarks.push('*new role');
  return { symbols, changeMarks };
}

/** Aligns columns side by side. Each begins with its heading, and is dropped if that is all. */
export function joinTextColumns(columns: readonly (readonly string[])[]): string[] {
  let lines: string[] = [];
  for (const cells of columns) {
    const hasContent = cells.slice(1).some((cell) => displayWidthOf(cell) > 0);
    if (!hasContent) continue;
    const columnWidth = Math.max(...cells.map(displayWidthOf)) + 1;
    lines = cells.map((cell, row) => (lines[row] ?? '') + padToWidth(cell, columnWidth));
  }
  return lines;
}

/** True for a running node that has restarted or changed its role. */
function hasNewRole({ id, role }: NodeState, scene: Scene): boolean {
  if (scene.moment.world.down.has(id)) return false;
  const since = scene.since ?? scene.moment.before;
  return since.down.has(id) || since.states[id]?.role !== role;
}

export function formatNodeAndRole(state: NodeState, scene: Scene): string {
  const { id, role } = state;
  if (scene.moment.world.down.has(id)) return applyStyle('bad', `${id} ✗ crashed`);
  const name = `${id} ${hasNewRole(state, scene) ? '*' : ' '}${role === 'leader' ? 'LEADER' : role}`;
  if (isNodeMarked(scene, id)) return applyStyle('bad', `${name} !`);
  return role === 'leader' ? applyStyle('strong', name) : name;
}

/** Adds a margin with an arrow to the node that acts, from the sender if it receives a message. */
function withArrow(rows: readonly DrawnRow[], scene: Scene): string[] {
  const findRow = (id?: string) => rows.findIndex(({ node }) => id !== undefined && node === id);
  const { node, event } = scene.moment.lastStep ?? {};

  // If no node acts, both ends are -1, and no row gets an arrow. Without a sender, the arrow starts
  // and ends in the same row.
  const toRow = findRow(node);
  const senderRow = event && isMessage(event) ? findRow(event.from) : -1;
  const fromRow = senderRow < 0 ? toRow : senderRow;
  const top = Math.min(fromRow, toRow);
  const bottom = Math.max(fromRow, toRow);

  const drawArrowAt = (row: number) => {
    if (row < top || row > bottom) return '';
    if (top === bottom) return '  ▶';
    const tip = row === toRow ? '▶' : '─';
    if (row === top) return `┌─${tip}`;
    return row === bottom ? `└─${tip}` : '│';
  };
  return rows.map(
    ({ text }, row) => applyStyle('accent', drawArrowAt(row).padEnd(arrowWidth)) + text,
  );
}
