// What a figure of a lesson invites a reader to do: to carry out an experiment, or to switch its rule off and compare.

import { useRef } from 'preact/hooks';
import type { Figure } from './marker.ts';
import type { FigurePlayer } from './player.ts';
import { positionAfterFlip } from './position.ts';
import type { ReaderProgress, FigurePrompt } from './prompt.ts';
import { goBackLabel, findLongestPrompt, computeReaderProgress, choosePrompt } from './prompt.ts';
import { isSwitchedOff } from './rule-switch.ts';

interface Props {
  readonly player: FigurePlayer;
  readonly figure: Figure;
  /** Gives the keyboard's focus to the Next below the picture. */
  readonly focusNext: () => void;
}

const looks: Partial<Record<FigurePrompt['kind'], string>> = {
  conclusion: 'right',
  'with rule': 'right',
  'without rule': 'wrong',
};

export function InvitationPanel({ player, figure, focusNext }: Props) {
  const rule = figure.marker?.rule;
  const isOff = isSwitchedOff(figure, player.live);
  const progress = useRef<ReaderProgress>('watching');
  const words = useRef<HTMLElement>(null);
  progress.current = computeReaderProgress(figure, player, progress.current);
  const { kind, says } = choosePrompt(figure, player, progress.current);
  const flip = () => {
    player.pause();
    player.change(positionAfterFlip(figure, player));
  };
  const startOver = () => {
    player.pause();
    player.change(figure.original);
    // The button disappears, and would take the keyboard's focus with it.
    words.current?.focus({ preventScroll: true });
  };
  const goOn = () => {
    player.next();
    focusNext();
  };
  // The controls may be off the screen, so the word "Next" in a prompt is that button.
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
        <span class={looks[kind]} aria-live="polite" tabIndex={-1} ref={words}>
          {kind === 'go back' && (
            <button type="button" class="link" onClick={startOver}>
              {goBackLabel}
            </button>
          )}
          {before}
          {next && (
            <button type="button" class="next" onClick={goOn}>
              {next}
            </button>
          )}
          {after}
        </span>
      </p>
    </div>
  );
}
