// Keeps a reader's position in a figure, with what takes time or memory: playing, the way to a turning point, and Undo.

import { useLayoutEffect, useMemo, useState } from 'preact/hooks';
import type { Act } from '../../../../lib/cluster/step.ts';
import type { RunPosition } from '../run/address.ts';
import { playLiveRun } from '../run/live-run.ts';
import { prefersReducedMotion } from '../platform/motion.ts';
import { positionAfterMove } from '../run/moves.ts';
import type { Figure } from './marker.ts';
import type { FigurePosition } from './position.ts';
import {
  positionAfterAnswer,
  positionAfterNext,
  positionAfterStep,
  isAtEnd,
  isRecordedRun,
  findTakeoverPosition,
  listFigureTurningPoints,
  describeFigureClusterStatus,
} from './position.ts';

const stepMs = 1000;
/** How long a step is shown on the way to the next turning point. */
const passingMs = 450;
/** A long way is passed faster. */
const longestWayMs = 3500;
const readingMsPerLetter = 35;

interface Shown extends FigurePosition {
  /** The turning point to which the run is moving, and how long each step on the way is shown. */
  readonly way?: { readonly to: FigurePosition; readonly stepMs: number } | undefined;
  /** True while it follows a real cluster. Whatever the reader does ends that. */
  readonly isWatching?: boolean;
}

export type FigurePlayer = ReturnType<typeof useFigurePlayer>;

export function useFigurePlayer(figure: Figure, start: RunPosition) {
  const [position, show] = useState<Shown>(start);
  const [earlier, setEarlier] = useState<readonly RunPosition[]>([]);
  const [isPlaying, setPlaying] = useState(false);
  const [speed, setSpeed] = useState(1);
  const { live, asking, way } = position;
  const played = playLiveRun(live);
  const points = useMemo(() => listFigureTurningPoints(figure, live), [live]);
  const { steps } = played.trace;
  const step = Math.min(position.step, steps.length);
  const point = points.find((each) => each.step === step);
  const choices = played.choices.get(step + 1) ?? [];
  const here = { live, step, asking };
  const isOver = isAtEnd(figure, here);
  const standing = useMemo(() => describeFigureClusterStatus(figure, here), [live, step]);
  // Back in the story, Undo still leads to the moves that the reader has left behind.
  const canUndo =
    !isRecordedRun(figure, live) || earlier.some((each) => findTakeoverPosition(figure, each.live));

  const go = (to: number) => show({ live, step: Math.max(0, Math.min(steps.length, to)) });
  const change = (to: FigurePosition) => {
    setEarlier([...earlier, { live, step }]);
    show(to);
  };
  const undo = () => {
    show(earlier.at(-1) ?? figure.original);
    setEarlier(earlier.slice(0, -1));
  };
  const move = (act: Act) => {
    const to = positionAfterMove(here, act);
    if (!to) setPlaying(false);
    else change(to);
  };
  const answer = (choice: string) => show(positionAfterAnswer(here, choice));
  const forward = () => {
    const to = positionAfterStep(here);
    if (!to || to.asking === 'asked') setPlaying(false);
    if (to) show(to);
  };
  const next = () => {
    setPlaying(false);
    if (isOver) return;
    const to = way?.to ?? positionAfterNext(figure, here);
    if (way || prefersReducedMotion() || to.step <= step + 1) return show(to);
    const eachMs = Math.min(passingMs, longestWayMs / (to.step - step));
    show({ live: to.live, step: step + 1, way: { to, stepMs: eachMs } });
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
    if (isOver) again();
    else forward();
  };

  // Both end at once when a reader does something. An ordinary effect could still undo it before the next frame.
  useLayoutEffect(() => {
    if (!isPlaying) return undefined;
    if (isOver) return setPlaying(false);
    const letters = (point?.says ?? steps[step - 1]?.note)?.length ?? 0;
    const timer = setTimeout(forward, (stepMs + letters * readingMsPerLetter) / speed);
    return () => clearTimeout(timer);
  }, [position, isPlaying, speed]);

  useLayoutEffect(() => {
    if (!way) return undefined;
    const pass = () => show(step + 1 >= way.to.step ? way.to : { live, step: step + 1, way });
    const timer = setTimeout(pass, way.stepMs);
    return () => clearTimeout(timer);
  }, [position]);

  return {
    ...{ position, live, played, step, points, point, asking, choices, standing, canUndo },
    ...{ isRecorded: isRecordedRun(figure, live), isAtEnd: isOver, isPlaying, speed, setSpeed },
    ...{ show, go, forward, next, previous, again, pause, resume, answer, move, change, undo },
  };
}
