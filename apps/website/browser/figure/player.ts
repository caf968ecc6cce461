// Where a reader is in a run, and the ways to move: by steps, by turning points, by playing, and by taking it over.

import { useLayoutEffect, useState } from 'preact/hooks';
import type { Place } from '../address.ts';
import type { ReaderMove } from '../live-run.ts';
import { play } from '../live-run.ts';
import { prefersReducedMotion } from '../motion.ts';
import { untilTurningPoint, withMove } from '../moves.ts';
import type { Answered } from '../question.tsx';

const stepMs = 1000;
/** How long a step is shown on the way to the next turning point. */
const passingMs = 450;
/** A long way is passed faster. */
const longestWayMs = 3500;
const readingMsPerLetter = 35;

interface Position extends Place {
  /** Whether the next step is being asked about, or what has come of the question about this one. */
  readonly asking?: 'asked' | Answered | undefined;
  /** The turning point to which the run is moving, and how long each step on the way is shown. */
  readonly way?: { readonly to: number; readonly stepMs: number } | undefined;
  /** True while it follows a real cluster. Whatever the reader does ends that. */
  readonly isWatching?: boolean;
}

export type Player = ReturnType<typeof usePlayer>;

export function usePlayer(original: Place, start: Place) {
  const [position, show] = useState<Position>(start);
  const [earlier, setEarlier] = useState<readonly Place[]>([]);
  const [isPlaying, setPlaying] = useState(false);
  const [speed, setSpeed] = useState(1);
  const { live, asking, way } = position;
  const played = play(live);
  const { points } = played;
  const { steps } = played.trace;
  const step = Math.min(position.step, steps.length);
  const point = points.find((each) => each.step === step);
  const choices = played.choices.get(step + 1) ?? [];
  const isChanged = live.upTo !== undefined || live.moves.length > 0 || live.without.length > 0;
  const isRecorded =
    live === original.live || (!isChanged && live.scenario === original.live.scenario && !live.own);
  /** True where a recorded run is over. A reader can go on, but playing stops. */
  const isAtEnd = isRecorded && steps.length > 0 && step === steps.length;

  const go = (to: number) => show({ live, step: Math.max(0, Math.min(steps.length, to)) });
  const change = (to: Place) => {
    setEarlier([...earlier, { live, step }]);
    show(to);
  };
  const undo = () => {
    show(earlier.at(-1) ?? original);
    setEarlier(earlier.slice(0, -1));
  };
  const move = (next: ReaderMove) => {
    const to = { live: withMove(live, played, step, next), step: step + 1 };
    // A move that is not possible now adds no step.
    if (play(to.live).trace.steps.length <= step) setPlaying(false);
    else if (typeof next === 'number') show(to);
    else change(to);
  };
  /** Without a choice, it only reveals the answer. */
  const answer = (choice?: string) => {
    const verdict = choice === choices[0] ? 'right' : 'wrong';
    show({ live, step: step + 1, asking: choice === undefined ? 'revealed' : verdict });
  };
  const forward = () => {
    if (asking === 'asked') answer();
    else if (steps[step]?.question) {
      show({ live, step, asking: 'asked' });
      setPlaying(false);
    } else if (step < steps.length) go(step + 1);
    else move(1);
  };
  /** A turning point is told first, and the question after it waits for the next press. */
  const arrive = (to: number) => {
    const isAsked = steps[to]?.question && points.every((each) => each.step !== to);
    show({ live, step: to, asking: isAsked ? 'asked' : undefined });
  };
  const wayTo = (to: number) => ({ to, stepMs: Math.min(passingMs, longestWayMs / (to - step)) });
  /** Goes on to the next turning point, but not past a question. */
  const next = () => {
    setPlaying(false);
    if (isAtEnd) return;
    if (step === steps.length) {
      const longer = untilTurningPoint(live);
      const to = play(longer).trace.steps.length;
      const isSeen = to > step + 1 && !prefersReducedMotion();
      return show({
        live: longer,
        ...(isSeen ? { step: step + 1, way: wayTo(to) } : { step: to }),
      });
    }
    const asked = steps.findIndex((each, place) => place >= step && each.question);
    const target = way?.to ?? points.find((each) => each.step > step)?.step ?? steps.length;
    const to = asked < 0 ? target : Math.min(target, asked);
    if (to === step) forward();
    else if (way || prefersReducedMotion() || to === step + 1) arrive(to);
    else show({ live, step: step + 1, way: wayTo(to) });
  };
  const previous = () => {
    setPlaying(false);
    const isBack = asking === 'asked' && point;
    go(isBack ? step : (points.findLast((each) => each.step < step)?.step ?? step));
  };
  const again = () => go(points[0]?.step ?? 0);
  const pause = () => {
    setPlaying(false);
    if (way) go(step);
  };
  const resume = () => {
    setPlaying(true);
    if (isAtEnd) again();
    else forward();
  };

  // Both end at once when a reader does something. An ordinary effect could still undo it before the next frame.
  useLayoutEffect(() => {
    if (!isPlaying) return undefined;
    if (isAtEnd) return setPlaying(false);
    const letters = (point?.says ?? steps[step - 1]?.note)?.length ?? 0;
    const timer = setTimeout(forward, (stepMs + letters * readingMsPerLetter) / speed);
    return () => clearTimeout(timer);
  }, [position, isPlaying, speed]);

  useLayoutEffect(() => {
    if (!way) return undefined;
    const pass = () => (step + 1 >= way.to ? arrive(way.to) : show({ live, step: step + 1, way }));
    const timer = setTimeout(pass, way.stepMs);
    return () => clearTimeout(timer);
  }, [position]);

  return {
    ...{ position, live, played, step, point, asking, choices },
    ...{ isRecorded, isAtEnd, isPlaying, speed, setSpeed },
    ...{ show, go, forward, next, previous, again, pause, resume, answer, move, change, undo },
  };
}
