// Plays a player's moves in a challenge, and decides whether they have won or lost. A challenge is
// a puzzle in which the player acts as the network until the cluster reaches a list of goals.
//
// A move has a name, such as `crash A` or `talk A B`, and takes one or more steps of the
// simulation. A world is the state of the whole cluster between two steps.

import type { Powers } from '../../cluster/moves.ts';
import { makeMove, listPossibleMoves } from '../../cluster/moves.ts';
import type { Run } from '../../cluster/run.ts';
import type { Step } from '../../cluster/step.ts';
import type { World } from '../../cluster/world.ts';
import { worldOf } from '../../cluster/world.ts';
import type { RaftNode } from '../../node/contract.ts';
import type { Moment } from '../../presentation/moment/moment.ts';
import { buildMoments } from '../../presentation/moment/moment.ts';
import type { Trace } from '../../trace/trace.ts';
import type { Challenge, Goal } from '../challenge.ts';
import type { Chapter } from '../scenario.ts';
import { resolveChapterNode, recordRun } from '../scenario.ts';
import { selectChallengeNode } from '../challenge.ts';

export interface Attempt {
  readonly trace: Trace;
  /** The world at the start of the trace, and after each of its steps. */
  readonly worlds: readonly World[];
  /** The number of steps before the player took over. */
  readonly setupStepCount: number;
  /** The moves that were asked for, up to the winning one. */
  readonly moves: readonly AttemptedMove[];
  /** The number of the step at which each goal was reached. A lost attempt may have some, too. */
  readonly reachedAt: readonly number[];
  /** The number of the step that reached the last goal, if any did. */
  readonly wonAt: number | undefined;
  /** Set if we know that no win is possible anymore. */
  readonly lost?: Loss;
  readonly run: Run;
  /** The implementation that the nodes run. */
  readonly node: RaftNode;
  /** What the player may do. */
  readonly powers: Powers;
}

interface AttemptedMove {
  readonly name: string;
  readonly isPossible: boolean;
  /** The number of steps that the run has after this move. */
  readonly ends: number;
}

interface Loss {
  /** The reason, as the player reads it. */
  readonly says: string;
  /** The position in `moves` of the move that made a win impossible. */
  readonly afterMove: number;
}

/**
 * Makes the moves, and skips those that are not possible. A challenge's nodes usually have a flaw,
 * such as a missing rule. With `realRules`, they run `chapter.node` instead, and no loss is
 * reported, because the tests for dead ends are written for the challenge's own nodes.
 */
export function playAttempt(
  chapter: Chapter,
  challenge: Challenge,
  moveNames: readonly string[],
  realRules = false,
): Attempt {
  const { name, title, about, goals, powers } = challenge;
  const worlds: World[] = [];
  const playerSteps: Step[] = [];
  const reachedAt: number[] = [];
  const moves: AttemptedMove[] = [];
  let setupStepCount = 0;
  let lost: Loss | undefined;

  function playSetup(run: Run): void {
    worlds.push(worldOf(run.cluster));
    run.listen(() => worlds.push(worldOf(run.cluster)));
    run.prologue(() => challenge.setup?.(run));
    setupStepCount = run.steps;
  }

  function watchGoals(run: Run): void {
    run.listen((step) => {
      playerSteps.push(step);

      // Goals count only in their order, but one step may reach several.
      const remainingGoals = goals.slice(reachedAt.length);
      for (const goal of remainingGoals) {
        if (!isReached(goal, run, playerSteps)) break;
        reachedAt.push(run.steps);
      }
    });
  }

  function playMoves(run: Run): void {
    for (const moveName of moveNames) {
      if (reachedAt.length === goals.length) break;

      const isPossible = makeMove(run, powers, moveName);
      moves.push({ name: moveName, isPossible, ends: run.steps });
      if (lost || realRules) continue;

      const reason = describeDeadEnd(challenge, run, playerSteps, reachedAt.length);
      if (reason) lost = { says: reason, afterMove: moves.length - 1 };
    }
  }

  const flaw = realRules ? {} : selectChallengeNode(challenge);
  const outcome = { says: title, nodes: {} };
  const header = { chapter: chapter.name, scenario: name, title, about, ...flaw, outcome };
  const node = resolveChapterNode(chapter, flaw);
  const properties = goals.filter((goal) => 'breaks' in goal).map((goal) => goal.breaks);
  const { trace, run } = recordRun(header, node, { ...challenge, properties }, (freshRun) => {
    // Goals are watched only after the setup, so that only the player's steps can reach them.
    playSetup(freshRun);
    watchGoals(freshRun);
    playMoves(freshRun);
  });

  const wonAt = reachedAt[goals.length - 1];
  const attempt = { trace, worlds, setupStepCount, moves, reachedAt, wonAt, run, node, powers };
  return lost && wonAt === undefined ? { ...attempt, lost } : attempt;
}

/** A goal is either a condition on the world (`holds`), or a property to violate (`breaks`). */
function isReached(goal: Goal, run: Run, playerSteps: readonly Step[]): boolean {
  if (!('breaks' in goal)) return goal.holds(worldOf(run.cluster), playerSteps);
  if (run.violation?.property !== goal.breaks.name) return false;
  return goal.where?.(playerSteps) ?? true;
}

/** Says why the remaining goals can't be reached anymore. Returns undefined if they may be. */
function describeDeadEnd(
  { goals, powers }: Challenge,
  run: Run,
  playerSteps: readonly Step[],
  reachedCount: number,
): string | undefined {
  const position = { world: worldOf(run.cluster), steps: playerSteps, powers };

  for (const goal of goals.slice(reachedCount)) {
    // This goal's property is already violated, and stays so. The goal will count as soon as the
    // goals before it do, so it needs nothing more.
    if ('breaks' in goal && isReached(goal, run, playerSteps)) continue;

    // A need is a precondition of the goal. It returns a reason if it can never be met.
    for (const need of goal.needs ?? []) {
      const reason = need(position);
      if (reason) return reason;
    }
  }

  return listPossibleMoves(position.world, powers).length === 0
    ? 'There are no moves left.'
    : undefined;
}

const momentsCache = new WeakMap<Attempt, readonly Moment[]>();

/**
 * Returns a moment (what a picture or a caption needs to know) for each of the attempt's worlds.
 * They are built on demand, because a search plays many attempts that nobody looks at.
 */
export function listAttemptMoments(attempt: Attempt): readonly Moment[] {
  const moments = momentsCache.get(attempt) ?? buildMoments(attempt.trace.steps, attempt.worlds);
  momentsCache.set(attempt, moments);
  return moments;
}
