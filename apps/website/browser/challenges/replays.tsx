// What a reader can watch in a challenge: a solution, and their own win against the real rules.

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
import { ChallengeLesson, ChallengeTask } from './panel.tsx';
import { usePlayback } from './playback.tsx';
import type { ChallengeProps } from './screen.tsx';
import { ChallengeScreen } from './screen.tsx';
import { TalkControls } from './talk.tsx';

interface Props extends ChallengeProps {
  readonly leave: () => void;
}

interface SolutionProps extends Props {
  /** For a lecturer who walks through it: how many of its moves are made at first. */
  readonly made: number | undefined;
  /** Goes on with these moves as the reader's own game. */
  readonly takeOver: (names: readonly string[]) => void;
}

export function SolutionReplay({ leave, made, takeOver, ...subject }: SolutionProps) {
  const { chapter, challenge, presentation } = subject;
  const { isPresenting, isFullSize } = presentation;
  const played = useMemo(() => playAttempt(chapter, challenge, challenge.solution), []);
  const ends = played.moves.map((each) => Math.min(each.ends, played.wonAt ?? Infinity));
  const from = made === undefined ? undefined : ends[made - 1];
  const { step, isOver, isPlaying, pause, controls } = usePlayback(played, {
    leave,
    isPresenting,
    from,
  });
  const names = challenge.solution.slice(0, ends.filter((end) => end <= step).length);
  const world = played.worlds[step];
  const isBetweenMoves = [played.setupStepCount, ...ends].includes(step) && !isOver && !isPlaying;
  const moves =
    world && isPresenting && isBetweenMoves ? listPossibleMoves(world, challenge.powers) : [];
  const make = (name: string) => takeOver([...names, name]);
  const words = describeAttemptMoves(played);
  const move =
    step > played.setupStepCount ? played.moves.findIndex(({ ends }) => ends >= step) : -1;
  const caption = (
    <>
      <span class="quiet">
        {move < 0 ? `A solution in ${words.length} moves.` : `Move ${move + 1} of ${words.length}:`}
      </span>{' '}
      <AttemptCaption played={played} step={step} />
    </>
  );
  return (
    <ChallengeScreen
      {...{ ...subject, played, names, step, caption, moves, make, pause }}
      controls={
        <>
          {isPresenting && world && (
            <TalkControls world={world} make={make} isOff={!isBetweenMoves} />
          )}
          {controls}
        </>
      }
      task={isFullSize && !isOver && <ChallengeTask {...subject} />}
      turn={1}
    >
      {isFullSize ? (
        isOver && <ChallengeLesson {...subject} />
      ) : (
        <>
          <h2>A solution</h2>
          <ol class="solution">
            {words.map((says, place) => (
              <li
                aria-current={place === move ? 'step' : undefined}
                class={place > move ? 'later' : ''}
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

interface RealProps extends Props {
  readonly names: readonly string[];
  /** The ways to go on. */
  readonly children: ComponentChildren;
}

export function RealRulesReplay({ names, leave, children, ...subject }: RealProps) {
  const { chapter, challenge } = subject;
  const played = useMemo(() => playAttempt(chapter, challenge, names, true), []);
  const prevention = useMemo(() => findPrevention(chapter, challenge, played), []);
  const { isPresenting } = subject.presentation;
  const { step, isOver, pause, controls } = usePlayback(played, {
    leave,
    isPresenting,
    halt: prevention?.step,
  });
  const saved = prevention?.step === step ? prevention : undefined;
  const record = played.trace.steps[step - 1];
  const caption = (
    <>
      <span class="quiet">With the real rules:</span>{' '}
      {saved && record ? (
        <b>{describeActBriefly(record)}.</b>
      ) : (
        <AttemptCaption played={played} step={step} />
      )}
    </>
  );
  const news = (saved ?? isOver) && (
    <>
      {saved && (
        <p class="note news saved">
          <span>
            <b class="right">Here Raft saves you.</b> <b>{saved.says}</b> {saved.because}
          </span>
        </p>
      )}
      {isOver && <p class="note news saved">{describeOutcomeWithRealRules(played)}</p>}
    </>
  );
  return (
    <ChallengeScreen
      {...{ ...subject, played, names, step, caption, news, controls, pause }}
      marked={saved?.marks}
      turn={1}
    >
      <h2>Your moves against the real rules</h2>
      <ChallengeLesson {...subject} />
      <p class="choices">{children}</p>
    </ChallengeScreen>
  );
}
