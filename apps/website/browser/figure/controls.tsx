// The controls of a figure (an interactive run in a lesson): the buttons that move through the run,
// and a slider with a mark for each turning point, which is a step that matters.

import type { ComponentChildren } from 'preact';
import { StepSlider } from '../panels/slider.tsx';
import { SpeedSelect } from '../panels/speed.tsx';
import type { FigurePlayer } from './player.ts';

interface Props {
  readonly player: FigurePlayer;
  /** If true, a mark shows its step's number. Otherwise the marks are numbered 1, 2, 3. */
  readonly countsSteps: boolean;
  /** Further buttons. */
  readonly children: ComponentChildren;
}

export function FigureControls({ player, countsSteps, children }: Props) {
  const { played, points, step, go, asking, isAtEnd, isPlaying } = player;
  // `asking` is 'asked' while a question to the reader is open.
  const mainLabel = asking === 'asked' ? 'Reveal' : 'Next';

  const marks = points.map((point, position) => {
    // Where the header counts steps, a second numbering would seem to contradict it.
    const number = countsSteps ? point.step : position + 1;
    const name = countsSteps ? `Turning point at step ${number}` : `Turning point ${number}`;
    // The title of a later turning point could give away an answer.
    const label = point.step <= step ? `${name}: ${point.title}` : name;
    return { step: point.step, sign: String(number), label };
  });

  // A disabled button would lose the keyboard's focus, so these buttons only set `aria-disabled`.
  const renderStepButton = (
    label: string,
    text: string,
    press: () => void,
    { isOff = false } = {},
  ) => (
    <button
      type="button"
      class="by-one"
      // Somebody who uses voice control says what the button shows.
      aria-label={`${label}, ${text}`}
      title={label}
      aria-disabled={isOff}
      onClick={press}
    >
      {text}
    </button>
  );

  return (
    <>
      <StepSlider
        {...{ step, go }}
        first={Math.min(step, points[0]?.step ?? 0)}
        last={played.trace.steps.length}
        marks={marks}
      />
      <div class="controls">
        <button type="button" class="main" onClick={isAtEnd ? player.again : player.next}>
          {isAtEnd ? 'Again' : mainLabel}
        </button>
        {renderStepButton('One step back', '−1', () => go(step - 1), { isOff: step === 0 })}
        <button type="button" class="play" onClick={isPlaying ? player.pause : player.resume}>
          {isPlaying ? 'Pause' : 'Play'}
        </button>
        {renderStepButton('One step forward', '+1', player.forward)}
        {isPlaying && <SpeedSelect speed={player.speed} setSpeed={player.setSpeed} />}
        {player.canUndo && (
          <button type="button" onClick={player.undo}>
            Undo
          </button>
        )}
        {children}
      </div>
    </>
  );
}
