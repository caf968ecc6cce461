// Keeps a figure up to date with a real cluster, for as long as the reader only watches.

import { useLayoutEffect } from 'preact/hooks';
import { fetchRealClusterRun } from '../run/real-cluster.ts';
import type { FigurePlayer } from './player.ts';

/** How long a moment of a real cluster is shown before the next one. */
const watchMs = 500;

export function useRealClusterWatch(
  { position, show }: FigurePlayer,
  report: (error: unknown) => void,
) {
  const { isWatching = false } = position;
  const watch = (isNow: boolean) => show({ ...position, way: undefined, isWatching: isNow });
  // It ends at once when a reader does something. An ordinary effect could still undo it before the next frame.
  useLayoutEffect(() => {
    if (!isWatching) return undefined;
    let isOver = false;
    const look = async () => {
      try {
        const live = await fetchRealClusterRun();
        if (!isOver) show({ live, step: Infinity, isWatching });
      } catch (error) {
        if (!isOver) watch(false);
        report(error);
      }
    };
    const timer = setTimeout(() => void look(), watchMs);
    return () => {
      isOver = true;
      clearTimeout(timer);
    };
  }, [position]);
  return { isWatching, watch };
}
