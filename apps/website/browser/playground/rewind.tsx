// The playground's controls for time: a step back, a step forward, a slider over all steps so far, and a link to this moment.

import { worldOf } from '../../../../lib/cluster/world.ts';
import { list } from '../../../../lib/trace/format-values.ts';
import { ShareMenu } from '../lecture/share.tsx';
import { listSingleCuts } from '../run/link-moves.ts';
import type { SimulationPlayer } from './simulation-view.tsx';
import { StepSlider } from '../panels/slider.tsx';

export function RewindControls({
  simulation,
  isRunning,
  show,
  hash,
}: SimulationPlayer & { readonly hash: () => string }) {
  const { steps, lastStep, latestStepText: latest, isFull, run } = simulation;
  const go = (step: number) => show(simulation.at(Math.max(0, step)));
  // A disabled button would lose the keyboard's focus, so these stay on and do nothing.
  const sign = (label: string, text: string, by: number, isOff: boolean) => (
    <button
      type="button"
      aria-label={label}
      title={label}
      aria-disabled={isOff}
      onClick={() => go(steps + by)}
    >
      {text}
    </button>
  );
  const cuts = listSingleCuts(worldOf(run.cluster)).map(({ from, to }) => `${from} to ${to}`);
  return (
    <div class="rewind">
      <div class="controls">
        {sign('One step back', '◀', -1, steps === 0)}
        {sign('One step forward', '▶', 1, isFull || (steps === lastStep && !!simulation.violation))}
        <StepSlider
          step={steps}
          first={0}
          last={lastStep}
          marks={simulation.events.map(({ step, kind, title }) => ({
            step,
            label: `${title}, step ${step}`,
            sign: kind === 'fault' ? '✕' : '♛',
            isAlarming: kind === 'fault',
          }))}
          go={go}
          // Or the end of the slider would move away under the pointer.
          onGrab={() => show(simulation)}
        />
        <ShareMenu
          title="The playground"
          name={`playground.step-${steps}`}
          scene={simulation.scene}
          hash={hash}
          pause={() => show(simulation)}
          canEmbed={false}
        />
      </div>
      <p class="quiet" aria-live={isRunning ? 'off' : 'polite'}>
        Step {steps}
        {steps < lastStep && ` of ${lastStep}`}. {!isRunning && latest}{' '}
        {isFull && <b>The playground can't keep a bigger run. Rewind it, or start over. </b>}
        {cuts.length > 0 && <span class="wrong">Cut: {list(cuts)}.</span>}
      </p>
    </div>
  );
}
