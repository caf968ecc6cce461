// The state of a figure (an interactive run in a lesson): the reader's position in the run, the
// history for Undo, and the timers for Play and Next. Play shows every step at reading speed. Next
// fast-forwards to the next turning point, which is a step that matters. position.ts computes where
// each control leads.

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

/** Play shows a step for this long, plus the time to read its caption. */
const playStepMs = 1000;
const readingMsPerLetter = 35;
/** Next shows each step on the way for this long, or for less to stay within the maximum total. */
const fastForwardStepMs = 450;
const maxFastForwardMs = 3500;

interface PlayerPosition extends FigurePosition {
  /** Set while Next is on the way to a position, with the time for which each step is shown. */
  readonly fastForward?: { readonly to: FigurePosition; readonly stepMs: number } | undefined;
  /** True while the figure follows a real cluster. Whatever the reader does ends that. */
  readonly isWatching?: boolean;
}

export type FigurePlayer = ReturnType<typeof useFigurePlayer>;

/** The last of `positions` is shown first, and Undo leads to those before it. */
export function useFigurePlayer(figure: Figure, positions: readonly FigurePosition[]) {
  const [position, show] = useState<PlayerPosition>(positions.at(-1) ?? figure.original);
  const [undoStack, setUndoStack] = useState<readonly RunPosition[]>(positions.slice(0, -1));
  const [isPlaying, setPlaying] = useState(false);
  const [speed, setSpeed] = useState(1);

  // `live` describes the run, and `played` is its replay. `asking` is 'asked' while a question to
  // the reader is open. The "recorded run" is the scripted run, without any change by the reader.
  const { live, asking, fastForward } = position;
  const played = playLiveRun(live);
  const points = useMemo(() => listFigureTurningPoints(figure, live), [live]);
  const { steps } = played.trace;
  const step = Math.min(position.step, steps.length);
  const point = points.find((each) => each.step === step);
  // The answers to the question about the next step, if it has one.
  const choices = played.choices.get(step + 1) ?? [];
  const here = { live, step, asking };
  const isOver = isAtEnd(figure, here);
  const clusterStatus = useMemo(() => describeFigureClusterStatus(figure, here), [live, step]);
  // After a return to the scripted run, Undo still leads to the moves that the reader had made.
  const canUndo =
    !isRecordedRun(figure, live) ||
    undoStack.some((each) => findTakeoverPosition(figure, each.live));

  const go = (to: number) => show({ live, step: Math.max(0, Math.min(steps.length, to)) });
  /** Unlike `show`, this can be undone. */
  const change = (to: FigurePosition) => {
    setUndoStack([...undoStack, { live, step }]);
    show(to);
  };
  const undo = () => {
    show(undoStack.at(-1) ?? figure.original);
    setUndoStack(undoStack.slice(0, -1));
  };
  const move = (act: Act) => {
    const to = positionAfterMove(here, act);
    if (!to) setPlaying(false);
    else change(to);
  };
  const answer = (choice: string) => show(positionAfterAnswer(here, choice));

  /** Goes one step forward. Play stops at a question, and when nothing more can happen. */
  const forward = () => {
    const to = positionAfterStep(here);
    if (!to || to.asking === 'asked') setPlaying(false);
    if (to) show(to);
  };

  const next = () => {
    setPlaying(false);
    if (isOver) return;
    // A second press skips the rest of the animation.
    if (fastForward) return show(fastForward.to);

    const to = positionAfterNext(figure, here);
    if (prefersReducedMotion() || to.step <= step + 1) return show(to);

    const stepMs = Math.min(fastForwardStepMs, maxFastForwardMs / (to.step - step));
    show({ live: to.live, step: step + 1, fastForward: { to, stepMs } });
  };

  const previous = () => {
    setPlaying(false);
    // An open question covers the caption of this turning point, so going back only closes it.
    if (asking === 'asked' && point) return go(step);
    go(points.findLast((each) => each.step < step)?.step ?? step);
  };

  const again = () => go(points[0]?.step ?? 0);
  const pause = () => {
    setPlaying(false);
    if (fastForward) go(step);
  };
  const resume = () => {
    setPlaying(true);
    if (isOver) again();
    else forward();
  };

  // The two timers are layout effects, so that they stop as soon as the reader does something. With
  // an ordinary effect, a timer could still overwrite the reader's change before the next frame.
  useLayoutEffect(() => {
    if (!isPlaying) return undefined;
    if (isOver) return setPlaying(false);
    // A turning point's caption replaces the note on the step that has just happened.
    const caption = point?.says ?? steps[step - 1]?.note;
    const letters = caption?.length ?? 0;
    const timer = setTimeout(forward, (playStepMs + letters * readingMsPerLetter) / speed);
    return () => clearTimeout(timer);
  }, [position, isPlaying, speed]);

  useLayoutEffect(() => {
    if (!fastForward) return undefined;
    const advance = () =>
      show(
        step + 1 >= fastForward.to.step ? fastForward.to : { live, step: step + 1, fastForward },
      );
    const timer = setTimeout(advance, fastForward.stepMs);
    return () => clearTimeout(timer);
  }, [position]);

  return {
    position,
    live,
    played,
    step,
    points,
    point,
    asking,
    choices,
    clusterStatus,
    canUndo,
    undoStack,
    isRecorded: isRecordedRun(figure, live),
    isAtEnd: isOver,
    isPlaying,
    speed,
    setSpeed,
    show,
    go,
    forward,
    next,
    previous,
    again,
    pause,
    resume,
    answer,
    move,
    change,
    undo,
  };
}
