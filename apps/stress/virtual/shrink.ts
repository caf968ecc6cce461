// Looks for a run that fails in the same way, but is easier to read: it fails sooner, with fewer nodes, or with fewer kinds of faults.

import type { VirtualRunPlan, ScenarioOutcome } from './scenario-run.ts';
import type { PlanRunner } from './search.ts';
import { generateSeededPlans } from './search.ts';

/** A few seconds of CPU. It counts messages and not time, so that the result is the same on every machine. */
const budgetMessages = 150_000;

/** To start a process and a judge takes about as long as this many messages. */
const startMessages = 500;

/** One simplification that doesn't work must leave something for the others. */
const seedsPerAttempt = 16;

/** A cluster that goes around in circles can fail sooner, and yet send far more. Up to here, more messages don't matter. */
const fewMessages = 10_000;

/** The smallest cluster that survives the loss of a node. */
const fewNodes = 3;

/** To tell a spin from slow work, the watchdog waits for seconds in each run. */
const isCostly = ({ ending }: ScenarioOutcome) =>
  ending?.reason === 'spin' || ending?.reason === 'trouble';

/** The faults need not go on after the failure. */
const cut = ({ plan, ms }: ScenarioOutcome): VirtualRunPlan => ({
  ...plan,
  seconds: Math.max(1, Math.min(plan.seconds, Math.ceil(ms / 1000))),
});

/** Returns `found` if there is no better run. */
export async function shrinkFailingPlan(
  tryPlans: PlanRunner,
  found: ScenarioOutcome,
  onProgress?: (best: ScenarioOutcome) => void,
): Promise<ScenarioOutcome> {
  let best = found;
  let leftMessages = isCostly(found) ? 0 : budgetMessages;

  /** Takes the first seed with which the changed plan breaks the same rule, before `ms`. */
  async function attempt(change: Partial<VirtualRunPlan>, ms = best.ms): Promise<boolean> {
    if (leftMessages <= 0) return false;
    for await (const tried of tryPlans(
      generateSeededPlans({ ...cut(best), ...change }, seedsPerAttempt),
    )) {
      const isSmall = tried.messages <= Math.max(fewMessages, best.messages);
      const isBetter = tried.rule === found.rule && tried.ms <= ms && isSmall;
      if (isBetter) best = tried;
      leftMessages -= isCostly(tried) ? budgetMessages / 2 : startMessages + tried.messages;
      onProgress?.(best);
      if (isBetter || leftMessages <= 0) return isBetter;
    }
    return false;
  }

  async function halve(): Promise<void> {
    for (let seconds = cut(best).seconds >> 1; seconds > 0; seconds = cut(best).seconds >> 1) {
      if (!(await attempt({ seconds }, best.ms - 1))) return;
    }
  }

  if (best.plan.nodes > fewNodes) await attempt({ nodes: fewNodes });
  await halve();
  if (best.plan.faults.length > 1) await attempt({ faults: [] });
  // The last of them are the hardest to follow in a diagram.
  for (const fault of best.plan.faults.toReversed()) {
    await attempt({ faults: best.plan.faults.filter((each) => each !== fault) });
  }
  return best;
}
