// Draws the terminal's stepper for a session, which is the run in view plus the reader's progress
// in playing it. screen.ts draws the run itself. This file adds what playing needs: the goals of a
// challenge (a `game`), the menu of moves, the hints, the lesson after a win, and the useful keys.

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
import { drawStepperScreen, formatRunName } from './screen.ts';
import type { StepperSession } from './session.ts';
import { isMoveMenu, listPlayBindings, computeNavigationBounds } from './session.ts';
import { isWithoutRules } from './stop-text.ts';
import type { InteractiveRuns } from './interactive-run.ts';

type KeyHint = NonNullable<KeyHelp['hint']>;

export function drawSessionScreen(
  session: StepperSession,
  runs: InteractiveRuns,
  size: TerminalSize,
): StepperScreen {
  const { view, page } = session;
  const { loaded: run, game } = session.interactive;
  const stop = run.stops[currentStopPosition(view, run.stops)];
  if (!stop) throw new Error(`the scene has no moment ${view.stopPosition}`);

  const additions: ScreenAdditions = {
    help: listPlayBindings(session).flatMap(({ help }) => (help ? [help] : [])),
    hints: listFooterKeys(session, runs),
    playStatus: formatPlayStatus(session, runs.count),
    above: game ? goalLines(run.chapter, game, stop.step, size.columns) : [],
    drawCustomPanel: choosePanel(session, runs, stop, size.columns),
    footer: isMoveMenu(page) ? formatMenuPrompt(page) : undefined,
  };
  return drawStepperScreen(run, view, runs.count, size, additions);
}

function formatPlayStatus(session: StepperSession, runCount: number): string | undefined {
  const { loaded: run, game } = session.interactive;
  if (game) {
    return `${formatChallengeScore(game)} · challenge ${session.view.runPosition + 1} of ${runCount}`;
  }

  // Outside a challenge, only a move gives the session an earlier one to return to.
  const hasMoved = session.before !== undefined;
  return hasMoved ? `${formatRunName(run)}with your moves` : undefined;
}

/** Returns the part of the book that comes next, if the run in view is the last one. */
const findNextExit = (
  { view }: StepperSession,
  { count, next }: InteractiveRuns,
): BookExit | undefined => (view.runPosition === count - 1 ? next : undefined);

/** Lists the keys that would do something right now, the most important first. */
function listFooterKeys(session: StepperSession, runs: InteractiveRuns): KeyHint[] {
  const { loaded: run, game } = session.interactive;
  const playBindings = listPlayBindings(session);
  const bounds = computeNavigationBounds(session, runs);

  // A navigation key that does nothing leaves a notice, so we can simply try it.
  const works = (key: string) =>
    playBindings.some(({ keys }) => keys.includes(key)) ||
    pressNavigationKey(session.view, key, bounds).notice === undefined;
  const hintsOf = (bindings: readonly KeyHelp[]) =>
    bindings.flatMap(({ hint }) => (hint ? [hint] : []));
  const customHint = (key: string, does: string): KeyHint[] => (works(key) ? [[key, does]] : []);
  const defaultHints = (...keys: string[]) =>
    keys
      .filter(works)
      .flatMap((key) => hintsOf(navigationBindings.filter((each) => each.keys.includes(key))));

  const playHints = hintsOf(playBindings.filter(({ isUseful }) => isUseful(session)));
  const nextName = findNextExit(session, runs)?.name ?? (game ? 'next challenge' : 'next run');
  const nextHint = customHint('s', nextName);

  if (!game) {
    return [
      ...defaultHints('right', 'left', 'N'),
      ...playHints,
      ...(isWithoutRules(run) ? [] : defaultHints('w')),
      ...defaultHints('f'),
      ...nextHint,
      ...defaultHints('g'),
    ];
  }
  if (game.shows === 'own run') {
    return [
      ...playHints,
      ...(isWon(game) ? nextHint : customHint('s', 'skip')),
      ...defaultHints('w', 'left', 'right', 'f'),
    ];
  }

  // The reader is watching the solution, or their moves against the real rules.
  return [
    ...(game.shows === 'solution' ? customHint('N', 'next move') : []),
    ...defaultHints('right', 'left'),
    ...playHints,
    ...defaultHints('w', 'f'),
    ...nextHint,
  ];
}

/** Returns a function that draws a replacement for the view's panel, or undefined to keep it. */
function choosePanel(
  session: StepperSession,
  runs: InteractiveRuns,
  stop: StepperStop,
  width: number,
): ScreenAdditions['drawCustomPanel'] {
  const { view, page } = session;
  const { loaded: run, game } = session.interactive;
  if (isMoveMenu(page)) return (rows) => menuPanelLines(run, stop, page, width, rows);

  const exit = findNextExit(session, runs);
  if (exit && view.panel === 'end') {
    const nextLine = applyStyle('accent', `Next, with →: ${exit.name}`);
    return () => joinLineBlocks(runEndLines(run, view.runPosition, runs.count, width), [nextLine]);
  }

  if (!game || !page) return undefined;
  if (page === 'hints') return () => hintLines(run.chapter, game, session.hints, width);

  // The only page that remains is the lesson after a win.
  const adviceAfterLast = exit && `Press s for ${exit.name}.`;
  return () => lessonLines(run.chapter, game, width, () => 'Press s.', adviceAfterLast);
}

/** The drawing of the cluster is left out if the menu below it would get fewer rows than this. */
const minMenuRows = 4;

function menuPanelLines(
  run: LoadedRun,
  stop: StepperStop,
  menu: StepperMoveMenu,
  width: number,
  availableRows: number,
): string[] {
  const drawing = [...drawClusterAsText(buildSceneAtStop(run, stop), width).nodes, ''];
  const above = availableRows - drawing.length < minMenuRows ? [] : drawing;
  return [...above, ...moveMenuLines(menu, availableRows - above.length)];
}

function formatMenuPrompt({ input }: StepperMoveMenu): string {
  const prompt = applyStyle('accent', `Move: ${input}_`);
  return `${prompt}  type or ↓ ↑ to choose, Enter moves, Esc cancels`;
}
