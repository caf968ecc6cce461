// Draws each node's lifeline, the vertical line along which its time runs in a space-time diagram.
// It has the color of the node's term, and is thin for a follower, a hollow bar for a candidate, a
// solid bar for a leader, and dotted while the node is down. This file also draws the marks on the
// lifelines, and the partitions between them. `worlds[n]` is the cluster's state after step n.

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

/** A vertical range of the diagram in which a value stays the same. */
interface Stretch<T> {
  readonly value: T;
  readonly top: number;
  bottom: number;
}

/** Splits the diagram's height at each row that changes a value, as compared by its JSON. */
function listStretches<T>(layout: DiagramLayout, valueAfter: (step: number) => T): Stretch<T>[] {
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

const listStretchesWhere = (layout: DiagramLayout, holdsAfter: (step: number) => boolean) =>
  listStretches(layout, holdsAfter).filter(({ value }) => value);

/** Draws each node's lifeline, with its name, role, and term at both ends. */
export const drawLifelines = (worlds: readonly World[], layout: DiagramLayout): string[] =>
  layout.nodes.flatMap((node) => [
    ...listStretches(layout, (step) => ({
      style: lifelineStyleOf(worlds[step], node),
      color: termColor(worlds[step]?.states[node]?.currentTerm),
    })).map(({ value: { style, color }, top, bottom }) =>
      drawLifelineSegment(style, color, layout.x(node), top, bottom),
    ),
    ...drawName(worlds[layout.start], node, layout, layout.top - 64),
    ...drawName(worlds.at(-1), node, layout, layout.bottom),
  ]);

export function drawLifelineSegment(
  style: LifelineStyle,
  color: string,
  x: number,
  top: number,
  bottom: number,
) {
  if (isThin(style)) {
    return element('path', { class: style, stroke: color, d: `M${x},${top} V${bottom}` });
  }
  const bounds = { x: x - 4, y: top, width: 8, height: bottom - top };
  const fill = style === 'leader' ? color : undefined;
  return element('rect', { class: style, stroke: color, fill, ...bounds });
}

const isThin = (style: LifelineStyle) => style === 'follower' || style === 'down';

function drawName(
  world: World | undefined,
  node: string,
  layout: DiagramLayout,
  y: number,
): string[] {
  const x = layout.x(node);
  const role = lifelineStyleOf(world, node);
  // On a phone, the name of the role may not fit. The lifeline's style still shows it.
  const isPhone = layout.viewPx !== layout.width;
  const roleFits = !isPhone || estimateDiagramTextWidth(role, 11) <= layout.column;
  const term = world?.states[node]?.currentTerm;
  const width = Math.max(32, estimateDiagramTextWidth(node, 18) + 12);
  const text = (cssClass: string, offsetY: number, content: string) =>
    textElement('text', { class: `middle ${cssClass}`, x, y: y + offsetY }, content);

  return [
    element('rect', { class: 'box', x: x - width / 2, y, width, height: 26, rx: 6 }),
    text('name', 18.5, node),
    ...(roleFits ? [text('time', 41, role)] : []),
    ...(term === undefined ? [] : [text('time', 55, `term ${term}`)]),
  ];
}

/**
 * A dot on a lifeline, in a row in which something happens to the node. It shows the term's number
 * if the term is new, and has the shape of a disk if the node writes.
 */
export interface LifelineMark extends Box {
  readonly term: NodeState['currentTerm'];
  readonly isNewTerm: boolean;
  readonly write: Write | undefined;
}

/** A write is `begun` instead of `done` if the node doesn't wait for it, or if its disk stalls. */
type Write = 'done' | 'begun';

function findLastWrite(steps: readonly TraceStep[]): Write | undefined {
  const persist = steps
    .flatMap(({ effects = [] }) => effects)
    .findLast((effect) => effect.type === 'persist');
  if (!persist) return undefined;
  return persist.lazily || steps.some(({ disk }) => disk === 'stalls') ? 'begun' : 'done';
}

export function placeLifelineMarks(
  worlds: readonly World[],
  layout: DiagramLayout,
  showsWrites: boolean,
): LifelineMark[] {
  const marks: LifelineMark[] = [];
  let before = layout.start;
  for (const { steps, kind, after, y } of layout.rows) {
    for (const node of layout.nodes) {
      const term = worlds[after]?.states[node]?.currentTerm;
      const isNewTerm = term !== undefined && term !== worlds[before]?.states[node]?.currentTerm;
      const nodeSteps = steps.filter((step) => step.node === node);
      if (!isNewTerm && nodeSteps.length === 0) continue;

      // A fold is one row for many hidden steps, so it shows none of their writes.
      const write = showsWrites && kind !== 'fold' ? findLastWrite(nodeSteps) : undefined;
      const hasCaption = kind === 'told';
      const size = measureMark({ term, isNewTerm, write }, hasCaption);
      marks.push({ x: layout.x(node), y, ...size, term, isNewTerm, write });
    }
    before = after;
  }
  return marks;
}

function measureMark(
  { term, isNewTerm, write }: Omit<LifelineMark, keyof Box>,
  hasCaption: boolean,
) {
  if (isNewTerm) {
    const width = Math.max(18, estimateDiagramTextWidth(String(term)) + 8);
    return { width, height: write ? 24 : 18 };
  }
  if (write) return { width: 18, height: 18 };
  const diameter = hasCaption ? 10 : 7;
  return { width: diameter, height: diameter };
}

/** Draws a cylinder, which is hollow until the write is done. */
function drawDisk({ x, y, width, height, term, isNewTerm, write }: LifelineMark): string {
  // Each arc is half of an ellipse with a vertical radius of 3.
  const diameter = Math.round(width);
  const upperArcToRight = `a${diameter / 2},3 0 0 1 ${diameter},0`;
  const lowerArcToRight = `a${diameter / 2},3 0 0 0 ${diameter},0`;
  const lowerArcToLeft = `a${diameter / 2},3 0 0 1 ${-diameter},0`;
  const topLeft = formatSvgPoint({ x: x - diameter / 2, y: y - height / 2 + 3 });
  const outline = `${upperArcToRight}v${height - 6}${lowerArcToLeft}z`;
  const frontRim = lowerArcToRight + lowerArcToLeft;

  const color = termColor(term);
  const isDone = write === 'done';
  const style = isDone ? { class: 'mark', fill: color } : { class: 'open', stroke: color };
  const cylinder = element('path', { ...style, d: `M${topLeft}${outline}${frontRim}` });
  if (!isNewTerm) return cylinder;

  const textClass = isDone ? 'middle on-mark' : 'middle';
  return cylinder + textElement('text', { class: textClass, x, y: y + 7 }, String(term));
}

export function drawLifelineMark(mark: LifelineMark): string {
  if (mark.write) return drawDisk(mark);

  const { x, y, width, height, term, isNewTerm } = mark;
  const style = { class: 'mark', fill: termColor(term) };
  const bounds = { x: x - width / 2, y: y - height / 2, width, height, rx: height / 2 };
  const dot =
    width === height
      ? element('circle', { ...style, cx: x, cy: y, r: width / 2 })
      : element('rect', { ...style, ...bounds });
  if (!isNewTerm) return dot;
  return dot + textElement('text', { class: 'middle on-mark', x, y: y + 4 }, String(term));
}

/** Draws a shaded band while any link is cut, and a dashed wall for each partition. */
export function drawCuts(worlds: readonly World[], layout: DiagramLayout) {
  const { nodesLeft, right } = layout;
  const whileCut = listStretchesWhere(layout, (step) => (worlds[step]?.cut.size ?? 0) > 0);
  const bands = whileCut.map(({ top, bottom }) => {
    const bounds = { x: nodesLeft, y: top, width: right - nodesLeft - 8, height: bottom - top };
    return element('rect', { class: 'band', ...bounds });
  });
  const walls = placeWalls(worlds, layout).map(({ x, top, bottom }) =>
    element('path', { class: 'wall', d: `M${x},${top} V${bottom}` }),
  );
  return { bands, walls };
}

/** A wall stands between two neighbors while every link across it is cut, in both directions. */
function placeWalls(worlds: readonly World[], layout: DiagramLayout) {
  const { nodes, column } = layout;
  return nodes.slice(1).flatMap((rightNeighbor, position) => {
    const leftNodes = nodes.slice(0, position + 1);
    const rightNodes = nodes.slice(position + 1);
    const links = leftNodes.flatMap((one) =>
      rightNodes.flatMap((other) => [linkKey(one, other), linkKey(other, one)]),
    );
    const isPartitioned = (step: number) => links.every((link) => worlds[step]?.cut.has(link));
    const x = layout.x(rightNeighbor) - column / 2;
    return listStretchesWhere(layout, isPartitioned).map((stretch) => ({ ...stretch, x }));
  });
}

/** Returns boxes around the walls and the wide parts of lifelines, for labels to avoid. */
export function listBarAndWallBoxes(worlds: readonly World[], layout: DiagramLayout): Box[] {
  const toBox = ({ top, bottom }: Stretch<boolean>, x: number, width: number) => ({
    x,
    y: (top + bottom) / 2,
    width,
    height: bottom - top,
  });
  const bars = layout.nodes.flatMap((node) => {
    const isBar = (step: number) => !isThin(lifelineStyleOf(worlds[step], node));
    return listStretchesWhere(layout, isBar).map((bar) => toBox(bar, layout.x(node), 10));
  });
  return [...bars, ...placeWalls(worlds, layout).map((wall) => toBox(wall, wall.x, 2))];
}
