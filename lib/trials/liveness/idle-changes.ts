// Exposes membership changes that progress only because of other traffic, and administrators'
// requests that are never answered. The simulated cluster loses no message and is mostly idle,
// because commands and retries would hide these bugs.

import type { Run } from '../../cluster/run.ts';
import type { Act } from '../../cluster/step.ts';
import type { NodeId } from '../../node/contract.ts';
import {
  onRefusal,
  hasSettledOnVoters,
  crashAllExcept,
  votersOf,
} from '../drivers/administrator.ts';
import {
  appliedWithinMs,
  findOrWaitForLeader,
  expectReplicated,
  stillLeads,
  waitFor,
} from '../drivers/expectations.ts';
import type { Abilities } from '../trial.ts';
import { expectGoal, leads, missGoal, nodesExcept } from '../trial.ts';
import { symptoms } from '../symptoms.ts';

/**
 * How to retry a change. A leader may refuse it until it has applied the previous change, and told
 * its followers.
 */
const retries = { max: 5, pauseMs: 200 };

/** Plays the checks below in turn, on a cluster of five. Each starts where the last one ended. */
export function changeWhileIdle(run: Run, { transfers }: Abilities): void {
  expectReplicated(run, 'x=1');
  removeTwoInARow(run);
  addWhileVoterIsDown(run);
  if (transfers) transferToCrashedNode(run);
  administerAtFollower(run, transfers === true);
}

const listRunningFollowers = (run: Run, leader: NodeId) =>
  votersOf(run, leader).filter((id) => id !== leader && run.cluster.isUp(id));

/**
 * Sends an administrator's request once, and waits until it is done or refused, or the time is up.
 */
function submitAndWait(
  run: Run,
  request: Act,
  isDone: () => boolean,
): 'done' | 'refused' | 'unanswered' {
  let isRefused = false;
  onRefusal(run, () => {
    isRefused = true;
  });

  run.act(request);
  waitFor(run, 3 * appliedWithinMs, () => isRefused || isDone());
  if (isDone()) return 'done';
  return isRefused ? 'refused' : 'unanswered';
}

const requestVoters = (run: Run, node: NodeId, voters: readonly NodeId[]) =>
  submitAndWait(run, { type: 'change', node, voters: voters.toSorted() }, () =>
    hasSettledOnVoters(run, voters),
  );

/** Exposes a leader that needs a client's command between two changes. */
const removeTwoInARow = (run: Run) =>
  expectGoal(run, symptoms.changeNeedsCommand, (run) => {
    const leader = findOrWaitForLeader(run);
    // Write first, so that the leader has committed an entry of its own term, as a change requires.
    expectReplicated(run, 'x=2');

    for (const voter of listRunningFollowers(run, leader.id).slice(0, 2)) {
      const voters = votersOf(run, leader.id).filter((id) => id !== voter);
      for (let attempts = 1; ; attempts++) {
        const outcome = requestVoters(run, leader.id, voters);
        if (outcome === 'done') break;
        // The check is about two changes under one leader, so it ends if that leader is deposed.
        if (!stillLeads(run, leader)) return;
        if (attempts === retries.max) {
          missGoal(
            `the leader ${leader.id} is asked ${attempts} times to remove ${voter}, but never does`,
          );
        }
        run.runFor(retries.pauseMs);
      }
      crashAllExcept(run, voters);
    }
  });

/**
 * Exposes a leader that waits for a crashed voter, although only the new node has to catch up
 * (thesis §4.2.1). The leader may refuse the change, but must not leave it unanswered.
 */
const addWhileVoterIsDown = (run: Run) =>
  expectGoal(run, symptoms.changeNeedsSpareNode, (run) => {
    const { id } = findOrWaitForLeader(run);
    const [down, ...otherFollowers] = listRunningFollowers(run, id);
    const [newNode] = nodesExcept(run, ...votersOf(run, id));
    if (down === undefined || newNode === undefined) return;
    // Without another follower, the crash would leave no majority.
    if (otherFollowers.length === 0) return;

    run.crash(down);
    expectReplicated(run, 'x=3');
    const leader = findOrWaitForLeader(run);
    run.attempt({ type: 'restart', node: newNode });
    const outcome = requestVoters(run, leader.id, [...votersOf(run, leader.id), newNode]);
    if (outcome === 'unanswered' && stillLeads(run, leader)) {
      missGoal(
        `while ${down} is down, the leader ${leader.id} is asked to add ${newNode}, but neither adds ${newNode} nor refuses`,
      );
    }

    run.restart(down);
    expectReplicated(run, 'x=4');
  });

/**
 * Exposes an unanswered transfer to a crashed node. The leader must refuse, or abort after about an
 * election timeout (thesis §3.10).
 */
const transferToCrashedNode = (run: Run) =>
  expectGoal(run, symptoms.transferFailsSilently, (run) => {
    const leader = findOrWaitForLeader(run);
    const [target] = listRunningFollowers(run, leader.id);
    if (target === undefined) return;

    run.crash(target);
    const hasSteppedDown = () => !stillLeads(run, leader);
    const outcome = submitAndWait(
      run,
      { type: 'transfer', node: leader.id, target },
      hasSteppedDown,
    );
    if (outcome === 'unanswered') {
      missGoal(
        `the leader ${leader.id} never answers a request to transfer leadership to ${target}, which is down`,
      );
    }

    run.restart(target);
    expectReplicated(run, 'x=5');
  });

/**
 * Exposes a follower that ignores an administrator. It must refuse (thesis Fig. 4.1), or forward
 * the request.
 */
const administerAtFollower = (run: Run, transfers: boolean) =>
  expectGoal(run, symptoms.followerIgnoresAdministrator, (run) => {
    const leader = findOrWaitForLeader(run).id;
    const [node, voter] = listRunningFollowers(run, leader);
    if (node === undefined || voter === undefined) return;

    const voters = votersOf(run, leader).filter((id) => id !== voter);
    if (requestVoters(run, node, voters) === 'unanswered') {
      missGoal(
        `the follower ${node} is asked to remove ${voter}, but the request is neither refused nor carried out`,
      );
    }

    if (!transfers) return;
    const hasLeaderChanged = () => !leads(run, leader);
    const outcome = submitAndWait(run, { type: 'transfer', node, target: node }, hasLeaderChanged);
    if (outcome === 'unanswered') {
      missGoal(
        `the follower ${node} is asked for a leadership transfer, but the request is neither refused nor carried out`,
      );
    }
  });
