// Keeps a figure up to date with a real cluster, for as long as the reader only watches.

import { useLayoutEffect } from 'preact/hooks';
import { realCluster } from '../run/real-cluster.ts';
import type { Player } from './player.ts';

/** How long a moment of a real cluster is shown before the next one. */
const watchMs = 500;

export function useWatch({ position, show }: Player, report: (error: unknown) => void) {
  const { isWatching = false } = position;
  const watch = (isNow: boolean) => show({ ...position, way: undefined, isWatching: isNow });
  // It ends at once when a reader does something. An ordinary effect could still undo it before the next frame.
  useLayoutEffect(() => {
    if (!isWatching) return undefined;
    let isOver = false;
    const look = async () => {
      try {
        const live = await realCluster();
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
