// The reader's own game in a challenge: their moves, the hints, and how it has ended.

import type { ComponentChildren } from 'preact';
import { useEffect, useMemo, useRef, useState } from 'preact/hooks';
import { listPossibleMoves } from '../../../../lib/cluster/moves.ts';
import type { Attempt } from '../../../../lib/chapter/game/attempt.ts';
import { findChallengeFlaw } from '../../../../lib/chapter/challenge.ts';
import { listChallengeHints } from '../../../../lib/chapter/game/hints.ts';
import { useClicker } from '../lecture/presentation.ts';
import { prefersReducedMotion } from '../platform/motion.ts';
import { AttemptCaption } from './caption.tsx';
import { ChallengeLesson, ChallengeTask } from './panel.tsx';
import { talkStepMs } from './playback.tsx';
import type { ChallengeProps } from './screen.tsx';
import { ChallengeScreen } from './screen.tsx';
import { TalkControls } from './talk.tsx';

interface Props extends ChallengeProps {
  readonly names: readonly string[];
  readonly played: Attempt;
  readonly setNames: (names: readonly string[]) => void;
  readonly watch: (what: 'solution' | 'walk' | 'real rules') => void;
  /** The very first challenge points at what to click. */
  readonly isFirst: boolean;
  /** True if the moves come from a link of which some were not possible. */
  readonly isDamaged: boolean;
  /** True if the reader has just stopped watching something. */
  readonly isBack: boolean;
  /** The ways to go on after a win. */
  readonly children: ComponentChildren;
}

export function PlayerAttempt(props: Props) {
  const { chapter, challenge, names, played, setNames, watch, isFirst, presentation } = props;
  const subject = { chapter, challenge, presentation };
  const { trace, worlds, setupStepCount: begins, wonAt, wonAt: end = trace.steps.length } = played;
  const par = challenge.solution.length;
  /** The stage lags behind the moves, so that the eye can follow. */
  const [drawn, setDrawn] = useState(Infinity);
  const [turn, setTurn] = useState(0);
  const step = Math.min(drawn, end);
  const isWon = step === wonAt;
  const { lost } = played;
  /** The hints that the reader has asked for. Each stays as long as it fits the position. */
  const [asked, setAsked] = useState<readonly string[]>([]);
  /** Finding hints takes many replays, so it is not done after every move of a reader who has never asked for one. */
  const hintsHere = useMemo(() => {
    let found: readonly string[] | undefined;
    return () => (found ??= listChallengeHints(chapter, challenge, names));
  }, [names]);
  const hints = asked.length > 0 ? hintsHere() : [];
  const nextHint = () => hintsHere().find((hint) => !asked.includes(hint));
  const askForHint = () => {
    const hint = nextHint();
    if (hint !== undefined) setAsked([...asked, hint]);
  };
  const onward = useRef<HTMLParagraphElement>(null);
  const newestHint = useRef<HTMLParagraphElement>(null);
  const watchButton = useRef<HTMLButtonElement>(null);

  useEffect(() => {
    if (step === end) return undefined;
    const timer = setTimeout(() => setDrawn(step + 1), talkStepMs);
    return () => clearTimeout(timer);
  }, [step, played]);
  useEffect(() => {
    if (props.isBack) watchButton.current?.focus({ preventScroll: true });
  }, []);
  // The hints may be taller than the window, so we scroll to the one that was just asked for.
  useEffect(() => {
    newestHint.current?.scrollIntoView({ block: 'nearest' });
  }, [asked]);
  useEffect(() => onward.current?.querySelector('a')?.focus({ preventScroll: true }), [isWon]);

  const playTo = (to: readonly string[], at = Infinity) => {
    setNames(to);
    setDrawn(at);
    setTurn(turn + 1);
  };
  const make = (move: string) => {
    if (wonAt === undefined) playTo([...names, move], prefersReducedMotion() ? Infinity : end + 1);
  };

  useClicker(presentation.isPresenting, (direction) => {
    if (direction < 0) playTo(names.slice(0, -1));
    else if (wonAt === undefined) watch('walk');
  });

  const world = worlds[step];
  if (!world) return null;
  const moves =
    wonAt === undefined && step === end ? listPossibleMoves(world, challenge.powers) : [];
  const first = moves.find(({ on }) => typeof on === 'number') ?? moves[0];
  const task = !isWon && <ChallengeTask {...subject} hasFlaw={!isFirst} />;
  const caption = (
    <>
      <AttemptCaption played={played} step={step} />
      {step === begins && <b>Click a node{world.inFlight.length > 0 && ' or a message'}.</b>}
      {isFirst && step > begins && !isWon && <b> Now click a message, and deliver it.</b>}
      {props.isDamaged && (
        <span class="wrong"> Some moves in this link are not possible. Was it cut off?</span>
      )}
    </>
  );
  const news = lost && step === end && (
    <p class="note news wrong">
      <span>
        <b>You can no longer win.</b> {lost.says}
      </span>
      <button type="button" class="main" onClick={() => playTo(names.slice(0, lost.afterMove))}>
        Go back to before move {lost.afterMove + 1}
      </button>
    </p>
  );
  const controls = (
    <>
      {!isFirst && <TalkControls world={worlds[end] ?? world} make={make} />}
      <div class="controls">
        <span class="count">
          <b>{names.length}</b> {names.length === 1 ? 'move' : 'moves'}{' '}
          <span class="quiet">· par {par}</span>
        </span>
        <button
          type="button"
          aria-disabled={names.length === 0}
          onClick={() => playTo(names.slice(0, -1))}
        >
          Undo
        </button>
        <button type="button" aria-disabled={names.length === 0} onClick={() => playTo([])}>
          Start over
        </button>
        <button
          type="button"
          class="hint"
          aria-disabled={isWon || (asked.length > 0 && nextHint() === undefined)}
          onClick={askForHint}
        >
          Hint
        </button>
      </div>
    </>
  );
  return (
    <ChallengeScreen
      {...{
        ...subject,
        played,
        names,
        step,
        isWon,
        task,
        caption,
        news,
        controls,
        moves,
        make,
        turn,
      }}
      isLost={lost !== undefined}
      highlighted={isFirst ? first?.on : undefined}
    >
      {isWon ? (
        <>
          <h2 class="right">{sayWin(names.length, par)}</h2>
          <p class="choices" ref={onward}>
            {props.children}
            {findChallengeFlaw(challenge) && (
              <button type="button" onClick={() => watch('real rules')}>
                Watch it fail against the real rules
              </button>
            )}
          </p>
          <ChallengeLesson {...subject} />
        </>
      ) : (
        hints
          .filter((hint) => asked.includes(hint))
          // Beside a large picture, there is room for only one.
          .slice(presentation.isFullSize ? -1 : 0)
          .map((hint) => (
            <p class="note" key={hint} ref={hint === asked.at(-1) ? newestHint : null}>
              {hint}
            </p>
          ))
      )}
      <p class="choices watch">
        <button type="button" class="link" ref={watchButton} onClick={() => watch('solution')}>
          Watch a solution
        </button>
      </p>
    </ChallengeScreen>
  );
}

function sayWin(moves: number, par: number): string {
  if (moves > par) return `You won. It can be done in ${par} moves.`;
  return moves < par ? '★ You beat par!' : '★ You won at par.';
}
