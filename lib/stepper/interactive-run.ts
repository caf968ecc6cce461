// A scene in which the reader can make a move, and how a recorded run becomes one.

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
import { clusterOptionsOf, findMismatchStep } from '../chapter/replay.ts';
import type { Prevention } from '../chapter/game/prevention.ts';
import { recordRun } from '../chapter/scenario.ts';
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

export interface InteractiveRun {
  readonly scene: LoadedRun;
  /** The reader's turn after this many steps, or why there is none. */
  readonly turnAt: (step: number) => PlayerTurn | string;
  readonly game?: StepperGame;
  /** Only a run that the reader has taken over has one. In a challenge, nothing happens without a move. */
  readonly continuation?: Continuation;
}

/** How a run goes on if nobody interferes. */
export interface Continuation {
  /** The step at which the reader's last move has ended. */
  readonly movedAt: number;
  /** Adds up to this many steps. It stops early if nothing is due, or if a node throws, which `thrown` then tells. */
  readonly play: (steps: number) => {
    readonly stage: InteractiveRun;
    readonly thrown: string | undefined;
  };
}

export interface PlayerTurn {
  /** How many steps come before the move. */
  readonly step: number;
  readonly world: World;
  readonly powers: Powers;
  /** The stage after a move that is possible. Its run ends with that move. */
  readonly make: (name: string) => InteractiveRun;
}

/** A challenge, and how far the reader has come in it. */
export interface StepperGame {
  readonly challenge: Challenge;
  readonly played: Attempt;
  /** The reader's moves, the same moves against the real rules, or the known solution. */
  readonly shows: 'own run' | 'real rules' | 'solution';
  /** Where the real rules prevent the win. */
  readonly prevention?: Prevention | undefined;
}

/** The stages to step through; each is made when it is first shown. */
export interface InteractiveRuns extends BookExits {
  readonly count: number;
  at(index: number): InteractiveRun;
  /** Stores the run of a stage, and says where. */
  readonly save?: (stage: InteractiveRun) => string;
}

/** A run that the reader can take over at any step, if the rules of its scene have made it. */
export function makeRunInteractive(scene: LoadedRun): InteractiveRun {
  return { scene, turnAt: (step) => refusalOf(scene) ?? turnIn(scene, step) };
}

function refusalOf({ trace, node, exercise }: LoadedRun): string | undefined {
  if (trace.header.log) return 'This is the log of a real system, so you cannot continue it.';
  if (exercise?.own || findMismatchStep(trace, node) === undefined) return undefined;
  return "You cannot continue this run, because the chapter's rules do not reproduce it.";
}

/** The election timers that start after a reader has taken over are random (§5.2). */
const timing = (random: Random): Timing => ({
  ...scriptedTiming,
  election: () => createSeededTiming(random).election(),
});

/** A live run after the first steps of a scene, with the timers that the reader has seen. */
function replayUpTo({ chapter, node, exercise, recorded, known }: LoadedRun, step: number) {
  const { header, steps } = recorded;
  const past = steps.slice(0, step);
  const options = { ...clusterOptionsOf(header), properties: chapter.properties, timing };
  const shown = known.slice(0, step + 1).map(({ world }) => world.due);
  const recording = recordRun(header, exercise?.own?.node ?? node, options, (run) => {
    const { cluster } = run;
    cluster.setElectionTimers(shown[0]);
    for (const { act, time } of past) {
      // A seeded run has other delays than this one, and the clock must read as it was recorded.
      const envelope = act.type === 'deliver' && cluster.find(act.message);
      if (envelope) cluster.delay(envelope, time - envelope.dueAt);
      cluster.advanceTo(time);
      run.act(act);
      cluster.setElectionTimers(shown[run.steps]);
    }
  });
  return { ...recording, past, shown };
}

/** `takenAt` counts the steps before the reader's first move. */
function turnIn(from: LoadedRun, step: number, takenAt = step): PlayerTurn {
  const { run, past } = replayUpTo(from, step);
  const requests = past.filter(({ act }) => act.type === 'request').length;
  const powers = {
    ...buildAllPowers(from.node.rules, requests + 1),
    ...detectDiskPowers(from.chapter.node),
  };
  const make = (name: string) =>
    takenStage(
      sceneAfter(from, step, (live) => makeMove(live, powers, name)),
      takenAt,
    );
  return { step, world: worldOf(run.cluster), powers, make };
}

/** The first steps of a scene, and then those that `drive` takes. */
function sceneAfter(from: LoadedRun, step: number, drive: (run: Run) => void): LoadedRun {
  const { trace, run, past, shown } = replayUpTo(from, step);
  const timers = [...shown];
  run.listen(() => timers.push(worldOf(run.cluster).due));
  drive(run);
  const violates = run.violation?.property;
  const outcome = { says: '', nodes: {}, ...(violates !== undefined && { violates }) };
  // The recorded steps have the notes, the questions, and what becomes of the disks.
  const all = [...past, ...trace.steps.slice(step)];
  const points = pointsIn(from).filter(
    (point) => point.step <= step && point.title !== runEndTitle,
  );
  const { violation: _old, ...rest } = from.recorded.header;
  const taken = {
    ...rest,
    ...(run.violation && { violation: run.violation }),
    outcome,
    shows: shownIn(from),
    steps: all.length,
  };
  return hideExerciseSpoilers(
    buildLoadedRun(from.chapter, { header: taken, steps: all }, points, timers),
    from.exercise,
  );
}

const pointsIn = ({ moments }: LoadedRun): TurningPoint[] => [
  ...new Set(moments.flatMap(({ point }) => point ?? [])),
];

/** The stage of a run that the reader has taken over. */
function takenStage(
  scene: LoadedRun,
  takenAt: number,
  movedAt = scene.trace.steps.length,
): InteractiveRun {
  const { steps } = scene.recorded;
  const kept = takenOver(scene);
  const header = { ...kept, turningPoints: keptPoints(scene, kept, pointsIn(scene), takenAt) };
  const play = (count: number) => {
    let thrown: string | undefined;
    const longer = sceneAfter(scene, steps.length, (run) => {
      while (run.steps < steps.length + count && !thrown) {
        const act = nextAct(run.cluster, run.random);
        if (!act) return;
        const { node, error } = run.act(act);
        if (error !== undefined) thrown = `${node} throws: ${error.replace(/\p{Cc}+/gu, ' ')}`;
      }
    });
    return { stage: takenStage(longer, takenAt, movedAt), thrown };
  };
  return {
    scene: { ...scene, moments: withStars(scene, takenAt), recorded: { header, steps } },
    turnAt: (later) => turnIn(scene, later, Math.min(later, takenAt)),
    continuation: { movedAt, play },
  };
}

/** Marks what comes of the reader's moves. A fault gets no star, because it is such a move. */
const withStars = ({ moments, known }: LoadedRun, takenAt: number): LoadedRun['moments'] =>
  moments.map((each) => {
    const [last, moment] = [known[each.step - 1], known[each.step]];
    const event = each.step > takenAt && last && moment && findNotableEvent(last, moment);
    if (!event || event.kind === 'fault' || event.kind === 'network') return each;
    return { ...each, point: buildTurningPoint({ ...event, moment }) };
  });

/** What a run is about stays in sight after a move. Nothing stays switched off, because the move may be about that. */
function shownIn({ trace, known }: LoadedRun): Shows {
  // A header cannot hold these topics.
  const {
    lastIndex: _index,
    conflicts: _conflicts,
    retrier: _retrier,
    rounds: _rounds,
    overlap: _overlap,
    ...shows
  } = detectRunFeatures(
    known.slice(countPrologueSteps(trace)),
    hasDisks(trace),
    trace.header.shows,
  );
  return Object.fromEntries(Object.entries(shows).filter(([, isShown]) => isShown));
}

/** The turning points before the reader's first move, and then those that the moves have brought about. */
function keptPoints(
  { trace, known }: LoadedRun,
  header: TraceHeader,
  earlier: readonly TurningPoint[],
  takenAt: number,
): TurningPoint[] {
  // A note is written for its own step, and makes no sense in a summary of several.
  const steps = trace.steps.map(({ note: _note, question: _question, ...step }) => step);
  const found = deriveTurningPoints({ header, steps }, known, takenAt);
  if (earlier.length === 0) return found;
  return [...earlier.map(({ main: _main, ...point }) => point), ...found.slice(1)];
}

/** The header of a run with a reader's moves. Its author's story no longer holds. */
function takenOver({ recorded: { header }, known, exercise }: LoadedRun): TraceHeader {
  const { story: _story, findings: _findings, ...kept } = header;
  const { violation } = header;
  // An early chapter has no property yet for what it still gets wrong.
  const wrong = known.find(({ contradiction }) => contradiction);
  const otherwise = wrong?.contradiction
    ? `Step ${wrong.step} shows what goes wrong. ${wrong.contradiction.says}`
    : "None of the chapter's safety properties is broken.";
  const says = violation ? `This violates ${violation.property}.` : otherwise;
  // The name tells `mayBeStudentRun` whether the saved run has to keep the exercise's secrets.
  const scenario = exercise ? 'my-exercise-run' : 'my-run';
  return {
    ...kept,
    scenario,
    title: 'My run',
    about:
      header.scenario === scenario
        ? header.about
        : `It begins like “${header.title}”, and goes on with moves that were made in the stepper.`,
    outcome: { ...header.outcome, says },
  };
}
