// In the tour, a choice is simulated at once, and leaves a list of frames: states of the cluster,
// each with a caption and a duration. This hook plays those frames in real time. When they run out,
// it asks the `Visit` (the reader's progress through a stop) for idle frames with heartbeats.

import { useLayoutEffect, useMemo, useState } from 'preact/hooks';
import type { Frame } from '../../../../chapters/tour/play.ts';
import { postponeTimers } from '../../../../chapters/tour/play.ts';
import type { Visit } from '../../../../chapters/tour/stop.ts';
import { onEachFrame } from '../platform/motion.ts';

/** The playback state. It is mutated in each animation frame, and `redraw` then renders it. */
interface Reel {
  /** The current frame, and the frames after it. */
  frames: Frame[];
  /** How long the current frame has been shown. */
  seconds: number;
  /** True while the frames show the result of a choice, and false for idle frames. */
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
        reel.seconds -= reel.frames[0].seconds;
        reel.frames.shift();
      }
      if (reel.frames.length === 0) {
        visit.play.rest();
        Object.assign(reel, { frames: visit.play.takeFrames(), isPlaying: false });
      }
      redraw();
    });
  }, [visit, isMoving]);

  /** Changes the visit, and plays the resulting frames. Without a change, it skips to the end. */
  const show = (change?: () => void) => {
    change?.();
    const filmed = visit.play.takeFrames();
    const frames = isMoving ? filmed : [];
    Object.assign(reel, { frames, seconds: 0, isPlaying: frames.length > 0 });
    redraw();
  };

  // Within a frame, the simulated time runs evenly from the frame's start to `untilMs`.
  const [frame] = reel.frames;
  const moment = frame?.moment ?? visit.play.moment;
  const { time } = moment.world;
  const timeMs = frame ? time + ((frame.untilMs - time) * reel.seconds) / frame.seconds : time;
  // Time passes within the frame, but the timers of `paused` nodes must not seem to run down.
  const due = postponeTimers(moment.world, frame?.paused ?? [], timeMs - time);
  return {
    moment: { ...moment, world: { ...moment.world, time: timeMs, due } },
    /** Undefined once the choice has played out. */
    says: reel.isPlaying ? frame?.says : undefined,
    show,
  };
}
