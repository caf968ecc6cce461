// The bottom line of the terminal's stepper offers keys, such as "→ step  N next ★  m move". These
// tests walk through a run and a challenge (a puzzle that the reader solves by moves), and try each
// offered key on each screen, to check that it does something.

import { createStepperView } from '../../../lib/stepper/keys.ts';
import { openChallenge } from '../../../lib/stepper/open-challenge.ts';
import { isMoveMenu, pressInSession, createStepperSession } from '../../../lib/stepper/session.ts';
import { drawSessionScreen } from '../../../lib/stepper/session-screen.ts';
import { makeRunInteractive } from '../../../lib/stepper/interactive-run.ts';
import { stripStyles } from '../../../lib/terminal/text.ts';
import { longTest } from '../../tiers.ts';
import { chapter, twice } from './players.ts';
import { sceneNamed } from './scenes.ts';

const drawLines = (session, runs) =>
  drawSessionScreen(session, runs, { columns: 200, rows: 40 }).lines.map(stripStyles);

/** Everything above the bottom line. */
const drawPage = (session, runs) => drawLines(session, runs).slice(0, -1).join('\n');

function listOfferedKeys(session, runs): string[] {
  // A notice would take the place of the offers.
  const withoutNotice = { ...session, view: { ...session.view, notice: undefined } };
  const offers = drawLines(withoutNotice, runs).at(-1).trim().split('  ');

  const keyByArrow = { '→': 'right', '←': 'left' };
  return offers.map(([symbol]) => keyByArrow[symbol] ?? symbol);
}

/** Whether the key saves the run, asks for more input, exits, or changes the page. */
function doesSomething(key: string, session, runs): boolean {
  let hasSaved = false;
  function save() {
    hasSaved = true;
    return 'Saved.';
  }

  const next = pressInSession(session, key, { ...runs, save }, 0);

  // `stepDigits` is '' once g has asked for a step number.
  const asksForInput = next.keyToConfirm || next.view.stepDigits === '';
  if (hasSaved || asksForInput || next.exit) return true;
  return drawPage(next, runs) !== drawPage(session, runs);
}

/** Presses the keys of `path`, and lists the keys that are offered on the way but do nothing. */
function findUselessKeys({ runs, session: firstSession }, path: string[]): string[] {
  const useless = [];
  let session = firstSession;

  // Escape changes nothing at first, so the opening screen is checked, too.
  for (const [index, pressed] of ['escape', ...path].entries()) {
    session = pressInSession(session, pressed, runs, 0);
    // In the menu of moves, letters are input.
    if (isMoveMenu(session.page)) continue;

    for (const key of listOfferedKeys(session, runs)) {
      if (!doesSomething(key, session, runs)) useless.push(`${key} after ${index} keys`);
    }
  }
  return useless;
}

const keysForMove = (move: string) => ['m', ...move.split(''), 'return'];

longTest('in a recorded run, every key that is offered does something', (t) => {
  const loaded = sceneNamed('01-roles', 'first-to-time-out');
  const runs = { count: 1, at: () => makeRunInteractive(loaded) };
  const session = createStepperSession(runs, createStepperView());
  const stepPastEnd = loaded.stops.map(() => 'right');
  const path = ['left', ...stepPastEnd, ...keysForMove('crash A')];

  t.same(findUselessKeys({ runs, session }, path), []);
  t.end();
});

longTest('in a challenge, every key that is offered does something', (t) => {
  const revealAllHints = ['h', 'h', 'h'];
  const watchSolution = ['v', 'end', 'v'];
  const win = twice.solution.flatMap(keysForMove);
  const watchRealRules = ['r', 'end'];
  const openNextChallenge = ['s'];
  const path = [revealAllHints, watchSolution, win, watchRealRules, openNextChallenge].flat();

  t.same(findUselessKeys(openChallenge(chapter, true), path), []);
  t.end();
});
