// Finds the log entries that a picture should highlight after a check has reported a violation.
// Unlike the finders in contradictions.ts, these read whole logs, so they don't run for every step
// of every run. A `Contradiction` is a broken guarantee in words (`says`), with the entries to
// highlight (`marks`). A `World` is the state of the whole cluster after a step.

import type { World } from '../../cluster/world.ts';
import type { NodeId } from '../../node/contract.ts';
import type { Entry } from '../../node/log.ts';
import { logOf } from '../../node/log.ts';
import type { Contradiction } from './contradictions.ts';
import { formatEntryCommand } from './contradictions.ts';

interface LocatedEntry {
  readonly node: NodeId;
  readonly index: number;
  readonly entry: Entry;
  /** The term of the preceding entry in the same log, or 0 if there is none. */
  readonly termBefore: number;
}

export const findBrokenLog = (world: World): Contradiction | undefined =>
  findAppliedMissingEntry(world) ?? findDecreasingTerm(world) ?? findConflictingCommands(world);

function findAppliedMissingEntry({ states }: World): Contradiction | undefined {
  const state = Object.values(states).find(
    (each) => (each.lastApplied ?? 0) > logOf(each).lastIndex,
  );
  if (!state) return undefined;

  // To show what is missing, also mark the entry on a node that has committed that index.
  const index = logOf(state).lastIndex + 1;
  const committedCopies = Object.values(states).flatMap((each) => {
    const entry = logOf(each).entryAt(index);
    return entry && (each.commitIndex ?? 0) >= index ? { node: each.id, index, entry } : [];
  });
  const logEnd = index > 1 ? `ends at index ${index - 1}` : 'is empty';
  return {
    title: 'A missing entry was applied',
    says: `${state.id} counts entry ${index} as applied, but its log ${logEnd}.`,
    marks: [...committedCopies.slice(0, 1), { node: state.id, index }],
  };
}

const listAllEntries = ({ states }: World): LocatedEntry[] =>
  Object.values(states).flatMap((state) => {
    const log = logOf(state);
    return log.entriesFrom(1).map((entry, offset) => {
      const index = log.lastIncludedIndex + 1 + offset;
      return { node: state.id, index, entry, termBefore: log.termAt(index - 1) ?? 0 };
    });
  });

function findDecreasingTerm(world: World): Contradiction | undefined {
  const found = listAllEntries(world).find(({ entry, termBefore }) => entry.term < termBefore);
  if (!found) return undefined;
  const { node, index, entry, termBefore } = found;
  return {
    title: 'An old entry follows a newer one',
    says: `On ${node}, ${formatEntryCommand(entry)} from term ${entry.term} now follows an entry from term ${termBefore}. No leader has ever had such a log.`,
    marks: [{ node, index }],
  };
}

function findConflictingCommands(world: World): Contradiction | undefined {
  const firstByIndexAndTerm = new Map<string, LocatedEntry>();
  for (const second of listAllEntries(world)) {
    const { node, index, entry } = second;
    const key = `${index} ${entry.term}`;
    const first = firstByIndexAndTerm.get(key);
    if (!first) firstByIndexAndTerm.set(key, second);
    if (!first || first.entry.command === entry.command) continue;
    return {
      title: 'Same index and term, different commands',
      says: `At index ${index}, ${first.node} has ${formatEntryCommand(first.entry)} and ${node} has ${formatEntryCommand(entry)}, both from term ${entry.term}.`,
      marks: [
        { node: first.node, index },
        { node, index },
      ],
    };
  }
  return undefined;
}
