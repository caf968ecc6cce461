// Draws a session: the stepper's screen, with the goals of a challenge, the menu of moves, the hints, or the lesson.

import type { Size } from '../terminal/full-screen.ts';
import { styled } from '../terminal/text.ts';
import { drawCluster } from './drawing/cluster.ts';
import { goalLines, hintLines, isWon, lessonLines, sayScore } from './game.ts';
import type { KeyWords } from './keys.ts';
import { bindings, placeOf } from './keys.ts';
import type { Menu } from './menu.ts';
import { menuLines } from './menu.ts';
import type { Moment, Scene } from './scene.ts';
import { pictureAt } from './scene.ts';
import type { Additions, Screen } from './screen.ts';
import { screenOf } from './screen.ts';
import type { Session } from './session.ts';
import { playKeysOf } from './session.ts';

/** `scenes` is how many runs or challenges there are. */
export function sessionScreen(session: Session, scenes: number, size: Size): Screen {
  const { stage, view, before, page } = session;
  const { scene, game } = stage;
  const moment = scene.moments[placeOf(view, scene.moments)];
  if (!moment) throw new Error(`the scene has no moment ${view.moment}`);
  const additions: Additions = {
    ...keysOf(session, scenes),
    played: game
      ? `${sayScore(game)} · challenge ${view.scene + 1} of ${scenes}`
      : before && `${scene.trace.header.scenario} · with your moves`,
    above: game ? goalLines(game, moment.step, size.columns) : [],
    panel: pageOf(session, moment, size.columns),
    footer: typeof page === 'object' ? promptOf(page) : undefined,
  };
  return screenOf(scene, view, scenes, size, additions);
}

function keysOf(session: Session, scenes: number): Pick<Additions, 'hints' | 'help'> {
  const { stage, view } = session;
  const { game } = stage;
  const own = playKeysOf(session);
  const hintsOf = (keys: readonly KeyWords[]) => keys.flatMap(({ hint }) => (hint ? [hint] : []));
  const usual = (...keys: string[]) =>
    keys.flatMap((key) => hintsOf(bindings.filter((each) => each.keys.includes(key))));
  const useful = hintsOf(own.filter(({ isUseful }) => isUseful(session)));
  const isDone = game && (isWon(game) || game.shows === 'real rules') && view.scene + 1 < scenes;
  const next = isDone ? [['s', 'next challenge'] as const] : [];
  return {
    help: own.flatMap(({ help }) => (help ? [help] : [])),
    hints:
      game?.shows === 'own run'
        ? [...useful, ...next, ...usual('w', 'left', 'right', 'f')]
        : [
            ...(game?.shows === 'solution' ? [['N', 'next move'] as const] : []),
            ...usual('right', 'left'),
            ...(game ? [] : usual('N')),
            ...useful,
            ...usual('w', 'f'),
            ...(game ? next : usual('s', 'g')),
          ],
  };
}

function pageOf({ stage, page, hints }: Session, moment: Moment, width: number) {
  const { scene, game } = stage;
  if (typeof page === 'object') return (room: number) => menuPage(scene, moment, page, width, room);
  if (!game || !page) return undefined;
  return () =>
    page === 'hints'
      ? hintLines(scene.chapter, game, hints, width)
      : lessonLines(scene.chapter, game, width, () => 'Press s.');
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
