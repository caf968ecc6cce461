// Lets a reader take over a recorded run at any step, by making a move such as `crash A`. A trace
// can't be continued, so each move replays the steps so far in a new simulator, makes the move, and
// loads the result as a new run. Challenges implement the same interface, in game.ts.
// A turning point is a step with a title and a text about why it matters, which is shown with a ★.

import type { Powers } from '../cluster/moves.ts';
import { buildAllPowers, detectDiskPowers, makeMove } from '../cluster/moves.ts';
import type { Random, Timing } from '../cluster/random.ts';
import { scriptedTiming, createSeededTiming } from '../cluster/random.ts';
import type { Run } from '../cluster/run.ts';
import { nextAct } from '../cluster/schedule.ts';
import type { World } from '../cluster/world.ts';
import { worldOf } from '../cluster/world.ts';
import type { Attempt } from '../chapter/game/attempt.ts';
import type { Challenge } from '../chapter/challenge.ts';
import { findMismatchStep } from '../chapter/replay.ts';
import type { Prevention } from '../chapter/game/prevention.ts';
import { findNotableEvent } from '../presentation/narrator/events.ts';
import {
  runEndTitle,
  deriveTurningPoints,
  buildTurningPoint,
} from '../presentation/narrator/turning-points.ts';
import { detectRunFeatures } from '../presentation/picture/run-features.ts';
import type { Shows, TraceHeader, TurningPoint } from '../trace/trace.ts';
import { hasDisks, countPrologueSteps } from '../trace/trace.ts';
import { hideExerciseSpoilers } from './exercise.ts';
import type { BookExits } from './guide.ts';
import type { LoadedRun } from './loaded-run.ts';
import { buildLoadedRun } from './loaded-run.ts';
import { describeMissingRules } from './own-chapter.ts';
import {
  describeFailures,
  listFailurePoints,
  preparedStateWarning,
  studentRunName,
} from './own-node.ts';
import type { Replay } from './replay.ts';
import { findFirstViolation, listGradedProperties, replayActs } from './replay.ts';

/** A run in which the reader may be able to make a move. It is immutable. */
export interface InteractiveRun {
  /** The steps so far. */
  readonly loaded: LoadedRun;
  /** Returns the reader's turn after this many steps, or a sentence about why there is none. */
  readonly turnAt: (step: number) => PlayerTurn | string;
  /** Set if no step of the run allows a move. */
  readonly isViewOnly?: true;
  /** Set if the run belongs to a challenge. */
  readonly game?: StepperGame;
  /** Set once the reader has taken over a run. In a challenge, nothing happens without a move. */
  readonly continuation?: Continuation;
}

/** How a run goes on if nobody interferes. */
export interface Continuation {
  /** The step at which the reader's last move ended. */
  readonly movedAt: number;
  /** Adds up to this many steps. It stops early if nothing is due, or if a step fails. */
  readonly play: (steps: number) => {
    /** The longer run. */
    readonly interactive: InteractiveRun;
    /** A sentence about the exception, if a node threw one. */
    readonly thrown: string | undefined;
  };
}

export interface PlayerTurn {
  /** How many steps come before the move. */
  readonly step: number;
  /** The nodes and the network at that point. */
  readonly world: World;
  /** The kinds of moves that are allowed. */
  readonly powers: Powers;
  /** Returns a run that ends with the named move, which must be possible. */
  readonly make: (name: string) => InteractiveRun;
}

/** A challenge, and how far the reader has come in it. */
export interface StepperGame {
  readonly challenge: Challenge;
  readonly played: Attempt;
  /** The reader's moves, the same moves against nodes without the flaw, or the known solution. */
  readonly shows: 'own run' | 'real rules' | 'solution';
  /** Where the real rules prevent the win. */
  readonly prevention?: Prevention | undefined;
}

/** The runs to step through. Each is built when it is shown. */
export interface InteractiveRuns extends BookExits {
  readonly count: number;
  at(index: number): InteractiveRun;
  /** Stores a run, and returns a message that says where. */
  readonly save?: (run: InteractiveRun) => string;
}

/** Lets the reader take over at any step, provided that we can replay the run. */
export function makeRunInteractive(run: LoadedRun): InteractiveRun {
  const reason = findReasonAgainstMoves(run);
  if (reason !== undefined) return { loaded: run, turnAt: () => reason, isViewOnly: true };
  return { loaded: run, turnAt: (step) => buildTurn(run, step) };
}

function findReasonAgainstMoves(run: LoadedRun): string | undefined {
  const { trace, node, exercise } = run;
  if (trace.header.log) return 'This is the log of a real system, so you cannot continue it.';

  const missingRules = describeMissingRules(run);
  if (missingRules !== undefined) return missingRules;

  // A move begins with a replay. A student's run is replayed by the student's own node. Any other
  // run is replayed by the chapter's rules, which must therefore reproduce it.
  if (exercise?.student) return undefined;

  if (findMismatchStep(trace, node) === undefined) return undefined;
  if (exercise) return 'A move needs the code that made this run. Open it with `run TRACE NODE`.';
  return "You cannot continue this run, because the chapter's rules do not reproduce it.";
}

/** Builds the turn after `step`. `takeoverStep` counts the steps before the reader's first move. */
function buildTurn(run: LoadedRun, step: number, takeoverStep = step): PlayerTurn {
  const { run: live } = replayUpTo(run, step);
  const replayedSteps = run.recorded.steps.slice(0, step);
  const requestCount = replayedSteps.filter(({ act }) => act.type === 'request').length;

  // The client's command is `x=N` with this number, so that it differs from the earlier ones.
  const nextRequestNumber = requestCount + 1;
  const powers = {
    ...buildAllPowers(run.node.rules, nextRequestNumber),
    ...detectDiskPowers(run.chapter.node),
  };

  const make = (name: string) => {
    const afterMove = branchOff(run, step, (branch) => makeMove(branch, powers, name));
    return buildTakenOverRun(afterMove, takeoverStep);
  };
  return { step, world: worldOf(live.cluster), powers, make };
}

/** The election timers that start after a reader has taken over are random (§5.2). */
const timing = (random: Random): Timing => ({
  ...scriptedTiming,
  election: () => createSeededTiming(random).election(),
});

const listShownTimers = ({ momentsByStep }: LoadedRun, step: number) =>
  momentsByStep.slice(0, step + 1).map(({ world }) => world.due);

/** Replays a run's first steps in a live simulator, with the timers that the reader has seen. */
function replayUpTo(run: LoadedRun, step: number): Replay {
  const { chapter, exercise, recorded } = run;
  const firstSteps = { header: recorded.header, steps: recorded.steps.slice(0, step) };

  // Our own nodes may lack a rule on purpose, so only the chapter's guarantees are of interest.
  const studentNode = exercise?.student?.node;
  const properties = studentNode ? listGradedProperties(chapter, studentNode) : chapter.properties;

  const options = { properties, timing, timersByStep: listShownTimers(run, step) };
  return replayActs(firstSteps, studentNode ?? run.node, options);
}

/** A run with a reader's moves. */
interface Branch {
  readonly run: LoadedRun;
  readonly replay: Replay;
}

/** Returns a run with the original's steps up to `step`, and then the steps that `drive` takes. */
function branchOff(original: LoadedRun, step: number, drive: (live: Run) => void): Branch {
  const replay = replayUpTo(original, step);
  const { run: live } = replay;
  const timers = listShownTimers(original, step);
  live.listen(() => timers.push(worldOf(live.cluster).due));
  drive(live);

  // Unlike their replay, the original steps have notes, questions, and what becomes of the disks.
  const steps = [...original.recorded.steps.slice(0, step), ...replay.trace.steps.slice(step)];
  const points = listPointsOf(original).filter(
    (point) => point.step <= step && point.title !== runEndTitle,
  );

  // In a student's run, an exception has a caption of its own.
  const violation = original.exercise?.student ? replay.violations[0] : findFirstViolation(replay);
  const { violation: _violation, ...originalHeader } = original.recorded.header;
  const header = {
    ...originalHeader,
    ...(violation && { violation }),
    outcome: { says: '', nodes: {}, ...(violation && { violates: violation.property }) },
    shows: computeFeaturesToKeep(original),
    steps: steps.length,
  };

  const branch = buildLoadedRun(original.chapter, { header, steps }, points, timers);
  return { run: hideExerciseSpoilers(branch, original.exercise), replay };
}

const listPointsOf = ({ stops }: LoadedRun): TurningPoint[] => [
  ...new Set(stops.flatMap(({ point }) => point ?? [])),
];

/**
 * Whatever a run's drawings show, such as the logs, stays in sight after a move. But nothing stays
 * switched off, because the move may be about exactly that.
 */
function computeFeaturesToKeep({ trace, momentsByStep }: LoadedRun): Shows {
  const afterPrologue = momentsByStep.slice(countPrologueSteps(trace));
  const features = detectRunFeatures(afterPrologue, hasDisks(trace), trace.header.shows);

  // The result goes into a trace's header, which has no fields for the following features.
  const {
    lastIndex: _lastIndex,
    conflicts: _conflicts,
    retrier: _retrier,
    rounds: _rounds,
    overlap: _overlap,
    ...storable
  } = features;
  return Object.fromEntries(Object.entries(storable).filter(([, isShown]) => isShown));
}

/**
 * Makes a run with the reader's moves interactive again, and ready to be saved. The reader's first
 * move came after `takeoverStep`, and the last move ended at `movedAt`.
 */
function buildTakenOverRun(
  branch: Branch,
  takeoverStep: number,
  movedAt = branch.run.trace.steps.length,
): InteractiveRun {
  const { run } = branch;
  const { steps } = run.recorded;
  const baseHeader = buildTakenOverHeader(branch);
  const header = { ...baseHeader, turningPoints: listPointsToSave(run, baseHeader, takeoverStep) };

  const play = (count: number) => {
    let thrown: string | undefined;
    const longer = branchOff(run, steps.length, (live) => {
      thrown = playUntilStep(live, steps.length + count);
    });
    return { interactive: buildTakenOverRun(longer, takeoverStep, movedAt), thrown };
  };

  return {
    loaded: {
      ...run,
      stops: markNotableStops(run, takeoverStep, header.findings),
      recorded: { header, steps },
    },
    // A move at an earlier step than the first move becomes the new takeover.
    turnAt: (step) => buildTurn(run, step, Math.min(step, takeoverStep)),
    continuation: { movedAt, play },
  };
}

/** Plays whatever is due. If a step fails, it stops, and returns a sentence about the error. */
function playUntilStep(live: Run, lastStep: number): string | undefined {
  while (live.steps < lastStep) {
    const act = nextAct(live.cluster, live.random);
    if (!act) break;

    // The sentence must fit on one line, so control characters become spaces.
    const { node, error } = live.act(act);
    if (error !== undefined) return `${node} fails: ${error.replace(/\p{Cc}+/gu, ' ')}`;
  }
  return undefined;
}

/** Adds a turning point to each notable consequence of the reader's moves. */
function markNotableStops(
  run: LoadedRun,
  takeoverStep: number,
  findings: readonly TurningPoint[] = [],
): LoadedRun['stops'] {
  return run.stops.map((stop) => {
    const previous = run.momentsByStep[stop.step - 1];
    const moment = run.momentsByStep[stop.step];
    if (stop.step <= takeoverStep || !previous || !moment) return stop;

    const finding = findings.find(({ step }) => step === stop.step);
    if (finding) return { ...stop, point: finding };

    // A fault is not a consequence. It is the reader's move itself.
    const event = findNotableEvent(previous, moment);
    if (!event || event.kind === 'fault' || event.kind === 'network') return stop;

    return { ...stop, point: buildTurningPoint({ ...event, moment }) };
  });
}

/** Lists the turning points before the reader's first move, then those that the moves caused. */
function listPointsToSave(
  run: LoadedRun,
  header: TraceHeader,
  takeoverStep: number,
): TurningPoint[] {
  const earlier = listPointsOf(run);

  // A note is written for its own step, and makes no sense in a summary of several.
  const steps = run.trace.steps.map(({ note: _note, question: _question, ...step }) => step);
  const derived = deriveTurningPoints({ header, steps }, run.momentsByStep, takeoverStep);
  if (earlier.length === 0) return derived;

  // The first derived point opens the story, which the earlier points have already done. And after
  // the reader's moves, none of the author's points is the `main` one.
  return [...earlier.map(({ main: _main, ...point }) => point), ...derived.slice(1)];
}

const takenOverTitle = 'My run';

/** Builds the header of a run with a reader's moves, for which the author's story does not hold. */
function buildTakenOverHeader({ run, replay }: Branch): TraceHeader {
  const { chapter, exercise, recorded } = run;
  const { header } = recorded;
  const { story: _story, findings: _findings, ...kept } = header;

  // By this name, `mayBeStudentRun` knows whether the saved run must keep the exercise's secrets.
  const scenario = exercise ? studentRunName : 'my-run';
  const about =
    header.title === takenOverTitle
      ? header.about
      : `This run begins like “${header.title}”, and continues with moves made in the stepper.`;
  const renamed = { ...kept, scenario, title: takenOverTitle, about };
  if (!exercise?.student) {
    return { ...renamed, outcome: { ...header.outcome, says: describeOutcome(run) } };
  }

  const failures = describeFailures(chapter, replay, recorded);
  const sentences = failures.length > 0 ? failures : ['No check fails in these steps.'];
  if (header.given) sentences.push(preparedStateWarning);

  const findings = listFailurePoints(chapter, replay);
  const outcome = { ...header.outcome, says: sentences.join(' ') };
  return { ...renamed, outcome, ...(findings.length > 0 && { findings }) };
}

function describeOutcome({ recorded, momentsByStep }: LoadedRun): string {
  const { violation } = recorded.header;
  if (violation) return `This violates ${violation.property}.`;

  // An early chapter has no property yet for what it still gets wrong.
  const wrong = momentsByStep.find(({ contradiction }) => contradiction);
  return wrong?.contradiction
    ? `Step ${wrong.step} shows what goes wrong. ${wrong.contradiction.says}`
    : "None of the chapter's safety properties is broken.";
}
