// Plays an attempt at a challenge that the reader only watches, with buttons to pause, step, and
// leave. An attempt is a run of the simulator: some setup steps, which are not shown, and then a
// list of moves, each of which takes one or more steps.

import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { Attempt } from '../../../../lib/chapter/game/attempt.ts';
import type { StepDirection } from '../lecture/presentation.ts';
import { useClicker } from '../lecture/presentation.ts';
import { prefersReducedMotion } from '../platform/motion.ts';

/** How long a step is shown in the middle of a move, such as while nodes exchange messages. */
export const talkStepMs = 320;
/** How long the last step of a move is shown, which is enough to read its caption. */
const moveEndMs = 2200;

interface Options {
  readonly leave: () => void;
  readonly isPresenting: boolean;
  /** Is told each step that is shown. */
  readonly onStep: (step: number) => void;
  /** Playback pauses by itself at this step. With reduced motion, it opens there, paused. */
  readonly pauseAtStep?: number | undefined;
  /** Playback opens at this step, paused. */
  readonly startPausedAtStep?: number | undefined;
}

export function usePlayback(
  attempt: Attempt,
  { leave, isPresenting, onStep, pauseAtStep, startPausedAtStep }: Options,
) {
  const firstStep = attempt.setupStepCount;
  // A win cuts the run short, even in the middle of a move.
  const lastStep = attempt.wonAt ?? attempt.trace.steps.length;
  const moveEnds = attempt.moves.map((move) => Math.min(move.ends, lastStep));
  const firstPause = pauseAtStep ?? firstStep;
  /** The steps to which Previous and Next jump. */
  const stops = [firstStep, firstPause, ...moveEnds];

  const avoidsMotion = prefersReducedMotion();
  const startsPaused = avoidsMotion || startPausedAtStep !== undefined;
  const defaultStartStep = avoidsMotion ? firstPause : firstStep;
  // A link may name any step.
  const initialStep = Math.max(
    firstStep,
    Math.min(lastStep, startPausedAtStep ?? defaultStartStep),
  );
  const [step, setStep] = useState(initialStep);
  const [wantsPlay, setWantsPlay] = useState(!startsPaused);
  const isPlaying = wantsPlay && step < lastStep;
  const playButton = useRef<HTMLButtonElement>(null);

  useLayoutEffect(() => onStep(step), [step]);
  useEffect(() => playButton.current?.focus({ preventScroll: true }), []);
  useEffect(() => {
    if (!isPlaying) return undefined;
    const showNextStep = () => {
      setStep(step + 1);
      if (step + 1 === pauseAtStep) setWantsPlay(false);
    };
    // The first step has no move to read about, and at `pauseAtStep` playback has already waited.
    const needsReadingTime = moveEnds.includes(step) && step !== firstStep && step !== pauseAtStep;
    const timer = setTimeout(showNextStep, needsReadingTime ? moveEndMs : talkStepMs);
    return () => clearTimeout(timer);
  }, [step, isPlaying]);

  const pause = () => setWantsPlay(false);
  const jump = (direction: StepDirection, isSingleStep = false) => {
    const targets = isSingleStep ? [step + direction] : stops;
    const nearestAhead = Math.min(lastStep, ...targets.filter((target) => target > step));
    const nearestBehind = Math.max(firstStep, ...targets.filter((target) => target < step));
    pause();
    setStep(direction > 0 ? nearestAhead : nearestBehind);
  };
  useClicker(isPresenting, jump);

  const togglePlay = () => {
    if (step === lastStep) setStep(firstStep);
    setWantsPlay(!isPlaying);
  };

  let playLabel = 'Play on';
  if (step === lastStep) playLabel = 'Play again';
  else if (step === firstStep) playLabel = 'Play';

  const controls = (
    <div class="controls">
      <button type="button" aria-disabled={step === firstStep} onClick={() => jump(-1)}>
        Previous
      </button>
      <button type="button" class="main" ref={playButton} onClick={togglePlay}>
        {isPlaying ? 'Pause' : playLabel}
      </button>
      <button type="button" aria-disabled={step === lastStep} onClick={() => jump(1)}>
        Next
      </button>
      <button type="button" onClick={leave}>
        Back to my game
      </button>
    </div>
  );
  return { step, isOver: step === lastStep, isPlaying, pause, controls };
}
