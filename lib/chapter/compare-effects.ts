// Compares the effects of two steps, such as the messages that they send and their writes to disk.
// Two correct implementations may list the same effects in different orders, so order is ignored,
// with one exception: a message must not leave before a write that it should wait for.

import type { Effect } from '../node/contract.ts';
import { canonical, sameContent } from '../node/canonical.ts';

/** The effects that only the left list has, and those that only the right list has. */
type EffectDifference = [onlyLeft: Effect[], onlyRight: Effect[]];

/** Gives an effect a rank. Two effects match only if their contents and their ranks are equal. */
type RankEffect = (effects: readonly Effect[], position: number) => number;

/**
 * `left` has the expected effects, and `right` the actual ones.
 *
 * Duplicate messages count, but of the effects on one timer, only the last counts. If the lists
 * differ in nothing else, a message that `right` sends too early is reported on both sides:
 * `[persist, send]` against `[send, persist]` gives `[[send], [send]]`.
 */
export function compareEffects(
  left: readonly Effect[],
  right: readonly Effect[],
): EffectDifference {
  if (sameContent(left, right)) return [[], []];

  // First compare the contents alone.
  const sameRankForAll = () => 0;
  const [onlyLeft, onlyRight] = findUnmatched(left, right, sameRankForAll);
  if (onlyLeft.length > 0 || onlyRight.length > 0) return [onlyLeft, onlyRight];

  // The lists differ only in their order, which matters only if there is a write to wait for.
  if (!left.some(isWrite)) return [[], []];
  return findUnmatched(left, right, rankByPrecedingWrites(left));
}

function findUnmatched(
  left: readonly Effect[],
  right: readonly Effect[],
  rank: RankEffect,
): EffectDifference {
  const leftGroups = groupMatchingEffects(left, rank);
  const rightGroups = groupMatchingEffects(right, rank);
  return [subtractGroups(leftGroups, rightGroups), subtractGroups(rightGroups, leftGroups)];
}

type EffectGroups = Map<string, Effect[]>;

function groupMatchingEffects(effects: readonly Effect[], rank: RankEffect): EffectGroups {
  const lastEffectByTimer = new Map<string, Effect>();
  for (const effect of effects) {
    if ('timer' in effect) lastEffectByTimer.set(effect.timer, effect);
  }

  const groups: EffectGroups = new Map();
  for (const [position, effect] of effects.entries()) {
    const isOverridden = 'timer' in effect && lastEffectByTimer.get(effect.timer) !== effect;
    if (isOverridden) continue;

    const key = `${rank(effects, position)} ${canonical(effect)}`;
    groups.set(key, [...(groups.get(key) ?? []), effect]);
  }
  return groups;
}

/** Subtracts multisets: three copies of a message minus one copy leaves two. */
function subtractGroups(groups: EffectGroups, toRemove: EffectGroups): Effect[] {
  return [...groups].flatMap(([key, copies]) => copies.slice(toRemove.get(key)?.length ?? 0));
}

/**
 * Ranks a message by the number of writes that it waits for, so that a message that leaves too
 * early gets a lower rank than in `expected`, and finds no match. Waiting for more writes is no
 * mistake, so the rank is capped at the expected number. All other effects have rank 0.
 */
function rankByPrecedingWrites(expected: readonly Effect[]): RankEffect {
  const expectedWrites = new Map<string, number>();
  for (const [position, effect] of expected.entries()) {
    expectedWrites.set(canonical(effect), countWritesBefore(expected, position));
  }

  return (effects, position) => {
    const effect = effects[position];
    if (effect?.type !== 'send') return 0;

    const maxRank = expectedWrites.get(canonical(effect)) ?? 0;
    return Math.min(countWritesBefore(effects, position), maxRank);
  };
}

function countWritesBefore(effects: readonly Effect[], position: number): number {
  return effects.slice(0, position).filter(isWrite).length;
}

const isWrite = ({ type }: Effect) => type === 'persist';
