// Keeps a figure up to date with the cluster of `npm run cluster`, by polling that cluster for as
// long as the reader only watches.

import { useLayoutEffect } from 'preact/hooks';
import { fetchRealClusterRun } from '../run/real-cluster.ts';
import type { FigurePlayer } from './player.ts';

/** How long a moment of a real cluster is shown before the next one. */
const pollIntervalMs = 500;

export function useRealClusterWatch(
  { position, show }: FigurePlayer,
  report: (error: unknown) => void,
) {
  const { isWatching = false } = position;
  const watch = (shouldWatch: boolean) =>
    show({ ...position, fastForward: undefined, isWatching: shouldWatch });

  // A layout effect stops as soon as the reader does something. With an ordinary effect, a poll
  // could still overwrite the reader's change before the next frame.
  useLayoutEffect(() => {
    if (!isWatching) return undefined;
    let isCanceled = false;
    const poll = async () => {
      try {
        const live = await fetchRealClusterRun();
        // The player limits the step to the last one. The new position starts the next poll.
        if (!isCanceled) show({ live, step: Infinity, isWatching });
      } catch (error) {
        if (!isCanceled) watch(false);
        report(error);
      }
    };
    const timer = setTimeout(() => void poll(), pollIntervalMs);
    return () => {
      isCanceled = true;
      clearTimeout(timer);
    };
  }, [position]);
  return { isWatching, watch };
}
