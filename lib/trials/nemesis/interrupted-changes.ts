// Interrupts membership changes by crashing all nodes but a minimal quorum, which must still serve clients and finish the
// change. This exposes wrong quorums in a joint configuration (§6), and a new leader that never ends one.

import { isMajority, isSameConfiguration } from '../../checks/quorums.ts';
import { Clients } from '../../cluster/clients.ts';
import { randomFrom } from '../../cluster/random.ts';
import type { Run } from '../../cluster/run.ts';
import type { NodeId } from '../../node/contract.ts';
import { changeVotersTo, isJoint, votersOf } from '../drivers/administrator.ts';
import {
  appliedWithinMs,
  currentLeader,
  expectAnswered,
  stillLeads,
  waitFor,
} from '../drivers/expectations.ts';
import type { Outage } from './minimal-quorum.ts';
import { withMinimalQuorum } from './minimal-quorum.ts';
import type { Abilities } from '../trial.ts';
import { expect, miss, others } from '../trial.ts';
import { symptoms } from '../symptoms.ts';

interface Interruption extends Pick<Outage, 'leader'> {
  /**
   * The new voters, as indexes into this order of the nodes: the leader, the other voters, the rest. If A leads A B C, then [0,
   * 3, 4] is A D E.
   */
  readonly places: readonly number[];
}

const interruptions: readonly Interruption[] = [
  // From A B C to B C D: B and C are a majority of both groups, but only half of all four voters.
  { places: [1, 2, 3], leader: 'goes' },
  // From A B C to A D E, without A: no running node belongs to both groups.
  { places: [0, 3, 4], leader: 'goes' },
  // From A B C to A B D: A keeps leading, and must not wait for C, which it removes.
  { places: [0, 1, 3], leader: 'stays' },
];

/** Three of five nodes are the voters. They are replaced again and again, and each change is interrupted. */
export function interruptChanges(run: Run, abilities: Abilities): void {
  const { id } = currentLeader(run);
  changeVotersTo(run, [id, ...others(run, id).slice(0, 2)]);
  for (const interruption of interruptions) interrupt(run, interruption, abilities);
}

/** Starts a change. Once a majority of the old voters stores its first entry, drops all messages and crashes the spare nodes. */
function interrupt(run: Run, interruption: Interruption, abilities: Abilities): void {
  const { id } = currentLeader(run);
  const old = votersOf(run, id);
  const nodes = [...new Set([id, ...old, ...others(run, id)])];
  const voters = nodes.filter((_, place) => interruption.places.includes(place));
  changeVotersTo(run, voters, (run) => {
    const hasChanged = (node: NodeId) =>
      !isSameConfiguration(run.stateOf(node).configuration ?? [old], [old]);
    return isMajority([old], new Set(old.filter(hasChanged)));
  });
  run.dropAll();
  expectMinimalQuorumServes(run, interruption.leader, abilities);
}

/**
 * Makes clients pause before they follow a redirect. Followers point to a crashed leader until they elect another, and retrying
 * at once would use up most steps of a run.
 */
export const slowRedirects = { redirect: 40 };

/** Crashes all nodes but a minimal quorum, and expects progress from it while a client keeps writing. */
export function expectMinimalQuorumServes(
  run: Run,
  leader: Outage['leader'],
  abilities: Abilities,
): void {
  withMinimalQuorum(run, { rest: 'down', leader }, (run, kept) => {
    const clients = new Clients(['Wes'], randomFrom(run.steps), {
      ...slowRedirects,
      keys: ['w'],
      pause: 150,
      isAnonymous: true,
    });
    run.underLoad({ clients }, () => expectProgress(run, kept, abilities));
  });
}

/** Expects these nodes to serve a write and every kind of read, and to end a joint configuration that is in their leader's log. */
export function expectProgress(run: Run, among: readonly NodeId[], { clients }: Abilities): void {
  expectAnswered(run, `majority=${run.steps}`, among);
  if (among.some((id) => isJoint(run, id))) expectJointEnds(run, among);
  for (const read of clients ? (['index', 'lease'] as const) : []) {
    expectAnswered(run, { client: 'Zoe', sequence: run.steps, command: 'majority?', read }, among);
  }
}

const expectJointEnds = (run: Run, among: readonly NodeId[]): void =>
  expect(run, symptoms.stuckInJoint, (run) => {
    for (let leaders = 0; leaders < 3; leaders++) {
      const leader = currentLeader(run, among);
      const isOver = () => !isJoint(run, leader.id) || !stillLeads(run, leader);
      if (!waitFor(run, appliedWithinMs, isOver)) miss(`${leader.id} leads, but never ends it`);
      expectAnswered(run, `after-change=${run.steps}`, among);
      if (!isJoint(run, leader.id)) return;
    }
  });
