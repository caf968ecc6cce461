// Shows the frames of a visit in the reader's time. When they are over, the cluster goes on with its heartbeats.

import { useLayoutEffect, useMemo, useState } from 'preact/hooks';
import type { Frame } from '../../../../chapters/tour/play.ts';
import { postponeTimers } from '../../../../chapters/tour/play.ts';
import type { Visit } from '../../../../chapters/tour/stop.ts';
import { onEachFrame } from '../platform/motion.ts';

interface Reel {
  frames: Frame[];
  /** How long the first of them has been seen. */
  seconds: number;
  /** True while they show what has come of a choice. */
  isPlaying: boolean;
}

export function useFilm(visit: Visit, isMoving: boolean) {
  const reel = useMemo<Reel>(() => ({ frames: [], seconds: 0, isPlaying: false }), [visit]);
  const [, setCount] = useState(0);
  const redraw = () => setCount((count) => count + 1);

  useLayoutEffect(() => {
    if (!isMoving) return undefined;
    return onEachFrame((seconds) => {
      reel.seconds += seconds;
      while (reel.frames[0] && reel.seconds >= reel.frames[0].seconds) {
        reel.seconds -= reel.frames.shift()?.seconds ?? 0;
      }
      if (reel.frames.length === 0) {
        visit.play.rest();
        Object.assign(reel, { frames: visit.play.takeFrames(), isPlaying: false });
      }
      redraw();
    });
  }, [visit, isMoving]);

  /** Changes the visit, and shows what that has filmed. Without a change, it skips to the end. */
  const show = (change?: () => void) => {
    change?.();
    const filmed = visit.play.takeFrames();
    const frames = isMoving ? filmed : [];
    Object.assign(reel, { frames, seconds: 0, isPlaying: frames.length > 0 });
    redraw();
  };

  const [frame] = reel.frames;
  const moment = frame?.moment ?? visit.play.moment;
  const { time } = moment.world;
  const timeMs = frame ? time + ((frame.untilMs - time) * reel.seconds) / frame.seconds : time;
  const due = postponeTimers(moment.world, frame?.paused ?? [], timeMs - time);
  return {
    moment: { ...moment, world: { ...moment.world, time: timeMs, due } },
    /** Undefined once the choice has played out. */
    says: reel.isPlaying ? frame?.says : undefined,
    show,
  };
}
