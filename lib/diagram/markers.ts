// Finds the marks on the lifelines: a numbered circle for each event, wider when it names a new role or term.

import type { NodeRecord, Trace } from '../trace/trace.ts';
import { crashesWithin, statesOf } from '../trace/trace.ts';
import type { Box } from './geometry.ts';
import type { Layout } from './layout.ts';
import type { Row } from './rows.ts';
import { sayChange, sayNewRole, widthOf } from './words.ts';

export interface Marker {
  /** Missing if the mark stands for several steps. */
  readonly step?: number;
  readonly node: string;
  readonly box: Box;
  /** The role of the node after the step. */
  readonly role: NodeRecord['role'];
  /** True when the node writes to its disk. */
  readonly writes: boolean;
  /** The new role, term or commit index, when the step brings one. */
  readonly label?: string;
}

export const circle = 20;
export const smallCircle = 16;

/** How wide a circle of this height must be for the number of a step: three digits make it oval. */
export const widthFor = (step: number | undefined, height: number): number =>
  step === undefined ? 3 : Math.max(height, widthOf(String(step)) + 6);

/** The marker of each step in which something happens to a node. Steps in a folded row share one if they change the node. */
export function markersOf(trace: Trace, layout: Layout): ReadonlyMap<number, Marker> {
  const states = statesOf(trace);
  const markers = new Map<number, Marker>();
  const shared = new Map<string, Marker | undefined>();
  for (const { step, node, effects = [] } of trace.steps) {
    const row = layout.rowOf(step);
    if (node === undefined || !row) continue;
    const writes = effects.some(({ type }) => type === 'persist');
    if (row.kind !== 'folded') {
      const marker = markerAt(row, node);
      if (marker) markers.set(step, { ...marker, step, writes });
      continue;
    }
    const key = `${row.first} ${node}`;
    if (!shared.has(key)) {
      const marker = markerAt(row, node);
      shared.set(key, marker?.label === undefined ? undefined : marker);
    }
    const marker = shared.get(key);
    if (marker) markers.set(step, marker);
  }
  return markers;

  function markerAt({ first, last, kind }: Row, node: string): Marker | undefined {
    const [before, after] = [states[first - 1]?.[node], states[last]?.[node]];
    if (!before || !after) return undefined;
    // A node that crashed has no role.
    const crashed = trace.steps.slice(first - 1, last).some(crashesWithin);
    const old = crashed ? { ...before, role: after.role } : before;
    const label = (kind === 'folded' ? sayNewRole : sayChange)(old, after);
    const height = kind === 'small' ? smallCircle : circle;
    const number = widthFor(kind === 'folded' ? undefined : last, height);
    const half = (label === undefined ? number : widthOf(label) + number + 14) / 2;
    const [x, y] = [layout.x(node), layout.y(last)];
    const box = { left: x - half, top: y - height / 2, right: x + half, bottom: y + height / 2 };
    const what = { node, box, role: after.role, writes: false };
    return label === undefined ? what : { ...what, label };
  }
}

/** Each marker once. */
export const allMarkers = (markers: ReadonlyMap<number, Marker>): readonly Marker[] => [
  ...new Set(markers.values()),
];
