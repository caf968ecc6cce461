// Shows one "stop" of the tour, which introduces Raft: a running cluster, a caption, and the
// reader's choices. A `Visit` (chapters/tour/stop.ts) is the reader's mutable progress through the
// stop's steps, and its `play` is the simulated cluster. film.ts animates what a choice leads to,
// and scene.ts simplifies the picture.

import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import type { TourChoice, Stop } from '../../../../chapters/tour/stop.ts';
import { labelOf, Visit } from '../../../../chapters/tour/stop.ts';
import type { Move } from '../../../../lib/cluster/moves.ts';
import type { Scene } from '../../../../lib/presentation/picture/scene.ts';
import { prefersReducedMotion } from '../platform/motion.ts';
import { isOnSmallPhone, scrollDownWithoutHiding } from '../stage/small-phone.ts';
import { ClusterView } from '../stage/cluster-view.tsx';
import { useFilm } from './film.ts';
import { buildTourScene } from './scene.ts';

/** Plays the stop's solution and lists its scenes, so that the picture can keep one size. */
function listSolutionScenes(stop: Stop): Scene[] {
  const visit = new Visit(stop);
  const scenes = [];
  for (;;) {
    scenes.push(buildTourScene(visit, visit.play.moment));
    if (visit.state === 'choosing') visit.showMe();
    else if (visit.isLast) return scenes;
    else visit.goOn();
  }
}

/** Renders `**term**` as a definition. After the split, every second piece is such a term. */
const withBold = (says: string) =>
  says
    .split('**')
    .map((text, position) => (position % 2 === 1 ? <dfn key={text}>{text}</dfn> : text));

/** The second half of a double click would hit whichever button has replaced the clicked one. */
function ignoreSecondClick(event: MouseEvent): void {
  if (event.detail !== 2) return;
  event.stopPropagation();
  event.preventDefault();
}

/** `next` is the anchor of the section after this stop. */
// oxlint-disable-next-line complexity -- The markup is a flat list of the buttons of each state.
export function TourFigure({ stop, next }: { readonly stop: Stop; readonly next: string }) {
  const visit = useMemo(() => new Visit(stop), [stop]);
  const others = useMemo(() => listSolutionScenes(stop), [stop]);
  const [isPaused, setPaused] = useState(prefersReducedMotion);
  const [isHinting, setHinting] = useState(false);
  const film = useFilm(visit, !isPaused);
  // `outcome` is the text about the reader's last choice. `film.says` is set during an animation.
  const { step, outcome, play } = visit;
  // The state is 'playing' while a choice is animated. Otherwise, a step without a task is
  // 'reading', and a step with a task is 'choosing', 'won', or 'failed'.
  const state = film.says === undefined ? visit.state : 'playing';
  const choices = state === 'choosing' ? visit.choices : [];

  const panel = useRef<HTMLElement>(null);
  const hasActed = useRef(false);

  // On a small phone, scroll the stop's title away to show the choices. Once the reader has acted,
  // also show the minor buttons below them.
  useLayoutEffect(() => {
    // By the next frame, the picture has its size.
    const frame = requestAnimationFrame(() => {
      const section = panel.current?.closest('section');
      const cluster = section?.querySelector('.cluster');
      const last = hasActed.current ? section : section?.querySelector('.choices');
      if (last && cluster && isOnSmallPhone(last)) {
        scrollDownWithoutHiding(
          cluster,
          Math.max(innerHeight, last.getBoundingClientRect().bottom + 4),
        );
      }
    });
    return () => cancelAnimationFrame(frame);
  }, [state, step, outcome, isHinting]);

  /** Changes the visit, and animates the result. Without a change, skips the current animation. */
  const act = (change?: () => void) => {
    hasActed.current = true;
    setHinting(false);
    film.show(change);
  };
  const choose = (label: string) => act(() => visit.choose(label));
  const tryAgain = () => act(() => visit.tryAgain());
  const goOn = () => act(() => visit.goOn());
  const showMe = () => act(() => visit.showMe());
  const skipAhead = () => act();

  const button = (says: string, onClick: () => void, className = 'aside') => (
    <button type="button" key={says} class={className} onClick={onClick}>
      {says}
    </button>
  );

  const moves = listPictureMoves(choices);
  // Choices with the same verb share a row. With one verb, a click on a node needs no menu.
  const verbs = [...new Set(choices.map(({ verb }) => verb))];
  // A task with a hint takes several moves, so its buttons have other labels.
  const hint = step.task?.hint;

  const chooseCaption = () => {
    if (film.says !== undefined) return film.says;
    if (isHinting && hint !== undefined) return hint;
    return outcome ?? step.says;
  };
  const says = chooseCaption();

  const forwardButton = visit.isLast ? (
    <a class="button main" href={`#${next}`}>
      {hint ? 'Finish' : 'Next stop'} →
    </a>
  ) : (
    button('Continue', goOn, 'main')
  );

  return (
    <article
      class="live"
      aria-label={stop.title}
      data-state={state}
      onClickCapture={ignoreSecondClick}
    >
      <div class={isPaused || play.leaders.length > 0 ? undefined : 'leaderless'}>
        <ClusterView
          scene={{
            ...buildTourScene(visit, film.moment),
            progressOf: ({ id, message }) => play.wayOf(id, message, film.moment.world.time),
          }}
          others={others}
          moves={moves}
          make={({ name }) => choose(name)}
          quickMove={verbs.length > 1 ? undefined : (node) => moves.find(({ on }) => on === node)}
        />
      </div>
      <footer ref={panel}>
        <div aria-live="polite">
          <p class="says" key={says}>
            {state === 'won' && <b class="result">✓ </b>}
            {state === 'failed' && <b class="result">Not yet. </b>}
            {withBold(says)}
          </p>
          {state === 'choosing' && <p class="aim">{step.task?.goal}</p>}
        </div>
        <div class="choices">
          {verbs.map((verb) => (
            <ChoiceRow
              key={verb}
              choices={choices.filter((each) => each.verb === verb)}
              choose={choose}
            />
          ))}
          {state === 'failed' && button('Try again', tryAgain, 'main')}
          {(state === 'won' || state === 'reading') && forwardButton}
        </div>
        <div class="asides">
          {state === 'choosing' && hint && button('Hint', () => setHinting(!isHinting))}
          {(state === 'choosing' || state === 'failed') &&
            button(hint ? 'Show me a move' : 'Show me', showMe)}
          {state === 'choosing' && outcome !== undefined && button('Start over', tryAgain)}
          {state === 'won' && button(hint ? 'Play again' : 'Try another choice', tryAgain)}
          {state === 'playing' && button('Skip ahead', skipAhead, 'aside skip-ahead')}
          {button(isPaused ? 'Animate' : 'Pause', () => setPaused(!isPaused), 'aside pause')}
        </div>
      </footer>
    </article>
  );
}

/** Lists the choices that can also be made by clicking a node in the picture. */
function listPictureMoves(choices: readonly TourChoice[]): Move[] {
  const moves: Move[] = [];
  for (const choice of choices) {
    if (!choice.move || choice.isOff) continue;
    const label = labelOf(choice);
    moves.push({ ...choice.move, name: label, label });
  }
  return moves;
}

function ChoiceRow(props: {
  readonly choices: readonly TourChoice[];
  readonly choose: (label: string) => void;
}) {
  const { verb } = props.choices[0] ?? {};
  return (
    <div class="row">
      {verb && <span aria-hidden="true">{verb}</span>}
      <div>
        {props.choices.map((each) => (
          <button
            type="button"
            key={each.what}
            aria-label={labelOf(each)}
            disabled={each.isOff}
            onClick={() => props.choose(labelOf(each))}
          >
            {each.what}
          </button>
        ))}
      </div>
    </div>
  );
}
