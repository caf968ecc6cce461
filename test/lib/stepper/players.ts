// A reader at a screen of 80×24, and a chapter with challenges that do not change when those of the book do.

import { electionSafety } from '../../../lib/checks/properties/election.ts';
import type { Challenge } from '../../../lib/chapter/challenge.ts';
import { viewOf } from '../../../lib/stepper/keys.ts';
import type { Scene } from '../../../lib/stepper/scene.ts';
import type { Session } from '../../../lib/stepper/session.ts';
import { pressIn, sessionOf } from '../../../lib/stepper/session.ts';
import { sessionScreen } from '../../../lib/stepper/session-screen.ts';
import type { Stages } from '../../../lib/stepper/stage.ts';
import { stageOf } from '../../../lib/stepper/stage.ts';
import { plainText } from '../../../lib/terminal/text.ts';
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

export function readerOf(scene: Scene) {
  const stages = { count: 1, at: () => stageOf(scene) };
  return playerOf({ stages, session: sessionOf(stages, viewOf()) });
}

/** Each function returns what the screen shows afterward, without line breaks. */
export function playerOf({ stages, session: first }: { stages: Stages; session: Session }) {
  let session = first;
  const screen = () => sessionScreen(session, stages, { columns: 80, rows: 24 });
  const press = (...keys: string[]) => {
    for (const key of keys) session = pressIn(session, key, stages, screen().maxScroll, 19);
    return screen().lines.map(plainText).join(' ').replace(/\s+/g, ' ');
  };
  const move = (...names: readonly string[]) =>
    press(...names.flatMap((name) => ['m', ...name.split(''), 'return']));
  return { press, move, session: () => session };
}
