// A stop of the tour: the running cluster, one caption, and what the reader can do now.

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

/** The scenes on the way to the goal, so that the picture keeps its size. */
function scenesOf(stop: Stop): Scene[] {
  const visit = new Visit(stop);
  const scenes = [];
  for (;;) {
    scenes.push(buildTourScene(visit, visit.play.moment));
    if (visit.state === 'choosing') visit.showMe();
    else if (visit.isLast) return scenes;
    else visit.goOn();
  }
}

const withBold = (says: string) =>
  says
    .split('**')
    .map((words, place) => (place % 2 === 1 ? <dfn key={words}>{words}</dfn> : words));

export function TourFigure({ stop, next }: { readonly stop: Stop; readonly next: string }) {
  const visit = useMemo(() => new Visit(stop), [stop]);
  const others = useMemo(() => scenesOf(stop), [stop]);
  const [isPaused, setPaused] = useState(prefersReducedMotion);
  const [isHinting, setHinting] = useState(false);
  const film = useFilm(visit, !isPaused);
  const { step, outcome, play } = visit;
  const state = film.says === undefined ? visit.state : 'playing';
  const choices = state === 'choosing' ? visit.choices : [];

  const panel = useRef<HTMLElement>(null);
  const hasActed = useRef(false);
  // The button that had the focus is gone after most changes.
  useLayoutEffect(() => {
    if (hasActed.current && document.activeElement?.matches('body, :disabled')) {
      panel.current
        ?.querySelector<HTMLElement>('button:enabled, a')
        ?.focus({ preventScroll: true });
    }
  }, [state, step, outcome]);
  // On a small phone, the title of a stop gives way to the choices, and once the reader acts, to the minor buttons.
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
  const change = (how?: () => void) => () => {
    hasActed.current = true;
    setHinting(false);
    film.show(how);
  };
  const choose = (label: string) => change(() => visit.choose(label))();
  const tryAgain = change(() => visit.tryAgain());
  const button = (says: string, onClick: () => void, look = 'aside') => (
    <button type="button" key={says} class={look} onClick={onClick}>
      {says}
    </button>
  );

  const moves = choices.flatMap((each): Move[] =>
    each.move && !each.isOff ? [{ ...each.move, name: labelOf(each), label: labelOf(each) }] : [],
  );
  const verbs = [...new Set(choices.map(({ verb }) => verb))];
  const hint = step.task?.hint;
  const says = film.says ?? (isHinting ? hint : undefined) ?? outcome ?? step.says;
  return (
    <article class="live" aria-label={stop.title} data-state={state}>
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
            <Row
              key={verb}
              choices={choices.filter((each) => each.verb === verb)}
              choose={choose}
            />
          ))}
          {state === 'failed' && button('Try again', tryAgain, 'main')}
          {(state === 'won' || state === 'reading') &&
            (visit.isLast ? (
              <a class="button main" href={`#${next}`}>
                {hint ? 'Finish' : 'Next stop'} →
              </a>
            ) : (
              button(
                'Continue',
                change(() => visit.goOn()),
                'main',
              )
            ))}
        </div>
        <div class="asides">
          {state === 'choosing' && hint && button('Hint', () => setHinting(!isHinting))}
          {(state === 'choosing' || state === 'failed') &&
            button(
              hint ? 'Show me a move' : 'Show me',
              change(() => visit.showMe()),
            )}
          {state === 'choosing' && outcome !== undefined && button('Start over', tryAgain)}
          {state === 'won' && button(hint ? 'Play again' : 'Try another choice', tryAgain)}
          {state === 'playing' && button('Skip ahead', change(), 'aside skip-ahead')}
          {button(isPaused ? 'Animate' : 'Pause', () => setPaused(!isPaused), 'aside pause')}
        </div>
      </footer>
    </article>
  );
}

function Row(props: {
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
