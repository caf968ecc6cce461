// Draws the lifelines, in the color of each node's term: thin for a follower, hollow for a candidate, solid for a leader, dotted while down.

import { linkKey } from '../../cluster/network.ts';
import type { World } from '../../cluster/world.ts';
import type { NodeState } from '../../node/contract.ts';
import type { TraceStep } from '../../trace/trace.ts';
import { termColor } from '../picture/colors.ts';
import type { Box } from '../picture/geometry.ts';
import type { DiagramLayout } from './layout.ts';
import { formatSvgPoint, element, textElement } from './svg.ts';
import { estimateDiagramTextWidth } from './text-layout.ts';

export const lifelineStyles = ['follower', 'pre-candidate', 'candidate', 'leader', 'down'] as const;
export type LifelineStyle = (typeof lifelineStyles)[number];

export const lifelineStyleOf = (world: World | undefined, node: string): LifelineStyle =>
  world?.down.has(node) ? 'down' : (world?.states[node]?.role ?? 'follower');

interface Stretch<T> {
  readonly value: T;
  readonly top: number;
  bottom: number;
}

/** Where something stays the same from row to row. */
function stretchesOf<T>(layout: DiagramLayout, valueAfter: (step: number) => T): Stretch<T>[] {
  const { start, top, bottom, rows } = layout;
  const stretches: Stretch<T>[] = [];
  for (const { after, y } of [{ after: start, y: top }, ...rows]) {
    const last = stretches.at(-1);
    const value = valueAfter(after);
    if (last && JSON.stringify(last.value) === JSON.stringify(value)) continue;
    if (last) last.bottom = y;
    stretches.push({ value, top: y, bottom });
  }
  return stretches;
}

/** With the names at both ends. */
export const drawLifelines = (worlds: readonly World[], layout: DiagramLayout): string[] =>
  layout.nodes.flatMap((node) => [
    ...stretchesOf(layout, (step) => ({
      look: lifelineStyleOf(worlds[step], node),
      color: termColor(worlds[step]?.states[node]?.currentTerm),
    })).map(({ value: { look, color }, top, bottom }) =>
      drawLifelineSegment(look, color, layout.x(node), top, bottom),
    ),
    ...drawName(worlds[layout.start], node, layout, layout.top - 64),
    ...drawName(worlds.at(-1), node, layout, layout.bottom),
  ]);

export function drawLifelineSegment(
  look: LifelineStyle,
  color: string,
  x: number,
  top: number,
  bottom: number,
) {
  if (look === 'follower' || look === 'down') {
    return element('path', { class: look, stroke: color, d: `M${x},${top} V${bottom}` });
  }
  const place = { x: x - 4, y: top, width: 8, height: bottom - top };
  const fill = look === 'leader' ? color : undefined;
  return element('rect', { class: look, stroke: color, fill, ...place });
}

function drawName(
  world: World | undefined,
  node: string,
  layout: DiagramLayout,
  y: number,
): string[] {
  const x = layout.x(node);
  const role = lifelineStyleOf(world, node);
  // On a phone, only the lifeline may have room to show the role.
  const fits =
    layout.viewPx === layout.width || estimateDiagramTextWidth(role, 11) <= layout.column;
  const term = world?.states[node]?.currentTerm;
  const width = Math.max(32, estimateDiagramTextWidth(node, 18) + 12);
  const text = (look: string, below: number, says: string) =>
    textElement('text', { class: `middle ${look}`, x, y: y + below }, says);
  return [
    element('rect', { class: 'box', x: x - width / 2, y, width, height: 26, rx: 6 }),
    text('name', 18.5, node),
    ...(fits ? [text('time', 41, role)] : []),
    ...(term === undefined ? [] : [text('time', 55, `term ${term}`)]),
  ];
}

/** Where something happens to a node. If that brings a new term, the mark has its number. A write is drawn as a disk. */
export interface LifelineMark extends Box {
  readonly term: NodeState['currentTerm'];
  readonly isNewTerm: boolean;
  readonly write: Write | undefined;
}

/** A write has only `begun` if the node doesn't wait for it, or if its disk stalls. */
type Write = 'done' | 'begun';

function writeIn(steps: readonly TraceStep[]): Write | undefined {
  const last = steps
    .flatMap(({ effects = [] }) => effects)
    .findLast((each) => each.type === 'persist');
  return last && (last.lazily || steps.some(({ disk }) => disk === 'stalls') ? 'begun' : 'done');
}

export function placeLifelineMarks(
  worlds: readonly World[],
  layout: DiagramLayout,
  showsWrites: boolean,
): LifelineMark[] {
  return layout.rows.flatMap(({ steps, kind, after, y }, place) =>
    layout.nodes.flatMap((node) => {
      const before = layout.rows[place - 1]?.after ?? layout.start;
      const [old, term] = [before, after].map((step) => worlds[step]?.states[node]?.currentTerm);
      const isNewTerm = term !== undefined && term !== old;
      const own = steps.filter((step) => step.node === node);
      if (!isNewTerm && own.length === 0) return [];
      const write = showsWrites && kind !== 'fold' ? writeIn(own) : undefined;
      const size = isNewTerm || write ? 18 : kind === 'told' ? 10 : 7;
      const width = isNewTerm ? Math.max(size, estimateDiagramTextWidth(String(term)) + 8) : size;
      const height = write && isNewTerm ? 24 : size;
      return { x: layout.x(node), y, width, height, term, isNewTerm, write };
    }),
  );
}

/** A cylinder, which is hollow until the write is done. */
function drawDisk({ x, y, width, height, term, isNewTerm, write }: LifelineMark): string {
  const paint = termColor(term);
  const across = Math.round(width);
  const arc = (side: number, sweep: number) => `a${across / 2},3 0 0 ${sweep} ${side * across},0`;
  const outline = `${arc(1, 1)}v${height - 6}${arc(-1, 1)}z`;
  const d = `M${formatSvgPoint({ x: x - across / 2, y: y - height / 2 + 3 })}${outline}${arc(1, 0)}${arc(-1, 1)}`;
  const isDone = write === 'done';
  const look = isDone ? { class: 'mark', fill: paint } : { class: 'open', stroke: paint };
  const number = { class: isDone ? 'middle on-mark' : 'middle', x, y: y + 7 };
  return (
    element('path', { ...look, d }) + (isNewTerm ? textElement('text', number, String(term)) : '')
  );
}

export function drawLifelineMark(drawn: LifelineMark): string {
  if (drawn.write) return drawDisk(drawn);
  const { x, y, width, height, term, isNewTerm } = drawn;
  const look = { class: 'mark', fill: termColor(term) };
  const place = { x: x - width / 2, y: y - height / 2, width, height, rx: height / 2 };
  const mark =
    width === height
      ? element('circle', { ...look, cx: x, cy: y, r: width / 2 })
      : element('rect', { ...look, ...place });
  const number = { class: 'middle on-mark', x, y: y + 4 };
  return isNewTerm ? mark + textElement('text', number, String(term)) : mark;
}

/** A shade while links are cut, and a wall between neighbors that cannot talk at all. */
export function drawCuts(worlds: readonly World[], layout: DiagramLayout) {
  const { nodes, nodesLeft: left, right, column } = layout;
  const where = (holds: (cut: World['cut']) => boolean) =>
    stretchesOf(layout, (step) => holds(worlds[step]?.cut ?? new Set())).filter(
      ({ value }) => value,
    );
  const bands = where((cut) => cut.size > 0).map(({ top, bottom }) => {
    const place = { x: left, y: top, width: right - left - 8, height: bottom - top };
    return element('rect', { class: 'band', ...place });
  });
  // A wall stands only where no message can pass.
  const places = nodes.slice(1).flatMap((node, place) => {
    const [west, east] = [nodes.slice(0, place + 1), nodes.slice(place + 1)];
    const links = west.flatMap((one) =>
      east.flatMap((other) => [linkKey(one, other), linkKey(other, one)]),
    );
    return where((cut) => links.every((each) => cut.has(each))).map((stretch) => ({
      ...stretch,
      x: layout.x(node) - column / 2,
    }));
  });
  return {
    bands,
    places,
    walls: places.map(({ x, top, bottom }) =>
      element('path', { class: 'wall', d: `M${x},${top} V${bottom}` }),
    ),
  };
}

/** The room that the wide stretches of lifelines and the walls take. */
export function listBarAndWallBoxes(worlds: readonly World[], layout: DiagramLayout): Box[] {
  const boxOf = ({ top, bottom }: Stretch<boolean>, x: number, width: number) => ({
    x,
    y: (top + bottom) / 2,
    width,
    height: bottom - top,
  });
  const roles = layout.nodes.flatMap((node) =>
    stretchesOf(
      layout,
      (step) => !['follower', 'down'].includes(lifelineStyleOf(worlds[step], node)),
    )
      .filter(({ value }) => value)
      .map((stretch) => boxOf(stretch, layout.x(node), 10)),
  );
  return [...roles, ...drawCuts(worlds, layout).places.map((wall) => boxOf(wall, wall.x, 2))];
}
