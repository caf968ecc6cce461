// Points at what is wrong in the logs of a moment at which a check has found a violation.
// Unlike the finders in contradictions.ts, these read whole logs, so they are not asked at every moment.

import type { World } from '../../cluster/world.ts';
import { logOf } from '../../node/log.ts';
import type { Contradiction } from './contradictions.ts';
import { formatEntryCommand } from './contradictions.ts';

function appliedWithoutEntry({ states }: World): Contradiction | undefined {
  const state = Object.values(states).find(
    (each) => (each.lastApplied ?? 0) > logOf(each).lastIndex,
  );
  if (!state) return undefined;
  const index = logOf(state).lastIndex + 1;
  const holders = Object.values(states).flatMap((each) => {
    const entry = logOf(each).entryAt(index);
    return entry && (each.commitIndex ?? 0) >= index ? { node: each.id, index, entry } : [];
  });
  return {
    title: 'A missing entry was applied',
    says: `${state.id} counts entry ${index} as applied, but its log ${index > 1 ? `ends at index ${index - 1}` : 'is empty'}.`,
    marks: [...holders.slice(0, 1), { node: state.id, index }],
  };
}

const entriesIn = ({ states }: World) =>
  Object.values(states).flatMap((state) => {
    const log = logOf(state);
    return log.entriesFrom(1).map((entry, place) => {
      const index = log.lastIncludedIndex + 1 + place;
      return { node: state.id, index, entry, termBefore: log.termAt(index - 1) ?? 0 };
    });
  });

function termsGoBack(world: World): Contradiction | undefined {
  const found = entriesIn(world).find(({ entry, termBefore }) => entry.term < termBefore);
  if (!found) return undefined;
  const { node, index, entry, termBefore } = found;
  return {
    title: 'An old entry follows a newer one',
    says: `On ${node}, ${formatEntryCommand(entry)} from term ${entry.term} now follows an entry from term ${termBefore}. No leader has ever had such a log.`,
    marks: [{ node, index }],
  };
}

function sameTermOtherCommand(world: World): Contradiction | undefined {
  const known = new Map<string, ReturnType<typeof entriesIn>[number]>();
  for (const second of entriesIn(world)) {
    const { node, index, entry } = second;
    const first = known.get(`${index} ${entry.term}`) ?? second;
    known.set(`${index} ${entry.term}`, first);
    if (first.entry.command === entry.command) continue;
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

export const findBrokenLog = (world: World): Contradiction | undefined =>
  appliedWithoutEntry(world) ?? termsGoBack(world) ?? sameTermOtherCommand(world);
