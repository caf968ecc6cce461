// Lays out the page of a challenge at one step of an attempt (the run that results from a list of
// moves). The reader's own game and the replays share this layout: first the task and the goals,
// then the board, which is the picture of the cluster with its caption and controls, and last
// whatever the view adds. A moment is the state after a step, a scene is all that one picture
// needs, and its features say what it draws, such as logs (see setting.ts).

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
  readonly attempt: Attempt;
  readonly step: number;
  /** The moves so far, whose number names a downloaded picture. */
  readonly moveNames: readonly string[];
  /** The part after `#` of a link to what is shown. */
  readonly address: string;
  readonly isWon?: boolean;
  /** True if the win is the reader's, and not that of a link's sender. */
  readonly isOwnWin?: boolean;
  readonly isLost?: boolean;
  /** This is shown between the title and the goals. */
  readonly task?: ComponentChildren;
  readonly caption: ComponentChildren;
  /** An announcement below the caption, such as that the game is lost. */
  readonly notice?: ComponentChildren;
  readonly controls: ComponentChildren;
  /** Nodes or entries to highlight in the picture. */
  readonly marks?: readonly ContradictionMark[] | undefined;
  /** The moves that the reader can make by clicking in the picture. */
  readonly possibleMoves?: readonly Move[];
  readonly makeMove?: (name: string) => void;
  readonly pause?: () => void;
  /** The node or message that the reader is invited to click. */
  readonly highlighted?: Move['on'];
  /** Whenever this changes, the board scrolls into view. While it is 0, the page does not move. */
  readonly scrollTrigger: number;
  readonly children: ComponentChildren;
}

export function ChallengeScreen(props: Props) {
  const { chapter, challenge, attempt, step, moveNames, presentation, scrollTrigger } = props;
  const { isWon = false, isLost = false } = props;
  const { title } = challenge;
  const { isFullSize } = presentation;
  const { setupStepCount, reachedAt, wonAt } = attempt;

  const { baseSetting, scenes: solutionScenes } = useMemo(
    () => buildChallengeSetting(chapter, challenge),
    [challenge],
  );
  const moments = listAttemptMoments(attempt);
  // The evidence is a sentence, with marks in the picture, that shows why the game is won.
  const winEvidence = useMemo(() => findWinEvidence(attempt), [attempt]);
  const shownEvidence = step === wonAt ? winEvidence : undefined;

  const board = useRef<HTMLDivElement>(null);
  // The evidence and a notice make the board taller, so we also scroll when they appear.
  useEffect(() => {
    if (scrollTrigger > 0 && !isFullSize) board.current?.scrollIntoView({ block: 'nearest' });
  }, [scrollTrigger, shownEvidence, Boolean(props.notice)]);

  const moment = moments[step];
  if (!moment) return null;

  const playerMoments = moments.slice(setupStepCount + 1, step + 1);
  const features = mergeRunFeatures(
    baseSetting.features,
    computePlayerFeatures(moment, playerMoments),
  );
  // A contradiction (a broken guarantee) is highlighted anyway, and needs no marks for the win.
  const winMarks = moment.contradiction ? [] : shownEvidence?.marks;
  // Turning points are the key steps of a run. A game has only one, where the player takes over.
  const turningPoints = [{ step: setupStepCount }];
  const scene = {
    ...buildSceneAtStep({ ...baseSetting, features }, moments, turningPoints, step),
    marks: props.marks ?? winMarks,
    showsEveryMessage: step !== wonAt,
  };

  const challengeNumber = (chapter.challenges ?? []).indexOf(challenge) + 1;
  const reachedCount = reachedAt.filter((goalStep) => goalStep <= step).length;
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
            · challenge {challengeNumber} of {chapter.challenges?.length}
          </span>
          <LectureTools
            {...{ presentation, title, scene }}
            name={`${challenge.name}.move-${moveNames.length}`}
            hash={() => props.address}
            pause={props.pause}
          />
        </header>
        <h1>{title}</h1>
        {props.task}
        <ChallengeGoals challenge={challenge} reachedCount={reachedCount} isLost={isLost} />
      </div>
      <div class="board" ref={board}>
        <ClusterView
          scene={scene}
          others={isFullSize ? solutionScenes : undefined}
          mustFit={isFullSize}
          moves={props.possibleMoves ?? []}
          make={(move) => props.makeMove?.(move.name)}
          highlighted={props.highlighted}
        />
        <footer>
          <p class="story" aria-live="polite">
            {props.caption}
          </p>
          <div class="announcements" role="status">
            {shownEvidence && (
              <p class="note news">
                <span>
                  {props.isOwnWin && <b class="right">You did it. </b>}
                  <b>{shownEvidence.says}</b>
                </span>
              </p>
            )}
            {props.notice}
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
