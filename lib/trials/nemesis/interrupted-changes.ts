// Interrupts membership changes in a simulated cluster by crashing all nodes but a minimal quorum:
// a smallest set of nodes that Raft can work with. That quorum must still serve clients and finish
// the change. This exposes wrong quorums in a joint configuration (§6), and a new leader that never
// leaves the joint configuration.

import { isMajority, isSameConfiguration } from '../../checks/quorums.ts';
import { Clients } from '../../cluster/clients.ts';
import { randomFrom } from '../../cluster/random.ts';
import type { Run } from '../../cluster/run.ts';
import type { NodeId } from '../../node/contract.ts';
import { changeVotersTo, isJoint, votersOf } from '../drivers/administrator.ts';
import {
  appliedWithinMs,
  findOrWaitForLeader,
  expectAnswered,
  stillLeads,
  waitFor,
} from '../drivers/expectations.ts';
import type { Outage } from './minimal-quorum.ts';
import { withMinimalQuorum } from './minimal-quorum.ts';
import type { Abilities } from '../trial.ts';
import { expectGoal, missGoal, nodesExcept } from '../trial.ts';
import { symptoms } from '../symptoms.ts';

/** A change to interrupt. `leader` says if the leader survives ('stays') or crashes ('goes'). */
interface Interruption extends Pick<Outage, 'leader'> {
  /**
   * The new voters, as indexes into [leader, ...other voters, ...non-voters]. If A leads A B C,
   * then [0, 3, 4] is A D E.
   */
  readonly voterIndexes: readonly number[];
}

const interruptions: readonly Interruption[] = [
  // From A B C to B C D: B and C are a majority of both groups, but only half of all four voters.
  { voterIndexes: [1, 2, 3], leader: 'goes' },
  // From A B C to A D E, without A: no running node belongs to both groups.
  { voterIndexes: [0, 3, 4], leader: 'goes' },
  // From A B C to A B D: A keeps leading, and must not wait for C, which it removes.
  { voterIndexes: [0, 1, 3], leader: 'stays' },
];

/**
 * Three of five nodes are the voters. They are replaced again and again, and each change is
 * interrupted.
 */
export function interruptChanges(run: Run, abilities: Abilities): void {
  const { id } = findOrWaitForLeader(run);
  changeVotersTo(run, [id, ...nodesExcept(run, id).slice(0, 2)]);
  for (const interruption of interruptions) interruptChange(run, interruption, abilities);
}

/**
 * Starts a change. Once a majority of the old voters stores its first entry, drops all messages and
 * crashes all but a minimal quorum.
 */
function interruptChange(run: Run, interruption: Interruption, abilities: Abilities): void {
  const { id } = findOrWaitForLeader(run);
  const oldVoters = votersOf(run, id);
  const leaderFirst = [...new Set([id, ...oldVoters, ...nodesExcept(run, id)])];
  const voters = leaderFirst.filter((_, index) => interruption.voterIndexes.includes(index));

  const isStoredByOldMajority = (run: Run) => {
    const oldConfiguration = [oldVoters];
    const hasChanged = (node: NodeId) => {
      const configuration = run.stateOf(node).configuration ?? oldConfiguration;
      return !isSameConfiguration(configuration, oldConfiguration);
    };
    return isMajority(oldConfiguration, new Set(oldVoters.filter(hasChanged)));
  };
  // The last argument makes the administrator stop early, in the middle of the change.
  changeVotersTo(run, voters, isStoredByOldMajority);

  run.dropAll();
  expectMinimalQuorumServes(run, interruption.leader, abilities);
}

/**
 * Makes clients pause before a redirect. Otherwise, redirects to a crashed leader would use up most
 * steps of a run.
 */
export const slowRedirects = { redirectDelayMs: 40 };

/**
 * Crashes all nodes but a minimal quorum, and expects progress from it while a client keeps
 * writing.
 */
export function expectMinimalQuorumServes(
  run: Run,
  leader: Outage['leader'],
  abilities: Abilities,
): void {
  withMinimalQuorum(run, { rest: 'down', leader }, (run, quorum) => {
    const clients = new Clients(['Wes'], randomFrom(run.steps), {
      ...slowRedirects,
      keys: ['w'],
      maxPauseMs: 150,
      isAnonymous: true,
    });
    run.underLoad({ clients }, () => expectQuorumProgress(run, quorum, abilities));
  });
}

/**
 * Expects these nodes to serve a write and every kind of read, and to end a joint configuration
 * that is in their leader's log.
 */
export function expectQuorumProgress(
  run: Run,
  among: readonly NodeId[],
  { clients }: Abilities,
): void {
  expectAnswered(run, `my-value=${run.steps}`, among);
  if (among.some((id) => isJoint(run, id))) expectJointEnds(run, among);

  if (!clients) return;
  for (const read of ['index', 'lease'] as const) {
    expectAnswered(run, { client: 'Zoe', sequence: run.steps, command: 'my-value?', read }, among);
  }
}

/**
 * Expects the leader to leave its joint configuration. If it is deposed first, its successor gets a
 * turn, up to three leaders in all.
 */
const expectJointEnds = (run: Run, among: readonly NodeId[]): void =>
  expectGoal(run, symptoms.stuckInJoint, (run) => {
    for (let leaderCount = 0; leaderCount < 3; leaderCount++) {
      const leader = findOrWaitForLeader(run, among);
      const isOver = () => !isJoint(run, leader.id) || !stillLeads(run, leader);
      if (!waitFor(run, appliedWithinMs, isOver)) {
        missGoal(`the leader ${leader.id} never leaves the joint configuration`);
      }

      // If the leader was deposed, this write lets its successor commit an entry of its own term.
      expectAnswered(run, `after-change=${run.steps}`, among);
      if (!isJoint(run, leader.id)) return;
    }
  });
