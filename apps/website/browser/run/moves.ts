// Changes a live run: one more move after some step, or other rules.

import type { Move } from '../../../../lib/cluster/moves.ts';
import { allPowers, diskPowers, movesIn } from '../../../../lib/cluster/moves.ts';
import { eventBetween } from '../../../../lib/story/narrator/events.ts';
import type { Place } from './address.ts';
import type { LiveRun, ReaderMove, Played } from './live-run.ts';
import { play, withLeadUp } from './live-run.ts';

/** What the menus of a figure offer at a step. */
export function movesAt({ live, step }: Place): Move[] {
  const { moments, trace } = play(live);
  const moment = moments[step];
  if (!moment) return [];
  const { node } = live.chapter;
  const calls = trace.steps.filter(({ act }) => /request|change|transfer/.test(act.type));
  return movesIn(moment.world, {
    ...allPowers(node.rules, calls.length + 1),
    ...(!live.own && diskPowers(node)),
  }).filter(
    ({ on = '', act }) =>
      act.type !== 'restart' || act.disk || moment.diskFaults[on]?.type !== 'destroyed',
  );
}

/** The run with one more move after a step. What came after that step is gone. */
export const withMove = (live: LiveRun, played: Played, step: number, next: ReaderMove): LiveRun =>
  withLeadUp(appended(live, played, step, next));

function appended(live: LiveRun, { trace }: Played, step: number, next: ReaderMove): LiveRun {
  const { upTo = trace.steps.length, moves } = live;
  const hasOtherRules = live.without.length > 0;
  if (step === trace.steps.length && (!hasOtherRules || live.upTo !== undefined))
    return { ...live, upTo, moves: joined(moves, next) };
  if (hasOtherRules) {
    // With other rules, some acts of the scenario were not possible, so its steps have other numbers.
    const acts = trace.steps.slice(0, step).map(({ act }) => act);
    return { ...live, upTo: 0, moves: [...acts, next] };
  }
  const kept = Math.min(step, upTo);
  return { ...live, upTo: kept, moves: joined(firstSteps(moves, step - kept), next) };
}

/** Where a move leads, which may take several steps. Undefined if it is not possible now. */
export function afterMove({ live, step }: Place, move: ReaderMove): Place | undefined {
  const moved = withMove(live, play(live), step, move);
  const { length } = play(moved).trace.steps;
  return length > step ? { live: moved, step: length } : undefined;
}

/** How far the cluster may run by itself in search of a turning point. An election of seven nodes fits. */
const stepsAhead = 80;

/** The run after its cluster has gone on by itself until something important or awaited happens, or for one step if nothing does. */
export function untilTurningPoint(
  live: LiveRun,
  awaitedIn: (ahead: LiveRun) => number | undefined,
): LiveRun {
  const played = play(live);
  const last = played.trace.steps.length;
  const ahead = withMove(live, played, last, stepsAhead);
  const { moments } = play(ahead);
  const awaited = awaitedIn(ahead);
  const found = moments.findIndex((moment, step) => {
    const before = moments[step - 1];
    return step > last && before && (eventBetween(before, moment) || step === awaited);
  });
  return withMove(live, played, last, Math.max(1, found - last));
}

/** The moves that make up the first steps after the reader took over. */
function firstSteps(moves: readonly ReaderMove[], count: number): readonly ReaderMove[] {
  const kept: ReaderMove[] = [];
  let left = count;
  for (const move of moves) {
    if (left <= 0) break;
    const steps = typeof move === 'number' ? Math.min(move, left) : 1;
    kept.push(typeof move === 'number' ? steps : move);
    left -= steps;
  }
  return kept;
}

function joined(moves: readonly ReaderMove[], next: ReaderMove): readonly ReaderMove[] {
  const last = moves.at(-1);
  return typeof last === 'number' && typeof next === 'number'
    ? [...moves.slice(0, -1), last + next]
    : [...moves, next];
}

/** The first step at which the second run does something different from the first one. */
export function firstDifference(one: Played, other: Played): number | undefined {
  const say = ({ act, changed, effects }: Played['trace']['steps'][number]) =>
    JSON.stringify([act, changed, effects]);
  const found = other.trace.steps.find((step, index) => {
    const before = one.trace.steps[index];
    return !before || say(before) !== say(step);
  });
  return found?.step;
}
