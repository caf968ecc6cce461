// Changes a live run, which is a scenario up to step `upTo` and then the reader's moves (see
// live-run.ts). A move is an act, or a number of steps in which the cluster runs by itself. This
// file lists the possible moves, adds a move, and looks ahead for the next step that is worth
// showing.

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

  // "Powers" are the kinds of move that the reader may make. Counting the requests so far gives the
  // next write a new value: x=1, x=2, and so on. A student's node (`own`) gets no disk faults.
  const { node } = live.chapter;
  const requests = trace.steps.filter(({ act }) => /request|change|transfer/.test(act.type));
  const powers = buildAllPowers(node.rules, requests.length + 1);
  const diskPowers = live.own ? {} : detectDiskPowers(node);

  // A node with a destroyed disk can restart only with an empty one, which `act.disk` asks for.
  const restartsFromDestroyedDisk = ({ on, act }: Move) =>
    act.type === 'restart' && !act.disk && moment.diskFaults[on ?? '']?.type === 'destroyed';
  return listPossibleMoves(moment.world, { ...powers, ...diskPowers }).filter(
    (move) => !restartsFromDestroyedDisk(move),
  );
}

/** The run with one more move after a step. What came after that step is gone. */
export const withMove = (
  live: LiveRun,
  played: PlayedRun,
  step: number,
  next: ReaderMove,
): LiveRun => withLeadUp(appendMove(live, played, step, next));

function appendMove(live: LiveRun, { trace }: PlayedRun, step: number, next: ReaderMove): LiveRun {
  const { moves } = live;
  const upTo = live.upTo ?? trace.steps.length;
  const isAtLastStep = step === trace.steps.length;
  const extendsTakeover = isAtLastStep && live.upTo !== undefined;

  if (live.without.length > 0 && !extendsTakeover) {
    // With a rule switched off, some acts of the scenario were not possible, so `upTo` would count
    // the wrong steps. Store all steps so far as moves instead.
    const acts = trace.steps.slice(0, step).map(({ act }) => act);
    return { ...live, upTo: 0, moves: [...acts, next] };
  }
  if (isAtLastStep) return { ...live, upTo, moves: joinMoves(moves, next) };

  // The move branches off in the middle of the run, so everything after `step` is dropped.
  const scriptedSteps = Math.min(step, upTo);
  const keptMoves = truncateMoves(moves, step - scriptedSteps);
  return { ...live, upTo: scriptedSteps, moves: joinMoves(keptMoves, next) };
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

/** How far the cluster runs in search of a notable step. An election of seven nodes fits. */
const stepsAhead = 80;

/** Finds the step of a longer run that the reader is waiting for. */
type AwaitedStepFinder = (ahead: LiveRun) => number | undefined;

/** The caption and the next press of Next look at the same steps, which are played only once. */
const runsAhead = new WeakMap<LiveRun, LiveRun>();

/**
 * Lets the cluster go on by itself from the run's `last` step. `next` is the first later step that
 * is notable or awaited. Failing that, it is the step at which the cluster's status changes.
 */
function lookAhead(live: LiveRun, findAwaitedStep: AwaitedStepFinder) {
  const played = playLiveRun(live);
  const last = played.trace.steps.length;
  const ahead = runsAhead.get(live) ?? withMove(live, played, last, stepsAhead);
  runsAhead.set(live, ahead);

  const { moments } = playLiveRun(ahead);
  const awaited = findAwaitedStep(ahead);
  const important = moments.find((moment, step) => {
    const before = moments[step - 1];
    if (step <= last || !before) return false;
    return findNotableEvent(before, moment) || step === awaited;
  });
  return { last, moments, next: important?.step ?? findNextStatusChange(moments, last) };
}

/** Extends the run to the next step that is worth showing, or by one step if there is none. */
export function extendToTurningPoint(live: LiveRun, findAwaitedStep: AwaitedStepFinder): LiveRun {
  const { last, next } = lookAhead(live, findAwaitedStep);
  return withMove(live, playLiveRun(live), last, next === undefined ? 1 : next - last);
}

/**
 * Describes the cluster at the end of a run that the reader has let go on by itself. Returns
 * undefined while more is about to happen.
 */
export function describeSettledCluster(
  { live, step }: RunPosition,
  findAwaitedStep: AwaitedStepFinder,
): string | undefined {
  const hasGoneOn = live.upTo !== undefined && typeof live.moves.at(-1) === 'number';
  if (!hasGoneOn || step < playLiveRun(live).trace.steps.length) return undefined;
  const { last, moments, next } = lookAhead(live, findAwaitedStep);
  const now = moments[last];
  if (!now || next !== undefined) return undefined;
  const uneventfulSteps = moments.length - 1 - last;
  return describeLastingStatus(now.world, uneventfulSteps);
}

/** The moves that make up the first steps after the reader took over. */
function truncateMoves(moves: readonly ReaderMove[], count: number): readonly ReaderMove[] {
  const kept: ReaderMove[] = [];
  let remainingSteps = count;
  for (const move of moves) {
    if (remainingSteps <= 0) break;
    const steps = typeof move === 'number' ? Math.min(move, remainingSteps) : 1;
    kept.push(typeof move === 'number' ? steps : move);
    remainingSteps -= steps;
  }
  return kept;
}

/** Adds a move. Two numbers in a row are merged, so `[act, 2]` and 3 give `[act, 5]`. */
function joinMoves(moves: readonly ReaderMove[], next: ReaderMove): readonly ReaderMove[] {
  const last = moves.at(-1);
  return typeof last === 'number' && typeof next === 'number'
    ? [...moves.slice(0, -1), last + next]
    : [...moves, next];
}

/** The first step at which the second run does something different from the first one. */
export function findFirstDifferingStep(one: PlayedRun, other: PlayedRun): number | undefined {
  const fingerprint = ({ act, changed, effects }: PlayedRun['trace']['steps'][number]) =>
    JSON.stringify([act, changed, effects]);
  const found = other.trace.steps.find((step, index) => {
    const before = one.trace.steps[index];
    return !before || fingerprint(before) !== fingerprint(step);
  });
  return found?.step;
}
