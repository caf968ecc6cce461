// An administrator of a cluster in a trial: changes its members, and starts and stops their machines.

import type { Run } from '../../cluster/run.ts';
import type { NodeId } from '../../node/contract.ts';
import { logOf } from '../../node/log.ts';
import { list } from '../../trace/words.ts';
import { currentLeader, leaderOf, replicate, stillLeads, waitFor } from './expectations.ts';
import { expect, leads, miss, others } from '../trial.ts';
import { symptoms } from '../symptoms.ts';

/** An administrator waits this long before asking again, and gives up after this many times. */
const patience = { waitMs: 1000, times: 12 };

/** A leader may refuse until it has given up an earlier change, which may take ten catch-up rounds (thesis §4.2.1). */
const afterRefusalMs = 500;

export const votersOf = (run: Run, id: NodeId): readonly NodeId[] => [
  ...new Set(run.stateOf(id).configuration?.flat() ?? run.cluster.nodes),
];

export const isJoint = (run: Run, id: NodeId): boolean =>
  (run.stateOf(id).configuration ?? []).length > 1;

/** Whether a leader has a configuration that is joint, or not committed yet. */
export const isChanging = (run: Run): boolean =>
  run.cluster.nodes.some((id) => {
    const state = run.stateOf(id);
    const isOpen = logOf(state).lastConfigurationIndex > (state.commitIndex ?? 0);
    return state.role === 'leader' && (isOpen || isJoint(run, id));
  });

/** Whether exactly these nodes are the voters, all of them know it, and one of them leads. */
export function areVoters(run: Run, voters: readonly NodeId[]): boolean {
  const leader = leaderOf(run);
  return leader !== undefined && voters.includes(leader.id) && allKnow(run, voters);
}

/** Whether those of these nodes that are running take exactly these for the voters. */
function allKnow(run: Run, voters: readonly NodeId[]): boolean {
  const knows = (id: NodeId) =>
    !isJoint(run, id) && votersOf(run, id).toSorted().join() === voters.toSorted().join();
  return voters.filter((id) => run.cluster.isUp(id)).every(knows);
}

/** Stops the machines that are not members. Without PreVote, their terms would grow without end (thesis §4.2.3). */
export function stopOthers(run: Run, voters: readonly NodeId[]): void {
  for (const node of others(run, ...voters)) run.attempt({ type: 'crash', node });
}

/** Asks every leader to replace a voter, or else to remove one. */
export function askForOthers(run: Run): void {
  const { cluster, random } = run;
  for (const id of cluster.nodes) {
    if (!cluster.isUp(id) || !leads(run, id)) continue;
    const voters = new Set(votersOf(run, id));
    for (const node of [random.pick(cluster.nodes), random.pick(cluster.nodes)])
      if (!voters.delete(node)) voters.add(node);
    if (voters.size > 0) run.change(id, ...voters);
  }
}

/** Keeps asking the leader until these nodes are the voters, or a change has come far enough. The removed ones go on running. */
export const changeTo = (
  run: Run,
  voters: readonly NodeId[],
  isFarEnough: (run: Run) => boolean = () => false,
): void =>
  expect(run, symptoms.changeNeverEnds, (run) => {
    let refusals = 0;
    let isRefused = false;
    for (let times = 0; times < patience.times; times++) {
      const members = votersOf(run, currentLeader(run).id);
      // A change that not all members know of may be undone, and then the former ones are needed again.
      if (allKnow(run, members)) stopOthers(run, [...members, ...voters]);
      // A leader may change the members only after it has committed an entry of its own term.
      replicate(run, `before-change=${run.steps}`);
      const leader = currentLeader(run);
      // A node may support only changes of one voter at a time (thesis §4.1).
      const wanted = refusals < 2 ? voters : oneStep(votersOf(run, leader.id), voters);
      for (const node of wanted) run.attempt({ type: 'restart', node });
      const { effects = [] } = run.change(leader.id, ...wanted);
      isRefused = effects.some((effect) => effect.type === 'answer' && !effect.applied);
      if (isRefused) {
        refusals += 1;
        if (refusals > 2) run.runFor(afterRefusalMs);
      } else {
        const isLost = () => !stillLeads(run, leader) && allKnow(run, members);
        const isDeposed = () =>
          (wanted.includes(leader.id) && !stillLeads(run, leader)) || isLost();
        waitFor(
          run,
          patience.waitMs,
          () => areVoters(run, wanted) || isDeposed() || isFarEnough(run),
        );
        if (isFarEnough(run)) return;
        // A new node may have deposed the leader with its term. If it ran on, it would be ahead of the next leader, too.
        if (isLost()) stopOthers(run, members);
      }
      if (areVoters(run, voters)) return;
    }
    const { id } = currentLeader(run);
    const groups = run.stateOf(id).configuration?.map((group) => group.join(' ')) ?? ['unknown'];
    miss(
      `the voters should be ${list(voters)}, but ${id} leads with the voters ${groups.join(' and ')}${isRefused ? ', and refuses the change' : ''}`,
    );
  });

/** The voters with one that is missing, or else without one that should go. */
export function oneStep(now: readonly NodeId[], goal: readonly NodeId[]): readonly NodeId[] {
  const missing = goal.find((id) => !now.includes(id));
  const extra = now.find((id) => !goal.includes(id));
  return missing === undefined ? now.filter((id) => id !== extra) : [...now, missing];
}
