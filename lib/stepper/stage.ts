// A scene in which the reader can make a move, and how a recorded run becomes one.

import type { Powers } from '../cluster/moves.ts';
import { allPowers, diskPowers, makeMove } from '../cluster/moves.ts';
import type { Random, Timing } from '../cluster/random.ts';
import { scriptedTiming, seededTiming } from '../cluster/random.ts';
import type { World } from '../cluster/world.ts';
import { worldOf } from '../cluster/world.ts';
import type { Attempt } from '../chapter/game/attempt.ts';
import type { Challenge } from '../chapter/challenge.ts';
import { clusterOf, differsAt } from '../chapter/replay.ts';
import type { Prevention } from '../chapter/game/prevention.ts';
import { recordRun } from '../chapter/scenario.ts';
import { endTitle, foundPointsOf } from '../story/narrator/turning-points.ts';
import { topicsOf } from '../story/picture/topics.ts';
import type { Shows, TraceHeader, TurningPoint } from '../trace/trace.ts';
import { hasDisks, prologueOf } from '../trace/trace.ts';
import { forExercise } from './exercise.ts';
import type { Exits } from './guide.ts';
import type { Scene } from './scene.ts';
import { sceneOf } from './scene.ts';

export interface Stage {
  readonly scene: Scene;
  /** The reader's turn after this many steps, or why there is none. */
  readonly turnAt: (step: number) => Turn | string;
  readonly game?: Game;
}

export interface Turn {
  /** How many steps come before the move. */
  readonly step: number;
  readonly world: World;
  readonly powers: Powers;
  /** The stage after a move that is possible. Its run ends with that move. */
  readonly make: (name: string) => Stage;
}

/** A challenge, and how far the reader has come in it. */
export interface Game {
  readonly challenge: Challenge;
  readonly played: Attempt;
  /** The reader's moves, the same moves against the real rules, or the known solution. */
  readonly shows: 'own run' | 'real rules' | 'solution';
  /** Where the real rules prevent the win. */
  readonly prevention?: Prevention | undefined;
}

/** The stages to step through; each is made when it is first shown. */
export interface Stages extends Exits {
  readonly count: number;
  at(index: number): Stage;
  /** Stores the run of a stage, and says where. */
  readonly save?: (stage: Stage) => string;
}

/** A run that the reader can take over at any step, if the rules of its scene have made it. */
export function stageOf(scene: Scene): Stage {
  return { scene, turnAt: (step) => refusalOf(scene) ?? turnIn(scene, step) };
}

function refusalOf({ trace, node, exercise }: Scene): string | undefined {
  if (trace.header.log) return 'This is the log of a real system, so you cannot continue it.';
  if (exercise?.own || differsAt(trace, node) === undefined) return undefined;
  return "You cannot continue this run, because the chapter's rules do not reproduce it.";
}

/** The election timers that start after a reader has taken over are random (§5.2). */
const timing = (random: Random): Timing => ({
  ...scriptedTiming,
  election: () => seededTiming(random).election(),
});

/** `takenAt` counts the steps before the reader's first move. */
function turnIn(from: Scene, step: number, takenAt = step): Turn {
  const { chapter, node, moments, exercise } = from;
  const { header, steps } = from.recorded;
  const past = steps.slice(0, step);
  const requests = past.filter(({ act }) => act.type === 'request').length;
  const powers = { ...allPowers(node.rules, requests + 1), ...diskPowers(chapter.node) };
  const options = { ...clusterOf(header), properties: chapter.properties, timing };
  const shown = from.known.slice(0, step + 1).map(({ world }) => world.due);
  const replay = () =>
    recordRun(header, exercise?.own?.node ?? node, options, (run) => {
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
  const make = (name: string): Stage => {
    const { trace, run } = replay();
    const timers = [...shown];
    run.listen(() => timers.push(worldOf(run.cluster).due));
    makeMove(run, powers, name);
    const violates = run.violation?.property;
    const outcome = { says: '', nodes: {}, ...(violates !== undefined && { violates }) };
    // The recorded steps have the notes, the questions, and what becomes of the disks.
    const all = [...past, ...trace.steps.slice(step)];
    const points = [...new Set(moments.flatMap(({ point }) => point ?? []))].filter(
      (point) => point.step <= step && point.title !== endTitle,
    );
    const { violation: _old, ...rest } = header;
    const taken = {
      ...rest,
      ...(run.violation && { violation: run.violation }),
      outcome,
      shows: shownIn(from),
      steps: all.length,
    };
    const scene = forExercise(
      sceneOf(chapter, { header: taken, steps: all }, points, timers),
      exercise,
    );
    const kept = takenOver(scene);
    const turningPoints = keptPoints(scene, kept, points, takenAt);
    return {
      scene: { ...scene, recorded: { header: { ...kept, turningPoints }, steps: all } },
      turnAt: (later) => turnIn(scene, later, Math.min(later, takenAt)),
    };
  };
  return { step, world: worldOf(replay().run.cluster), powers, make };
}

/** What a run is about stays in sight after a move. Nothing stays switched off, because the move may be about that. */
function shownIn({ trace, known }: Scene): Shows {
  // A header cannot hold these topics.
  const {
    lastIndex: _index,
    conflicts: _conflicts,
    retrier: _retrier,
    rounds: _rounds,
    overlap: _overlap,
    ...shows
  } = topicsOf(known.slice(prologueOf(trace)), hasDisks(trace), trace.header.shows);
  return Object.fromEntries(Object.entries(shows).filter(([, isShown]) => isShown));
}

/** The turning points before the reader's first move, and then those that the moves have brought about. */
function keptPoints(
  { trace, known }: Scene,
  header: TraceHeader,
  earlier: readonly TurningPoint[],
  takenAt: number,
): TurningPoint[] {
  // A note is written for its own step, and makes no sense in a summary of several.
  const steps = trace.steps.map(({ note: _note, question: _question, ...step }) => step);
  const found = foundPointsOf({ header, steps }, known, takenAt);
  if (earlier.length === 0) return found;
  return [...earlier.map(({ main: _main, ...point }) => point), ...found.slice(1)];
}

/** The header of a run with a reader's moves. Its author's story no longer holds. */
function takenOver({ recorded: { header }, known, exercise }: Scene): TraceHeader {
  const { story: _story, findings: _findings, ...kept } = header;
  const { violation } = header;
  // An early chapter has no property yet for what it still gets wrong.
  const wrong = known.find(({ contradiction }) => contradiction);
  const otherwise = wrong?.contradiction
    ? `Step ${wrong.step} shows what goes wrong. ${wrong.contradiction.says}`
    : "None of the chapter's safety properties is broken.";
  const says = violation ? `This violates ${violation.property}.` : otherwise;
  // The name tells `isForStudent` whether the saved run has to keep the exercise's secrets.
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
