// When a request to the database takes long, the user wants to know why. This file sums up in one
// sentence whether the cluster has a majority and a leader.

import { list } from '../../lib/trace/format-values.ts';
import type { DatabaseNodeStatus } from './processes.ts';

/** Takes the status of each node that answers. */
export function describeClusterAvailability(statuses: readonly DatabaseNodeStatus[]): string {
  const [leader] = statuses
    .filter(({ role }) => role === 'leader')
    .sort((a, b) => b.currentTerm - a.currentTerm);

  // Without a leader, the node that has committed the most is trusted to know the voters.
  const [mostCommitted] = statuses.toSorted((a, b) => b.commitIndex - a.commitIndex);
  const voters = (leader ?? mostCommitted)?.voters;
  if (!voters) return 'No node is responding.';

  const silent = voters.filter((voter) => !statuses.some(({ id }) => id === voter));
  const lacksMajority = 2 * silent.length >= voters.length;
  if (lacksMajority) {
    return `A majority of the voters must be running, but there is no response from ${list(silent)}.`;
  }
  if (!leader) return 'A majority of the voters is running, but there is no leader.';

  // A node written by a user may not report `lastApplied`.
  const { id, commitIndex } = leader;
  const lastApplied = leader.lastApplied === undefined ? commitIndex : leader.lastApplied;
  return lastApplied < commitIndex
    ? `Node ${id} is the leader, but has applied only ${lastApplied} of ${commitIndex} committed entries.`
    : `Node ${id} is the leader, and a majority of the voters is running.`;
}
