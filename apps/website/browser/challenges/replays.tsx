// The two replays that a reader can watch in a challenge: a solution, and their own winning moves
// played against the real rules, which lack the flaw that the challenge gives its nodes. An attempt
// is the run that results from a list of moves, each of which takes one or more steps.

import type { ComponentChildren } from 'preact';
import { useMemo } from 'preact/hooks';
import { listPossibleMoves } from '../../../../lib/cluster/moves.ts';
import { playAttempt } from '../../../../lib/chapter/game/attempt.ts';
import { describeAttemptMoves } from '../../../../lib/chapter/game/describe-moves.ts';
import {
  findPrevention,
  describeOutcomeWithRealRules,
} from '../../../../lib/chapter/game/prevention.ts';
import { describeActBriefly } from '../../../../lib/trace/format-values.ts';
import { AttemptCaption } from './caption.tsx';
import { formatGameAddress } from './game-state.ts';
import { ChallengeLesson, ChallengeTask } from './panel.tsx';
import { usePlayback } from './playback.tsx';
import type { ChallengeProps } from './screen.tsx';
import { ChallengeScreen } from './screen.tsx';
import { TalkControls } from './talk.tsx';

interface Props extends ChallengeProps {
  readonly leave: () => void;
  /** The replay opens at this step, paused. */
  readonly openingStep: number | undefined;
  readonly onStep: (step: number) => void;
}

interface SolutionProps extends Props {
  /** For a lecturer: the replay opens paused after this move, counted from 1. */
  readonly pauseAfterMove: number | undefined;
  /** Leaves the replay, and continues from these moves as the reader's own game. */
  readonly takeOver: (moveNames: readonly string[]) => void;
}

/** A `scrollTrigger` that is positive and never changes scrolls when the replay opens. */
const scrollOnOpening = 1;

export function SolutionReplay({
  leave,
  openingStep,
  onStep,
  pauseAfterMove,
  takeOver,
  ...challengeProps
}: SolutionProps) {
  const { chapter, challenge, presentation } = challengeProps;
  const { isPresenting, isFullSize } = presentation;
  const attempt = useMemo(() => playAttempt(chapter, challenge, challenge.solution), []);
  // The last step of each move. A win cuts its move short.
  const moveEnds = attempt.moves.map((move) => Math.min(move.ends, attempt.wonAt ?? Infinity));
  const { step, isOver, isPlaying, pause, controls } = usePlayback(attempt, {
    leave,
    isPresenting,
    onStep,
    startPausedAtStep: pauseAfterMove === undefined ? openingStep : moveEnds[pauseAfterMove - 1],
  });
  const finishedMoveCount = moveEnds.filter((end) => end <= step).length;
  const moveNames = challenge.solution.slice(0, finishedMoveCount);

  // A lecturer may branch off from the solution while it is paused between two moves.
  const world = attempt.worlds[step];
  const isBetweenMoves = [attempt.setupStepCount, ...moveEnds].includes(step);
  const canTakeOver = isPresenting && isBetweenMoves && !isOver && !isPlaying;
  const possibleMoves = world && canTakeOver ? listPossibleMoves(world, challenge.powers) : [];
  const makeMove = (name: string) => takeOver([...moveNames, name]);

  const moveDescriptions = describeAttemptMoves(attempt);
  const moveCount = moveDescriptions.length;
  const isAfterSetup = step > attempt.setupStepCount;
  const currentMovePosition = attempt.moves.findIndex(({ ends }) => ends >= step);
  // Moves count from 1, so this is 0 before the first move.
  const moveNumber = isAfterSetup ? currentMovePosition + 1 : 0;
  const caption = (
    <>
      <span class="quiet">
        {moveNumber === 0
          ? `A solution in ${moveCount} moves.`
          : `Move ${moveNumber} of ${moveCount}:`}
      </span>{' '}
      <AttemptCaption attempt={attempt} step={step} />
    </>
  );

  // At full size (presented or embedded), the list of moves is left out. The task is shown
  // instead, and gives way to the lesson at the end.
  return (
    <ChallengeScreen
      {...{ ...challengeProps, attempt, moveNames, step, caption, possibleMoves, makeMove, pause }}
      address={formatGameAddress([], { of: 'solution', step })}
      controls={
        <>
          {isPresenting && world && (
            <TalkControls world={world} makeMove={makeMove} isDisabled={!canTakeOver} />
          )}
          {controls}
        </>
      }
      task={isFullSize && !isOver && <ChallengeTask {...challengeProps} />}
      scrollTrigger={scrollOnOpening}
    >
      {isFullSize ? (
        isOver && <ChallengeLesson {...challengeProps} />
      ) : (
        <>
          <h2>A solution</h2>
          <ol class="solution">
            {moveDescriptions.map((says, position) => (
              <li
                aria-current={position + 1 === moveNumber ? 'step' : undefined}
                class={position + 1 > moveNumber ? 'later' : ''}
              >
                {says}
              </li>
            ))}
          </ol>
          <p class="key quiet">Watching does not count as a win. Your own moves are kept.</p>
        </>
      )}
    </ChallengeScreen>
  );
}

interface RealRulesProps extends Props {
  readonly moveNames: readonly string[];
  /** False if the moves come from a link. */
  readonly isOwn: boolean;
  /** The links to follow after a win. */
  readonly children: ComponentChildren;
}

export function RealRulesReplay({
  moveNames,
  isOwn,
  leave,
  openingStep,
  onStep,
  children,
  ...challengeProps
}: RealRulesProps) {
  const { chapter, challenge } = challengeProps;
  const realRules = true;
  const attempt = useMemo(() => playAttempt(chapter, challenge, moveNames, realRules), []);
  // The prevention is the step at which the real rules stop the win, with an explanation.
  const prevention = useMemo(() => findPrevention(chapter, challenge, attempt), []);
  const { isPresenting } = challengeProps.presentation;
  const { step, isOver, pause, controls } = usePlayback(attempt, {
    leave,
    isPresenting,
    onStep,
    pauseAtStep: prevention?.step,
    startPausedAtStep: openingStep,
  });

  const shownPrevention = prevention?.step === step ? prevention : undefined;
  // Steps count from 1.
  const record = attempt.trace.steps[step - 1];
  const caption = (
    <>
      <span class="quiet">With the real rules:</span>{' '}
      {shownPrevention && record ? (
        <b>{describeActBriefly(record)}.</b>
      ) : (
        <AttemptCaption attempt={attempt} step={step} />
      )}
    </>
  );

  const hasNotice = Boolean(shownPrevention) || isOver;
  const notice = hasNotice && (
    <>
      {shownPrevention && (
        <p class="note news saved">
          <span>
            <b class="right">Here Raft saves you.</b> <b>{shownPrevention.says}</b>{' '}
            {shownPrevention.because}
          </span>
        </p>
      )}
      {isOver && <p class="note news saved">{describeOutcomeWithRealRules(attempt)}</p>}
    </>
  );
  return (
    <ChallengeScreen
      {...{ ...challengeProps, attempt, moveNames, step, caption, notice, controls, pause }}
      address={formatGameAddress(moveNames, { of: 'real-rules', step })}
      marks={shownPrevention?.marks}
      scrollTrigger={scrollOnOpening}
    >
      <h2>{isOwn ? 'Your' : 'These'} moves under the real rules</h2>
      <ChallengeLesson {...challengeProps} />
      <p class="choices">{children}</p>
    </ChallengeScreen>
  );
}
