// A challenge is a puzzle in which the reader acts as the network until the cluster reaches some
// goals. Its whole state is a list of move names, such as `crash A`, and playing that list in the
// simulator yields an attempt. This component keeps the list, and chooses the view to show.
//
// Read the rest of this folder in this order:
// - play.tsx: the reader's own game.
// - replays.tsx and playback.tsx: the runs that the reader only watches.
// - screen.tsx: the layout of all views, with panel.tsx, caption.tsx, talk.tsx, and setting.ts.
// - game-state.ts: the list, with Undo, as a link and as saved state.
// - return-link.ts: the way back to the lesson.

import { useLayoutEffect, useMemo, useState } from 'preact/hooks';
import { playAttempt } from '../../../../lib/chapter/game/attempt.ts';
import type { Challenge } from '../../../../lib/chapter/challenge.ts';
import { findChallengeFlaw } from '../../../../lib/chapter/challenge.ts';
import { challengePage } from '../../../../lib/chapter/files.ts';
import { fieldOf } from '../../../../lib/presentation/moment/step-summary.ts';
import { isEmbedded } from '../lecture/embed.ts';
import { usePresentationMode } from '../lecture/presentation.ts';
import { savePageToContinue, saveChallengeWin } from '../platform/progress.ts';
import type { ReaderState } from '../platform/reader-state.ts';
import { useSavedState } from '../platform/reader-state.ts';
import type { GameState, Replay } from './game-state.ts';
import {
  canUndoInGame,
  changeGameMoves,
  formatGameAddress,
  formatSavedGames,
  parseGameAddress,
  parseSavedGames,
  undoInGame,
} from './game-state.ts';
import { PlayerAttempt } from './play.tsx';
import { RealRulesReplay, SolutionReplay } from './replays.tsx';
import type { ChallengeProps } from './screen.tsx';
import { findReturnLink } from './return-link.ts';

interface Props extends Omit<ChallengeProps, 'presentation'> {
  readonly next: Pick<Challenge, 'name' | 'title'> | undefined;
  /** The very first challenge points at what to click. */
  readonly isFirst: boolean;
  readonly state: ReaderState;
}

/** Up to release 0.15.0, the entry of the history itself had the reader's moves. */
function findLegacyGame(): GameState | undefined {
  const moves = fieldOf(history.state, 'moves');
  return Array.isArray(moves)
    ? { moves: moves.map(String), isOwn: true, discarded: [] }
    : undefined;
}

/** Returns the game as the reader has left it, or else that of their link. */
function openGame({ chapter, challenge, state }: Props): { game: GameState; isDamaged: boolean } {
  const game =
    parseSavedGames(state.read('games')) ?? findLegacyGame() ?? parseGameAddress(state.link);

  // Playing the moves reveals any that are impossible, as in a link that was cut off.
  const attempt = playAttempt(chapter, challenge, game.moves);
  const moves = attempt.moves.filter((move) => move.isPossible).map((move) => move.name);

  const hasRealRulesReplay = attempt.wonAt !== undefined && findChallengeFlaw(challenge);
  const replay = game.replay?.of === 'real-rules' && !hasRealRulesReplay ? undefined : game.replay;
  return { game: { ...game, moves, replay }, isDamaged: moves.length < attempt.moves.length };
}

export function ChallengeGame(props: Props) {
  const { next, isFirst, chapter, challenge, state } = props;
  const challengeProps = { chapter, challenge, presentation: usePresentationMode() };

  const opened = useMemo(() => openGame(props), []);
  const [game, setGame] = useState(opened.game);
  const { moves: moveNames, isOwn, replay } = game;
  /** What the reader has last asked to watch. A `walk` is a solution that waits for keys. */
  const [watched, setWatched] = useState<Replay['of'] | 'walk'>();
  const attempt = useMemo(() => playAttempt(chapter, challenge, moveNames), [moveNames]);

  // The address bar leaves out a replay's step, which changes too often for the browser's history.
  const address = formatGameAddress(moveNames, replay && { of: replay.of });
  useSavedState(state, 'games', formatSavedGames(game), address);

  // The front page's Continue leads back to these moves, or after a win, to the next challenge.
  useLayoutEffect(() => {
    if (isEmbedded()) return;

    const isWon = attempt.wonAt !== undefined;
    if (isWon && isOwn && next) return savePageToContinue(challengePage(next.name), next.title);
    const hash = isWon || moveNames.length === 0 ? '' : `#${formatGameAddress(moveNames)}`;
    savePageToContinue(challengePage(challenge.name) + hash, challenge.title);
  }, [attempt]);

  const changeMoves = (newMoveNames: readonly string[]) => {
    setGame(changeGameMoves(game, newMoveNames));

    const isWon = playAttempt(chapter, challenge, newMoveNames).wonAt !== undefined;
    if (isWon) saveChallengeWin(challenge.name, newMoveNames.length);
  };
  const watch = (what: Replay['of'] | 'walk') => {
    setWatched(what);
    setGame({ ...game, replay: { of: what === 'walk' ? 'solution' : what } });
  };
  const replayProps = replay && {
    ...challengeProps,
    openingStep: replay.step,
    onStep: (step: number) => setGame({ ...game, replay: { ...replay, step } }),
    leave: () => setGame({ ...game, replay: undefined }),
  };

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

  if (replayProps && replay.of === 'solution') {
    // A walk makes the solution's next move, or its first if the player has strayed from it.
    const followsSolution = moveNames.every(
      (name, position) => name === challenge.solution[position],
    );
    const nextMoveNumber = followsSolution ? moveNames.length + 1 : 1;
    return (
      <SolutionReplay
        {...replayProps}
        pauseAfterMove={watched === 'walk' ? nextMoveNumber : undefined}
        takeOver={changeMoves}
      />
    );
  }

  if (replayProps) {
    return (
      <RealRulesReplay {...replayProps} moveNames={moveNames} isOwn={isOwn}>
        {linksAfterWin}
      </RealRulesReplay>
    );
  }

  // The warning about a damaged link goes away with the reader's first change.
  const isUntouched = moveNames === opened.game.moves;
  return (
    <PlayerAttempt
      {...challengeProps}
      moveNames={moveNames}
      attempt={attempt}
      isFirst={isFirst}
      setMoveNames={changeMoves}
      undo={() => setGame(undoInGame(game))}
      canUndo={canUndoInGame(game)}
      isOwn={isOwn}
      watch={watch}
      isLinkDamaged={isUntouched && opened.isDamaged}
      isBackFromWatching={watched !== undefined || opened.game.replay !== undefined}
    >
      {linksAfterWin}
    </PlayerAttempt>
  );
}
