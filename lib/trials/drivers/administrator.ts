// Plays the administrator in a simulated run: requests membership changes, and starts and stops the
// nodes that join and leave. A configuration is a list of groups of voters. It normally has one
// group, but a joint configuration (§6) has two: the old voters and the new ones.

import type { Run } from '../../cluster/run.ts';
import type { Step } from '../../cluster/step.ts';
import type { NodeId } from '../../node/contract.ts';
import { logOf } from '../../node/log.ts';
import { list } from '../../trace/format-values.ts';
import type { ElectedLeader } from './expectations.ts';
import {
  findOrWaitForLeader,
  findAgreedLeader,
  expectReplicated,
  stillLeads,
  waitFor,
} from './expectations.ts';
import { expectGoal, leads, missGoal, nodesExcept } from '../trial.ts';
import { symptoms } from '../symptoms.ts';

/** How long the administrator waits for a change before asking again. */
const changeTimeoutMs = 1000;

const maxChangeRequests = 12;

/**
 * The pause after repeated refusals. A leader may first have to abort an earlier change, after up
 * to ten catch-up rounds (thesis §4.2.1).
 */
const afterRefusalMs = 500;

const refuses = ({ effects = [] }: Step): boolean =>
  effects.some((effect) => effect.type === 'answer' && !effect.applied);

/** Calls `callback` whenever a node refuses any request, for the rest of the run. */
export const onRefusal = (run: Run, callback: () => void): void =>
  run.listen((step) => refuses(step) && callback());

/** The voters of all groups in a node's configuration, or all nodes if it has no configuration. */
export const votersOf = (run: Run, id: NodeId): readonly NodeId[] => [
  ...new Set(run.stateOf(id).configuration?.flat() ?? run.cluster.nodes),
];

export const isJoint = (run: Run, id: NodeId): boolean =>
  (run.stateOf(id).configuration ?? []).length > 1;

/** Whether a leader has a configuration that is joint, or not committed yet. */
export const isChangeInProgress = (run: Run): boolean =>
  run.cluster.nodes.some((id) => {
    const state = run.stateOf(id);
    const isUncommitted = logOf(state).lastConfigurationIndex > (state.commitIndex ?? 0);
    return state.role === 'leader' && (isUncommitted || isJoint(run, id));
  });

/** Whether exactly these nodes are the voters, all of them know it, and one of them leads. */
export function hasSettledOnVoters(run: Run, voters: readonly NodeId[]): boolean {
  const leader = findAgreedLeader(run);
  return leader !== undefined && voters.includes(leader.id) && allAgreeOnVoters(run, voters);
}

/** Whether every running node in `voters` has exactly `voters` as its configuration. */
function allAgreeOnVoters(run: Run, voters: readonly NodeId[]): boolean {
  const hasTheseVoters = (id: NodeId) =>
    !isJoint(run, id) && votersOf(run, id).toSorted().join() === voters.toSorted().join();
  return voters.filter((id) => run.cluster.isUp(id)).every(hasTheseVoters);
}

/**
 * Crashes the nodes that are not members. Without PreVote, their terms would grow without end
 * (thesis §4.2.3).
 */
export function crashAllExcept(run: Run, voters: readonly NodeId[]): void {
  for (const node of nodesExcept(run, ...voters)) run.attempt({ type: 'crash', node });
}

/**
 * Asks every running leader for a random change. Two nodes are drawn, possibly the same one twice.
 * Each is removed if it is a voter, and added otherwise.
 */
export function requestRandomChange(run: Run): void {
  const { cluster, random } = run;
  for (const id of cluster.nodes) {
    if (!cluster.isUp(id) || !leads(run, id)) continue;

    const voters = new Set(votersOf(run, id));
    for (const node of [random.pick(cluster.nodes), random.pick(cluster.nodes)]) {
      if (voters.has(node)) voters.delete(node);
      else voters.add(node);
    }
    if (voters.size > 0) run.change(id, ...voters);
  }
}

/**
 * Requests changes until `voters` are the voters, or `isFarEnough` holds, and fails the trial if
 * that takes too many requests. The nodes that the last change removes keep running.
 */
export function changeVotersTo(
  run: Run,
  voters: readonly NodeId[],
  isFarEnough: (run: Run) => boolean = () => false,
): void {
  expectGoal(run, symptoms.changeNeverEnds, (run) => {
    let refusals = 0;
    let wasLastRefused = false;

    for (let requests = 0; requests < maxChangeRequests; requests++) {
      const oldVoters = prepareForChange(run, voters);
      const leader = findOrWaitForLeader(run);

      // After two refusals, change one voter at a time, which may be all that the node supports
      // (thesis §4.1).
      const nextVoters =
        refusals < 2 ? voters : nextSingleServerChange(votersOf(run, leader.id), voters);
      for (const node of nextVoters) run.attempt({ type: 'restart', node });
      wasLastRefused = refuses(run.change(leader.id, ...nextVoters));

      if (wasLastRefused) {
        refusals += 1;
        // From the third refusal on, a single-server change was refused, so the leader may be busy.
        if (refusals > 2) run.runFor(afterRefusalMs);
      } else {
        const change = { leader, oldVoters, nextVoters };
        waitFor(run, changeTimeoutMs, () => hasChangeEnded(run, change) || isFarEnough(run));
        if (isFarEnough(run)) return;

        // A joining node may have deposed the leader with its higher term. Crash that node, or it
        // could depose the next leader, too.
        if (isChangeLost(run, change)) crashAllExcept(run, oldVoters);
      }
      if (hasSettledOnVoters(run, voters)) return;
    }

    const refusalNote = wasLastRefused ? ', and refuses the change' : '';
    missGoal(
      `the voters should be ${list(voters)}, but ${describeLeaderVoters(run)}${refusalNote}`,
    );
  });
}

/** A request that `leader` has not refused. */
interface PendingChange {
  readonly leader: ElectedLeader;
  readonly oldVoters: readonly NodeId[];
  readonly nextVoters: readonly NodeId[];
}

/** Whether the change is done, or the administrator has to ask another leader. */
function hasChangeEnded(run: Run, change: PendingChange): boolean {
  const { leader, nextVoters } = change;
  if (hasSettledOnVoters(run, nextVoters)) return true;
  if (nextVoters.includes(leader.id)) return !stillLeads(run, leader);

  // A leader that removes itself is meant to step down, so that alone doesn't end the wait.
  return isChangeLost(run, change);
}

/** Whether the leader is gone, and has left no trace of the change on the running old voters. */
const isChangeLost = (run: Run, { leader, oldVoters }: PendingChange): boolean =>
  !stillLeads(run, leader) && allAgreeOnVoters(run, oldVoters);

/** Crashes the nodes that are not needed, and commits a write. Returns the current voters. */
function prepareForChange(run: Run, newVoters: readonly NodeId[]): readonly NodeId[] {
  const oldVoters = votersOf(run, findOrWaitForLeader(run).id);

  // Crash the non-members only once all voters store the current configuration. Until then, a new
  // leader may truncate it, which would make removed nodes voters again.
  if (allAgreeOnVoters(run, oldVoters)) crashAllExcept(run, [...oldVoters, ...newVoters]);

  // A leader may change the members only after it has committed an entry of its own term.
  expectReplicated(run, `before-change=${run.steps}`);
  return oldVoters;
}

/** For example, `the leader A has the voters A B C and A B D`. */
function describeLeaderVoters(run: Run): string {
  const { id } = findOrWaitForLeader(run);
  // A faulty node may list a voter again with each change that it begins.
  const groups = run.stateOf(id).configuration?.map((group) => [...new Set(group)].join(' '));
  return `the leader ${id} has the voters ${groups?.join(' and ') ?? 'unknown'}`;
}

/**
 * The voters after one single-server change toward `goal`, adding before removing: from A B C
 * toward A B D, that is A B C D.
 */
export function nextSingleServerChange(
  current: readonly NodeId[],
  goal: readonly NodeId[],
): readonly NodeId[] {
  const missing = goal.find((id) => !current.includes(id));
  if (missing !== undefined) return [...current, missing];

  const extra = current.find((id) => !goal.includes(id));
  return current.filter((id) => id !== extra);
}
