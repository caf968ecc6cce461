// Waits until a cluster without faults serves its clients, and ends the run if it doesn't. Each function throws Over then.

import { performance } from 'node:perf_hooks';
import { formatGroupedCount } from './report/format.ts';
import type { LeaderTracker } from './leader-tracker.ts';
import { faultlessConditions } from './network.ts';
import type { StressContext } from './context.ts';

const firstWriteSeconds = 20;
/** How long a cluster has to serve again: the longer of these. It gets that time again as long as its logs make headway. */
const recovery = { ms: 10_000, timeouts: 10, rounds: 4 };

/** If we are busy for more of the time than this, we may be why nobody gets elected. */
const maxUtilization = 0.8;

const patienceMs = ({ timeoutMs }: LeaderTracker) =>
  Math.max(recovery.ms, recovery.timeouts * timeoutMs);

/** A lab that has only elections is ready without one. */
export async function awaitFirstWrite({
  recorder,
  leaderTracker: lookout,
}: StressContext): Promise<void> {
  const { progress, elections, electionsOnly } = recorder.judge;
  const startMs = recorder.ms;
  const isReady = () => progress.lastWrite !== undefined || electionsOnly.isShown;
  if (await recorder.until(isReady, firstWriteSeconds * 1000)) {
    if (progress.lastWrite) lookout.guessMs = Math.max(300, recorder.ms - startMs);
    return;
  }
  const seen =
    recorder.judge.messages === 0
      ? 'The nodes sent each other nothing.'
      : `The messages show ${formatGroupedCount(elections.terms.size, 'election')} and ${formatGroupedCount(elections.leaders.size, 'leader')}.`;
  const told = progress.error ? `The last answer was ${progress.error}.` : 'No write was answered.';
  recorder.fail(
    `No write succeeded in ${firstWriteSeconds} s, even without faults. ${seen} ${told}`,
  );
  await recorder.sleep(0);
}

export async function awaitService({
  recorder,
  network,
  leaderTracker: lookout,
}: StressContext): Promise<void> {
  const { progress } = recorder.judge;
  const calmMs = recorder.ms;
  const waitMs = patienceMs(lookout);
  const before = performance.eventLoopUtilization();
  network.conditions = faultlessConditions;
  recorder.record({ type: 'calm' });
  if (recorder.judge.electionsOnly.isShown) {
    if (await recorder.until(() => lookout.ledMs > calmMs, waitMs)) return;
    recorder.fail(
      `No node led the latest term in the ${Math.round(waitMs / 1000)} s after the last fault.`,
    );
  }
  for (let round = 1; !(await recorder.until(() => progress.servesAgain, waitMs)); round++) {
    const isStuck = lookout.advancedMs < recorder.ms - waitMs / 2;
    if (isStuck && performance.eventLoopUtilization(before).utilization > maxUtilization) {
      recorder.fail(
        'No write has succeeded since the last fault, but this machine was too busy to deliver the messages in time. Try fewer nodes, or send less.',
      );
    } else if (isStuck) recorder.end('no-service');
    else if (round === recovery.rounds) {
      recorder.fail(
        `${Math.round((recorder.ms - calmMs) / 1000)} s after the last fault, the cluster is still catching up, and no write has succeeded.`,
      );
    }
  }
}

/** Ends the run in any case. */
export async function awaitRecovery(stage: StressContext): Promise<void> {
  const { recorder, nodes, leaderTracker: lookout } = stage;
  const calmMs = recorder.ms;
  const waitMs = patienceMs(lookout);
  await awaitService(stage);
  // A majority can serve while another node hangs.
  const silent = () =>
    nodes.living.find(
      ({ id, spokeMs }) => spokeMs <= calmMs && (lookout.askedMs.get(id) ?? 0) > spokeMs,
    );
  await recorder.until(() => !silent(), waitMs);
  const hung = silent();
  if (!hung) return recorder.end('done');
  const seconds = Math.round((recorder.ms - hung.spokeMs) / 1000);
  nodes.fail(
    hung,
    `hangs: it gets requests, but has printed nothing for ${seconds} s. Look for a deadlock.`,
  );
}
