// Shows a cluster in continuous time. A reader can step in at any moment, and pause it to act on messages.

import { useEffect, useMemo, useState } from 'preact/hooks';
import type { Property } from '../lib/checks/property.ts';
import { allPowers, movesIn } from '../lib/cluster/moves.ts';
import { worldOf } from '../lib/cluster/world.ts';
import type { RaftNode } from '../lib/node/contract.ts';
import type { RuleInfo } from '../lib/rules/rule.ts';
import { Speed } from './speed.tsx';
import { LivingRun } from './living-run.ts';
import { Stage } from './stage/stage.tsx';
import { exchangesIn } from './stage/words.ts';

interface Props {
  readonly node: RaftNode;
  readonly rules: readonly RuleInfo[];
  readonly size: number;
  /** The run stops when one of them is violated. */
  readonly properties?: readonly Property[];
  /** For a first visit: it has been running for a while, and a click crashes a node. */
  readonly isSimple?: boolean;
}

/** A second of the reader is this many virtual milliseconds. */
const virtualMsPerSecond = 42;
const warmUpMs = 720;

export const prefersReducedMotion = (): boolean =>
  matchMedia('(prefers-reduced-motion: reduce)').matches;

export function Living({ node, rules, size, properties, isSimple = false }: Props) {
  const hasClient = rules.some(({ on }) => on === 'ClientRequest');
  const [round, setRound] = useState(0);
  const living = useMemo(() => {
    const made = new LivingRun(node, size, hasClient, properties);
    // Nobody wants to wait for the first timeout.
    const startMs = isSimple ? warmUpMs : 130;
    for (let ms = 0; ms < startMs; ms += 10) made.advance(10);
    made.news = '';
    return made;
  }, [node, size, round]);
  const [isPlaying, setPlaying] = useState(() => !prefersReducedMotion());
  const [isInMenu, setInMenu] = useState(false);
  const [speed, setSpeed] = useState(1);
  const [, setFrame] = useState(0);
  const { run, violation } = living;
  const isRunning = isPlaying && !violation;

  useEffect(() => {
    if (!isRunning || isInMenu) return undefined;
    let last = performance.now();
    let request = requestAnimationFrame(function draw(now) {
      // A tab in the background gets no frames, and does not catch up afterward.
      const seconds = Math.min(0.1, Math.max(0, now - last) / 1000);
      last = now;
      living.advance(seconds * virtualMsPerSecond * speed);
      setFrame(now);
      request = requestAnimationFrame(draw);
    });
    return () => cancelAnimationFrame(request);
  }, [living, isRunning, isInMenu, speed]);

  const world = worldOf(run.cluster);
  const moves = movesIn(world, allPowers(rules, (living.writes % 9) + 1));
  const invitation = isSimple
    ? 'Click a node to crash it. Drag one away to cut it off.'
    : 'Click a node. Pause to click a message.';
  return (
    <article class="live living" aria-label="A running cluster">
      <Stage
        world={world}
        exchanges={hasClient ? exchangesIn(living.calls) : undefined}
        moves={moves}
        make={({ act }) => {
          run.attempt(act);
          setFrame(performance.now());
        }}
        wayOf={isRunning ? living.wayOf : undefined}
        quickMove={
          isSimple
            ? (id) => moves.find(({ on, act }) => on === id && /^(crash|restart)$/.test(act.type))
            : undefined
        }
        mostEntries={5}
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
              <b>{living.news}</b> <span class="quiet">{invitation}</span>
            </>
          )}
        </p>
        <div class="controls">
          {!violation && (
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
            <button type="button" onClick={() => setRound(round + 1)}>
              Start over
            </button>
          )}
        </div>
      </footer>
    </article>
  );
}
