// Draws a moment in characters: a row for each node, and an arrow from the sender of a message to its receiver. lib/presentation decides what to show.

import type { NodeState } from '../../node/contract.ts';
import { isMessage } from '../../node/contract.ts';
import { computeNodeGrouping } from '../../presentation/picture/groups.ts';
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
import { captionLines } from './captions.ts';
import { drawLogsAsText } from './logs.ts';

export interface TextClusterDrawing {
  readonly nodes: readonly string[];
  /** What is about several nodes: cut links, voters, tallies, and clients. */
  readonly captions: readonly string[];
  /** What the marks mean that occur. */
  readonly legend: readonly string[];
  /** The same, mark by mark. */
  readonly marks: readonly string[];
}

interface DrawnRow {
  readonly text: string;
  /** Only the first line of a node has this. */
  readonly node?: string;
}

const arrowWidth = 4;

/** The logs leave this share of a line to the words beside them. */
const asideShare = 0.25;

/** Words that get less room than this go below their node. */
const leastAsideWidth = 16;

/** `sinceStep` is the step with which the scene is compared, if not the last. */
export function drawClusterAsText(
  scene: Scene & { readonly sinceStep?: number },
  fullWidth: number,
): TextClusterDrawing {
  const { moment, features: topics, since = moment.before } = scene;
  const { world } = moment;
  const width = fullWidth - arrowWidth;
  const states = world.nodes.flatMap((id) => world.states[id] ?? []);
  const rows = topics.logs ? buildNodeLogRows(scene) : [];
  const tallies = selectShownTallies(scene);
  const parcels = listStillMessageGroups(scene);
  const termOf = ({ id, currentTerm }: NodeState) =>
    colorByTerm(currentTerm, formatNumberChange(since.states[id]?.currentTerm, currentTerm));
  const names = joinTextColumns([
    [' '.repeat('A *candidate'.length), ...states.map((state) => formatNodeAndRole(state, scene))],
    ['term', ...states.map(termOf)],
    ['election timer ', ...states.map((state) => drawTimerBar(state, scene))],
  ]);
  const namesWidth = displayWidthOf(names[0] ?? '');
  const logsWidth = width - namesWidth - (width < 60 ? 0 : Math.floor(asideShare * width));
  const logs = rows.length > 0 ? drawLogsAsText(scene, rows, tallies, logsWidth) : undefined;
  const head = `${names[0]}${logs?.indexes ?? ''} `;
  const isBeside = width - displayWidthOf(head) >= leastAsideWidth;
  const indent = isBeside ? displayWidthOf(head) : 3;
  const linesOf = (state: NodeState): DrawnRow[] => {
    const { id } = state;
    const { log = '', deleted } = logs?.byNode.get(id) ?? {};
    const own = [
      names[states.indexOf(state) + 1] + log,
      ...(deleted ? [padToWidth(applyStyle('bad', '   deleted'), namesWidth) + deleted] : []),
    ];
    const row = rows.find(({ node }) => node === id);
    const words = [
      ...listNotesBesideNode(state, row, scene, tallies),
      ...drawIncomingMessages(id, parcels, scene),
    ];
    const asides = [
      ...(isBeside ? [] : own.map(() => '')),
      ...packIntoLines(words, width - indent),
    ];
    return Array.from({ length: Math.max(own.length, asides.length) }, (_, place) => ({
      text: padToWidth(own[place] ?? '', indent) + (asides[place] ?? ''),
      ...(place === 0 && { node: id }),
    }));
  };
  const { zones, outlines, isSplit } = computeNodeGrouping(scene);
  const sideAt = (place: number, arrow: string) => {
    const { label, voters } = outlines[place] ?? {};
    return label ? ` ${arrow} ${label}${voters ? ` ${voters}` : ''} ╌╌` : '';
  };
  const lines = (isSplit ? zones : [world.nodes]).flatMap((zone, place) => {
    const split = `╌╌ the network is split ╌╌${sideAt(place - 1, '↑')}${sideAt(place, '↓')}`;
    return [
      ...(place > 0 ? [{ text: applyStyle('bad', split.padEnd(width, '╌')) }] : []),
      ...states.filter(({ id }) => zone.includes(id)).flatMap(linesOf),
    ];
  });
  const changes = [
    rows.some(({ entries }) => entries.some(({ appended }) => appended)) && '+added',
    states.some((state) => hasNewRole(state, scene)) && '*new role',
  ].filter(Boolean);
  const when = scene.sinceStep === undefined ? '' : `changes since step ${scene.sinceStep}`;
  const legend = [
    ...(logs?.legend ?? []),
    world.inFlight.length > 0 ? '◁╌ in flight' : '',
    [when, changes.join(' ')].filter(Boolean).join(': '),
  ];
  return {
    nodes: withArrow(
      [...(head.trim() ? [{ text: applyStyle('quiet', head) }] : []), ...lines],
      scene,
    ),
    captions: captionLines(scene, topics.majorities ? tallies : [], fullWidth),
    legend: packIntoLines(legend, fullWidth).map((line) => applyStyle('quiet', line)),
    marks: [...legend.slice(0, -1), ...changes.map(String)],
  };
}

/** Each column begins with its heading, and is left out if it has nothing else. */
export function joinTextColumns(columns: readonly (readonly string[])[]): string[] {
  const even = columns
    .filter((cells) => cells.slice(1).some((each) => displayWidthOf(each) > 0))
    .map((cells) =>
      cells.map((each) => padToWidth(each, Math.max(...cells.map(displayWidthOf)) + 1)),
    );
  return even.reduce((lines, cells) => cells.map((cell, at) => (lines[at] ?? '') + cell), []);
}

const hasNewRole = ({ id, role }: NodeState, { moment, since = moment.before }: Scene) =>
  !moment.world.down.has(id) && (since.down.has(id) || since.states[id]?.role !== role);

export function formatNodeAndRole(state: NodeState, scene: Scene): string {
  const { id, role } = state;
  if (scene.moment.world.down.has(id)) return applyStyle('bad', `${id} ✗ crashed`);
  const name = `${id} ${hasNewRole(state, scene) ? '*' : ' '}${role === 'leader' ? 'LEADER' : role}`;
  if (isNodeMarked(scene, id)) return applyStyle('bad', `${name} !`);
  return role === 'leader' ? applyStyle('strong', name) : name;
}

/** Points at the node that acts, from the sender of the message that it receives. */
function withArrow(
  lines: readonly DrawnRow[],
  { moment: { lastStep: happened } }: Scene,
): string[] {
  const placeOf = (id?: string) => lines.findIndex(({ node }) => id !== undefined && node === id);
  const { node, event } = happened ?? {};
  const to = placeOf(node);
  const sender = event && isMessage(event) ? placeOf(event.from) : -1;
  const from = sender < 0 ? to : sender;
  const [top, bottom] = [Math.min(from, to), Math.max(from, to)];
  const arrowAt = (place: number) => {
    if (place !== top && place !== bottom) return place > top && place < bottom ? '│' : '';
    return `${top === bottom ? '  ' : place === top ? '┌─' : '└─'}${place === to ? '▶' : '─'}`;
  };
  return lines.map(
    ({ text }, place) => applyStyle('accent', arrowAt(place).padEnd(arrowWidth)) + text,
  );
}
