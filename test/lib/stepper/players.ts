// Helpers that press keys in the terminal's stepper, on a screen of 80 by 24. There is also a
// chapter with challenges (puzzles for the reader) that don't change when the book's do.

import { electionSafety } from '../../../lib/checks/properties/election.ts';
import type { Challenge } from '../../../lib/chapter/challenge.ts';
import { createStepperView } from '../../../lib/stepper/keys.ts';
import type { LoadedRun } from '../../../lib/stepper/loaded-run.ts';
import type { StepperSession } from '../../../lib/stepper/session.ts';
import { pressInSession, createStepperSession } from '../../../lib/stepper/session.ts';
import { drawSessionScreen } from '../../../lib/stepper/session-screen.ts';
import type { InteractiveRuns } from '../../../lib/stepper/interactive-run.ts';
import { makeRunInteractive } from '../../../lib/stepper/interactive-run.ts';
import { stripStyles } from '../../../lib/terminal/text.ts';
import { chapterNamed } from '../../support.ts';

/** The nodes may vote twice in a term, so B can elect both A and C. */
export const twice: Challenge = {
  name: 'twice',
  title: 'Elect two leaders',
  about: 'A has timed out.',
  nodes: ['A', 'B', 'C'],
  without: { rule: 'grant-vote', condition: 'has not voted for another candidate this term' },
  setup: (run) => void run.timeout('A'),
  powers: {},
  goals: [
    { says: 'A leads', holds: ({ states }) => states.A?.role === 'leader' },
    { says: 'Another node leads, too', breaks: electionSafety },
  ],
  hints: ['Who else could run?', 'B votes for both.'],
  solution: ['timeout C', 'talk A B', 'talk B C'],
  lesson: 'A node has one vote in a term.',
};

/** Chapter 3, with two copies of `twice` in place of its own challenges. */
export const chapter = {
  ...chapterNamed('03-voting'),
  challenges: [twice, { ...twice, name: 'again', title: 'Do it again' }],
};

/** How far PageDown scrolls in a terminal of 24 rows. */
const pageLines = 19;

/** Opens a single recorded run, and returns the controls of `playerOf`. */
export function readerOf(loaded: LoadedRun) {
  const runs = { count: 1, at: () => makeRunInteractive(loaded) };
  return playerOf({ runs, session: createStepperSession(runs, createStepperView()) });
}

/**
 * Returns controls for a session. `press` and `move` both return the screen afterward, with each
 * run of whitespace as one space. So `press()` only reads the screen.
 */
export function playerOf({
  runs,
  session: firstSession,
}: {
  runs: InteractiveRuns;
  session: StepperSession;
}) {
  let session = firstSession;
  const drawScreen = () => drawSessionScreen(session, runs, { columns: 80, rows: 24 });

  function press(...keys: string[]) {
    for (const key of keys) {
      session = pressInSession(session, key, runs, drawScreen().maxScroll, pageLines);
    }
    return drawScreen().lines.map(stripStyles).join(' ').replace(/\s+/g, ' ');
  }

  /** For each move, opens the menu, types the move's name, and presses Enter. */
  function move(...names: readonly string[]) {
    for (const name of names) {
      // Drawing the screen after each letter would take most of a test's time.
      for (const key of ['m', ...name.split('')]) session = pressInSession(session, key, runs, 0);
      press('return');
    }
    return press();
  }

  return { press, move, session: () => session };
}
