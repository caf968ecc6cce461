// Tests in which only a bare majority of the nodes is up, so that no spare follower hides a bug.
// They cover each cluster size, a single fault at each message of a write, and constant writes.
// Each export is a ShortRun: a script that the grader plays once for each seed below `runs`.

import type { Timing } from '../../cluster/random.ts';
import {
  electionTimeoutRangeMs,
  heartbeatInterval,
  randomFrom,
  scriptedTiming,
} from '../../cluster/random.ts';
import type { Run } from '../../cluster/run.ts';
import type { Envelope } from '../../cluster/step.ts';
import type { NodeId } from '../../node/contract.ts';
import type { ElectedLeader } from '../drivers/expectations.ts';
import {
  appliedWithinMs,
  expectAsOneCheck,
  TrackedCommand,
  findOrWaitForLeader,
  findAgreedLeader,
  leaderWithinMs,
  expectAnswered,
  stillLeads,
  waitFor,
} from '../drivers/expectations.ts';
import { symptoms } from '../symptoms.ts';
import type { ShortRun } from '../trial.ts';
import {
  expectGoal,
  logAt,
  missGoal,
  catchMissedGoal,
  firstNodeIds,
  nodesExcept,
} from '../trial.ts';

/** With scripted timing, a request and its reply take this long. */
const roundTripMs = 20;

/**
 * A timing that is the same for every seed, so that runs differ only in their fault. The first
 * election timer to be started, which is A's, is short. All later ones are long, because a correct
 * leader may wait a few heartbeats before it repeats a request.
 */
function longElectionTimeouts(): Timing {
  const { low, high } = electionTimeoutRangeMs;
  const random = randomFrom(0);
  let isFirstTimeout = true;
  const election = () => {
    if (!isFirstTimeout) return random.between(high - heartbeatInterval, high);
    isFirstTimeout = false;
    return low;
  };
  return { ...scriptedTiming, election };
}

const threeNodeSetup = {
  ignoresAbilities: true,
  nodes: () => firstNodeIds(3),
  timing: longElectionTimeouts,
  namesCircumstances: true,
} as const;

/**
 * Waits for a leader in fewer steps than `waitForLeader`, which also checks that the leader lasts.
 */
function waitBrieflyForLeader(run: Run): void {
  waitFor(run, leaderWithinMs, () => findAgreedLeader(run));
  run.runFor(roundTripMs);
}

/**
 * Crashes as many nodes as the cluster can tolerate. `survivor` and the nodes with the last ids
 * stay up, because smaller clusters never exercise those ids. Of seven, A, E, F, and G remain.
 */
function crashMinority(run: Run, survivor: NodeId): void {
  const followersNeeded = Math.floor(run.cluster.nodes.length / 2);
  const allButLastFollowers = nodesExcept(run, survivor).slice(0, -followersNeeded);
  for (const id of allButLastFollowers) run.crash(id);
}

function electWithoutC(run: Run): void {
  run.crash('C');
  waitBrieflyForLeader(run);
}

const expectToLead = (run: Run, leader: ElectedLeader) =>
  expectGoal(run, symptoms.unstableLeader, (run) => {
    if (!stillLeads(run, leader)) missGoal(`${leader.id} stops leading term ${leader.term}`);
  });

/**
 * Runs `check` as one expectation, and prefixes a failure with its circumstances, such as "2 of 3
 * nodes are up". `check` may add more.
 */
function expectWithCircumstances(
  run: Run,
  check: (run: Run, circumstances: string[]) => void,
): void {
  expectAsOneCheck(run, (run) => {
    const { nodes } = run.cluster;
    const up = nodes.filter((id) => run.cluster.isUp(id));
    const circumstances = [`${up.length} of ${nodes.length} nodes are up`];
    const missed = catchMissedGoal(() => check(run, circumstances));
    if (!missed) return;

    missed.message = `${circumstances.join(', and ')}; ${missed.message}`;
    throw missed;
  });
}

/**
 * The cluster sizes, small ones first, because the grader shows the first failure.
 * survive-storms.ts covers a single node.
 */
const clusterSizes = [3, 2, 4, 5, 6, 7];

const atEverySize = {
  runs: clusterSizes.length,
  nodes: (seed: number) => firstNodeIds(clusterSizes[seed % clusterSizes.length] ?? 3),
  namesCircumstances: true,
} as const;

/**
 * Exposes a wrong election quorum, such as a candidate that doesn't count its own vote. A bare
 * majority must elect a leader. Then the leader crashes, and the safety checks verify that the
 * rest, one short of a quorum, elect nobody.
 */
export const electionQuorums: ShortRun = {
  ...atEverySize,
  name: 'election-quorums',
  ignoresAbilities: true,
  play(run) {
    crashMinority(run, 'A');
    expectWithCircumstances(run, (run) => {
      // The first wait ends as soon as there is a leader. Only the second wait can fail the trial.
      waitFor(run, leaderWithinMs, () => findAgreedLeader(run));
      findOrWaitForLeader(run);
    });

    run.crash(findOrWaitForLeader(run).id);
    run.runFor(electionTimeoutRangeMs.high + 2 * roundTripMs);
  },
};

/**
 * The deadline for stepping down. It exceeds the four election timeouts for which our CheckQuorum
 * check lets a leader lack a majority.
 */
const stepsDownWithinMs = 5 * electionTimeoutRangeMs.high;

/** A read by ReadIndex or from a lease. Each kind has its own client, which is named after it. */
const buildReadRequest = (read: 'index' | 'lease', sequence: number) =>
  ({ client: read, sequence, command: 'x?', read }) as const;

/**
 * Exposes a wrong quorum at a leader, such as one that doesn't count its own log. With a bare
 * majority, it must commit, answer reads, and stay. Then one more follower crashes, and the checks
 * verify that it commits nothing, confirms no read, and steps down.
 */
export const leaderQuorums: ShortRun = {
  ...atEverySize,
  name: 'leader-quorums',
  play(run, seed, { checkQuorum, clients }) {
    waitBrieflyForLeader(run);
    const leader = findOrWaitForLeader(run);
    crashMinority(run, leader.id);

    expectWithCircumstances(run, (run) => {
      // Look the leader up again, because the grader may repeat this check on a shortened run.
      const leader = findOrWaitForLeader(run);
      expectAnswered(run, 'x=1');
      if (clients) {
        for (const read of ['index', 'lease'] as const) {
          expectAnswered(run, buildReadRequest(read, 1));
        }
      }
      // Wait for two quorum checks, because the first may still count replies from before the
      // crashes.
      if (checkQuorum) run.runFor(2 * electionTimeoutRangeMs.high);
      expectToLead(run, leader);
    });

    run.crash(nodesExcept(run, leader.id).at(-1) ?? 'B');
    run.request(leader.id, 'x=2');
    if (clients) run.request(leader.id, buildReadRequest('index', 2));
    // Wait for two heartbeats, because some leaders send at one, and count the replies at the next.
    run.runFor(2 * heartbeatInterval + roundTripMs);
    if (checkQuorum) waitFor(run, stepsDownWithinMs, () => !stillLeads(run, leader));
  },
};

interface Fault {
  /** Completes a sentence about the message, as in "one AppendEntries from A to B is lost". */
  readonly says: string;
  inject(run: Run, envelope: Envelope): void;
}

/** The delay of a late message: long enough for the next heartbeat to overtake it. */
const delayMs = 1.5 * heartbeatInterval;

const faults: readonly Fault[] = [
  {
    says: 'is lost',
    inject: (run, envelope) => run.act({ type: 'drop', message: run.cluster.addressOf(envelope) }),
  },
  {
    says: 'arrives twice',
    inject: (run, envelope) =>
      run.act({ type: 'duplicate', message: run.cluster.addressOf(envelope) }),
  },
  {
    says: `is ${delayMs} ms late`,
    inject: (run, envelope) => run.cluster.delay(envelope, delayMs),
  },
];

/**
 * The messages that may get a fault: three round trips. With our nodes, they carry the entry, the
 * new commitIndex, and an idle heartbeat.
 */
const messagesPerWrite = 6;

const faultCases = faults.flatMap((fault) =>
  Array.from({ length: messagesPerWrite }, (_, position) => ({ fault, position })),
);

/**
 * Exposes a node that one lost, duplicated, or delayed message stalls, such as a follower that
 * rejects an entry that is sent again. Each run injects one fault at one message of a write.
 */
export const singleFaults: ShortRun = {
  ...threeNodeSetup,
  name: 'single-faults',
  runs: faultCases.length,
  play(run, seed) {
    const { fault, position } =
      faultCases[seed % faultCases.length] ?? missGoal('there is no such case');
    electWithoutC(run);
    expectWithCircumstances(run, (run, circumstances) => {
      const leader = findOrWaitForLeader(run);
      const command = new TrackedCommand(run, 'x=1');
      const writeMessages: Envelope[] = [];
      run.listen(({ sent = [] }) =>
        writeMessages.push(...sent.filter(({ message }) => run.cluster.isUp(message.to))),
      );
      command.sendTo(leader);

      const envelope = waitFor(run, appliedWithinMs, () => writeMessages[position]);
      // The run has no fault if that message is never sent, has already arrived, or the leader is
      // gone.
      if (envelope && run.cluster.inFlight.includes(envelope) && stillLeads(run, leader)) {
        const { type, from, to } = envelope.message;
        circumstances.push(`one ${type} from ${from} to ${to} ${fault.says}`);
        fault.inject(run, envelope);
      }

      run.runFor(2 * heartbeatInterval + roundTripMs);
      expectToLead(run, leader);
      expectGoal(run, symptoms.neverAnswered, () => command.untilAnswered());
      expectGoal(run, symptoms.neverApplied, () => command.untilApplied());

      // Write once more, because a fault after the commit can stall only the next write.
      expectAnswered(run, 'x=2');
      expectToLead(run, leader);
    });
  },
};

/** Less than a round trip, so the leader always has an entry that is not acknowledged yet. */
const writeEveryMs = 15;

const entriesToCommit = 10;

/**
 * Exposes a leader that commits only once a quorum has its whole log. Raft sets no minimum speed,
 * so the backlog may grow. The run fails only if commitIndex stands still.
 */
export const constantWrites: ShortRun = {
  ...threeNodeSetup,
  name: 'constant-writes',
  runs: 1,
  play(run) {
    electWithoutC(run);
    expectWithCircumstances(run, (run, circumstances) => {
      const leader = findOrWaitForLeader(run);
      const { id } = leader;
      const commitIndex = () => run.stateOf(id).commitIndex ?? 0;
      const target = logAt(run, id).lastIndex + entriesToCommit;
      circumstances.push(`${id} gets a write every ${writeEveryMs} ms`);

      expectGoal(run, symptoms.commitStarves, (run) => {
        let highestCommit = commitIndex();
        let stalledMs = 0;
        for (let value = 1; highestCommit < target; value++) {
          run.request(id, `x=${value}`);
          run.runFor(writeEveryMs);
          expectToLead(run, leader);

          stalledMs = commitIndex() > highestCommit ? 0 : stalledMs + writeEveryMs;
          highestCommit = Math.max(highestCommit, commitIndex());
          if (stalledMs < appliedWithinMs) continue;
          missGoal(
            `for ${appliedWithinMs} ms, ${id}'s commitIndex does not get past ${highestCommit}, although its log now ends at index ${logAt(run, id).lastIndex}`,
          );
        }
      });
    });
  },
};
