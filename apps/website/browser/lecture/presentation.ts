// Presentation mode, in which an interactive figure or a challenge fills the screen, and a lecturer
// steps through it with the arrow keys or a clicker (a remote control for slides).

import { useLayoutEffect, useState } from 'preact/hooks';
import { isEmbedded } from './embed.ts';

export interface PresentationMode {
  readonly isPresenting: boolean;
  /** True if the figure is all that the window shows, because it is presented or embedded. */
  readonly isFullSize: boolean;
  readonly present: (shouldPresent: boolean) => void;
}

export function usePresentationMode(): PresentationMode {
  const [isPresenting, present] = useState(false);
  useLayoutEffect(() => {
    if (!isPresenting) return undefined;
    // A figure gives itself this class while `isFullSize` is true.
    const presentedElement = document.querySelector('.full-size');
    const root = document.documentElement;

    root.classList.add('presenting');
    // The whole page goes full screen, because a challenge replaces its own elements. If the
    // browser refuses, filling the window must do.
    if (document.fullscreenEnabled) root.requestFullscreen().catch(() => undefined);

    const listening = new AbortController();
    const { signal } = listening;
    const exitWithFullscreen = () => {
      if (!document.fullscreenElement) present(false);
    };
    const exitOnEscape = ({ key }: KeyboardEvent) => {
      if (key === 'Escape') present(false);
    };
    window.addEventListener('fullscreenchange', exitWithFullscreen, { signal });
    window.addEventListener('keydown', exitOnEscape, { signal });

    return () => {
      listening.abort();
      root.classList.remove('presenting');
      if (document.fullscreenElement) document.exitFullscreen().catch(() => undefined);
      // By the next frame, the figure is back at its position in the page.
      requestAnimationFrame(() => {
        if (!isEmbedded()) presentedElement?.scrollIntoView();
      });
    };
  }, [isPresenting]);
  return { isPresenting, isFullSize: isPresenting || isEmbedded(), present };
}

export type StepDirection = 1 | -1;

/** A clicker sends Page Down and Page Up, or arrows. */
const directionByKey: Readonly<Record<string, StepDirection>> = {
  ArrowRight: 1,
  ArrowDown: 1,
  PageDown: 1,
  ' ': 1,
  ArrowLeft: -1,
  ArrowUp: -1,
  PageUp: -1,
};

/**
 * Calls `onStep` for the keys of a clicker; Shift asks for a single step of the run, instead of a
 * jump to its next stop. The focused element does not get these keys, because it is merely what the
 * lecturer clicked last.
 */
export function useClicker(
  isEnabled: boolean,
  onStep: (direction: StepDirection, isSingleStep: boolean) => void,
): void {
  useLayoutEffect(() => {
    if (!isEnabled) return undefined;
    const interceptKey = (event: KeyboardEvent) => {
      const direction = directionByKey[event.key];
      if (!direction || event.altKey || event.ctrlKey || event.metaKey) return;
      event.preventDefault();
      event.stopPropagation();
      if (event.type === 'keydown') onStep(direction, event.shiftKey);
    };
    const listening = new AbortController();
    // `keyup` is intercepted too, because Space presses a focused button when it is released.
    for (const type of ['keydown', 'keyup'] as const) {
      addEventListener(type, interceptKey, { capture: true, signal: listening.signal });
    }
    return () => listening.abort();
  });
}

/** Calls `onPress` for a letter in either case, whichever element has the focus. */
export function useLetterKey(isEnabled: boolean, letter: string, onPress: () => void): void {
  useLayoutEffect(() => {
    if (!isEnabled) return undefined;
    const handleKey = ({ key, repeat, altKey, ctrlKey, metaKey }: KeyboardEvent) => {
      if (repeat || altKey || ctrlKey || metaKey) return;
      if (key.toLowerCase() === letter) onPress();
    };
    addEventListener('keydown', handleKey);
    return () => removeEventListener('keydown', handleKey);
  });
}
