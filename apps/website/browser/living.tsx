// Shows a cluster in continuous time. A reader can step in at any moment, and pause it to act on messages.

import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useMemo, useState } from 'preact/hooks';
import { Speed } from './speed.tsx';
import type { Setup } from './living-run.ts';
import { LivingRun } from './living-run.ts';
import type { Caption } from '../../../lib/narrator/caption.ts';
import { nextCaption } from '../../../lib/narrator/caption.ts';
import { Stage } from './stage/stage.tsx';
import { plainScene, sayPlainly } from './plain.ts';
import { prefersReducedMotion } from './motion.ts';

/** What further controls can see and do. */
export interface Player {
  readonly living: LivingRun;
  readonly isRunning: boolean;
  /** Pauses, and shows this run. */
  readonly show: (living: LivingRun) => void;
}

interface Props extends Setup {
  /** A run to begin with, paused. */
  readonly shared?: LivingRun | undefined;
  readonly controls?: (player: Player) => ComponentChildren;
  /** For a first visit: it has been running for a while, its words are plain, and a click crashes a node. */
  readonly isSimple?: boolean;
}

/** A second of the reader is this many virtual milliseconds. */
const virtualMsPerSecond = 42;
const warmUpMs = 590;

export function Living({ shared, controls, isSimple = false, ...setup }: Props) {
  const start = () => {
    const made = new LivingRun(setup);
    if (isSimple) made.advance(warmUpMs);
    made.news = '';
    return made;
  };
  // Other rules start a new run, at the same speed.
  const shown = useMemo(() => ({ living: shared ?? start() }), [setup.node, setup.size, shared]);
  const { living } = shown;
  const [isPlaying, setPlaying] = useState(() => !shared && !prefersReducedMotion());
  const [isInMenu, setInMenu] = useState(false);
  const [speed, setSpeed] = useState(1);
  const [, setFrame] = useState(0);
  const redraw = () => setFrame((frame) => frame + 1);
  const { violation, moves } = living;
  const isRunning = isPlaying && !violation && !living.isFull;
  const setLiving = (to: LivingRun) => {
    shown.living = to;
    redraw();
  };
  const show = (to: LivingRun) => {
    setPlaying(false);
    setLiving(to);
  };

  // It ends at once at a pause. An ordinary effect would let time pass for one more frame.
  useLayoutEffect(() => {
    if (!isRunning || isInMenu) return undefined;
    let last = performance.now();
    let request = requestAnimationFrame(function draw(now) {
      // A tab in the background gets no frames, and does not catch up afterward.
      const seconds = Math.min(0.1, Math.max(0, now - last) / 1000);
      last = now;
      living.advance(seconds * virtualMsPerSecond * speed);
      redraw();
      request = requestAnimationFrame(draw);
    });
    return () => cancelAnimationFrame(request);
  }, [living, isRunning, isInMenu, speed]);

  const { world } = living.scene.moment;
  const scene = isSimple ? plainScene(living.scene) : living.scene;
  const told = useMemo<{ caption?: Caption }>(() => ({}), [living]);
  told.caption = nextCaption(told.caption, world, living.news);
  const invitation = isSimple
    ? 'Click a server to crash or restart it. Drag one away to cut it off.'
    : 'Click a node. Pause to click a message.';
  return (
    <article
      class="live living"
      aria-label={isSimple ? 'Five running servers' : 'A running cluster'}
    >
      <Stage
        scene={{ ...scene, wayOf: isRunning ? living.wayOf : undefined }}
        moves={moves}
        make={({ name }) => {
          living.make(name);
          redraw();
        }}
        quickMove={
          isSimple
            ? (id) => moves.find(({ on, act }) => on === id && /^(crash|restart)$/.test(act.type))
            : undefined
        }
        onMenu={setInMenu}
      />
      <footer>
        <p class="story">
          {violation ? (
            <span class="wrong">
              <b>{violation.property} is violated.</b> {violation.earlier.says}, and{' '}
              {violation.later.says}.
            </span>
          ) : (
            <>
              <b>{isSimple ? sayPlainly(world) : told.caption.says}</b>{' '}
              <span class="quiet">{invitation}</span>
            </>
          )}
        </p>
        <div class="controls">
          {!violation && !living.isFull && (
            <button
              type="button"
              class={isSimple ? '' : 'main'}
              onClick={() => setPlaying(!isPlaying)}
            >
              {isPlaying ? 'Pause' : 'Play'}
            </button>
          )}
          {!isSimple && <Speed speed={speed} setSpeed={setSpeed} />}
          {!isSimple && (
            <button type="button" onClick={() => setLiving(start())}>
              Start over
            </button>
          )}
        </div>
        {controls?.({ living, isRunning, show })}
      </footer>
    </article>
  );
}
