// Says what a diagram's lifelines can't show: the logs, the voters, the clocks, and the direction of cut links.

import { linkKey } from '../../cluster/network.ts';
import type { World } from '../../cluster/world.ts';
import type { NodeState } from '../../node/contract.ts';
import { logOf } from '../../node/log.ts';
import type { TraceHeader } from '../../trace/trace.gen.ts';
import { isEntry, list } from '../../trace/format-values.ts';
import { fieldOf } from '../moment/step-summary.ts';
import { abbreviateCommand } from '../narrator/messages.ts';
import { truncateToLength } from './text-layout.ts';

const mostEntries = 6;

/** A sentence for each group of nodes that hold the same. None if all hold nothing. */
export function describeNodeHoldings({ nodes, states }: World): string[] {
  const held = nodes.map((node) => sayHeld(states[node]));
  if (!held.some(Boolean)) return [];
  return [...new Set(held)].map((says) => {
    const holders = nodes.filter((_, place) => held[place] === says);
    return `${list(holders)} ${holders.length > 1 ? 'have' : 'has'} ${says || 'no entries'}.`;
  });
}

/** What a node holds after a restart. Empty for a node that stores no commands. */
export function describeRecoveredState(state: NodeState): string {
  if (!state.log && !('accepted' in state)) return '';
  const held = sayHeld({ ...state, commitIndex: 0 });
  const nothing = state.log ? 'no entries' : 'no accepted value';
  const { commitIndex } = state;
  return `It has ${held || nothing}${commitIndex === undefined ? '' : `, with commitIndex ${commitIndex}`}.`;
}

function sayHeld(state?: NodeState): string {
  if (!state) return '';
  const accepted = fieldOf(state, 'accepted');
  if (isEntry(accepted)) return `accepted ${accepted.command} in term ${accepted.term}`;
  const log = logOf(state);
  const { lastIncludedIndex, lastIndex } = log;
  const first = Math.max(lastIncludedIndex, lastIndex - mostEntries) + 1;
  const entries = log.entriesFrom(first).map(({ term, command }, place, all) => {
    const lead = all[place - 1]?.term === term ? ', ' : `${place > 0 ? '; ' : ''}term ${term}: `;
    return lead + truncateToLength(abbreviateCommand(command), 22);
  });
  const oldest = lastIncludedIndex + 1;
  const range = oldest === lastIndex ? `entry ${oldest}` : `entries ${oldest}–${lastIndex}`;
  // After a crash between two writes, the snapshot may end before or after the start of the log.
  const covered =
    state.snapshot === undefined ? lastIncludedIndex : (state.snapshot?.lastIncludedIndex ?? 0);
  const parts = [
    covered > 0 && `a snapshot up to entry ${covered}`,
    covered < lastIncludedIndex && `a gap up to entry ${lastIncludedIndex} that no snapshot covers`,
    entries.length > 0 && `${range} (${first > oldest ? '…; ' : ''}${entries.join('')})`,
    state.commitIndex && `commitIndex ${state.commitIndex}`,
  ];
  return list(parts.flatMap((part) => part || []));
}

/** Who votes, unless all do. */
export function describeInitialVoters({ nodes, states }: World): string[] {
  const all = nodes.map((node) => states[node]?.configuration?.flat() ?? []);
  const voters = all.find(({ length }) => length > 0) ?? nodes;
  const only = `its only ${voters.length > 1 ? 'voters' : 'voter'}`;
  return voters.length < nodes.length ? [`The cluster began with ${list(voters)} as ${only}.`] : [];
}

/** A sentence for each clock that runs too fast or too slow. */
export const describeClockRates = ({ clockRates = {} }: TraceHeader): string[] =>
  Object.entries(clockRates).flatMap(([node, rate]) =>
    rate === 1 ? [] : `${node}'s clock runs at ${Math.round(100 * rate)}% of the right speed.`,
  );

/** `Nothing gets from A to C, or from B and C to A.` */
export function describeCutLinks({ nodes, cut }: World): string[] {
  const unreached = nodes.map((from) => list(nodes.filter((to) => cut.has(linkKey(from, to)))));
  const ways = [...new Set(unreached)]
    .filter(Boolean)
    .map((to) => `from ${list(nodes.filter((_, place) => unreached[place] === to))} to ${to}`);
  return ways.length > 0 ? [`Nothing gets ${ways.join(', or ')}.`] : [];
}
