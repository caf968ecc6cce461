// How chapter 9 is graded. A node may send every read through its log. If it does not, its reads
// must still be linearizable. A feature lists checks, which must hold at every step, goals, which
// the cluster must reach in time, and the runs that test them (see lib/chapter/rubric.ts). A check
// is wrapped in its severity (see lib/checks/stakes.ts).

import {
  answersMatchFirstExecution,
  linearizability,
  readsAreFresh,
  votersHonorLeases,
} from '../../../lib/checks/properties/client.ts';
import { staleRead, wrongAnswer } from '../../../lib/checks/harms.ts';
import { readsAreConfirmed, waitingReadsAreRefused } from '../../../lib/checks/properties/read.ts';
import { difference, guarantee, unsafe } from '../../../lib/checks/stakes.ts';
import { finishesAtOnce } from '../../../lib/checks/properties/advisory.ts';
import { extraRun, fixedRun, goalRun, safetyRun } from '../../../lib/chapter/graded-run.ts';
import type { Feature } from '../../../lib/chapter/rubric.ts';
import { rubricOf } from '../../../lib/chapter/rubric.ts';
import { exactlyOnce, clientRetries } from '../../../lib/trials/liveness/clients.ts';
import {
  readsAtFollowers,
  readsAtOldLeader,
  usesLeases,
} from '../../../lib/trials/safety/stale-reads.ts';
import { earlyVotes } from '../../../lib/trials/safety/early-votes.ts';
import { readsAfterRestart } from '../../../lib/trials/safety/interrupted-reads.ts';
import { readsAfterElection } from '../../../lib/trials/safety/reads-after-election.ts';
import { stormsWithClients } from '../../../lib/trials/liveness/survive-storms.ts';
import { appliesAtOnce } from '../../04-replication/teaching/rubric.ts';
import { rubric as previousRubric } from '../../08-persistence/teaching/rubric.ts';
import { answerReads } from '../clients.ts';

export const sessions: Feature = {
  // What the simulated runs may ask of a node that has this feature.
  abilities: { clients: true },
  checks: [
    guarantee(linearizability, wrongAnswer),
    unsafe(answersMatchFirstExecution, wrongAnswer),
    unsafe(readsAreFresh, staleRead),
    unsafe(readsAreConfirmed, staleRead),
    // The third argument limits this check to the nodes that use leases.
    unsafe(votersHonorLeases, staleRead, usesLeases),
    // A client that numbers its requests can safely ask again, so Raft does not require a refusal.
    difference(
      waitingReadsAreRefused,
      'A client waits for its timeout before it asks another node.',
    ),
  ],
  runs: [
    goalRun(clientRetries),
    fixedRun(readsAfterElection),
    fixedRun(readsAtOldLeader),
    fixedRun(readsAfterRestart),
    extraRun(earlyVotes),
    // A follower may pass on its leader's answer without having applied anything. So here, what the
    // client sees is checked, and not how the follower got it.
    safetyRun(readsAtFollowers, [readsAreFresh, readsAreConfirmed]),
  ],
};

/** The points for safety require the `idea` goals. Later chapters inherit only the features. */
export const rubric = rubricOf([...previousRubric.features, sessions], {
  idea: [exactlyOnce],
  checks: [
    appliesAtOnce,
    difference(
      finishesAtOnce(answerReads),
      'A leader does not answer all the reads that are ready, so their clients have to wait for a later event.',
    ),
  ],
  runs: [goalRun(stormsWithClients)],
});
