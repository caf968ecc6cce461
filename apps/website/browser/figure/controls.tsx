// The slider of a figure with its turning points, and the buttons that move through the run.

import type { ComponentChildren } from 'preact';
import { StepSlider } from '../panels/slider.tsx';
import { SpeedSelect } from '../panels/speed.tsx';
import type { FigurePlayer } from './player.ts';

interface Props {
  readonly player: FigurePlayer;
  /** False if the marks count turning points instead. */
  readonly countsSteps: boolean;
  /** Further buttons. */
  readonly children: ComponentChildren;
}

export function FigureControls({ player, countsSteps, children }: Props) {
  const { played, points, step, go, asking, isAtEnd, isPlaying } = player;
  // A disabled button would lose the keyboard's focus, so these stay on and do nothing.
  const sign = (label: string, text: string, press: () => void, isOff = false) => (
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
        marks={points.map(({ step: at, title }, place) => ({
          step: at,
          // Where the header counts steps, a second numbering would seem to contradict it.
          sign: String(countsSteps ? at : place + 1),
          // A title could give away an answer.
          label: `Turning point ${countsSteps ? `at step ${at}` : place + 1}${at <= step ? `: ${title}` : ''}`,
        }))}
      />
      <div class="controls">
        <button type="button" class="main" onClick={isAtEnd ? player.again : player.next}>
          {isAtEnd ? 'Again' : asking === 'asked' ? 'Reveal' : 'Next'}
        </button>
        {sign('One step back', '−1', () => go(step - 1), step === 0)}
        <button type="button" class="play" onClick={isPlaying ? player.pause : player.resume}>
          {isPlaying ? 'Pause' : 'Play'}
        </button>
        {sign('One step forward', '+1', player.forward)}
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
