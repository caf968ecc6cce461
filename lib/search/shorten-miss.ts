// Shortens a run with a liveness failure, where a goal such as electing a leader is missed. Such a
// run has two parts: the acts (deliveries, timeouts, and faults) that lead up to a wait, and the
// wait itself. `shortenMissedRun` shrinks the first part, and `countActsUntilRepeat` trims the
// second.

import type { Cluster } from '../cluster/cluster.ts';
import type { Run } from '../cluster/run.ts';
import type { Act, Step } from '../cluster/step.ts';
import type { RaftNode } from '../node/contract.ts';
import { changedFields } from '../rules/step.ts';
import type { Expectation, MissedGoalError } from '../trials/trial.ts';
import { expectGoal, catchMissedGoal } from '../trials/trial.ts';

/** Each attempt simulates the whole wait, so the shortening gives up after this many steps. */
const maxSteps = 20_000;

export interface MissedRun {
  readonly acts: readonly Act[];
  /** The number of acts before the wait. */
  readonly after: number;
  readonly missed: MissedGoalError;
}

interface ShorteningSetup {
  /** Starts a cluster in which every server runs `node`. */
  readonly start: (node: RaftNode) => Run;
  readonly node: RaftNode;
  /** A correct node, which must still reach the goal after the shortened acts. */
  readonly correct: RaftNode;
  /** True once the caller's budget is used up. The attempt under way is then discarded. */
  readonly isSpent?: () => boolean;
}

/**
 * Finds fewer acts after which the node still misses the goal. Undefined if none are found. If the
 * node misses it after the acts in `guess`, those are taken without a search.
 */
export function shortenMissedRun(
  { start, node, correct, isSpent = () => false }: ShorteningSetup,
  acts: readonly Act[],
  expectation: Expectation,
  guess?: readonly Act[],
): MissedRun | undefined {
  // `check` waits for the goal, and throws if it is missed. `symptom` names that kind of failure.
  const { symptom, after: actsBeforeWait, check } = expectation;
  const play = (implementation: RaftNode, actsToPlay: readonly Act[]) => {
    const run = start(implementation);
    for (const act of actsToPlay) run.attempt(act);
    return run;
  };

  let kept = acts.slice(0, actsBeforeWait);
  const originalFaults = faultKeyOf(play(node, kept).cluster);
  let best: MissedRun | undefined;
  let stepsUsed = 0;

  /** Makes `candidate` the best run so far if it fails in the same way, and says whether it did. */
  const tryActs = (candidate: readonly Act[]): boolean => {
    if (isSpent()) return false;
    const run = play(node, candidate);
    // Copy the acts now, because the wait below adds more to the run.
    const leadUp = [...run.acts];

    // The goal may depend on which nodes are down or cut off, so those faults must stay the same.
    if (faultKeyOf(run.cluster) !== originalFaults) {
      stepsUsed += run.steps;
      return false;
    }

    const missed = catchMissedGoal(() => expectGoal(run, symptom, check));
    stepsUsed += run.steps;
    if (!missed) return false;
    const failsDifferently = missed.symptom !== symptom || run.violation;
    if (failsDifferently) return false;

    const missedByCorrectNode = catchMissedGoal(() => check(play(correct, leadUp)));
    if (missedByCorrectNode || isSpent()) return false;

    kept = leadUp;
    best = { acts: run.acts, after: leadUp.length, missed };
    return true;
  };

  if (guess && tryActs(guess)) return best;

  // Try the boldest cuts first: no acts at all, and then only the faults.
  if (!tryActs([])) tryActs(kept.filter(isFault));

  // Then remove ever smaller chunks, from back to front. Removing a fault tends to change which
  // nodes are up or connected at the end, so a chunk of more than two acts leaves its faults in.
  for (let size = Math.ceil(kept.length / 2); size > 0; size >>= 1) {
    let end = kept.length;
    while (end > 0 && stepsUsed < maxSteps) {
      const isOutsideChunk = (position: number) => position < end - size || position >= end;
      const keepsFaults = size > 2;
      const fewer = kept.filter(
        (act, position) => isOutsideChunk(position) || (keepsFaults && isFault(act)),
      );
      if (fewer.length < kept.length) tryActs(fewer);
      // A successful try has shortened `kept`, perhaps by more than the chunk.
      end = Math.min(end - size, kept.length);
    }
  }
  return best;
}

const isFault = ({ type }: Act) => ['crash', 'restart', 'partition', 'cut', 'heal'].includes(type);

/** Returns a key that is equal for clusters in which the same nodes are up and connected. */
const faultKeyOf = (cluster: Cluster): string =>
  cluster.nodes
    .flatMap((from) => [
      cluster.isUp(from),
      ...cluster.nodes.map((to) => cluster.connected(from, to)),
    ])
    .join();

/**
 * Plays the acts in `run`, and returns how many are worth showing. The wait ends at the last step
 * of a new kind, plus two steps for each node, so that a reader sees the repetition begin.
 */
export function countActsUntilRepeat(
  run: Run,
  acts: readonly Act[],
  actsBeforeWait: number,
): number {
  const seenKinds = new Set<string>();
  let lastNewStep = actsBeforeWait;
  run.listen((step) => {
    if (run.steps <= actsBeforeWait || seenKinds.has(kindOf(step))) return;
    seenKinds.add(kindOf(step));
    lastNewStep = run.steps;
  });

  for (const act of acts) run.attempt(act);
  return Math.min(acts.length, lastNewStep + 2 * run.cluster.nodes.length);
}

/** Returns a key for what happens in a step, which ignores the node's name and all numbers. */
function kindOf({ act, event, before, after, effects = [] }: Step): string {
  const changes = changedFields(before ?? {}, after ?? {});
  // `$private` holds a node's internal data, which the grader doesn't judge.
  const fields = Object.keys(changes).filter((field) => field !== '$private');
  const effectTypes = new Set(
    effects.map((effect) => (effect.type === 'send' ? effect.message.type : effect.type)),
  );
  return [event?.type ?? act.type, before?.role, after?.role, fields, [...effectTypes]].join();
}
