// Waits until a cluster without faults serves its clients, and ends the run if it doesn't. Once the
// run has ended, the recorder's `until` and `sleep` throw StressRunOverError, which ends the wait.
//
// A student's early Raft may have elections but no log (`electionsOnly.isShown`). It can't serve
// writes, so it only has to elect a leader.

import { performance } from 'node:perf_hooks';
import { formatGroupedCount } from './report/format.ts';
import type { LeaderTracker } from './leader-tracker.ts';
import { faultlessConditions } from './network.ts';
import type { StressContext } from './context.ts';

const firstWriteSeconds = 20;
/**
 * A cluster gets a round of `ms` or `timeouts` election timeouts, whichever is longer, to serve
 * again. While its logs make progress, it gets up to `rounds` such rounds.
 */
const recovery = { ms: 10_000, timeouts: 10, rounds: 4 };

/** If our event loop is busier than this, we may be the reason why nobody gets elected. */
const maxUtilization = 0.8;

const computeRoundMs = ({ timeoutMs }: LeaderTracker) =>
  Math.max(recovery.ms, recovery.timeouts * timeoutMs);

/**
 * Waits until a newly started cluster works. The time that this takes is the first guess at its
 * election timeout.
 */
export async function awaitFirstWrite({ recorder, leaderTracker }: StressContext): Promise<void> {
  const { progress, elections, electionsOnly } = recorder.judge;
  const startMs = recorder.ms;
  const isReady = () => progress.lastWrite !== undefined || electionsOnly.isShown;
  if (await recorder.until(isReady, firstWriteSeconds * 1000)) {
    if (progress.lastWrite) leaderTracker.guessMs = Math.max(300, recorder.ms - startMs);
    return;
  }

  const electionCount = formatGroupedCount(elections.terms.size, 'election');
  const leaderCount = formatGroupedCount(elections.leaders.size, 'leader');
  const traffic =
    recorder.judge.messages === 0
      ? 'The nodes sent no messages to each other.'
      : `The messages show ${electionCount} and ${leaderCount}.`;
  const lastAnswer = progress.error
    ? `The last error reply to a client was ${progress.error}.`
    : 'No write got a reply.';
  recorder.fail(
    `No write succeeded in ${firstWriteSeconds} s, even without faults. ${traffic} ${lastAnswer}`,
  );
  // The run has ended, so this throws.
  await recorder.sleep(0);
}

/** Makes the network reliable, and waits until the cluster serves again. */
export async function awaitService({
  recorder,
  network,
  leaderTracker,
}: StressContext): Promise<void> {
  const { progress } = recorder.judge;
  const faultsEndedAtMs = recorder.ms;
  const waitMs = computeRoundMs(leaderTracker);
  const utilizationAtStart = performance.eventLoopUtilization();

  network.conditions = faultlessConditions;
  // This event tells the judge, which checks the recording, that the faults have ended.
  recorder.record({ type: 'calm' });

  if (recorder.judge.electionsOnly.isShown) {
    const hasLeaderSinceFaults = () => leaderTracker.ledMs > faultsEndedAtMs;
    if (await recorder.until(hasLeaderSinceFaults, waitMs)) return;
    recorder.fail(
      `No node acted as the leader of the latest term in the ${Math.round(waitMs / 1000)} s after the last fault.`,
    );
  }

  const areWeTooBusy = () =>
    performance.eventLoopUtilization(utilizationAtStart).utilization > maxUtilization;

  // `fail` and `end` don't throw, but the next `until` does, which leaves the loop.
  for (let round = 1; ; round++) {
    if (await recorder.until(() => progress.servesAgain, waitMs)) return;

    // The logs are stuck if they have made no progress in the second half of this round.
    const isStuck = leaderTracker.advancedMs < recorder.ms - waitMs / 2;
    if (isStuck && areWeTooBusy()) {
      recorder.fail(
        'No write has succeeded since the last fault. That might not be a bug in your code, because this machine was too busy to deliver the messages in time. Use fewer nodes, or make your nodes send less data.',
      );
    } else if (isStuck) recorder.end('no-service');
    else if (round === recovery.rounds) {
      recorder.fail(
        `No write succeeded in the ${Math.round((recorder.ms - faultsEndedAtMs) / 1000)} s after the last fault. The cluster was still catching up when the run ended.`,
      );
    }
  }
}

/** The last phase: checks that the cluster serves and that no node hangs. It ends the run. */
export async function awaitRecovery(context: StressContext): Promise<void> {
  const { recorder, nodes, leaderTracker } = context;
  const faultsEndedAtMs = recorder.ms;
  const waitMs = computeRoundMs(leaderTracker);
  await awaitService(context);

  // A majority can serve while another node hangs. Such a node has printed nothing since the faults
  // ended, although a request has reached it.
  const findSilentNode = () =>
    nodes.living.find(({ id, spokeMs: lastPrintMs }) => {
      const lastRequestMs = leaderTracker.askedMs.get(id);
      const owesAnswer = lastRequestMs !== undefined && lastRequestMs > lastPrintMs;
      return lastPrintMs <= faultsEndedAtMs && owesAnswer;
    });
  await recorder.until(() => !findSilentNode(), waitMs);
  const hung = findSilentNode();
  if (!hung) return recorder.end('done');

  const seconds = Math.round((recorder.ms - hung.spokeMs) / 1000);
  nodes.fail(
    hung,
    `is hanging: it receives requests, but has sent nothing for ${seconds} s. Look for a deadlock.`,
  );
}
