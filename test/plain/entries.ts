// Reads and writes a log that is plain data, compacted or not, and tells who the voters are according to it.

import type { NodeId } from '../../lib/node/contract.ts';
import type { CompactedLog, Configuration, Entry } from '../../lib/node/log.ts';
import type { Server, State } from './server.ts';

/** A list is a log of which nothing was discarded. */
const view = ({ log }: State): CompactedLog =>
  'lastIncludedIndex' in log ? log : { lastIncludedIndex: 0, lastIncludedTerm: 0, entries: log };

/** The index just before the first entry. */
export const baseIndex = (state: State) => view(state).lastIncludedIndex;
export const lastIndex = (state: State) => baseIndex(state) + view(state).entries.length;
export const lastTerm = (state: State) => termAt(state, lastIndex(state)) ?? 0;

export function termAt(state: State, index: number): number | undefined {
  const { lastIncludedIndex, lastIncludedTerm, entries } = view(state);
  return index === lastIncludedIndex
    ? lastIncludedTerm
    : entries[index - lastIncludedIndex - 1]?.term;
}

/** The entries after one index, up to and including another. Neither may be below the base index. */
export function entriesAfter(state: State, index: number, upTo = Infinity): Entry[] {
  const { lastIncludedIndex, entries } = view(state);
  return entries.slice(index - lastIncludedIndex, upTo - lastIncludedIndex);
}

/** Replaces whatever follows an index with these entries. */
export function writeAfter(server: Server, index: number, entries: readonly Entry[]): void {
  const { options, state, effects } = server;
  const all = [...entriesAfter(state, baseIndex(state), index), ...entries];
  state.log = options.snapshots ? { ...view(state), entries: all } : all;
  effects.push({ type: 'persist', fields: { log: { upTo: index, from: index + 1, entries } } });
  refreshConfiguration(server);
}

export function append(server: Server, entry: Omit<Entry, 'term'>): void {
  writeAfter(server, lastIndex(server.state), [{ term: server.state.currentTerm, ...entry }]);
}

const everyone = ({ id, peers }: State): Configuration => [[id, ...peers].sort()];

/** The latest configuration up to an index, and the index of its entry, or the base index if it has none. */
export function configurationAt(state: State, upTo: number) {
  const { lastIncludedIndex, entries } = view(state);
  for (let index = upTo; index > lastIncludedIndex; index--) {
    const groups = entries[index - lastIncludedIndex - 1]?.configuration;
    if (groups) return { index, groups };
  }
  return { index: lastIncludedIndex, groups: state.snapshot?.configuration ?? everyone(state) };
}

/** A configuration counts as soon as it is in the log, and no longer once it is deleted (§6). */
export function refreshConfiguration({ options, state }: Server): void {
  if (options.membership) state.configuration = configurationAt(state, lastIndex(state)).groups;
}

const groupsOf = (state: State) => state.configuration ?? everyone(state);

export const isVoter = (state: State, id: NodeId) =>
  groupsOf(state).some((group) => group.includes(id));

export const isQuorum = (state: State, agrees: (id: NodeId) => boolean) =>
  groupsOf(state).every((group) => 2 * group.filter(agrees).length > group.length);

/** True for a voter, and for a node whose removal is not known to be committed. */
export function isInvolved(state: State, id: NodeId): boolean {
  if (isVoter(state, id)) return true;
  const { index } = configurationAt(state, lastIndex(state));
  return (
    index > state.commitIndex &&
    configurationAt(state, index - 1)
      .groups.flat()
      .includes(id)
  );
}
