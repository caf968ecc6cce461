// Shows a cluster in continuous time. A reader can step in at any moment, and pause it to act on messages.

import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useMemo, useState } from 'preact/hooks';
import { SpeedSelect } from '../panels/speed.tsx';
import type { SimulationSetup } from './simulation.ts';
import { Simulation } from './simulation.ts';
import type { Caption } from '../../../../lib/presentation/narrator/caption.ts';
import { nextCaption } from '../../../../lib/presentation/narrator/caption.ts';
import { ClusterView } from '../stage/cluster-view.tsx';
import { buildBeginnerScene, describeForBeginner } from '../stage/beginner-scene.ts';
import { onEachFrame, prefersReducedMotion } from '../platform/motion.ts';

/** What further controls can see and do. */
export interface SimulationPlayer {
  readonly simulation: Simulation;
  readonly isRunning: boolean;
  /** Pauses, and shows this run. */
  readonly show: (simulation: Simulation) => void;
}

interface Props extends SimulationSetup {
  /** A run to begin with, paused. */
  readonly shared?: Simulation | undefined;
  readonly controls?: (player: SimulationPlayer) => ComponentChildren;
  /** For a first visit: it has been running for a while, its words are plain, and a click crashes a node. */
  readonly isSimple?: boolean;
}

/** A second of the reader is this many virtual milliseconds. */
const virtualMsPerSecond = 42;
const warmUpMs = 590;

export function SimulationView({ shared, controls, isSimple = false, ...setup }: Props) {
  const start = () => {
    const made = new Simulation({ ...setup, isSimple });
    if (isSimple) made.advance(warmUpMs);
    made.notice = '';
    return made;
  };
  // Other rules start a new run, at the same speed.
  const shown = useMemo(
    () => ({ simulation: shared ?? start() }),
    [setup.node, setup.size, shared],
  );
  const { simulation } = shown;
  const [isPlaying, setPlaying] = useState(() => !shared && !prefersReducedMotion());
  const [isInMenu, setInMenu] = useState(false);
  const [speed, setSpeed] = useState(1);
  const [, setFrame] = useState(0);
  const redraw = () => setFrame((frame) => frame + 1);
  const { violation, moves } = simulation;
  const isRunning = isPlaying && !violation && !simulation.isFull;
  const setSimulation = (to: Simulation) => {
    shown.simulation = to;
    redraw();
  };
  const show = (to: Simulation) => {
    setPlaying(false);
    setSimulation(to);
  };

  // It ends at once at a pause. An ordinary effect would let time pass for one more frame.
  useLayoutEffect(() => {
    if (!isRunning || isInMenu) return undefined;
    return onEachFrame((seconds) => {
      simulation.advance(seconds * virtualMsPerSecond * speed);
      redraw();
    });
  }, [simulation, isRunning, isInMenu, speed]);

  const { world } = simulation.scene.moment;
  const scene = isSimple ? buildBeginnerScene(simulation.scene) : simulation.scene;
  const told = useMemo<{ caption?: Caption }>(() => ({}), [simulation]);
  told.caption = nextCaption(told.caption, world, simulation.notice);
  const invitation = isSimple
    ? 'Click a server to crash or restart it. Drag one away to cut it off.'
    : 'Click a node. Pause to click a message.';
  return (
    <article
      class="live simulation"
      aria-label={isSimple ? 'Five running servers' : 'A running cluster'}
    >
      <ClusterView
        scene={{ ...scene, progressOf: isRunning || isSimple ? simulation.wayOf : undefined }}
        moves={moves}
        make={({ name }) => {
          simulation.make(name);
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
              <b>{isSimple ? describeForBeginner(world) : told.caption.says}</b>{' '}
              <span class="quiet">{invitation}</span>
            </>
          )}
        </p>
        <div class="controls">
          {!violation && !simulation.isFull && (
            <button
              type="button"
              class={isSimple ? '' : 'main'}
              onClick={() => setPlaying(!isPlaying)}
            >
              {isPlaying ? 'Pause' : 'Play'}
            </button>
          )}
          {!isSimple && <SpeedSelect speed={speed} setSpeed={setSpeed} />}
          {!isSimple && (
            <button type="button" onClick={() => setSimulation(start())}>
              Start over
            </button>
          )}
        </div>
        {controls?.({ simulation, isRunning, show })}
      </footer>
    </article>
  );
}
