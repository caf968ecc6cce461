// Looks for a violation of a property (an invariant of Raft) by fuzzing. Each seed gives one random
// run of the `extremeTiming` trial. Failing runs are shortened, and the shortest is the result.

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
  /** The size of the cluster. By default, the seeds take turns with three, five, and four nodes. */
  readonly nodes?: number;
}

/** The search ends after this many violations of the same property. */
const enoughViolations = 20;

interface ShortenedRun extends ViolatingSchedule {
  readonly seed: number;
}

/** What a search has done so far, and the shortest run that it has found. */
interface RandomProgress {
  readonly runs: number;
  /** The number of runs that violated the same property as the first failing run. */
  readonly failures: number;
  readonly best: ShortenedRun | undefined;
}

function playSeed({ node, properties, nodes, abilities }: RandomSearchOptions, seed: number): Run {
  const trial =
    nodes === undefined ? extremeTiming : { ...extremeTiming, nodes: () => firstNodeIds(nodes) };
  return playTrial(trial, node, seed, properties, abilities).run;
}

/**
 * Tries one seed after another. After the first violation, it goes on for as many runs again, plus
 * 300, to find a shorter run that violates the same property. It yields its progress after each
 * seed, and `next(true)` stops it.
 */
export function* searchRandomly(
  options: RandomSearchOptions,
): Generator<RandomProgress, RandomProgress, boolean | void> {
  const { node, properties, firstSeed } = options;
  let maxRuns = options.runs;
  let runs = 0;
  let failures = 0;
  let best: ShortenedRun | undefined;

  while (runs < maxRuns && failures < enoughViolations) {
    const seed = firstSeed + runs;
    const { acts, violation, cluster } = playSeed(options, seed);

    // The first violation decides which property the search is about.
    const isFirstViolation = best === undefined;
    if (violation && (isFirstViolation || violation.property === best?.violation.property)) {
      if (isFirstViolation) maxRuns = Math.min(options.runs, 2 * runs + 300);
      const setup = { node, nodes: cluster.nodes, properties };
      const shortened = shortenViolatingRun(setup, acts, violation.property);
      if (!best || shortened.acts.length < best.acts.length) best = { ...shortened, seed };
      failures += 1;
    }

    runs += 1;
    const shouldStop = yield { runs, failures, best };
    if (shouldStop) break;
  }
  return { runs, failures, best };
}
