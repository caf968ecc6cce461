// Lets a figure or a challenge fill the screen, and follow the arrow keys and a clicker.

import { useLayoutEffect, useState } from 'preact/hooks';
import { isEmbedded } from './embed.ts';

export interface PresentationMode {
  readonly isPresenting: boolean;
  /** True if it is all that the window shows: presented, or embedded. */
  readonly isFullSize: boolean;
  readonly present: (isNow: boolean) => void;
}

export function usePresentationMode(): PresentationMode {
  const [isPresenting, present] = useState(false);
  useLayoutEffect(() => {
    if (!isPresenting) return undefined;
    const shown = document.querySelector('.full-size');
    const root = document.documentElement;
    const listening = new AbortController();
    const { signal } = listening;
    root.classList.add('presenting');
    // The whole page, because a challenge replaces its elements. Where that is not allowed, the window must do.
    if (document.fullscreenEnabled) root.requestFullscreen().catch(() => undefined);
    window.addEventListener(
      'fullscreenchange',
      () => document.fullscreenElement ?? present(false),
      { signal },
    );
    window.addEventListener('keydown', ({ key }) => key === 'Escape' && present(false), { signal });
    return () => {
      listening.abort();
      root.classList.remove('presenting');
      if (document.fullscreenElement) document.exitFullscreen().catch(() => undefined);
      // Once the figure has its place in the page again.
      requestAnimationFrame(() => isEmbedded() || shown?.scrollIntoView());
    };
  }, [isPresenting]);
  return { isPresenting, isFullSize: isPresenting || isEmbedded(), present };
}

export type StepDirection = 1 | -1;

/** A clicker sends Page Down and Page Up, or arrows. */
const directions: Readonly<Record<string, StepDirection>> = {
  ArrowRight: 1,
  ArrowDown: 1,
  PageDown: 1,
  ' ': 1,
  ArrowLeft: -1,
  ArrowUp: -1,
  PageUp: -1,
};

/** Takes these keys away from whatever has the focus, which is only what the lecturer has clicked last. */
export function useClicker(
  isOn: boolean,
  turn: (direction: StepDirection, isSingleStep: boolean) => void,
): void {
  useLayoutEffect(() => {
    if (!isOn) return undefined;
    const take = (event: KeyboardEvent) => {
      const direction = directions[event.key];
      if (!direction || event.altKey || event.ctrlKey || event.metaKey) return;
      event.preventDefault();
      event.stopPropagation();
      if (event.type === 'keydown') turn(direction, event.shiftKey);
    };
    const listening = new AbortController();
    // Space presses a button when it is released.
    for (const type of ['keydown', 'keyup'] as const) {
      addEventListener(type, take, { capture: true, signal: listening.signal });
    }
    return () => listening.abort();
  });
}
