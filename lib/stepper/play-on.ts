// Lets the simulated cluster run by itself after a reader's move in the terminal's stepper, either
// for one step, or until something new happens. Heartbeats go on forever, so we look a limited
// number of steps ahead for anything worth stopping at. The best stop is a turning point, which is
// a step with a title and a text about why it matters.

import { logOf } from '../node/log.ts';
import type { Moment } from '../presentation/moment/moment.ts';
import {
  findNextStatusChange,
  describeLastingStatus,
  clusterStatusTitle,
} from '../presentation/narrator/cluster-status.ts';
import { isUneventful } from '../presentation/narrator/turning-points.ts';
import type { LoadedRun } from './loaded-run.ts';
import type { Continuation, InteractiveRun } from './interactive-run.ts';

/** Each key press replays the whole run, so a run must not grow without end. */
const maxStepsAfterMove = 500;

/** With five nodes, a heartbeat round takes 9 steps, so this spans several election timeouts. */
const stepsToLookAhead = 200;

interface PlayOnResult {
  /** The new run. It is undefined if the run stays as it is, and the notice then says why. */
  readonly interactive?: InteractiveRun;
  readonly notice?: string | undefined;
}

export function playOn(
  { trace }: LoadedRun,
  { movedAt, play }: Continuation,
  until: 'next step' | 'something new',
): PlayOnResult {
  const currentStep = trace.steps.length;
  const stepsLeft = movedAt + maxStepsAfterMove - currentStep;
  if (stepsLeft <= 0) {
    return {
      notice: `The cluster pauses ${maxStepsAfterMove} steps after your last move. Press m to move again.`,
    };
  }

  // `play` changes nothing, and returns a longer copy of the run. So we can look ahead, and then
  // decide how much of that preview to keep.
  const preview = play(until === 'next step' ? 1 : Math.min(stepsLeft, stepsToLookAhead));
  const previewRun = preview.interactive.loaded;
  const previewEnd = previewRun.trace.steps.length;
  if (previewEnd === currentStep) {
    return {
      interactive: addClusterStatus(preview.interactive, 0),
      notice: 'No message or timer is due. Press m to make a move.',
    };
  }

  const targetStep =
    until === 'next step' ? previewEnd : findNoteworthyStep(previewRun, movedAt, currentStep);
  if (targetStep === undefined && !preview.thrown) {
    const unchanged = play(0).interactive;
    return {
      interactive: addClusterStatus(unchanged, previewEnd - currentStep),
      notice: 'Nothing new happens on its own. Press m to make a move.',
    };
  }

  // Without a target, the preview has ended in an exception, which is worth stopping at. If the
  // preview went past the target, play again, but only that far.
  const keepsPreview = targetStep === undefined || targetStep === previewEnd;
  const { interactive, thrown } = keepsPreview ? preview : play(targetStep - currentStep);
  return { interactive, notice: thrown ?? describeEndedStall(interactive.loaded, currentStep) };
}

/**
 * Finds the next turning point. Failing that, it finds the next thing that a node has not yet done
 * since the move, or else the next change in the cluster's status.
 */
function findNoteworthyStep(
  run: LoadedRun,
  movedAt: number,
  currentStep: number,
): number | undefined {
  const turningPoint = run.stops.find(({ step, point }) => step > currentStep && point);
  if (turningPoint) return turningPoint.step;

  const sinceMove = run.momentsByStep.slice(movedAt, currentStep + 1);
  const seen = new Set(sinceMove.filter(isNotable).map(computeRepetitionKey));
  const upcoming = run.momentsByStep.slice(currentStep + 1);
  const novel = upcoming.find((each) => isNotable(each) && !seen.has(computeRepetitionKey(each)));
  return novel?.step ?? findNextStatusChange(run.momentsByStep, currentStep);
}

const isNotable = (moment: Moment) => !isUneventful(moment);

/**
 * Returns a key that is equal for steps that repeat each other. It leaves out the term, because a
 * node that is cut off may start one election after another.
 */
function computeRepetitionKey({ lastStep, world }: Moment): string {
  const { node = '', event, effects = [] } = lastStep ?? {};
  const { role, log, commitIndex } = world.states[node] ?? {};
  return [
    node,
    event?.type,
    role,
    log && logOf({ log }).lastIndex,
    commitIndex,
    ...effects.map(({ type }) => type),
  ].join();
}

/**
 * Describes the cluster's status, which is known to last for `stepsAhead` more steps. A notice must
 * be short, so the text goes into a turning point at the last step.
 */
function addClusterStatus(interactive: InteractiveRun, stepsAhead: number): InteractiveRun {
  const run = interactive.loaded;
  const stop = run.stops.at(-1);
  const moment = run.momentsByStep.at(-1);
  if (!stop || !moment) return interactive;

  const point = stop.point ?? { step: stop.step, title: clusterStatusTitle, says: '' };
  const says = `${point.says} ${describeLastingStatus(moment.world, stepsAhead)}`.trim();
  const stops = run.stops.with(-1, { ...stop, point: { ...point, says } });
  return { ...interactive, loaded: { ...run, stops } };
}

/**
 * A disk stalls only while a script holds its node back. So once the cluster runs by itself, the
 * write finishes, and the reader needs to be told why.
 */
function describeEndedStall({ momentsByStep }: LoadedRun, sinceStep: number): string | undefined {
  for (const [node, { type }] of Object.entries(momentsByStep[sinceStep]?.diskFaults ?? {})) {
    if (type === 'stalls' && !momentsByStep.at(-1)?.diskFaults[node]) {
      return `${node}'s stalled write has finished: the stall ends when you leave the recorded run.`;
    }
  }
  return undefined;
}
