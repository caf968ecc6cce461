// Exposes membership changes that stall in a simulated cluster, although a quorum is up: adding a
// node under constant writes, removing nodes under constant writes, and removing a leader that
// hears too few voters. A learner is a new node that has no vote until it has caught up.

import { heartbeatInterval } from '../../cluster/random.ts';
import type { Run } from '../../cluster/run.ts';
import { sameContent } from '../../node/canonical.ts';
import type { NodeId } from '../../node/contract.ts';
import { list } from '../../trace/format-values.ts';
import {
  onRefusal,
  hasSettledOnVoters,
  changeVotersTo,
  isChangeInProgress,
  nextSingleServerChange,
  crashAllExcept,
  votersOf,
} from '../drivers/administrator.ts';
import {
  appliedWithinMs,
  findOrWaitForLeader,
  leaderWithinMs,
  expectReplicated,
  stillLeads,
  waitFor,
} from '../drivers/expectations.ts';
import type { Abilities, ShortRun } from '../trial.ts';
import { expectGoal, logAt, missGoal, firstNodeIds, nodesExcept } from '../trial.ts';
import { symptoms } from '../symptoms.ts';

/** One of three nodes is removed and added again. Then the leader removes itself. */
export function stallChanges(run: Run, { transfers }: Abilities): void {
  const { id } = findOrWaitForLeader(run);
  const voters = [id, ...nodesExcept(run, id).slice(1)];
  changeVotersTo(run, voters);
  crashAllExcept(run, voters);
  addUnderWrites(run);

  // The last part needs CheckQuorum, which an assignment on membership changes may not require.
  // One that includes leadership transfers does require it.
  if (!transfers) return;
  const isAdded = waitFor(run, appliedWithinMs, () => hasSettledOnVoters(run, run.cluster.nodes));
  if (isAdded) removeDeafLeader(run);
}

/**
 * A leader is blamed for not promoting a learner only after this much time and this many writes.
 * Each write allows for one catch-up round, and thesis §4.2.1 suggests ten rounds.
 */
const catchUpAllowance = { waitMs: 1000, writes: 30 };

const retryEveryMs = 100;

/**
 * A client that writes as soon as one of `followers` has stored the leader's last entry, before the
 * acknowledgment arrives. So the load adapts to the speed of any design: the followers are almost
 * caught up, but no matchIndex ever reaches the end of the log.
 */
class BusyClient {
  writes = 0;
  private readonly run: Run;
  private readonly leader: NodeId;
  private readonly followers: readonly NodeId[];
  /** Where the leader's log ended at the last write; undefined before the first write. */
  private lastIndexAtWrite: number | undefined;

  constructor(run: Run, leader: NodeId, followers: readonly NodeId[]) {
    this.run = run;
    this.leader = leader;
    this.followers = followers;
  }

  writeIfCaughtUp(): void {
    const { run, leader, followers } = this;
    const { lastIndex } = logAt(run, leader);
    const isStored = followers.some((id) => logAt(run, id).lastIndex >= lastIndex);
    // Write only once per log index, because a leader may buffer commands until its next heartbeat.
    if (!isStored || lastIndex === this.lastIndexAtWrite) return;
    this.lastIndexAtWrite = lastIndex;
    this.writes += 1;
    run.request(leader, `x=${this.writes}`);
  }
}

/** Exposes a leader that promotes a learner only once its matchIndex reaches the end of the log. */
const addUnderWrites = (run: Run): void =>
  expectGoal(run, symptoms.neverPromoted, (run) => {
    expectReplicated(run, 'before-writes=1');
    const leader = findOrWaitForLeader(run);
    const voters = votersOf(run, leader.id);
    const [learner] = nodesExcept(run, ...voters);
    if (learner === undefined) return;

    run.attempt({ type: 'restart', node: learner });
    // The administrator asks once, and again after each refusal.
    let mustRequest = true;
    onRefusal(run, () => {
      mustRequest = true;
    });

    const client = new BusyClient(run, leader.id, [learner]);
    const isVoter = () => votersOf(run, leader.id).includes(learner);
    for (let waitedMs = 0; waitedMs < catchUpAllowance.waitMs; waitedMs++) {
      if (mustRequest && waitedMs % retryEveryMs === 0) {
        mustRequest = false;
        run.change(leader.id, ...voters, learner);
      }
      run.runFor(1);
      dropDuplicates(run);
      if (!stillLeads(run, leader) || isVoter()) return;
      client.writeIfCaughtUp();
    }

    // The learner is not promoted, but Raft sets no minimum speed. So the leader fails only if the
    // writes were the obstacle: there were many, and it promotes the learner as soon as they stop.
    if (client.writes < catchUpAllowance.writes) return;
    const isPromotedOnceIdle = waitFor(run, 2 * heartbeatInterval, isVoter);
    if (!isPromotedOnceIdle) return;

    missGoal(
      `in ${catchUpAllowance.waitMs} ms, ${learner} reached the end of ${leader.id}'s log ${client.writes} times, but ${leader.id} made ${learner} a voter only when the writes stopped. ` +
        `Each time, a new command arrived before ${learner}'s reply. Count a new node as caught up if, within an election timeout, ` +
        'it gets the entries that the leader had when the catch-up round began (thesis §4.2.1)',
    );
  });

/**
 * The deadline for a removal. No node has to catch up, so each phase takes only a few heartbeats,
 * even in a slow design.
 */
const removedWithinMs = 2000;

/**
 * Exposes a leader that leaves a joint configuration only when its whole log is committed. Two of
 * five voters crash and are removed, while the leader always has an uncommitted entry. Removing
 * only one would never make a configuration joint. After a refusal, the administrator asks again,
 * alternately for one voter at a time (thesis §4.1) and for both.
 */
export const removalUnderWrites: ShortRun = {
  name: 'removal-under-writes',
  runs: 1,
  ignoresAbilities: true,
  namesCircumstances: true,
  nodes: () => firstNodeIds(5),
  play: (run) =>
    expectGoal(run, symptoms.changeStarves, (run) => {
      expectReplicated(run, 'before-writes=1');
      const leader = findOrWaitForLeader(run);
      const followers = nodesExcept(run, leader.id).slice(0, 2);
      const finalVoters = [leader.id, ...followers];
      crashAllExcept(run, finalVoters);
      const client = new BusyClient(run, leader.id, followers);

      let refusals = 0;
      // The voters of the pending request, or undefined if the administrator has to ask again.
      let requestedVoters: readonly NodeId[] | undefined;
      onRefusal(run, () => {
        refusals++;
        requestedVoters = undefined;
      });

      for (let waitedMs = 0; waitedMs < removedWithinMs; waitedMs++) {
        client.writeIfCaughtUp();
        if (!requestedVoters && waitedMs % retryEveryMs === 0) {
          requestedVoters =
            refusals % 2 === 0
              ? finalVoters
              : nextSingleServerChange(votersOf(run, leader.id), finalVoters);
          run.change(leader.id, ...requestedVoters);
        }
        run.runFor(1);
        dropDuplicates(run);
        if (!stillLeads(run, leader)) return;

        if (!requestedVoters) continue;
        const isRequestDone = !isChangeInProgress(run) && hasSettledOnVoters(run, requestedVoters);
        if (!isRequestDone) continue;
        const areBothRemoved = requestedVoters.length === finalVoters.length;
        if (areBothRemoved) return;
        // Only one voter is gone, so the administrator has to ask for the next change.
        requestedVoters = undefined;
      }

      const groups = run.stateOf(leader.id).configuration?.map((group) => group.join(' '));
      const currentVoters = groups?.join(' and ') ?? 'unknown';
      // A correct leader that changes one voter at a time may refuse a request or two.
      const refusalNote = refusals > 2 ? `${leader.id} has refused ${refusals} times, and ` : '';
      missGoal(
        `${list(nodesExcept(run, ...finalVoters))} are down, and ${leader.id} is asked to remove them while a client keeps writing. ` +
          `After ${removedWithinMs} ms, ${refusalNote}the voters in ${leader.id}'s configuration are ${currentVoters}`,
      );
    }),
};

/**
 * Drops duplicates in flight. A leader that sends a request for every reply multiplies them with
 * each write, which would hide the stall.
 */
function dropDuplicates(run: Run): void {
  const copies = run.cluster.inFlight.filter(({ message }, index, all) =>
    all.slice(0, index).some((earlier) => sameContent(earlier.message, message)),
  );
  for (const copy of copies) run.act({ type: 'drop', message: run.cluster.addressOf(copy) });
}

/**
 * Exposes a removed leader that counts itself in CheckQuorum. It hears from half of the voters,
 * which is a majority only with itself.
 */
const removeDeafLeader = (run: Run): void =>
  expectGoal(run, symptoms.removalBlocks, (run) => {
    expectReplicated(run, 'before-removal=1');
    const leader = findOrWaitForLeader(run);
    const { id } = leader;
    const voters = votersOf(run, id).filter((voter) => voter !== id);
    if (voters.length < 2) return;

    run.change(id, ...voters);
    const hasSteppedDown = () => !stillLeads(run, leader);
    // Wait until the leader appends its removal. It may instead refuse, or transfer leadership
    // first.
    const hasAppendedRemoval = () => !votersOf(run, id).includes(id);
    if (!waitFor(run, appliedWithinMs, () => hasSteppedDown() || hasAppendedRemoval())) return;

    const heardVoters = voters.slice(0, Math.floor(voters.length / 2));
    for (const each of nodesExcept(run, id, ...heardVoters)) run.cut(each, id);
    if (waitFor(run, leaderWithinMs, hasSteppedDown)) return;
    missGoal(
      `${id} has appended a configuration with the voters ${list(voters)}. ${id} has heard only from ${list(heardVoters)} for ${leaderWithinMs} ms, ` +
        'but still leads. A leader that is not a voter must not count itself when it checks whether it hears from a majority ' +
        '(thesis §4.2.2, §6.2)',
    );
  });
