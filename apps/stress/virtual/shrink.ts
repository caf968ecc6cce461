// The first failing run that a search finds is often long and noisy. This file looks for a run that
// breaks the same rule of Raft, but is easier to read: it fails sooner, with fewer nodes, or with
// fewer kinds of faults. A changed plan gives an unrelated run, so each change gets several seeds.

import type { VirtualRunPlan, ScenarioOutcome } from './scenario-run.ts';
import type { PlanRunner } from './search.ts';
import { generateSeededPlans } from './search.ts';

/**
 * The budget is a few seconds of CPU. It counts messages and not time, so that the result is the
 * same on every machine.
 */
const budgetMessages = 150_000;

/** To start a process and a judge takes about as long as this many messages. */
const startMessages = 500;

/** One simplification that doesn't work must leave something for the others. */
const seedsPerAttempt = 16;

/**
 * A cluster in a livelock can fail sooner, and yet send far more messages. Up to this number, more
 * messages don't make a run worse.
 */
const fewMessages = 10_000;

/** The smallest cluster that survives the loss of a node. */
const fewNodes = 3;

/**
 * A run that ends in a 'spin' (an endless loop) or in 'trouble' (without a verdict) can take
 * seconds of CPU, however few messages it has. For example, the watchdog waits for seconds to tell
 * a spin from slow work.
 */
const isCostly = ({ ending }: ScenarioOutcome) =>
  ending?.reason === 'spin' || ending?.reason === 'trouble';

/** Shortens a plan to the time of its failure, since later faults don't matter. */
const endPlanAtFailure = ({ plan, ms }: ScenarioOutcome): VirtualRunPlan => ({
  ...plan,
  seconds: Math.max(1, Math.min(plan.seconds, Math.ceil(ms / 1000))),
});

/** Returns `original` if there is no better run. */
export async function shrinkFailingPlan(
  tryPlans: PlanRunner,
  original: ScenarioOutcome,
  onProgress?: (best: ScenarioOutcome) => void,
): Promise<ScenarioOutcome> {
  let best = original;
  // A costly failure gets no budget, because each run that repeats it would be as slow.
  let remainingMessages = isCostly(original) ? 0 : budgetMessages;

  /**
   * Looks for a seed with which the changed plan breaks the same rule by `deadlineMs`. Makes that
   * run the best, and returns whether there was one.
   */
  async function tryChange(
    change: Partial<VirtualRunPlan>,
    deadlineMs = best.ms,
  ): Promise<boolean> {
    if (remainingMessages <= 0) return false;
    for await (const outcome of tryPlans(
      generateSeededPlans({ ...endPlanAtFailure(best), ...change }, seedsPerAttempt),
    )) {
      const isSmall = outcome.messages <= Math.max(fewMessages, best.messages);
      const isBetter = outcome.rule === original.rule && outcome.ms <= deadlineMs && isSmall;
      if (isBetter) best = outcome;
      remainingMessages -= isCostly(outcome)
        ? budgetMessages / 2
        : startMessages + outcome.messages;
      onProgress?.(best);
      if (isBetter || remainingMessages <= 0) return isBetter;
    }
    return false;
  }

  async function halveDuration(): Promise<void> {
    while (true) {
      const seconds = Math.floor(endPlanAtFailure(best).seconds / 2);
      if (seconds === 0) return;
      // The deadline demands a strictly earlier failure, so this loop ends.
      const failsSooner = await tryChange({ seconds }, best.ms - 1);
      if (!failsSooner) return;
    }
  }

  if (best.plan.nodes > fewNodes) await tryChange({ nodes: fewNodes });
  await halveDuration();
  if (best.plan.faults.length > 1) await tryChange({ faults: [] });
  // The last faults in the list are the hardest to follow in a diagram, so drop those first.
  for (const fault of best.plan.faults.toReversed()) {
    await tryChange({ faults: best.plan.faults.filter((each) => each !== fault) });
  }
  return best;
}
