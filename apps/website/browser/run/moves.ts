// Changes a live run: one more move after some step, or other rules.

import type { Move } from '../../../../lib/cluster/moves.ts';
import {
  buildAllPowers,
  detectDiskPowers,
  listPossibleMoves,
} from '../../../../lib/cluster/moves.ts';
import { findNotableEvent } from '../../../../lib/presentation/narrator/events.ts';
import {
  findNextStatusChange,
  describeLastingStatus,
} from '../../../../lib/presentation/narrator/cluster-status.ts';
import type { RunPosition } from './address.ts';
import type { LiveRun, ReaderMove, PlayedRun } from './live-run.ts';
import { playLiveRun, withLeadUp } from './live-run.ts';

/** What the menus of a figure offer at a step. */
export function listMovesAt({ live, step }: RunPosition): Move[] {
  const { moments, trace } = playLiveRun(live);
  const moment = moments[step];
  if (!moment) return [];
  const { node } = live.chapter;
  const calls = trace.steps.filter(({ act }) => /request|change|transfer/.test(act.type));
  return listPossibleMoves(moment.world, {
    ...buildAllPowers(node.rules, calls.length + 1),
    ...(!live.own && detectDiskPowers(node)),
  }).filter(
    ({ on = '', act }) =>
      act.type !== 'restart' || act.disk || moment.diskFaults[on]?.type !== 'destroyed',
  );
}

/** The run with one more move after a step. What came after that step is gone. */
export const withMove = (
  live: LiveRun,
  played: PlayedRun,
  step: number,
  next: ReaderMove,
): LiveRun => withLeadUp(appended(live, played, step, next));

function appended(live: LiveRun, { trace }: PlayedRun, step: number, next: ReaderMove): LiveRun {
  const { upTo = trace.steps.length, moves } = live;
  const hasOtherRules = live.without.length > 0;
  if (step === trace.steps.length && (!hasOtherRules || live.upTo !== undefined)) {
    return { ...live, upTo, moves: joined(moves, next) };
  }
  if (hasOtherRules) {
    // With other rules, some acts of the scenario were not possible, so its steps have other numbers.
    const acts = trace.steps.slice(0, step).map(({ act }) => act);
    return { ...live, upTo: 0, moves: [...acts, next] };
  }
  const kept = Math.min(step, upTo);
  return { ...live, upTo: kept, moves: joined(firstSteps(moves, step - kept), next) };
}

/** Where a move leads, which may take several steps. Undefined if it is not possible now. */
export function positionAfterMove(
  { live, step }: RunPosition,
  move: ReaderMove,
): RunPosition | undefined {
  const moved = withMove(live, playLiveRun(live), step, move);
  const { length } = playLiveRun(moved).trace.steps;
  return length > step ? { live: moved, step: length } : undefined;
}

/** How far the cluster may run by itself in search of a turning point. An election of seven nodes fits. */
const stepsAhead = 80;

/** Finds the step of a longer run that the reader is waiting for. */
type Awaited = (ahead: LiveRun) => number | undefined;

/** The caption and the next press of Next look at the same steps, which are played only once. */
const runsAhead = new WeakMap<LiveRun, LiveRun>();

/** Lets the cluster go on by itself. `next` is the first step at which something important or awaited happens, or else at which the cluster stands differently. */
function lookAhead(live: LiveRun, awaitedIn: Awaited) {
  const played = playLiveRun(live);
  const last = played.trace.steps.length;
  const ahead = runsAhead.get(live) ?? withMove(live, played, last, stepsAhead);
  runsAhead.set(live, ahead);
  const { moments } = playLiveRun(ahead);
  const awaited = awaitedIn(ahead);
  const important = moments.find((moment, step) => {
    const before = moments[step - 1];
    return step > last && before && (findNotableEvent(before, moment) || step === awaited);
  });
  return { last, moments, next: important?.step ?? findNextStatusChange(moments, last) };
}

/** The run after its cluster has gone on by itself up to that step, or for one step if there is none. */
export function extendToTurningPoint(live: LiveRun, awaitedIn: Awaited): LiveRun {
  const { last, next } = lookAhead(live, awaitedIn);
  return withMove(live, playLiveRun(live), last, next === undefined ? 1 : next - last);
}

/** Where the cluster stands at the end of a run that the reader has let go on. Undefined while more is about to happen. */
export function describeSettledCluster(
  { live, step }: RunPosition,
  awaitedIn: Awaited,
): string | undefined {
  const hasGoneOn = live.upTo !== undefined && typeof live.moves.at(-1) === 'number';
  if (!hasGoneOn || step < playLiveRun(live).trace.steps.length) return undefined;
  const { last, moments, next } = lookAhead(live, awaitedIn);
  const now = moments[last];
  if (!now || next !== undefined) return undefined;
  return describeLastingStatus(now.world, moments.length - 1 - last);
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
export function findFirstDifferingStep(one: PlayedRun, other: PlayedRun): number | undefined {
  const say = ({ act, changed, effects }: PlayedRun['trace']['steps'][number]) =>
    JSON.stringify([act, changed, effects]);
  const found = other.trace.steps.find((step, index) => {
    const before = one.trace.steps[index];
    return !before || say(before) !== say(step);
  });
  return found?.step;
}
