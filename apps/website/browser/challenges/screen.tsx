// The page of a challenge at one step of an attempt: the task, the stage with its caption, and room for the rest.

import type { ComponentChildren } from 'preact';
import { useEffect, useMemo, useRef } from 'preact/hooks';
import type { Move } from '../../../../lib/cluster/moves.ts';
import type { ContradictionMark } from '../../../../lib/presentation/moment/contradictions.ts';
import { buildSceneAtStep } from '../../../../lib/presentation/picture/recorded.ts';
import { mergeRunFeatures } from '../../../../lib/presentation/picture/run-features.ts';
import type { Attempt } from '../../../../lib/chapter/game/attempt.ts';
import type { Challenge } from '../../../../lib/chapter/challenge.ts';
import { parseChapterNumber } from '../../../../lib/chapter/files.ts';
import type { Chapter } from '../../../../lib/chapter/scenario.ts';

import { listAttemptMoments } from '../../../../lib/chapter/game/attempt.ts';
import { findWinEvidence } from '../../../../lib/chapter/game/win.ts';
import type { PresentationMode } from '../lecture/presentation.ts';
import { LectureTools } from '../lecture/tools.tsx';
import { ClusterView } from '../stage/cluster-view.tsx';
import { buildChallengeSetting, computePlayerFeatures } from './setting.ts';
import { ChallengeGoals } from './panel.tsx';

export interface ChallengeProps {
  readonly chapter: Chapter;
  readonly challenge: Challenge;
  readonly presentation: PresentationMode;
}

interface Props extends ChallengeProps {
  readonly played: Attempt;
  readonly step: number;
  /** The moves of a link to this moment. */
  readonly names: readonly string[];
  readonly isWon?: boolean;
  readonly isLost?: boolean;
  /** What stands between the title and the goals. */
  readonly task?: ComponentChildren;
  readonly caption: ComponentChildren;
  /** What the reader must not miss. */
  readonly news?: ComponentChildren;
  readonly controls: ComponentChildren;
  readonly marked?: readonly ContradictionMark[] | undefined;
  readonly moves?: readonly Move[];
  readonly make?: (name: string) => void;
  readonly pause?: () => void;
  readonly highlighted?: Move['on'];
  /** Whenever this changes, the board comes into sight. Zero leaves the page where it is. */
  readonly turn: number;
  /** What stands below the goals. */
  readonly children: ComponentChildren;
}

export function ChallengeScreen(props: Props) {
  const { chapter, challenge, played, turn, isWon = false, isLost = false } = props;
  const { title } = challenge;
  const { step, names, presentation } = props;
  const { isFullSize } = presentation;
  const { setupStepCount: begins, reachedAt, wonAt } = played;
  const { usual, scenes } = useMemo(() => buildChallengeSetting(chapter, challenge), [challenge]);
  const moments = listAttemptMoments(played);
  const finding = useMemo(() => findWinEvidence(played), [played]);
  const found = props.step === wonAt ? finding : undefined;
  const board = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (turn > 0 && !isFullSize) board.current?.scrollIntoView({ block: 'nearest' });
  }, [turn, found, Boolean(props.news)]);

  const moment = moments[step];
  if (!moment) return null;
  const soFar = moments.slice(begins + 1, step + 1);
  const topics = mergeRunFeatures(usual.features, computePlayerFeatures(moment, soFar));
  const scene = {
    ...buildSceneAtStep({ ...usual, features: topics }, moments, [{ step: begins }], step),
    marks: props.marked ?? (moment.contradiction ? [] : found?.marks),
    showsEveryMessage: step !== wonAt,
  };
  const place = (chapter.challenges ?? []).indexOf(challenge) + 1;
  const reached = reachedAt.filter((at) => at <= props.step).length;
  return (
    <article
      class={`live game ${isWon ? 'won' : ''} ${isFullSize ? 'full-size' : ''}`}
      aria-label={title}
    >
      <div class="task">
        <header>
          <span class="quiet">
            <a href={`../chapters/${chapter.name}/index.html`} title={chapter.title}>
              Chapter {parseChapterNumber(chapter.name)}
            </a>{' '}
            · challenge {place} of {chapter.challenges?.length}
          </span>
          <LectureTools
            {...{ presentation, title, scene }}
            name={`${challenge.name}.move-${names.length}`}
            hash={() =>
              names.length > 0 ? String(new URLSearchParams({ moves: names.join(',') })) : ''
            }
            pause={props.pause}
          />
        </header>
        <h1>{title}</h1>
        {props.task}
        <ChallengeGoals challenge={challenge} reached={reached} isLost={isLost} />
      </div>
      <div class="board" ref={board}>
        <ClusterView
          scene={scene}
          others={isFullSize ? scenes : undefined}
          mustFit={isFullSize}
          moves={props.moves ?? []}
          make={(move) => props.make?.(move.name)}
          highlighted={props.highlighted}
        />
        <footer>
          <p class="story" aria-live="polite">
            {props.caption}
          </p>
          <div class="announcements" role="status">
            {found && (
              <p class="note news">
                <span>
                  {isWon && <b class="right">You did it. </b>}
                  <b>{found.says}</b>
                </span>
              </p>
            )}
            {props.news}
          </div>
          {props.controls}
        </footer>
      </div>
      <div class="after" aria-live="polite">
        {props.children}
      </div>
    </article>
  );
}
