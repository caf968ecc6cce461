// Chooses the prompt above the picture of a figure (an interactive run in a lesson): what to do
// next, or what has come of it. The reader first watches the recorded run. Then the figure may
// invite them to switch a rule off (rule-switch.ts), or to make the moves of an experiment
// (experiment.ts).

import { hasOutcomeFields } from '../../../../lib/chapter/invitation.ts';
import type { Move } from '../../../../lib/cluster/moves.ts';
import { playLiveRun } from '../run/live-run.ts';
import { listMovesAt } from '../run/moves.ts';
import { listRemainingInvitedMoves, findExperimentResultStep } from './experiment.ts';
import type { Figure } from './marker.ts';
import type { FigurePosition } from './position.ts';
import { isAtEnd, isRecordedRun } from './position.ts';
import { findDivergingDecision, isOnlySwitchedOff, isSwitchedOff } from './rule-switch.ts';

export interface FigurePrompt {
  /**
   * - 'hint' says what to do next.
   * - 'go back' continues the label of a button that leads to the step at which the figure opens.
   * - 'conclusion' is the result of the experiment.
   * - 'with rule' and 'without rule' say how the run ends with the switch on and off.
   */
  readonly kind: 'hint' | 'go back' | 'conclusion' | 'with rule' | 'without rule';
  readonly says: string;
}

/**
 * A reader is 'watching' until the recorded run ends, is then 'invited' to change the run, and is
 * 'done' after finishing the experiment or switching the rule off.
 */
export type ReaderProgress = 'watching' | 'invited' | 'done';

export const goBackLabel = 'Go back to the start';

const hints = {
  opening: 'Press Next to follow the run.',
  switch: 'Now switch the rule off.',
  decision: 'This step goes differently without the rule. Press Next to see the result.',
  off: 'The rule is off. Press Next, or switch it on again to compare.',
  later: 'At any step, click a node or a message to change the run.',
  asked: 'What do you think? Choose an answer below.',
  changed: 'This is your run now. Press Next to continue it.',
};

const hint = (says: string): FigurePrompt => ({ kind: 'hint', says });

/** Returns the text after "Click", such as `A and choose “Crash.”` */
function describeClick({ on, label }: Move, { isRepeated = false } = {}): string {
  const target = isRepeated ? `${on} again,` : on;
  return `${target} and choose “${label}.”`;
}

export function computeReaderProgress(
  figure: Figure,
  position: FigurePosition,
  before: ReaderProgress,
): ReaderProgress {
  const hasResult = findExperimentPrompt(figure, position, before)?.kind === 'conclusion';
  if (before === 'done' || hasResult || isSwitchedOff(figure, position.live)) return 'done';
  return isRecordedRun(figure, position.live) && isAtEnd(figure, position) ? 'invited' : before;
}

export function choosePrompt(
  figure: Figure,
  position: FigurePosition,
  progress: ReaderProgress,
): FigurePrompt {
  const rule = figure.marker?.rule;
  const { live, step } = position;
  const isOver = isAtEnd(figure, position);
  const isInvited = progress === 'invited';

  if (isOnlySwitchedOff(figure, live)) {
    if (isOver) return { kind: 'without rule', says: describeSwitchOutcomes(figure).off };
    // The "decision" is the first step that goes differently without the rule.
    const isAtDecision = step === findDivergingDecision(figure, live)?.step;
    return hint(isAtDecision ? hints.decision : hints.off);
  }

  const experimentPrompt = findExperimentPrompt(figure, position, progress);
  if (experimentPrompt) return experimentPrompt;

  const goBackPrompt = isInvited ? buildGoBackPrompt(figure) : undefined;
  if (goBackPrompt) return goBackPrompt;

  if (rule && isOver) {
    const outcomes = describeSwitchOutcomes(figure);
    return { kind: 'with rule', says: isInvited ? outcomes.onWithInvitation : outcomes.on };
  }
  return hint(chooseGeneralHint(figure, position, progress));
}

function chooseGeneralHint(
  figure: Figure,
  position: FigurePosition,
  progress: ReaderProgress,
): string {
  const { marker } = figure;
  if (position.asking === 'asked') return hints.asked;
  if (!isRecordedRun(figure, position.live)) return hints.changed;
  if (marker?.watchFor && !isAtEnd(figure, position)) return marker.watchFor;
  if (progress === 'watching') return hints.opening;
  return marker?.rule && progress === 'invited' ? hints.switch : hints.later;
}

/** Asks for the experiment's next move, or gives its result, if the reader is following it. */
function findExperimentPrompt(
  figure: Figure,
  position: FigurePosition,
  progress: ReaderProgress,
): FigurePrompt | undefined {
  const remaining = listRemainingInvitedMoves(figure, position);
  if (!figure.invitation || !remaining) return undefined;
  // While a question is open, a click on a node may answer it.
  if (position.asking === 'asked') return undefined;

  const { moves, asks, outcome, afterward } = figure.invitation;
  const hasBegun = remaining.length !== moves.length;
  if (progress === 'watching' && !hasBegun) return undefined;

  if (remaining.length > 0) {
    const move = listMovesAt(position).find(({ name }) => name === remaining[0]);
    if (!move) return undefined;
    const madeCount = moves.length - remaining.length;
    const previousMove = madeCount > 0 ? moves[madeCount - 1] : undefined;
    const click = describeClick(move, { isRepeated: previousMove === move.name });
    return hint(`Click ${click} ${asks}`);
  }

  const resultStep = findExperimentResultStep(figure, position.live);
  if (resultStep === undefined || position.step < resultStep) {
    return hint(`Now press Next. ${asks}`);
  }

  // The conclusion disappears once the run has moved on so far that it is untrue.
  // An invitation may bring its own test for that, `afterward`. By default, the outcome must last.
  const momentsSinceResult = playLiveRun(position.live).moments.slice(
    resultStep,
    position.step + 1,
  );
  const stillHolds = momentsSinceResult.every(
    afterward ?? ((moment) => hasOutcomeFields(outcome, moment)),
  );
  return stillHolds ? { kind: 'conclusion', says: outcome.says } : undefined;
}

function buildGoBackPrompt({ original, invitation }: Figure): FigurePrompt | undefined {
  if (!invitation) return undefined;
  const move = listMovesAt(original).find(({ name }) => name === invitation.moves[0]);
  return (
    move && { kind: 'go back', says: `, then click ${describeClick(move)} ${invitation.asks}` }
  );
}

function describeSwitchOutcomes({ original, marker }: Figure) {
  const on = `With the rule: ${original.live.scenario.outcome.says}`;
  return {
    on,
    onWithInvitation: `${on} Now switch it off.`,
    off: `Without the rule: ${marker?.rule?.outcome.says}`,
  };
}

/** A figure reserves the space for this text, so that its picture stays where it is. */
export function findLongestPrompt(figure: Figure): string {
  const { marker, invitation } = figure;
  const prompts = [hints.changed, marker?.watchFor ?? ''];
  if (invitation) {
    prompts.push(invitation.outcome.says, `${goBackLabel}${buildGoBackPrompt(figure)?.says}`);
  }
  if (marker?.rule) prompts.push(hints.decision, ...Object.values(describeSwitchOutcomes(figure)));
  return prompts.reduce((longest, each) => (each.length > longest.length ? each : longest));
}
