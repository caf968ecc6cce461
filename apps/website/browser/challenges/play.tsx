// The view in which the reader plays a challenge: it takes their moves, offers hints, and shows a
// win or a loss. A move, such as `crash A`, takes one or more steps of the simulator, and the
// attempt is the run that results from all moves. Par is the length of the best known solution.

import type { ComponentChildren } from 'preact';
import { useEffect, useMemo, useRef, useState } from 'preact/hooks';
import type { World } from '../../../../lib/cluster/world.ts';
import type { Move } from '../../../../lib/cluster/moves.ts';
import { listPossibleMoves } from '../../../../lib/cluster/moves.ts';
import type { Attempt } from '../../../../lib/chapter/game/attempt.ts';
import { findChallengeFlaw } from '../../../../lib/chapter/challenge.ts';
import { listChallengeHints } from '../../../../lib/chapter/game/hints.ts';
import { useClicker } from '../lecture/presentation.ts';
import { prefersReducedMotion } from '../platform/motion.ts';
import { AttemptCaption } from './caption.tsx';
import { formatGameAddress } from './game-state.ts';
import { ChallengeLesson, ChallengeTask } from './panel.tsx';
import { talkStepMs } from './playback.tsx';
import type { ChallengeProps } from './screen.tsx';
import { ChallengeScreen } from './screen.tsx';
import { TalkControls } from './talk.tsx';

interface Props extends ChallengeProps {
  readonly moveNames: readonly string[];
  readonly attempt: Attempt;
  readonly setMoveNames: (moveNames: readonly string[]) => void;
  readonly undo: () => void;
  readonly canUndo: boolean;
  /** False if the moves come from a link, so that a win is its sender's. */
  readonly isOwn: boolean;
  /** Switches to a replay. A `walk` is a solution that a lecturer steps through with keys. */
  readonly watch: (what: 'solution' | 'walk' | 'real-rules') => void;
  /** The very first challenge points at what to click. */
  readonly isFirst: boolean;
  /** True if the moves come from a link of which some were not possible. */
  readonly isLinkDamaged: boolean;
  /** True if the reader has just stopped watching something. */
  readonly isBackFromWatching: boolean;
  /** The links to follow after a win. */
  readonly children: ComponentChildren;
}

/** An `animatedStep` beyond every step, which shows the last step at once. */
const skipAnimation = Infinity;

export function PlayerAttempt(props: Props) {
  const { chapter, challenge, moveNames, attempt, watch, isFirst, isOwn, presentation } = props;
  const { worlds, wonAt, lost } = attempt;
  const challengeProps = { chapter, challenge, presentation };
  const lastStep = wonAt ?? attempt.trace.steps.length;
  const par = challenge.solution.length;

  // The picture catches up with a move one step at a time, so that the eye can follow.
  const [animatedStep, setAnimatedStep] = useState(skipAnimation);
  // Each change of the moves raises this count, which scrolls the picture into view.
  const [changeCount, setChangeCount] = useState(0);
  const step = Math.min(animatedStep, lastStep);
  const hasCaughtUp = step === lastStep;
  // The moves may have won before the animation reaches the winning step.
  const hasWon = wonAt !== undefined;
  const showsWin = step === wonAt;

  const hints = useHints(props);
  const linksAfterWin = useRef<HTMLParagraphElement>(null);
  const newestHint = useRef<HTMLParagraphElement>(null);
  const watchButton = useRef<HTMLButtonElement>(null);

  useEffect(() => {
    if (hasCaughtUp) return undefined;
    const timer = setTimeout(() => setAnimatedStep(step + 1), talkStepMs);
    return () => clearTimeout(timer);
  }, [step, attempt]);
  useEffect(() => {
    if (props.isBackFromWatching) watchButton.current?.focus({ preventScroll: true });
  }, []);
  // The hints may be taller than the window, so we scroll to the one that was just asked for.
  useEffect(() => {
    newestHint.current?.scrollIntoView({ block: 'nearest' });
  }, [hints.requested]);
  useEffect(
    () => linksAfterWin.current?.querySelector('a')?.focus({ preventScroll: true }),
    [showsWin],
  );

  const showChange = (animateFromStep = skipAnimation) => {
    setAnimatedStep(animateFromStep);
    setChangeCount(changeCount + 1);
  };
  const changeMoves = (newMoveNames: readonly string[], animateFromStep?: number) => {
    props.setMoveNames(newMoveNames);
    showChange(animateFromStep);
  };
  const makeMove = (name: string) => {
    if (hasWon) return;
    changeMoves([...moveNames, name], prefersReducedMotion() ? skipAnimation : lastStep + 1);
  };
  const undo = () => {
    props.undo();
    showChange();
  };

  // On a lecturer's remote control, Back undoes a move, and Forward steps through the solution.
  useClicker(presentation.isPresenting, (direction) => {
    if (direction < 0) undo();
    else if (!hasWon) watch('walk');
  });

  const world = worlds[step];
  if (!world) return null;

  const canMove = !hasWon && hasCaughtUp;
  // A challenge's powers are the kinds of move that it allows.
  const possibleMoves = canMove ? listPossibleMoves(world, challenge.powers) : [];

  // `lost.afterMove` is the position, counted from 0, of the move that made a win impossible.
  const lossNotice = lost && hasCaughtUp && (
    <p class="note news wrong">
      <span>
        <b>You can no longer win.</b> {lost.says}
      </span>
      <button
        type="button"
        class="main"
        onClick={() => changeMoves(moveNames.slice(0, lost.afterMove))}
      >
        Go back to before move {lost.afterMove + 1}
      </button>
    </p>
  );

  const controls = (
    <>
      {!isFirst && <TalkControls world={worlds[lastStep] ?? world} makeMove={makeMove} />}
      <div class="controls">
        <span class="count">
          <b>{moveNames.length}</b> {moveNames.length === 1 ? 'move' : 'moves'}{' '}
          <span class="quiet">· par {par}</span>
        </span>
        <button type="button" aria-disabled={!props.canUndo} onClick={undo}>
          Undo
        </button>
        <button
          type="button"
          aria-disabled={moveNames.length === 0}
          onClick={() => changeMoves([])}
        >
          Start over
        </button>
        <button
          type="button"
          class="hint"
          aria-disabled={showsWin || hints.isExhausted}
          onClick={hints.requestNext}
        >
          Hint
        </button>
      </div>
    </>
  );

  return (
    <ChallengeScreen
      {...challengeProps}
      attempt={attempt}
      moveNames={moveNames}
      step={step}
      address={formatGameAddress(moveNames)}
      isWon={showsWin}
      isOwnWin={showsWin && isOwn}
      isLost={lost !== undefined}
      task={!showsWin && <ChallengeTask {...challengeProps} showsFlaw={!isFirst} />}
      caption={<PlayerCaption {...props} step={step} world={world} />}
      notice={lossNotice}
      controls={controls}
      possibleMoves={possibleMoves}
      makeMove={makeMove}
      scrollTrigger={changeCount}
      highlighted={isFirst ? suggestTarget(possibleMoves) : undefined}
    >
      {showsWin ? (
        <>
          <h2 class="right">{describeWin(moveNames.length, par, isOwn)}</h2>
          <p class="choices" ref={linksAfterWin}>
            {props.children}
            {findChallengeFlaw(challenge) && (
              <button type="button" onClick={() => watch('real-rules')}>
                Watch {isOwn ? 'your' : 'these'} moves fail against the real rules
              </button>
            )}
          </p>
          <ChallengeLesson {...challengeProps} />
        </>
      ) : (
        hints.shown.map((hint) => (
          <p class="note" key={hint} ref={hint === hints.requested.at(-1) ? newestHint : null}>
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

/** A hint that the reader has requested is shown as long as it fits the moves made so far. */
function useHints({ chapter, challenge, moveNames, presentation }: Props) {
  const [requested, setRequested] = useState<readonly string[]>([]);

  // Finding hints takes many replays, so it waits until the reader asks for the first one.
  const listFittingHints = useMemo(() => {
    let cached: readonly string[] | undefined;
    return () => {
      cached ??= listChallengeHints(chapter, challenge, moveNames);
      return cached;
    };
  }, [moveNames]);

  const findNext = () => listFittingHints().find((hint) => !requested.includes(hint));
  const requestNext = () => {
    const hint = findNext();
    if (hint !== undefined) setRequested([...requested, hint]);
  };

  const hasAsked = requested.length > 0;
  const revealed = hasAsked ? listFittingHints().filter((hint) => requested.includes(hint)) : [];
  // Beside a full-size picture, there is room for only one hint.
  const shown = presentation.isFullSize ? revealed.slice(-1) : revealed;
  const isExhausted = hasAsked && findNext() === undefined;
  return { requested, shown, isExhausted, requestNext };
}

/** Says what has happened, and tells a beginner what to do next. */
function PlayerCaption(props: Props & { readonly step: number; readonly world: World }) {
  const { attempt, step, world, isFirst, isLinkDamaged } = props;
  const isAtStart = step === attempt.setupStepCount;
  const isUnderway = step > attempt.setupStepCount && step !== attempt.wonAt;
  return (
    <>
      <AttemptCaption attempt={attempt} step={step} />
      {isAtStart && <b>Click a node{world.inFlight.length > 0 && ' or a message'}.</b>}
      {isFirst && isUnderway && <b> Now click a message, and deliver it.</b>}
      {isLinkDamaged && (
        <span class="wrong">
          {' '}
          Some moves in this link can’t be played. The link might have been cut off.
        </span>
      )}
    </>
  );
}

/** Chooses what a beginner should click. It prefers a message, whose ID is a number, to a node. */
function suggestTarget(moves: readonly Move[]): Move['on'] {
  const move = moves.find(({ on }) => typeof on === 'number') ?? moves[0];
  return move?.on;
}

function describeWin(moveCount: number, par: number, isOwn: boolean): string {
  if (!isOwn) return 'The moves in this link win. Start over to try it yourself.';
  if (moveCount > par) return `You won. It can be done in ${par} moves.`;
  return moveCount < par ? '★ You beat par!' : '★ You won at par.';
}
