// Animates a `Simulation`, which is a cluster that runs by itself. A reader can make a move, such
// as crashing a node, at any time, and can pause the cluster to act on single messages.
//
// A simulation is mutable, so this component has to ask for a redraw after each change to it.

import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useMemo, useState } from 'preact/hooks';
import { renderInlineCode } from '../panels/inline-code.tsx';
import { SpeedSelect } from '../panels/speed.tsx';
import type { SimulationSetup } from './simulation.ts';
import { Simulation } from './simulation.ts';
import { ClusterView } from '../stage/cluster-view.tsx';
import { buildBeginnerScene, describeForBeginner } from '../stage/beginner-scene.ts';
import { onEachFrame, prefersReducedMotion } from '../platform/motion.ts';

/** What the caller's additional controls can see and do. */
export interface SimulationPlayer {
  readonly simulation: Simulation;
  readonly isRunning: boolean;
  /** Pauses, and shows the given simulation in place of the current one. */
  readonly show: (simulation: Simulation) => void;
}

interface Props extends SimulationSetup {
  /** A run from a link, or one that the reader returns to. The view shows it paused. */
  readonly shared?: Simulation | undefined;
  readonly controls?: (player: SimulationPlayer) => ComponentChildren;
  /** Called before a run is started over, or a move replaces the moves after a rewind. */
  readonly onDiscard?: (simulation: Simulation) => void;
  /** For the front page: a leader is there already, words are plain, and a click crashes a node. */
  readonly isSimple?: boolean;
}

/** At normal speed, one real second is this many milliseconds on the simulation's clock. */
const virtualMsPerSecond = 42;

/** The front page skips this much time, so that its cluster is already at work. */
const warmUpMs = 590;

export function SimulationView({ shared, controls, onDiscard, isSimple = false, ...setup }: Props) {
  const startSimulation = () => {
    const fresh = new Simulation({ ...setup, isSimple });
    if (isSimple) fresh.advance(warmUpMs);
    return fresh;
  };

  // This holder works like a ref that is reset when the rules or the size change. The other state,
  // such as the speed, carries over to the new run.
  const holder = useMemo(
    () => ({ simulation: shared ?? startSimulation() }),
    [setup.node, setup.size, shared],
  );
  const { simulation } = holder;
  const [isPlaying, setPlaying] = useState(() => !shared && !prefersReducedMotion());
  const [isInMenu, setInMenu] = useState(false);
  const [speed, setSpeed] = useState(1);
  const [, setFrame] = useState(0);

  const redraw = () => setFrame((frame) => frame + 1);
  const setSimulation = (next: Simulation) => {
    holder.simulation = next;
    redraw();
  };
  const startOver = () => {
    onDiscard?.(simulation);
    setSimulation(startSimulation());
  };
  const show = (next: Simulation) => {
    setPlaying(false);
    setSimulation(next);
  };

  useLayoutEffect(() => {
    if (shared) setPlaying(false);
  }, [shared]);

  const { violation, moves } = simulation;
  // A simulation stops at a violated property of Raft, and when it reaches its size limit.
  const canContinue = !violation && !simulation.isFull;
  const isRunning = isPlaying && canContinue;

  // A layout effect stops the clock as soon as the reader pauses. An ordinary effect would let time
  // pass for one more frame.
  useLayoutEffect(() => {
    if (!isRunning || isInMenu) return undefined;
    return onEachFrame((seconds) => {
      simulation.advance(seconds * virtualMsPerSecond * speed);
      redraw();
    });
  }, [simulation, isRunning, isInMenu, speed]);

  const { world } = simulation.scene.moment;
  const scene = isSimple ? buildBeginnerScene(simulation.scene) : simulation.scene;

  // With `progressOf`, messages are drawn as far along as they have traveled.
  const progressOf = isRunning || isSimple ? simulation.wayOf : undefined;

  const findCrashOrRestart = (nodeId: string) =>
    moves.find(({ on, act }) => on === nodeId && ['crash', 'restart'].includes(act.type));

  return (
    <article
      class="live simulation"
      aria-label={isSimple ? 'Five running servers' : 'A running cluster'}
    >
      <ClusterView
        scene={{ ...scene, progressOf }}
        moves={moves}
        make={({ name }) => {
          if (simulation.readerMoves.some(({ step }) => step >= simulation.steps)) {
            onDiscard?.(simulation);
          }
          simulation.make(name);
          redraw();
        }}
        quickMove={isSimple ? findCrashOrRestart : undefined}
        onMenu={setInMenu}
      />
      <footer>
        <p class="story">
          {violation ? (
            <span class="wrong">
              <b>{violation.property} is violated.</b> {renderInlineCode(violation.earlier.says)},
              and {renderInlineCode(violation.later.says)}.
            </span>
          ) : (
            <>
              <b>
                {isSimple
                  ? describeForBeginner(world, { isPaused: !isPlaying })
                  : simulation.caption.says}
              </b>{' '}
              <span class="quiet">{chooseInvitation(simulation, isSimple)}</span>
            </>
          )}
        </p>
        <div class="controls">
          {canContinue && (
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
            <button type="button" onClick={startOver}>
              Start over
            </button>
          )}
        </div>
        {controls?.({ simulation, isRunning, show })}
      </footer>
    </article>
  );
}

function chooseInvitation({ needsRequest }: Simulation, isSimple: boolean): string {
  if (isSimple) return 'Click a server to crash or restart it. Drag one away to cut it off.';
  if (needsRequest) return 'Paxos waits for a value. Click a node, and let a client ask.';
  return 'Click a node. Pause to click a message.';
}
