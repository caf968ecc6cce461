// Writes sentences about what the lifelines of a space-time diagram can't show: the nodes' logs,
// the voters, the clocks, and the direction of cut links. Most of them go above the diagram, to
// describe the state in which it begins. A `World` is the state of the whole cluster.

import { linkKey } from '../../cluster/network.ts';
import type { World } from '../../cluster/world.ts';
import type { NodeState } from '../../node/contract.ts';
import { logOf } from '../../node/log.ts';
import type { TraceHeader } from '../../trace/trace.gen.ts';
import { isEntry, list } from '../../trace/format-values.ts';
import { fieldOf } from '../moment/step-summary.ts';
import { abbreviateCommand } from '../narrator/messages.ts';
import { truncateToLength } from './text-layout.ts';

/** A longer log is shortened to its last entries. */
const maxEntriesShown = 6;

/** Returns a sentence for each group of nodes with the same data, or none if no node has any. */
export function describeNodeHoldings({ nodes, states }: World): string[] {
  const holdings = nodes.map((node) => formatHoldings(states[node]));
  if (holdings.every((holding) => holding === '')) return [];

  return [...new Set(holdings)].map((holding) => {
    const holders = nodes.filter((_, position) => holdings[position] === holding);
    return `${list(holders)} ${holders.length > 1 ? 'have' : 'has'} ${holding || 'no entries'}.`;
  });
}

/** Says what a node holds after a restart. Returns '' for a node that stores no commands. */
export function describeRecoveredState(state: NodeState): string {
  if (!state.log && !('accepted' in state)) return '';

  // The commitIndex is worth mentioning here even if it is 0, so it gets a separate clause.
  const holdings = formatHoldings({ ...state, commitIndex: 0 });
  const commitClause =
    state.commitIndex === undefined ? '' : `, with commitIndex ${state.commitIndex}`;
  const nothing = state.log ? 'no entries' : 'no accepted value';
  return `It has ${holdings || nothing}${commitClause}.`;
}

/** Lists a node's snapshot, entries, and commitIndex, or the value that it accepted in Paxos. */
function formatHoldings(state?: NodeState): string {
  if (!state) return '';
  const accepted = fieldOf(state, 'accepted');
  if (isEntry(accepted)) return `accepted ${accepted.command} in term ${accepted.term}`;

  const { lastIncludedIndex } = logOf(state);
  // A node without a `snapshot` field is assumed to have one for the entries that it discarded.
  // Otherwise, a crash between two writes may leave the snapshot ending before or after those.
  const snapshotEnd =
    state.snapshot === undefined ? lastIncludedIndex : (state.snapshot?.lastIncludedIndex ?? 0);
  const entries = formatEntries(state);

  const parts: string[] = [];
  if (snapshotEnd > 0) parts.push(`a snapshot up to entry ${snapshotEnd}`);
  if (snapshotEnd < lastIncludedIndex) {
    parts.push(`a gap up to entry ${lastIncludedIndex} that no snapshot covers`);
  }
  if (entries) parts.push(entries);
  if (state.commitIndex) parts.push(`commitIndex ${state.commitIndex}`);
  return list(parts);
}

/** Returns text such as `entries 1–3 (term 1: x=1, x=2; term 2: x=3)`, or '' for an empty log. */
function formatEntries(state: NodeState): string {
  const log = logOf(state);
  const { lastIncludedIndex, lastIndex } = log;
  const firstShown = Math.max(lastIncludedIndex, lastIndex - maxEntriesShown) + 1;
  const entries = log.entriesFrom(firstShown);
  if (entries.length === 0) return '';

  const commands = entries.map(({ term, command }, position) => {
    const text = truncateToLength(abbreviateCommand(command), 22);
    const continuesTerm = entries[position - 1]?.term === term;
    if (continuesTerm) return `, ${text}`;
    return `${position > 0 ? '; ' : ''}term ${term}: ${text}`;
  });
  const firstIndex = lastIncludedIndex + 1;
  const range =
    firstIndex === lastIndex ? `entry ${firstIndex}` : `entries ${firstIndex}–${lastIndex}`;
  const ellipsis = firstShown > firstIndex ? '…; ' : '';
  return `${range} (${ellipsis}${commands.join('')})`;
}

/** Returns a sentence that names the voters, unless every node is a voter. */
export function describeInitialVoters({ nodes, states }: World): string[] {
  // The first node that knows a configuration speaks for all. If none does, every node votes.
  const votersByNode = nodes.map((node) => states[node]?.configuration?.flat() ?? []);
  const voters = votersByNode.find(({ length }) => length > 0) ?? nodes;
  if (voters.length >= nodes.length) return [];
  const noun = voters.length > 1 ? 'voters' : 'voter';
  return [`The cluster began with ${list(voters)} as its only ${noun}.`];
}

/** Returns a sentence for each clock that runs too fast or too slow. */
export const describeClockRates = ({ clockRates = {} }: TraceHeader): string[] =>
  Object.entries(clockRates)
    .filter(([, rate]) => rate !== 1)
    .map(
      ([node, rate]) => `${node}'s clock runs at ${Math.round(100 * rate)}% of the right speed.`,
    );

/** Returns at most one sentence, such as `Nothing gets from A to C, or from B and C to A.` */
export function describeCutLinks({ nodes, cut }: World): string[] {
  // Senders that can't reach the same receivers are named together.
  const unreachable = nodes.map((from) => list(nodes.filter((to) => cut.has(linkKey(from, to)))));
  const directions = [...new Set(unreachable)].filter(Boolean).map((receivers) => {
    const senders = nodes.filter((_, position) => unreachable[position] === receivers);
    return `from ${list(senders)} to ${receivers}`;
  });
  return directions.length > 0 ? [`Nothing gets ${directions.join(', or ')}.`] : [];
}
