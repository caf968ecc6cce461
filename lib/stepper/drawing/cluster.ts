// Draws a moment in characters: a row for each node, and an arrow from the sender of a message to its receiver. lib/story decides what to show.

import type { NodeState } from '../../node/contract.ts';
import { isMessage } from '../../node/contract.ts';
import { groupingOf } from '../../story/picture/groups.ts';
import { rowsOf } from '../../story/picture/log-contents.ts';
import { restingParcels } from '../../story/picture/parcels.ts';
import type { Scene } from '../../story/picture/scene.ts';
import { isMarked } from '../../story/picture/scene.ts';
import { talliesShown } from '../../story/picture/tallies.ts';
import { inTermColor, packed, padded, styled, widthOf } from '../../terminal/text.ts';
import { messagesTo, notesBeside, sayChange, timerOf } from './asides.ts';
import { captionLines } from './captions.ts';
import { drawLogs } from './logs.ts';

export interface Drawing {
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
export function drawCluster(
  scene: Scene & { readonly sinceStep?: number },
  fullWidth: number,
): Drawing {
  const { moment, topics, since = moment.before } = scene;
  const { world } = moment;
  const width = fullWidth - arrowWidth;
  const states = world.nodes.flatMap((id) => world.states[id] ?? []);
  const rows = topics.logs ? rowsOf(scene) : [];
  const tallies = talliesShown(scene);
  const parcels = restingParcels(scene);
  const termOf = ({ id, currentTerm }: NodeState) =>
    inTermColor(currentTerm, sayChange(since.states[id]?.currentTerm, currentTerm));
  const names = sideBySide([
    [' '.repeat('A *candidate'.length), ...states.map((state) => nameOf(state, scene))],
    ['term', ...states.map(termOf)],
    ['election timer ', ...states.map((state) => timerOf(state, scene))],
  ]);
  const namesWidth = widthOf(names[0] ?? '');
  const logsWidth = width - namesWidth - (width < 60 ? 0 : Math.floor(asideShare * width));
  const logs = rows.length > 0 ? drawLogs(scene, rows, tallies, logsWidth) : undefined;
  const head = `${names[0]}${logs?.indexes ?? ''} `;
  const isBeside = width - widthOf(head) >= leastAsideWidth;
  const indent = isBeside ? widthOf(head) : 3;
  const linesOf = (state: NodeState): DrawnRow[] => {
    const { id } = state;
    const { log = '', deleted } = logs?.byNode.get(id) ?? {};
    const own = [
      names[states.indexOf(state) + 1] + log,
      ...(deleted ? [padded(styled('bad', '   deleted'), namesWidth) + deleted] : []),
    ];
    const row = rows.find(({ node }) => node === id);
    const words = [...notesBeside(state, row, scene, tallies), ...messagesTo(id, parcels, scene)];
    const asides = [...(isBeside ? [] : own.map(() => '')), ...packed(words, width - indent)];
    return Array.from({ length: Math.max(own.length, asides.length) }, (_, place) => ({
      text: padded(own[place] ?? '', indent) + (asides[place] ?? ''),
      ...(place === 0 && { node: id }),
    }));
  };
  const { zones, outlines, isSplit } = groupingOf(scene);
  const sideAt = (place: number, arrow: string) => {
    const { label, voters } = outlines[place] ?? {};
    return label ? ` ${arrow} ${label}${voters ? ` ${voters}` : ''} ╌╌` : '';
  };
  const lines = (isSplit ? zones : [world.nodes]).flatMap((zone, place) => {
    const split = `╌╌ the network is split ╌╌${sideAt(place - 1, '↑')}${sideAt(place, '↓')}`;
    return [
      ...(place > 0 ? [{ text: styled('bad', split.padEnd(width, '╌')) }] : []),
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
    nodes: withArrow([...(head.trim() ? [{ text: styled('quiet', head) }] : []), ...lines], scene),
    captions: captionLines(scene, topics.majorities ? tallies : [], fullWidth),
    legend: packed(legend, fullWidth).map((line) => styled('quiet', line)),
    marks: [...legend.slice(0, -1), ...changes.map(String)],
  };
}

/** Each column begins with its heading, and is left out if it has nothing else. */
export function sideBySide(columns: readonly (readonly string[])[]): string[] {
  const even = columns
    .filter((cells) => cells.slice(1).some((each) => widthOf(each) > 0))
    .map((cells) => cells.map((each) => padded(each, Math.max(...cells.map(widthOf)) + 1)));
  return even.reduce((lines, cells) => cells.map((cell, at) => (lines[at] ?? '') + cell), []);
}

const hasNewRole = ({ id, role }: NodeState, { moment, since = moment.before }: Scene) =>
  !moment.world.down.has(id) && (since.down.has(id) || since.states[id]?.role !== role);

export function nameOf(state: NodeState, scene: Scene): string {
  const { id, role } = state;
  if (scene.moment.world.down.has(id)) return styled('bad', `${id} ✗ crashed`);
  const name = `${id} ${hasNewRole(state, scene) ? '*' : ' '}${role === 'leader' ? 'LEADER' : role}`;
  if (isMarked(scene, id)) return styled('bad', `${name} !`);
  return role === 'leader' ? styled('strong', name) : name;
}

/** Points at the node that acts, from the sender of the message that it receives. */
function withArrow(lines: readonly DrawnRow[], { moment: { happened } }: Scene): string[] {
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
  return lines.map(({ text }, place) => styled('accent', arrowAt(place).padEnd(arrowWidth)) + text);
}
