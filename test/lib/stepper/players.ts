// A reader at a screen of 80×24, and a chapter with challenges that do not change when those of the book do.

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

export const chapter = {
  ...chapterNamed('03-voting'),
  challenges: [twice, { ...twice, name: 'again', title: 'Do it again' }],
};

export function readerOf(loaded: LoadedRun) {
  const runs = { count: 1, at: () => makeRunInteractive(loaded) };
  return playerOf({ runs, session: createStepperSession(runs, createStepperView()) });
}

/** Each function returns what the screen shows afterward, without line breaks. */
export function playerOf({
  runs,
  session: first,
}: {
  runs: InteractiveRuns;
  session: StepperSession;
}) {
  let session = first;
  const screen = () => drawSessionScreen(session, runs, { columns: 80, rows: 24 });
  const press = (...keys: string[]) => {
    for (const key of keys) session = pressInSession(session, key, runs, screen().maxScroll, 19);
    return screen().lines.map(stripStyles).join(' ').replace(/\s+/g, ' ');
  };
  const move = (...names: readonly string[]) =>
    press(...names.flatMap((name) => ['m', ...name.split(''), 'return']));
  return { press, move, session: () => session };
}
