// Finds out which links are cut after each step of a run.

import { link, Network } from '../cluster/network.ts';
import type { Trace } from '../trace/trace.ts';

/** The cut links before the first step and then after each step. */
export function cutLinksOf({ header: { nodes }, steps }: Trace): readonly ReadonlySet<string>[] {
  const network = new Network();
  const after = steps.map(({ act }) => {
    if (act.type === 'heal') network.heal();
    if (act.type === 'cut') network.cut(act.from, act.to);
    if (act.type === 'partition') network.partition(nodes, act.groups);
    return new Set(network.cutLinks);
  });
  return [new Set(), ...after];
}

/** True while nothing passes between two nodes in either direction. */
export const isWalled = (cut: ReadonlySet<string>, one: string, other: string) =>
  cut.has(link(one, other)) && cut.has(link(other, one));
