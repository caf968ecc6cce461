// Plays a list of moves in a challenge, and judges it.

import { makeMove, listPossibleMoves } from '../../cluster/moves.ts';
import type { Run } from '../../cluster/run.ts';
import type { Step } from '../../cluster/step.ts';
import type { World } from '../../cluster/world.ts';
import { worldOf } from '../../cluster/world.ts';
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
  /** Each move that was asked for, up to the win, with the number of steps after it. */
  readonly moves: readonly {
    readonly name: string;
    readonly isPossible: boolean;
    readonly ends: number;
  }[];
  /** For each goal that was reached, the step at which it was. Once the challenge is lost, that is in vain. */
  readonly reachedAt: readonly number[];
  /** The step that won; undefined if none has. */
  readonly wonAt: number | undefined;
  /** Why no win is possible anymore, and the index in `moves` of the move that did it. Absent if we don't know that. */
  readonly lost?: { readonly says: string; readonly afterMove: number };
  readonly run: Run;
}

/** Makes these moves, and skips those that are not possible. With `realRules`, the nodes lack nothing. */
export function playAttempt(
  chapter: Chapter,
  challenge: Challenge,
  names: readonly string[],
  realRules = false,
): Attempt {
  const { name: scenario, title, about, goals, powers } = challenge;
  const flaw = realRules ? {} : selectChallengeNode(challenge);
  const header = { chapter: chapter.name, scenario, title, about, ...flaw };
  const outcome = { says: title, nodes: {} };
  const properties = goals.flatMap((goal) => ('breaks' in goal ? [goal.breaks] : []));
  const worlds: World[] = [];
  const steps: Step[] = [];
  const reachedAt: number[] = [];
  const moves: Attempt['moves'][number][] = [];
  let begins = 0;
  let lost: Attempt['lost'];
  const drive = (run: Run) => {
    worlds.push(worldOf(run.cluster));
    run.listen(() => worlds.push(worldOf(run.cluster)));
    run.prologue(() => challenge.setup?.(run));
    begins = run.steps;
    run.listen((step) => {
      steps.push(step);
      for (const goal of goals.slice(reachedAt.length)) {
        const isReached =
          'breaks' in goal ? isBroken(goal, run, steps) : goal.holds(worldOf(run.cluster), steps);
        if (!isReached) break;
        reachedAt.push(run.steps);
      }
    });
    for (const name of names) {
      if (reachedAt.length === goals.length) break;
      const isPossible = makeMove(run, powers, name);
      moves.push({ name, isPossible, ends: run.steps });
      const says = lost || realRules ? undefined : deadEnd(challenge, run, steps, reachedAt.length);
      if (says) lost = { says, afterMove: moves.length - 1 };
    }
  };
  const options = { ...challenge, properties };
  const { trace, run } = recordRun(
    { ...header, outcome },
    resolveChapterNode(chapter, flaw),
    options,
    drive,
  );
  const wonAt = reachedAt[goals.length - 1];
  const played = { trace, worlds, setupStepCount: begins, moves, reachedAt, wonAt, run };
  return lost && wonAt === undefined ? { ...played, lost } : played;
}

const known = new WeakMap<Attempt, readonly Moment[]>();

/** A moment for each of its worlds. A search plays many attempts that nobody looks at, so they are found only on demand. */
export function listAttemptMoments(played: Attempt): readonly Moment[] {
  const moments = known.get(played) ?? buildMoments(played.trace.steps, played.worlds);
  known.set(played, moments);
  return moments;
}

const isBroken = (goal: Extract<Goal, { breaks: unknown }>, run: Run, steps: readonly Step[]) =>
  run.violation?.property === goal.breaks.name && (goal.where?.(steps) ?? true);

/** Why the goals that are left can't be reached anymore; undefined if they may be. */
function deadEnd({ goals, powers }: Challenge, run: Run, steps: readonly Step[], reached: number) {
  const at = { world: worldOf(run.cluster), steps, powers };
  // A property stays broken, so such a goal only waits for its turn.
  const open = goals
    .slice(reached)
    .filter((goal) => !('breaks' in goal && isBroken(goal, run, steps)));
  for (const need of open.flatMap(({ needs = [] }) => needs)) {
    const says = need(at);
    if (says) return says;
  }
  return listPossibleMoves(at.world, powers).length === 0 ? 'No move is left.' : undefined;
}
