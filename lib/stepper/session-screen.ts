// Draws a session: the stepper's screen, with the goals of a challenge, the menu of moves, the hints, or the lesson.

import type { Size } from '../terminal/full-screen.ts';
import { styled } from '../terminal/text.ts';
import { blocks } from '../trace/words.ts';
import { drawCluster } from './drawing/cluster.ts';
import { goalLines, hintLines, isWon, lessonLines, sayScore } from './game.ts';
import type { Exit } from './guide.ts';
import { endLines } from './guide.ts';
import type { KeyWords } from './keys.ts';
import { bindings, placeOf, press } from './keys.ts';
import type { Menu } from './menu.ts';
import { menuLines } from './menu.ts';
import type { Moment, Scene } from './scene.ts';
import { pictureAt } from './scene.ts';
import type { Additions, Screen } from './screen.ts';
import { screenOf } from './screen.ts';
import type { Session } from './session.ts';
import { playKeysOf, reachOf } from './session.ts';
import type { Stages } from './stage.ts';

export function sessionScreen(session: Session, stages: Stages, size: Size): Screen {
  const scenes = stages.count;
  const { stage, view, before, page } = session;
  const { scene, game } = stage;
  const moment = scene.moments[placeOf(view, scene.moments)];
  if (!moment) throw new Error(`the scene has no moment ${view.moment}`);
  const additions: Additions = {
    ...keysOf(session, stages),
    played: game
      ? `${sayScore(game)} · challenge ${view.scene + 1} of ${scenes}`
      : before && `${scene.trace.header.scenario} · with your moves`,
    above: game ? goalLines(scene.chapter, game, moment.step, size.columns) : [],
    panel: pageOf(session, stages, moment, size.columns),
    footer: typeof page === 'object' ? promptOf(page) : undefined,
  };
  return screenOf(scene, view, scenes, size, additions);
}

/** The part of the book that comes right after the stage in view, if that is the last one. */
const exitAfter = ({ view }: Session, { count, next }: Stages): Exit | undefined =>
  view.scene === count - 1 ? next : undefined;

function keysOf(session: Session, stages: Stages): Pick<Additions, 'hints' | 'help'> {
  const { stage, view } = session;
  const { game } = stage;
  const own = playKeysOf(session);
  const hintsOf = (keys: readonly KeyWords[]) => keys.flatMap(({ hint }) => (hint ? [hint] : []));
  const reach = reachOf(session, stages);
  const works = (key: string) =>
    own.some(({ keys }) => keys.includes(key)) || press(view, key, reach).notice === undefined;
  const offer = (key: string, does: string) => (works(key) ? [[key, does] as const] : []);
  const usual = (...keys: string[]) =>
    keys
      .filter(works)
      .flatMap((key) => hintsOf(bindings.filter((each) => each.keys.includes(key))));
  const useful = hintsOf(own.filter(({ isUseful }) => isUseful(session)));
  const next = offer(
    's',
    exitAfter(session, stages)?.name ?? (game ? 'next challenge' : 'next run'),
  );
  return {
    help: own.flatMap(({ help }) => (help ? [help] : [])),
    hints:
      game?.shows === 'own run'
        ? [
            ...useful,
            ...(isWon(game) ? next : offer('s', 'skip')),
            ...usual('w', 'left', 'right', 'f'),
          ]
        : [
            ...(game?.shows === 'solution' ? offer('N', 'next move') : []),
            ...usual('right', 'left'),
            ...(game ? [] : usual('N')),
            ...useful,
            ...usual('w', 'f'),
            ...next,
            ...(game ? [] : usual('g')),
          ],
  };
}

function pageOf(session: Session, stages: Stages, moment: Moment, width: number) {
  const { stage, view, page, hints } = session;
  const { scene, game } = stage;
  if (typeof page === 'object') return (room: number) => menuPage(scene, moment, page, width, room);
  const exit = exitAfter(session, stages);
  if (exit && view.panel === 'end') {
    const onward = styled('accent', `Next, with →: ${exit.name}`);
    return () => blocks(endLines(scene, view.scene, stages.count, width), [onward]);
  }
  if (!game || !page) return undefined;
  return () =>
    page === 'hints'
      ? hintLines(scene.chapter, game, hints, width)
      : lessonLines(
          scene.chapter,
          game,
          width,
          () => 'Press s.',
          exit && `Press s for ${exit.name}.`,
        );
}

/** The drawing gives way if the menu would get fewer rows than this. */
const leastForMenu = 4;

function menuPage(scene: Scene, moment: Moment, menu: Menu, width: number, room: number) {
  const drawing = [...drawCluster(pictureAt(scene, moment), width).nodes, ''];
  const above = room - drawing.length < leastForMenu ? [] : drawing;
  return [...above, ...menuLines(menu, room - above.length)];
}

const promptOf = ({ typed }: Menu): string =>
  `${styled('accent', `Move: ${typed}_`)}  type or ↓ ↑ to choose, Enter moves, Esc cancels`;
