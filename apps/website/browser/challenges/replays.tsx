// What a reader can watch in a challenge: a solution, and their own win against the real rules.

import type { ComponentChildren } from 'preact';
import { useMemo } from 'preact/hooks';
import { movesIn } from '../../../../lib/cluster/moves.ts';
import { attempt } from '../../../../lib/chapter/game/attempt.ts';
import { sayMoves } from '../../../../lib/chapter/game/move-words.ts';
import { preventionIn, sayRealOutcome } from '../../../../lib/chapter/game/prevention.ts';
import { sayActBriefly } from '../../../../lib/trace/words.ts';
import { Caption } from './caption.tsx';
import { Lesson, ChallengeTask } from './panel.tsx';
import { usePlayback } from './playback.tsx';
import type { Subject } from './screen.tsx';
import { Screen } from './screen.tsx';
import { Talk } from './talk.tsx';

interface Props extends Subject {
  readonly leave: () => void;
}

interface SolutionProps extends Props {
  /** For a lecturer who walks through it: how many of its moves are made at first. */
  readonly made: number | undefined;
  /** Goes on with these moves as the reader's own game. */
  readonly takeOver: (names: readonly string[]) => void;
}

export function Solution({ leave, made, takeOver, ...subject }: SolutionProps) {
  const { chapter, challenge, presentation } = subject;
  const { isPresenting, isFullSize } = presentation;
  const played = useMemo(() => attempt(chapter, challenge, challenge.solution), []);
  const ends = played.moves.map((each) => Math.min(each.ends, played.wonAt ?? Infinity));
  const from = made === undefined ? undefined : ends[made - 1];
  const { step, isOver, isPlaying, pause, controls } = usePlayback(played, {
    leave,
    isPresenting,
    from,
  });
  const names = challenge.solution.slice(0, ends.filter((end) => end <= step).length);
  const world = played.worlds[step];
  const isBetweenMoves = [played.begins, ...ends].includes(step) && !isOver && !isPlaying;
  const moves = world && isPresenting && isBetweenMoves ? movesIn(world, challenge.powers) : [];
  const make = (name: string) => takeOver([...names, name]);
  const words = sayMoves(played);
  const move = step > played.begins ? played.moves.findIndex(({ ends }) => ends >= step) : -1;
  const caption = (
    <>
      <span class="quiet">
        {move < 0 ? `A solution in ${words.length} moves.` : `Move ${move + 1} of ${words.length}:`}
      </span>{' '}
      <Caption played={played} step={step} />
    </>
  );
  return (
    <Screen
      {...{ ...subject, played, names, step, caption, moves, make, pause }}
      controls={
        <>
          {isPresenting && world && <Talk world={world} make={make} isOff={!isBetweenMoves} />}
          {controls}
        </>
      }
      task={isFullSize && !isOver && <ChallengeTask {...subject} />}
      turn={1}
    >
      {isFullSize ? (
        isOver && <Lesson {...subject} />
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
    </Screen>
  );
}

interface RealProps extends Props {
  readonly names: readonly string[];
  /** The ways to go on. */
  readonly children: ComponentChildren;
}

export function RealRules({ names, leave, children, ...subject }: RealProps) {
  const { chapter, challenge } = subject;
  const played = useMemo(() => attempt(chapter, challenge, names, true), []);
  const prevention = useMemo(() => preventionIn(chapter, challenge, played), []);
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
      {saved && record ? <b>{sayActBriefly(record)}.</b> : <Caption played={played} step={step} />}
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
      {isOver && <p class="note news saved">{sayRealOutcome(played)}</p>}
    </>
  );
  return (
    <Screen
      {...{ ...subject, played, names, step, caption, news, controls, pause }}
      marked={saved?.marks}
      turn={1}
    >
      <h2>Your moves against the real rules</h2>
      <Lesson {...subject} />
      <p class="choices">{children}</p>
    </Screen>
  );
}
