// Takes away all nodes of a simulated cluster but a minimal quorum, and expects progress from it.
// A minimal quorum is a smallest set of nodes that has a majority of each group of voters in the
// current configuration (a joint configuration has two groups, §6). This exposes a node that waits
// for more than a majority, or that counts by the wrong configuration.

import { isMajority } from '../../checks/quorums.ts';
import { isUpToDate } from '../../checks/steps.ts';
import type { Run } from '../../cluster/run.ts';
import type { NodeId } from '../../node/contract.ts';
import type { Configuration } from '../../node/log.ts';
import { list, formatVoters } from '../../trace/format-values.ts';
import { expectAsOneCheck } from '../drivers/expectations.ts';
import { leads, logAt, catchMissedGoal, nodesExcept, restartAll } from '../trial.ts';

export interface Outage {
  /** What happens to the nodes outside the quorum. */
  readonly rest: 'down' | 'cut off';
  /**
   * Whether the quorum should include a current leader ('stays') or exclude it ('goes'), if there
   * is a choice.
   */
  readonly leader: 'stays' | 'goes';
}

/**
 * The most times that a quorum is chosen. A change in progress may need several: first a quorum of
 * the joint configuration, and then one of the new configuration.
 */
const maxQuorumChoices = 4;

/**
 * Keeps only a minimal quorum, and runs `check` on it. If the configuration changes meanwhile, so
 * that those nodes are too few or no longer minimal, it chooses again. Afterward, all nodes are up
 * and connected.
 */
export function withMinimalQuorum(
  run: Run,
  outage: Outage,
  check: (run: Run, quorum: readonly NodeId[]) => void,
): void {
  // This starts out empty, which is no quorum, so the first round chooses among all nodes.
  let lastQuorum: readonly NodeId[] = [];
  for (let choices = 0; choices < maxQuorumChoices; choices++) {
    let smallest: readonly NodeId[];
    if (findQuorumWitness(run, lastQuorum) !== undefined) {
      // The last round's nodes are still enough. Go on only if even fewer of them will do.
      smallest = findMinimalQuorum(run, lastQuorum, outage);
      if (smallest.length === lastQuorum.length) break;
    } else {
      healAndRestartAll(run);
      smallest = findMinimalQuorum(run, run.cluster.nodes, outage);
    }

    const rest = nodesExcept(run, ...smallest);
    if (outage.rest === 'down') {
      for (const node of rest) run.attempt({ type: 'crash', node });
    } else if (rest.length > 0) {
      run.partition(rest, [...smallest]);
    }

    expectAsOneCheck(run, (run) => whileQuorumHolds(run, smallest, () => check(run, smallest)));
    lastQuorum = smallest;
  }
  healAndRestartAll(run);
}

export function healAndRestartAll(run: Run): void {
  run.heal();
  restartAll(run);
}

const groupsOf = (run: Run, id: NodeId): Configuration =>
  run.stateOf(id).configuration ?? [run.cluster.nodes];

export const listRunningLeaders = (run: Run, nodes = run.cluster.nodes): NodeId[] =>
  nodes.filter((id) => run.cluster.isUp(id) && leads(run, id));

/** Whether these nodes are a majority of each group in one node's configuration. */
export const hasMajority = (run: Run, id: NodeId, nodes: readonly NodeId[]): boolean =>
  isMajority(groupsOf(run, id), new Set(nodes));

/** Whether a node is a voter that can win an election with the votes of these nodes. */
export function canWinElectionWith(run: Run, id: NodeId, nodes: readonly NodeId[]): boolean {
  const voters = nodes.filter((voter) => isUpToDate(run.stateOf(id), run.stateOf(voter)));
  return groupsOf(run, id).flat().includes(id) && hasMajority(run, id, voters);
}

/**
 * Decides whether a correct Raft must make progress with only these nodes. If so, it returns a
 * "witness": a node in whose configuration they are a quorum. Otherwise, it returns undefined.
 * Each node goes by the latest configuration in its own log (§6).
 */
function findQuorumWitness(run: Run, nodes: readonly NodeId[]): NodeId | undefined {
  const leaders = listRunningLeaders(run, nodes);

  // Without a leader, some voter must be able to win. Nothing is expected of a node without a vote,
  // which may be a learner or know that it was removed.
  if (leaders.length === 0) return nodes.find((id) => canWinElectionWith(run, id, nodes));

  // A leader needs a majority of each of its groups, even if it has no vote itself. One that lacks
  // it may keep the others from voting (thesis §4.2.3), so every running leader must have one.
  return leaders.every((id) => hasMajority(run, id, nodes)) ? leaders[0] : undefined;
}

/**
 * Returns the smallest quorum among these nodes, or all of them if they contain no quorum. Having
 * or lacking a leader, as requested, counts before size. Ties go to the shortest logs, which need
 * the most repair.
 */
export function findMinimalQuorum(
  run: Run,
  nodes: readonly NodeId[],
  { leader }: Pick<Outage, 'leader'>,
): readonly NodeId[] {
  const wantsLeader = leader === 'stays';
  const leaderPenalty = (quorum: readonly NodeId[]) => {
    const hasLeader = listRunningLeaders(run, quorum).length > 0;
    return hasLeader === wantsLeader ? 0 : 1;
  };
  const countEntries = (quorum: readonly NodeId[]) =>
    quorum.reduce((sum, id) => sum + logAt(run, id).lastIndex, 0);

  const quorums = listSubsets(nodes).filter(
    (subset) => findQuorumWitness(run, subset) !== undefined,
  );
  quorums.sort(
    (one, other) =>
      leaderPenalty(one) - leaderPenalty(other) ||
      one.length - other.length ||
      countEntries(one) - countEntries(other),
  );
  return quorums[0] ?? nodes;
}

/** For [A, B], the subsets are [], [B], [A], and [A, B]. */
function listSubsets(nodes: readonly NodeId[]): NodeId[][] {
  let subsets: NodeId[][] = [[]];
  for (const id of nodes) subsets = subsets.flatMap((subset) => [subset, [...subset, id]]);
  return subsets;
}

/** Aborts a liveness check whose nodes are no longer a quorum. */
class QuorumLostError extends Error {}

/**
 * Runs `check`, but abandons it without a failure if a pending membership change makes these nodes
 * too few for a quorum.
 */
export function whileQuorumHolds(run: Run, quorum: readonly NodeId[], check: () => void): void {
  // No change can need more than all nodes.
  if (nodesExcept(run, ...quorum).length === 0) return check();

  // The listener keeps this current, so that a failure can cite the witness's configuration.
  let witness = findQuorumWitness(run, quorum);
  if (witness === undefined) return;

  // A listener can't be removed from a run, so this flag switches it off.
  let isWatching = true;
  run.listen(({ node }) => {
    if (!isWatching) return;
    // A step of the network alone changes no node's log or role.
    if (node === undefined) return;

    witness = findQuorumWitness(run, quorum);
    if (witness === undefined) throw new QuorumLostError();
  });

  try {
    const missed = catchMissedGoal(check);
    if (!missed) return;
    missed.message = `${missed.message}. ${explainQuorum(run, quorum, witness)}`;
    throw missed;
  } catch (error) {
    if (!(error instanceof QuorumLostError)) throw error;
  } finally {
    isWatching = false;
  }
}

function describeOutage(run: Run, quorum: readonly NodeId[]): string {
  const { cluster } = run;
  const rest = nodesExcept(run, ...quorum);
  const subject = `${list(quorum)} ${quorum.length > 1 ? 'are' : 'is'}`;
  if (!rest.some((id) => cluster.isUp(id))) return `Only ${subject} up`;

  const isLinkedToQuorum = (outsider: NodeId) =>
    quorum.some((id) => cluster.connected(outsider, id) || cluster.connected(id, outsider));
  if (!rest.some(isLinkedToQuorum)) return `${subject} up, and cut off only from ${list(rest)}`;

  return quorum.length > 1 ? `${subject} up, and can reach each other` : `${subject} up`;
}

/**
 * Explains why these nodes should have made progress. For example: "Only B and C are up. That is
 * enough for a majority of the voters in B's latest configuration: A B C (§6)".
 */
function explainQuorum(run: Run, quorum: readonly NodeId[], witness: NodeId): string {
  const enough = `${describeOutage(run, quorum)}. That is enough for a majority of`;
  const { configuration } = run.stateOf(witness);
  if (!configuration) return `${enough} ${run.cluster.nodes.length} nodes`;
  const voters =
    configuration.length > 1
      ? `each group of voters in ${witness}'s joint`
      : `the voters in ${witness}'s latest`;
  return `${enough} ${voters} configuration: ${formatVoters(configuration)} (§6)`;
}
