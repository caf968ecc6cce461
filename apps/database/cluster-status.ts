// Says what the nodes of a cluster show, for somebody who is waiting for an answer.

import { list } from '../../lib/trace/format-values.ts';
import type { DatabaseNodeStatus } from './processes.ts';

/** Takes the status of each node that answers. Until one of them leads, the one that has committed the most says who votes. */
export function describeClusterAvailability(statuses: readonly DatabaseNodeStatus[]): string {
  const [leader] = statuses
    .filter(({ role }) => role === 'leader')
    .sort((a, b) => b.currentTerm - a.currentTerm);
  const [furthest] = statuses.toSorted((a, b) => b.commitIndex - a.commitIndex);
  const voters = (leader ?? furthest)?.voters;
  if (!voters) return 'No node answers.';
  const silent = voters.filter((voter) => !statuses.some(({ id }) => id === voter));
  if (2 * silent.length >= voters.length) {
    return `A majority of the voters has to be running, but there is no answer from ${list(silent)}.`;
  }
  if (!leader) return 'A majority of the voters is running, but there is no leader.';
  const { id, commitIndex, lastApplied = commitIndex } = leader;
  return lastApplied < commitIndex
    ? `${id} leads, but has applied only ${lastApplied} of ${commitIndex} committed entries.`
    : `${id} leads, and a majority of the voters is running.`;
}
