// The panel above the picture of a figure (an interactive run in a lesson). It shows a prompt,
// which says what to try next or what has come of it (see prompt.ts). If the lesson is about a
// rule, the panel also has a switch that replays the run without that rule.

import { useMemo, useRef } from 'preact/hooks';
import { useLetterKey } from '../lecture/presentation.ts';
import type { Figure } from './marker.ts';
import type { FigurePlayer } from './player.ts';
import { positionAfterFlip } from './position.ts';
import type { ReaderProgress, FigurePrompt } from './prompt.ts';
import { goBackLabel, findLongestPrompt, computeReaderProgress, choosePrompt } from './prompt.ts';
import { isSwitchedOff } from './rule-switch.ts';

interface Props {
  readonly player: FigurePlayer;
  readonly figure: Figure;
  /** True if the figure is presented or embedded. The key R then flips the rule's switch. */
  readonly isFullSize: boolean;
  /** Gives the keyboard's focus to the Next below the picture. */
  readonly focusNext: () => void;
}

const promptClasses: Partial<Record<FigurePrompt['kind'], string>> = {
  conclusion: 'right',
  'with rule': 'right',
  'without rule': 'wrong',
};

export function InvitationPanel({ player, figure, isFullSize, focusNext }: Props) {
  const rule = figure.marker?.rule;
  const isOff = isSwitchedOff(figure, player.live);

  // The progress depends on what the reader has seen before, so each render builds on the last.
  // After a reload, the positions that Undo leads back to tell what they have seen.
  const openingProgress = useMemo(
    () =>
      player.undoStack.reduce<ReaderProgress>(
        (before, each) => computeReaderProgress(figure, each, before),
        'watching',
      ),
    [],
  );
  const progress = useRef(openingProgress);
  const promptElement = useRef<HTMLElement>(null);
  progress.current = computeReaderProgress(figure, player, progress.current);
  const { kind, says } = choosePrompt(figure, player, progress.current);

  const flip = () => {
    player.pause();
    player.change(positionAfterFlip(figure, player));
  };
  useLetterKey(isFullSize && rule !== undefined, 'r', flip);

  const startOver = () => {
    player.pause();
    player.change(figure.original);
    // The button disappears, and would take the keyboard's focus with it.
    promptElement.current?.focus({ preventScroll: true });
  };
  const pressNext = () => {
    player.next();
    focusNext();
  };

  // The controls may be off the screen, so the word "Next" in a prompt is that button.
  // "Press Next to go on." splits into "Press ", "Next", and " to go on.".
  const [before, next, after] = says.split(/\b(Next)\b(.*)/);
  return (
    <div class="invitation">
      {rule && (
        <label>
          <input type="checkbox" role="switch" checked={!isOff} onChange={flip} />
          <span>{rule.label}</span>
        </label>
      )}
      <p data-longest={findLongestPrompt(figure)}>
        <span class={promptClasses[kind]} aria-live="polite" tabIndex={-1} ref={promptElement}>
          {kind === 'go back' && (
            <button type="button" class="link" onClick={startOver}>
              {goBackLabel}
            </button>
          )}
          {before}
          {next && (
            <button type="button" class="next" onClick={pressNext}>
              {next}
            </button>
          )}
          {after}
        </span>
      </p>
    </div>
  );
}
