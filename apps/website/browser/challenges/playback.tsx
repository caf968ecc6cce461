// Plays an attempt that the reader only watches, with buttons to pause, to step, and to leave.

import { useEffect, useRef, useState } from 'preact/hooks';
import type { Attempt } from '../../../../lib/chapter/game/attempt.ts';
import type { StepDirection } from '../lecture/presentation.ts';
import { useClicker } from '../lecture/presentation.ts';
import { prefersReducedMotion } from '../platform/motion.ts';

/** How long a step is shown while nodes talk. */
export const talkStepMs = 320;
/** How long the end of a move is shown: enough to read its caption. */
const moveMs = 2200;

interface Options {
  readonly leave: () => void;
  readonly isPresenting: boolean;
  /** It stops by itself at this step, and at the end. */
  readonly halt?: number | undefined;
  /** It begins at this step, and waits there. */
  readonly from?: number | undefined;
}

export function usePlayback(played: Attempt, { leave, isPresenting, halt, from }: Options) {
  const { setupStepCount: begins, moves, trace, wonAt: end = trace.steps.length } = played;
  const stops = [begins, halt ?? begins, ...moves.map(({ ends }) => Math.min(ends, end))];
  const isStill = prefersReducedMotion() || from !== undefined;
  const [step, setStep] = useState(isStill ? (from ?? halt ?? begins) : begins);
  const [wantsPlay, setPlay] = useState(!isStill);
  const isPlaying = wantsPlay && step < end;
  const main = useRef<HTMLButtonElement>(null);

  useEffect(() => main.current?.focus({ preventScroll: true }), []);
  useEffect(() => {
    if (!isPlaying) return undefined;
    const advance = () => {
      setStep(step + 1);
      if (step + 1 === halt) setPlay(false);
    };
    const isRead = stops.includes(step) && step !== begins && step !== halt;
    const timer = setTimeout(advance, isRead ? moveMs : talkStepMs);
    return () => clearTimeout(timer);
  }, [step, isPlaying]);

  const pause = () => setPlay(false);
  const turn = (direction: StepDirection, isSingleStep = false) => {
    const places = isSingleStep ? [step + direction] : stops;
    pause();
    setStep(
      direction > 0
        ? Math.min(end, ...places.filter((stop) => stop > step))
        : Math.max(begins, ...places.filter((stop) => stop < step)),
    );
  };
  useClicker(isPresenting, turn);
  const toggle = () => {
    if (step === end) setStep(begins);
    setPlay(!isPlaying);
  };
  const start = step === end ? 'Play again' : step === begins ? 'Play' : 'Play on';
  const controls = (
    <div class="controls">
      <button type="button" aria-disabled={step === begins} onClick={() => turn(-1)}>
        Previous
      </button>
      <button type="button" class="main" ref={main} onClick={toggle}>
        {isPlaying ? 'Pause' : start}
      </button>
      <button type="button" aria-disabled={step === end} onClick={() => turn(1)}>
        Next
      </button>
      <button type="button" onClick={leave}>
        Back to my game
      </button>
    </div>
  );
  return { step, isOver: step === end, isPlaying, pause, controls };
}
