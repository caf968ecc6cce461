// The playground's controls for time: a step back, a step forward, a slider over all steps so far,
// Undo, and a menu for sharing the current step. Going to a step pauses the simulation.

import { worldOf } from '../../../../lib/cluster/world.ts';
import { list } from '../../../../lib/trace/format-values.ts';
import { ShareMenu } from '../lecture/share.tsx';
import { listSingleCuts } from '../run/link-moves.ts';
import type { SimulationPlayer } from './simulation-view.tsx';
import { StepSlider } from '../panels/slider.tsx';

interface Props extends SimulationPlayer {
  /** Returns the part after `#` of a link to the current step. */
  readonly hash: () => string;
  /** Brings back a run that the reader has discarded. Undefined if there is none. */
  readonly undo: (() => void) | undefined;
}

interface StepButton {
  readonly label: string;
  readonly symbol: string;
  readonly targetStep: number;
  readonly isDisabled: boolean;
}

export function RewindControls({ simulation, isRunning, show, hash, undo }: Props) {
  // `steps` is the current step, and `lastStep` the furthest one reached before any rewind. A full
  // simulation has reached its size limit, and stops.
  const { steps, lastStep, latestStepText, isFull, run } = simulation;
  const goToStep = (step: number) => show(simulation.at(Math.max(0, step)));
  // `show` always pauses, so showing the current simulation does nothing else.
  const pause = () => show(simulation);

  // A button with `disabled` would lose the keyboard's focus, so we only set `aria-disabled`.
  const renderStepButton = ({ label, symbol, targetStep, isDisabled }: StepButton) => (
    <button
      type="button"
      aria-label={label}
      title={label}
      aria-disabled={isDisabled}
      onClick={() => goToStep(targetStep)}
    >
      {symbol}
    </button>
  );

  const isStoppedByViolation = steps === lastStep && simulation.violation !== undefined;
  const cutLinks = listSingleCuts(worldOf(run.cluster)).map(({ from, to }) => `${from} to ${to}`);

  return (
    <div class="rewind">
      <div class="controls">
        {renderStepButton({
          label: 'One step back',
          symbol: '◀',
          targetStep: steps - 1,
          isDisabled: steps === 0,
        })}
        {renderStepButton({
          label: 'One step forward',
          symbol: '▶',
          targetStep: steps + 1,
          isDisabled: isFull || isStoppedByViolation,
        })}
        <StepSlider
          step={steps}
          first={0}
          last={lastStep}
          // An event is a crash (of the kind 'fault') or a won election.
          marks={simulation.events.map(({ step, kind, title }) => ({
            step,
            label: `${title}, step ${step}`,
            sign: kind === 'fault' ? '✕' : '♛',
            isAlarming: kind === 'fault',
          }))}
          go={goToStep}
          // Without a pause, the end of the slider would move away under the pointer.
          onGrab={pause}
        />
        {undo && (
          <button type="button" title="Bring back the run that you discarded" onClick={undo}>
            Undo
          </button>
        )}
        <ShareMenu
          title="The playground"
          name={`playground.step-${steps}`}
          scene={simulation.scene}
          hash={hash}
          pause={pause}
          canEmbed={false}
        />
      </div>
      <p class="quiet" aria-live={isRunning ? 'off' : 'polite'}>
        Step {steps}
        {steps < lastStep && ` of ${lastStep}`}. {!isRunning && latestStepText}{' '}
        {isFull && <b>This run has reached the playground’s size limit. Rewind or start over. </b>}
        {cutLinks.length > 0 && <span class="wrong">Cut: {list(cutLinks)}.</span>}
      </p>
    </div>
  );
}
