// A challenge is a puzzle in which the reader acts as the network until the cluster reaches some
// goals. Its whole state is a list of move names, such as `crash A`, and playing that list in the
// simulator yields an attempt. This component keeps the list, and chooses the view to show.
//
// Read the rest of this folder in this order:
// - play.tsx: the reader's own game.
// - replays.tsx and playback.tsx: the runs that the reader only watches.
// - screen.tsx: the layout of all views, with panel.tsx, caption.tsx, talk.tsx, and setting.ts.
// - saved-moves.ts and return-link.ts: leaving the page, and coming back.

import { useEffect, useMemo, useState } from 'preact/hooks';
import { playAttempt } from '../../../../lib/chapter/game/attempt.ts';
import type { Challenge } from '../../../../lib/chapter/challenge.ts';
import { challengePage } from '../../../../lib/chapter/files.ts';
import { isEmbedded } from '../lecture/embed.ts';
import { usePresentationMode } from '../lecture/presentation.ts';
import { savePageToContinue, saveChallengeWin } from '../platform/progress.ts';
import { readSavedMoves, saveMoves, useMovesAcrossEntries } from './saved-moves.ts';
import { PlayerAttempt } from './play.tsx';
import { RealRulesReplay, SolutionReplay } from './replays.tsx';
import type { ChallengeProps } from './screen.tsx';
import { findReturnLink } from './return-link.ts';

interface Props extends Omit<ChallengeProps, 'presentation'> {
  readonly next: Pick<Challenge, 'name' | 'title'> | undefined;
  /** The very first challenge points at what to click. */
  readonly isFirst: boolean;
}

type View =
  // The reader's game, as the page opens.
  | 'start'
  // The reader's game, after they have watched one of the views below.
  | 'own game'
  // A solution that plays by itself.
  | 'solution'
  // A solution that waits for a lecturer's keys.
  | 'walk'
  // The reader's winning moves, played against nodes without the challenge's flaw.
  | 'real rules';

export function ChallengeGame({ next, isFirst, chapter, challenge }: Props) {
  const challengeProps = { chapter, challenge, presentation: usePresentationMode() };

  // Playing the moves reveals any that are impossible, as in a link that was cut off.
  const restoredMoves = useMemo(() => playAttempt(chapter, challenge, readSavedMoves()).moves, []);
  const initialMoveNames = useMemo(
    () => restoredMoves.filter((move) => move.isPossible).map((move) => move.name),
    [],
  );
  const [moveNames, setMoveNames] = useState<readonly string[]>(initialMoveNames);
  const [view, setView] = useState<View>('start');
  const attempt = useMemo(() => playAttempt(chapter, challenge, moveNames), [moveNames]);
  useMovesAcrossEntries(moveNames);

  useEffect(() => {
    if (!isEmbedded()) savePageToContinue(challengePage(challenge.name), challenge.title);
  }, []);

  const changeMoves = (newMoveNames: readonly string[]) => {
    setMoveNames(newMoveNames);
    saveMoves(newMoveNames);

    const isWon = playAttempt(chapter, challenge, newMoveNames).wonAt !== undefined;
    if (!isWon) return;
    saveChallengeWin(challenge.name, newMoveNames.length);
    if (next) savePageToContinue(challengePage(next.name), next.title);
  };
  const returnToGame = () => setView('own game');

  const returnLink = findReturnLink(chapter, challenge);
  const linksAfterWin = (
    <>
      {returnLink && (
        <a class="button main" href={returnLink.href}>
          {returnLink.label}
        </a>
      )}
      <a
        class={returnLink ? 'button' : 'button main'}
        href={next ? `${next.name}.html` : 'index.html'}
      >
        {next ? 'Next challenge' : 'All challenges'}
      </a>
    </>
  );

  if (view === 'solution' || view === 'walk') {
    // A walk makes the solution's next move, or its first if the player has strayed from it.
    const followsSolution = moveNames.every(
      (name, position) => name === challenge.solution[position],
    );
    const nextMoveNumber = followsSolution ? moveNames.length + 1 : 1;
    return (
      <SolutionReplay
        {...challengeProps}
        leave={returnToGame}
        pauseAfterMove={view === 'walk' ? nextMoveNumber : undefined}
        takeOver={(newMoveNames) => {
          changeMoves(newMoveNames);
          returnToGame();
        }}
      />
    );
  }

  if (view === 'real rules') {
    return (
      <RealRulesReplay {...challengeProps} moveNames={moveNames} leave={returnToGame}>
        {linksAfterWin}
      </RealRulesReplay>
    );
  }

  // The warning about a damaged link goes away with the reader's first change.
  const isUntouched = moveNames === initialMoveNames;
  const hasDroppedMoves = initialMoveNames.length < restoredMoves.length;
  return (
    <PlayerAttempt
      {...challengeProps}
      moveNames={moveNames}
      attempt={attempt}
      isFirst={isFirst}
      setMoveNames={changeMoves}
      watch={setView}
      isLinkDamaged={isUntouched && hasDroppedMoves}
      isBackFromWatching={view === 'own game'}
    >
      {linksAfterWin}
    </PlayerAttempt>
  );
}
