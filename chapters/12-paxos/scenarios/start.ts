// How the runs of chapter 12 begin.

import type { Run } from '../../../lib/cluster/run.ts';

export const nodes = ['A', 'B', 'C'];

/** A client asks a node for a value. Its timer runs out, and it asks for promises. */
export function start(run: Run, node: string, value: string): void {
  run.request(node, value);
  run.timeout(node);
}
