// A cluster that has just started, with which a reader can do anything.

import type { Chapter, Scenario } from '../../../../lib/chapter/scenario.ts';
import { listAllScenarios } from '../../../../lib/chapter/scenario.ts';

export const freshClusterSizes = [3, 4, 5, 6, 7] as const;

const clusterOf = (size: number): Scenario => ({
  name: `fresh-${size}`,
  title: `A fresh cluster of ${size}`,
  about: 'Press Play to let the cluster run by itself, and step in whenever you like.',
  nodes: [...'ABCDEFG'].slice(0, size),
  seed: size,
  script: () => undefined,
  outcome: { says: '', nodes: {} },
});

const clusters = freshClusterSizes.map(clusterOf);

export const freshClusterScenario = (size: number): Scenario =>
  clusters.find(({ nodes }) => nodes.length === size) ?? clusterOf(size);

/** A run of a chapter, or a fresh cluster. */
export const findScenarioOrFreshCluster = (
  chapter: Chapter,
  name: string | null,
): Scenario | undefined =>
  [...listAllScenarios(chapter), ...clusters].find((each) => each.name === name);
