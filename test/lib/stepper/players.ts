// A reader at a screen of 80×24, and a chapter with challenges that do not change when those of the book do.

import { electionSafety } from '../../../lib/checks/properties/election.ts';
import type { Challenge } from '../../../lib/chapter/challenge.ts';
import type { Session } from '../../../lib/stepper/session.ts';
import { pressIn } from '../../../lib/stepper/session.ts';
import { sessionScreen } from '../../../lib/stepper/session-screen.ts';
import type { Stages } from '../../../lib/stepper/stage.ts';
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

/** Each function returns what the screen shows afterward, without line breaks. */
export function playerOf({ stages, session: first }: { stages: Stages; session: Session }) {
  let session = first;
  const screen = () => sessionScreen(session, stages, { columns: 80, rows: 24 });
  const press = (...keys: string[]) => {
    for (const key of keys) session = pressIn(session, key, stages, screen().maxScroll);
    return screen().lines.map(plainText).join(' ').replace(/\s+/g, ' ');
  };
  const move = (...names: readonly string[]) =>
    press(...names.flatMap((name) => ['m', ...name.split(''), 'return']));
  return { press, move, session: () => session };
}
