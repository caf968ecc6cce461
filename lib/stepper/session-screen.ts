// Draws a session: the stepper's screen, with the goals of a challenge, the menu of moves, the hints, or the lesson.

import type { TerminalSize } from '../terminal/full-screen.ts';
import { applyStyle } from '../terminal/text.ts';
import { joinLineBlocks } from '../trace/format-values.ts';
import { drawClusterAsText } from './drawing/cluster.ts';
import { goalLines, hintLines, isWon, lessonLines, formatChallengeScore } from './game.ts';
import type { BookExit } from './guide.ts';
import { runEndLines } from './guide.ts';
import type { KeyHelp } from './keys.ts';
import { navigationBindings, currentStopPosition, pressNavigationKey } from './keys.ts';
import type { StepperMoveMenu } from './menu.ts';
import { moveMenuLines } from './menu.ts';
import type { StepperStop, LoadedRun } from './loaded-run.ts';
import { buildSceneAtStop } from './loaded-run.ts';
import type { ScreenAdditions, StepperScreen } from './screen.ts';
import { drawStepperScreen } from './screen.ts';
import type { StepperSession } from './session.ts';
import { listPlayBindings, computeNavigationBounds } from './session.ts';
import type { InteractiveRuns } from './interactive-run.ts';

export function drawSessionScreen(
  session: StepperSession,
  stages: InteractiveRuns,
  size: TerminalSize,
): StepperScreen {
  const scenes = stages.count;
  const { stage, view, before, page } = session;
  const { scene, game } = stage;
  const moment = scene.moments[currentStopPosition(view, scene.moments)];
  if (!moment) throw new Error(`the scene has no moment ${view.moment}`);
  const additions: ScreenAdditions = {
    ...keysOf(session, stages),
    played: game
      ? `${formatChallengeScore(game)} · challenge ${view.scene + 1} of ${scenes}`
      : before && `${scene.trace.header.scenario} · with your moves`,
    above: game ? goalLines(scene.chapter, game, moment.step, size.columns) : [],
    panel: pageOf(session, stages, moment, size.columns),
    footer: typeof page === 'object' ? promptOf(page) : undefined,
  };
  return drawStepperScreen(scene, view, scenes, size, additions);
}

/** The part of the book that comes right after the stage in view, if that is the last one. */
const exitAfter = (
  { view }: StepperSession,
  { count, next }: InteractiveRuns,
): BookExit | undefined => (view.scene === count - 1 ? next : undefined);

function keysOf(
  session: StepperSession,
  stages: InteractiveRuns,
): Pick<ScreenAdditions, 'hints' | 'help'> {
  const { stage, view } = session;
  const { game } = stage;
  const own = listPlayBindings(session);
  const hintsOf = (keys: readonly KeyHelp[]) => keys.flatMap(({ hint }) => (hint ? [hint] : []));
  const reach = computeNavigationBounds(session, stages);
  const works = (key: string) =>
    own.some(({ keys }) => keys.includes(key)) ||
    pressNavigationKey(view, key, reach).notice === undefined;
  const offer = (key: string, does: string) => (works(key) ? [[key, does] as const] : []);
  const usual = (...keys: string[]) =>
    keys
      .filter(works)
      .flatMap((key) => hintsOf(navigationBindings.filter((each) => each.keys.includes(key))));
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

function pageOf(
  session: StepperSession,
  stages: InteractiveRuns,
  moment: StepperStop,
  width: number,
) {
  const { stage, view, page, hints } = session;
  const { scene, game } = stage;
  if (typeof page === 'object') return (room: number) => menuPage(scene, moment, page, width, room);
  const exit = exitAfter(session, stages);
  if (exit && view.panel === 'end') {
    const onward = applyStyle('accent', `Next, with →: ${exit.name}`);
    return () => joinLineBlocks(runEndLines(scene, view.scene, stages.count, width), [onward]);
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

function menuPage(
  scene: LoadedRun,
  moment: StepperStop,
  menu: StepperMoveMenu,
  width: number,
  room: number,
) {
  const drawing = [...drawClusterAsText(buildSceneAtStop(scene, moment), width).nodes, ''];
  const above = room - drawing.length < leastForMenu ? [] : drawing;
  return [...above, ...moveMenuLines(menu, room - above.length)];
}

const promptOf = ({ input: typed }: StepperMoveMenu): string =>
  `${applyStyle('accent', `Move: ${typed}_`)}  type or ↓ ↑ to choose, Enter moves, Esc cancels`;
