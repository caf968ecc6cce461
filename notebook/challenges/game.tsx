// A challenge in the browser: the goal beside a stage on which the reader is the network.

import { useEffect, useMemo, useRef, useState } from 'preact/hooks';
import { movesIn } from '../../lib/cluster/moves.ts';
import { attempt } from '../../lib/scenario/attempt.ts';
import type { Challenge } from '../../lib/scenario/challenge.ts';
import { flawOf } from '../../lib/scenario/challenge.ts';
import { challengePage, chapterNumber } from '../../lib/scenario/files.ts';
import type { Chapter } from '../../lib/scenario/scenario.ts';
import { prefersReducedMotion } from '../living.tsx';
import { continueAt, setWon } from '../progress.ts';
import { Share } from '../share.tsx';
import { Stage } from '../stage/stage.tsx';
import { exchangesIn } from '../stage/words.ts';
import { Sentence } from '../story.tsx';
import { Flaw, Goals } from './panel.tsx';
import { Summary, Talk } from './talk.tsx';

interface Props {
  readonly chapter: Chapter;
  readonly challenge: Challenge;
  readonly next: Challenge | undefined;
  /** The very first challenge points at what to click. */
  readonly isFirst: boolean;
}

/** How long a step is shown while nodes talk. */
const talkMs = 320;
/** The same while the real rules get the player's moves, when each caption is worth reading. */
const replayMs = 1100;
/** More moves than anybody plays. It keeps a link from freezing the page. */
const mostMoves = 300;

const sharedMoves = () =>
  (new URLSearchParams(location.hash.slice(1)).get('moves') ?? '')
    .split(',')
    .filter(Boolean)
    .slice(0, mostMoves);

export function Game({ chapter, challenge, next, isFirst }: Props) {
  const { name, title, about, powers, hints, solution, lesson } = challenge;
  const shared = useMemo(() => attempt(chapter, challenge, sharedMoves()), []);
  const [names, setNames] = useState(() =>
    shared.moves.flatMap((move) => (move.isPossible ? move.name : [])),
  );
  const [isReal, setReal] = useState(false);
  const [hintCount, setHints] = useState(0);
  const mine = useMemo(() => attempt(chapter, challenge, names), [names]);
  const shown = useMemo(
    () => (isReal ? attempt(chapter, challenge, names, true) : mine),
    [mine, isReal],
  );
  const { trace, worlds, begins, reachedAt } = shown;
  const end = shown.wonAt ?? trace.steps.length;
  /** The stage lags behind the moves, so that the eye can follow. */
  const [drawn, setDrawn] = useState(Infinity);
  const step = Math.min(drawn, end);
  const isWon = mine.wonAt !== undefined && (isReal || step === end);
  const winner = useRef<HTMLAnchorElement>(null);
  const board = useRef<HTMLDivElement>(null);

  useEffect(() => {
    if (step === end) return undefined;
    const timer = setTimeout(() => setDrawn(step + 1), isReal ? replayMs : talkMs);
    return () => clearTimeout(timer);
  }, [step, shown]);
  useEffect(() => continueAt(challengePage(name), title), []);
  useEffect(() => winner.current?.focus({ preventScroll: true }), [isWon]);

  const playTo = (to: string[], at = Infinity) => {
    setReal(false);
    setNames(to);
    setDrawn(at);
  };
  const make = (move: string) => {
    const to = [...names, move];
    playTo(to, prefersReducedMotion() ? Infinity : end + 1);
    requestAnimationFrame(() => board.current?.scrollIntoView({ block: 'nearest' }));
    if (attempt(chapter, challenge, to).wonAt === undefined) return;
    setWon(name, to.length);
    if (next) continueAt(challengePage(next.name), next.title);
  };

  const world = worlds[step];
  if (!world) return null;
  const record = step > begins ? trace.steps[step - 1] : undefined;
  const before = record && worlds[step - 1]?.states;
  // After a talk, its last message says less than what has come of it all.
  const [earlier, last] = [shown.moves.at(-2), shown.moves.at(-1)];
  const talked =
    step === end &&
    last?.isPossible &&
    last.name.startsWith('talk') &&
    worlds[earlier?.ends ?? begins];
  const moves = mine.wonAt === undefined && step === end ? movesIn(world, powers) : [];
  const hasClients = (powers.requests ?? powers.voters ?? powers.transfer) !== undefined;
  const place = (chapter.challenges ?? []).indexOf(challenge) + 1;
  const highlighted = isFirst
    ? (moves.find(({ on }) => typeof on === 'number') ?? moves[0])?.on
    : undefined;
  const skipped = shown.moves.filter(({ isPossible }) => !isPossible).length;
  return (
    <article class={`live game ${isWon ? 'won' : ''}`} aria-label={title}>
      <div class="task">
        <p class="quiet">
          <a href={`../chapters/${chapter.name}/index.html`}>
            Chapter {chapterNumber(chapter.name)}: {chapter.title}
          </a>{' '}
          · challenge {place} of {chapter.challenges?.length}
        </p>
        <h1>{title}</h1>
        {!isWon && <p>{about}</p>}
        {!isWon && !isFirst && <Flaw chapter={chapter} challenge={challenge} isRepaired={false} />}
        <Goals challenge={challenge} reached={reachedAt.filter((at) => at <= step).length} />
      </div>
      <div class="board" ref={board}>
        <Stage
          world={world}
          before={before}
          acting={record?.node}
          exchanges={hasClients ? exchangesIn(trace.steps.slice(0, step)) : undefined}
          moves={moves}
          make={(move) => make(move.name)}
          highlighted={highlighted}
        />
        <footer>
          <p class="story" aria-live="polite">
            {isReal && <b class="right">With the real rules: </b>}
            {talked ? (
              <Summary before={talked} after={world} />
            ) : record ? (
              <Sentence record={record} before={before ?? {}} states={world.states} />
            ) : (
              !isReal && <b>Click a node{world.inFlight.length > 0 && ' or a message'}.</b>
            )}
            {isFirst && record && !isWon && <b> Now click a message, and deliver it.</b>}
            {isReal && step === end && (
              <b class="right">
                {' '}
                {shown.wonAt === undefined
                  ? 'Your moves no longer reach the goal.'
                  : 'Your moves reach the goal even so.'}
                {skipped > 0 &&
                  ` ${skipped} of them ${skipped === 1 ? 'is' : 'are'} not even possible.`}
              </b>
            )}
            {shared.moves.length > names.length &&
              drawn === Infinity &&
              shared.moves.some(({ isPossible }) => !isPossible) && (
                <span class="wrong">
                  {' '}
                  Some moves in this link are not possible. Was it cut off?
                </span>
              )}
          </p>
          {!isFirst && (
            <Talk
              world={worlds[end] ?? world}
              make={(move) => mine.wonAt === undefined && make(move)}
            />
          )}
          <div class="controls">
            <span class="count">
              <b>{names.length}</b> {names.length === 1 ? 'move' : 'moves'}{' '}
              <span class="quiet">· par {solution.length}</span>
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
              aria-disabled={hintCount >= hints.length}
              onClick={() => setHints(Math.min(hints.length, hintCount + 1))}
            >
              Hint
            </button>
          </div>
        </footer>
      </div>
      <div class="after" aria-live="polite">
        {isWon ? (
          <>
            <h2 class="right">
              {names.length < solution.length
                ? '★ You beat par!'
                : names.length === solution.length
                  ? '★ You won at par.'
                  : `You won. It can be done in ${solution.length} moves.`}
            </h2>
            <p class="choices">
              <a class="button main" ref={winner} href={next ? `${next.name}.html` : 'index.html'}>
                {next ? 'Next challenge' : 'All challenges'}
              </a>
              {flawOf(challenge) && (
                <button
                  type="button"
                  onClick={() => {
                    setReal(true);
                    setDrawn(begins);
                    board.current?.scrollIntoView({ block: 'nearest' });
                  }}
                >
                  Watch it fail against the real rules
                </button>
              )}
            </p>
            <p>{lesson}</p>
            {flawOf(challenge) && <Flaw chapter={chapter} challenge={challenge} isRepaired />}
          </>
        ) : (
          hints.slice(0, hintCount).map((hint) => (
            <p class="note" key={hint}>
              {hint}
            </p>
          ))
        )}
        {Object.values(world.states).some(({ log }) => log) && (
          <p class="key quiet">
            Each log entry shows its term. It is filled once the node knows that it is committed.
          </p>
        )}
        <p class="choices sharing">
          <Share hash={() => ''} label="Share this challenge" />
          {names.length > 0 && (
            <Share
              hash={() => new URLSearchParams({ moves: names.join(',') }).toString()}
              label="Share my moves"
            />
          )}
        </p>
      </div>
    </article>
  );
}
