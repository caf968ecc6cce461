// Shortens a run in which something does not happen in time: first what leads up to the wait, then the wait itself.

import type { Cluster } from '../cluster/cluster.ts';
import type { Run } from '../cluster/run.ts';
import type { Act, Step } from '../cluster/step.ts';
import type { RaftNode } from '../node/contract.ts';
import { changedFields } from '../rules/step.ts';
import type { Expectation, MissedGoalError } from '../trials/trial.ts';
import { expectGoal, catchMissedGoal } from '../trials/trial.ts';

/** Each attempt waits until the deadline, so shortening ends after this many steps, with what it has reached by then. */
const mostSteps = 20_000;

export interface MissedRun {
  readonly acts: readonly Act[];
  /** The number of acts before the wait. */
  readonly after: number;
  readonly missed: MissedGoalError;
}

interface Setting {
  /** Starts a cluster of these nodes. */
  readonly start: (node: RaftNode) => Run;
  readonly node: RaftNode;
  /** A node that must not miss it after the same acts. */
  readonly correct: RaftNode;
  /** Ends the shortening with what it has reached. An attempt during which this becomes true does not count. */
  readonly isSpent?: () => boolean;
}

/** Fewer acts after which the node misses the same expectation; undefined if none are found. */
export function shortenMissedRun(
  { start, node, correct, isSpent = () => false }: Setting,
  acts: readonly Act[],
  { symptom, after, check }: Expectation,
): MissedRun | undefined {
  const played = (each: RaftNode, some: readonly Act[]) => {
    const run = start(each);
    for (const act of some) run.attempt(act);
    return run;
  };
  let kept = acts.slice(0, after);
  // An expectation may rely on which nodes are down or cut off.
  const faults = faultsIn(played(node, kept).cluster);
  let best: MissedRun | undefined;
  let steps = 0;
  const accept = (some: readonly Act[]): boolean => {
    if (isSpent()) return false;
    const run = played(node, some);
    const before = [...run.acts];
    const isFair = faultsIn(run.cluster) === faults;
    const missed = isFair ? catchMissedGoal(() => expectGoal(run, symptom, check)) : undefined;
    steps += run.steps;
    if (missed?.symptom !== symptom || run.violation) return false;
    if (catchMissedGoal(() => check(played(correct, before))) || isSpent()) return false;
    [kept, best] = [before, { acts: run.acts, after: before.length, missed }];
    return true;
  };
  const isFault = ({ type }: Act) =>
    ['crash', 'restart', 'partition', 'cut', 'heal'].includes(type);
  if (!accept([])) accept(kept.filter(isFault));
  for (let size = Math.ceil(kept.length / 2); size > 0; size >>= 1) {
    for (
      let end = kept.length;
      end > 0 && steps < mostSteps;
      end = Math.min(end - size, kept.length)
    ) {
      const isOutside = (place: number) => place < end - size || place >= end;
      const fewer = kept.filter((act, place) => isOutside(place) || (size > 2 && isFault(act)));
      if (fewer.length < kept.length) accept(fewer);
    }
  }
  return best;
}

const faultsIn = (cluster: Cluster): string =>
  cluster.nodes
    .flatMap((from) => [
      cluster.isUp(from),
      ...cluster.nodes.map((to) => cluster.connected(from, to)),
    ])
    .join();

/** How many of these acts it takes until nothing new happens any more, and the first repetitions show. */
export function countActsUntilRepeat(run: Run, acts: readonly Act[], after: number): number {
  const seen = new Set<string>();
  let last = after;
  run.listen((step) => {
    if (run.steps <= after || seen.has(kindOf(step))) return;
    seen.add(kindOf(step));
    last = run.steps;
  });
  for (const act of acts) run.attempt(act);
  return Math.min(acts.length, last + 2 * run.cluster.nodes.length);
}

/** What kind of thing happens in a step, whichever node takes it, and whatever the numbers are. */
const kindOf = ({ act, event, before, after, effects = [] }: Step): string =>
  [
    event?.type ?? act.type,
    before?.role,
    after?.role,
    Object.keys(changedFields(before ?? {}, after ?? {})).filter((field) => field !== '$private'),
    [
      ...new Set(
        effects.map((effect) => (effect.type === 'send' ? effect.message.type : effect.type)),
      ),
    ],
  ].join();
