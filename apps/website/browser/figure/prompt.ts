// What a figure says above its picture: what to do next, or what has come of it.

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
  /** `go back`: the words follow a button that leads to the step at which the figure opens. */
  readonly kind: 'hint' | 'go back' | 'conclusion' | 'with rule' | 'without rule';
  readonly says: string;
}

/** A reader is `watching` until the story has made its point, is then `invited` to change the run, and is `done` after doing so. */
export type ReaderProgress = 'watching' | 'invited' | 'done';

export const goBackLabel = 'Go back to the start';

const usual = {
  opening: 'Press Next to follow the run.',
  switch: 'Now switch the rule off.',
  decision: 'This step goes differently without the rule. Press Next to see the result.',
  off: 'The rule is off. Press Next, or switch it on again to compare.',
  later: 'At any step, click a node or a message to change the run.',
  asked: 'What do you think? Choose an answer below.',
  changed: 'This is your run now. Next lets it go on.',
};

const hint = (says: string): FigurePrompt => ({ kind: 'hint', says });

const sayMove = ({ on, label }: Move, isRepeated = false) =>
  `${on}${isRepeated ? ' again,' : ''} and choose “${label}.”`;

/** How far a reader has come on reaching a position. */
export function computeReaderProgress(
  figure: Figure,
  position: FigurePosition,
  before: ReaderProgress,
): ReaderProgress {
  const hasResult = nextInExperiment(figure, position, before)?.kind === 'conclusion';
  if (before === 'done' || hasResult || isSwitchedOff(figure, position.live)) return 'done';
  return isRecordedRun(figure, position.live) && isAtEnd(figure, position) ? 'invited' : before;
}

export function choosePrompt(
  figure: Figure,
  position: FigurePosition,
  progress: ReaderProgress,
): FigurePrompt {
  const { marker } = figure;
  const { rule, watchFor } = marker ?? {};
  const { live, step } = position;
  const isOver = isAtEnd(figure, position);
  if (isOnlySwitchedOff(figure, live)) {
    if (isOver) return { kind: 'without rule', says: endingsOf(figure).off };
    return hint(step === findDivergingDecision(figure, live)?.step ? usual.decision : usual.off);
  }
  const isInvited = progress === 'invited';
  const invited = nextInExperiment(figure, position, progress) ?? (isInvited && wayBack(figure));
  if (invited) return invited;
  if (rule && isOver) {
    return { kind: 'with rule', says: endingsOf(figure)[isInvited ? 'onAtFirst' : 'on'] };
  }
  if (position.asking === 'asked') return hint(usual.asked);
  if (!isRecordedRun(figure, live)) return hint(usual.changed);
  if (watchFor && !isOver) return hint(watchFor);
  if (progress === 'watching') return hint(usual.opening);
  return hint(rule && isInvited ? usual.switch : usual.later);
}

function nextInExperiment(
  figure: Figure,
  position: FigurePosition,
  progress: ReaderProgress,
): FigurePrompt | undefined {
  const left = listRemainingInvitedMoves(figure, position);
  // While a question is open, a click on a node may answer it.
  if (!figure.invitation || !left || position.asking === 'asked') return undefined;
  const { moves, asks, outcome, afterward } = figure.invitation;
  if (progress === 'watching' && left.length === moves.length) return undefined;
  if (left.length === 0) {
    const result = findExperimentResultStep(figure, position.live) ?? Infinity;
    if (position.step < result) return hint(`Now press Next. ${asks}`);
    const holds = playLiveRun(position.live)
      .moments.slice(result, position.step + 1)
      .every(afterward ?? ((moment) => hasOutcomeFields(outcome, moment)));
    return holds ? { kind: 'conclusion', says: outcome.says } : undefined;
  }
  const move = listMovesAt(position).find(({ name }) => name === left[0]);
  return move && hint(`Click ${sayMove(move, moves.at(-left.length - 1) === move.name)} ${asks}`);
}

function wayBack({ original, invitation }: Figure): FigurePrompt | undefined {
  const move = invitation && listMovesAt(original).find(({ name }) => name === invitation.moves[0]);
  return move && { kind: 'go back', says: `, then click ${sayMove(move)} ${invitation.asks}` };
}

function endingsOf({ original, marker }: Figure) {
  const on = `With the rule: ${original.live.scenario.outcome.says}`;
  return {
    on,
    onAtFirst: `${on} Now switch it off.`,
    off: `Without the rule: ${marker?.rule?.outcome.says}`,
  };
}

/** A figure keeps room for this, so that its picture stays where it is. */
export function findLongestPrompt(figure: Figure): string {
  const { marker, invitation } = figure;
  return [
    usual.changed,
    marker?.watchFor ?? '',
    ...(invitation ? [invitation.outcome.says, `${goBackLabel}${wayBack(figure)?.says}`] : []),
    ...(marker?.rule ? [usual.decision, ...Object.values(endingsOf(figure))] : []),
  ].reduce((one, other) => (other.length > one.length ? other : one));
}
