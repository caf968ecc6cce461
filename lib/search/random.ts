// Looks for a run that violates a property by trying seeds of rough runs.

import type { Property } from '../checks/property.ts';
import type { Run } from '../cluster/run.ts';
import type { RaftNode } from '../node/contract.ts';
import { extremeTiming } from '../trials/safety/extreme-timing.ts';
import type { Abilities } from '../trials/trial.ts';
import { firstNodeIds, playTrial } from '../trials/trial.ts';
import type { ViolatingSchedule } from './shorten.ts';
import { shortenViolatingRun } from './shorten.ts';

export interface RandomSearchOptions {
  readonly abilities: Abilities;
  readonly node: RaftNode;
  readonly properties: readonly Property[];
  readonly firstSeed: number;
  /** The most seeds to try. */
  readonly runs: number;
  /** The size of the cluster; three, five and four in turn if not given. */
  readonly nodes?: number;
}

/** The search ends after this many violations of the same property. */
const enoughViolations = 20;

/** A run that goes wrong, shortened. */
interface Found extends ViolatingSchedule {
  readonly seed: number;
}

/** What a search has done so far, and the shortest run that it has found. */
interface RandomProgress {
  readonly runs: number;
  /** How many runs violated the same property. */
  readonly failures: number;
  readonly best: Found | undefined;
}

/** The run of one seed. */
function randomRun({ node, properties, nodes, abilities }: RandomSearchOptions, seed: number): Run {
  const sized =
    nodes === undefined ? extremeTiming : { ...extremeTiming, nodes: () => firstNodeIds(nodes) };
  return playTrial(sized, node, seed, properties, abilities).run;
}

/**
 * Tries one seed after another. After the first violation it goes on for about as long again, to find a shorter run that
 * violates the same property. Yields its progress after each seed; answer with true to stop the search.
 */
export function* searchRandomly(
  search: RandomSearchOptions,
): Generator<RandomProgress, RandomProgress, boolean | void> {
  const { node, properties, firstSeed } = search;
  let progress: RandomProgress = { runs: 0, failures: 0, best: undefined };
  let end = search.runs;
  while (progress.runs < end && progress.failures < enoughViolations) {
    const seed = firstSeed + progress.runs;
    const { acts, violation, cluster } = randomRun(search, seed);
    let { best } = progress;
    const fails = violation && violation.property === (best?.violation ?? violation).property;
    if (fails) {
      if (!best) end = Math.min(search.runs, 2 * progress.runs + 300);
      const { nodes } = cluster;
      const found = {
        ...shortenViolatingRun({ node, nodes, properties }, acts, violation.property),
        seed,
      };
      if (!best || found.acts.length < best.acts.length) best = found;
    }
    progress = {
      runs: progress.runs + 1,
      failures: progress.failures + (fails ? 1 : 0),
      best,
    };
    if (yield progress) break;
  }
  return progress;
}
