// A challenge in the browser. It keeps the reader's moves while they play, and while they watch something else.

import { useEffect, useMemo, useState } from 'preact/hooks';
import { playAttempt } from '../../../../lib/chapter/game/attempt.ts';
import type { Challenge } from '../../../../lib/chapter/challenge.ts';
import { challengePage } from '../../../../lib/chapter/files.ts';
import { isEmbedded } from '../lecture/embed.ts';
import { usePresentationMode } from '../lecture/presentation.ts';
import { savePageToContinue, saveChallengeWin } from '../platform/progress.ts';
import { saveMovesInHistory, readMovesFromHistory } from './saved-moves.ts';
import { PlayerAttempt } from './play.tsx';
import { RealRulesReplay, SolutionReplay } from './replays.tsx';
import type { ChallengeProps } from './screen.tsx';
import { findReturnLink } from './return-link.ts';

interface Props extends Omit<ChallengeProps, 'presentation'> {
  readonly next: Pick<Challenge, 'name' | 'title'> | undefined;
  /** The very first challenge points at what to click. */
  readonly isFirst: boolean;
}

/** More moves than anybody plays. It keeps a link from freezing the page. */
const mostMoves = 300;

const sharedMoves = () =>
  (new URLSearchParams(location.hash.slice(1)).get('moves') ?? '')
    .split(',')
    .filter(Boolean)
    .slice(0, mostMoves);

/** A solution plays by itself. In a walk, it waits for the lecturer's keys. */
type View = 'start' | 'own game' | 'solution' | 'walk' | 'real rules';

export function ChallengeGame({ next, isFirst, chapter, challenge }: Props) {
  const subject = { chapter, challenge, presentation: usePresentationMode() };
  const shared = useMemo(
    () => playAttempt(chapter, challenge, readMovesFromHistory() ?? sharedMoves()).moves,
    [],
  );
  const linked = useMemo(() => shared.flatMap((move) => (move.isPossible ? move.name : [])), []);
  const [names, setNames] = useState<readonly string[]>(linked);
  const [view, setView] = useState<View>('start');
  const played = useMemo(() => playAttempt(chapter, challenge, names), [names]);

  useEffect(() => {
    if (!isEmbedded()) savePageToContinue(challengePage(challenge.name), challenge.title);
  }, []);

  const playTo = (to: readonly string[]) => {
    setNames(to);
    saveMovesInHistory(to);
    if (playAttempt(chapter, challenge, to).wonAt === undefined) return;
    saveChallengeWin(challenge.name, to.length);
    if (next) savePageToContinue(challengePage(next.name), next.title);
  };
  const leave = () => setView('own game');
  const back = findReturnLink(chapter, challenge);
  const onward = (
    <>
      {back && (
        <a class="button main" href={back.href}>
          {back.label}
        </a>
      )}
      <a class={back ? 'button' : 'button main'} href={next ? `${next.name}.html` : 'index.html'}>
        {next ? 'Next challenge' : 'All challenges'}
      </a>
    </>
  );
  if (view === 'solution' || view === 'walk') {
    const isOnTheWay = names.every((name, place) => name === challenge.solution[place]);
    return (
      <SolutionReplay
        {...{ ...subject, leave }}
        made={view === 'walk' ? (isOnTheWay ? names.length : 0) + 1 : undefined}
        takeOver={(to) => {
          playTo(to);
          leave();
        }}
      />
    );
  }
  if (view === 'real rules') {
    return <RealRulesReplay {...{ ...subject, names, leave }}>{onward}</RealRulesReplay>;
  }
  return (
    <PlayerAttempt
      {...{ ...subject, names, played, isFirst }}
      setNames={playTo}
      watch={setView}
      isDamaged={names === linked && linked.length < shared.length}
      isBack={view === 'own game'}
    >
      {onward}
    </PlayerAttempt>
  );
}
