// The last line of the stepper offers only keys that do something.

import { createStepperView } from '../../../lib/stepper/keys.ts';
import { openChallenge } from '../../../lib/stepper/open-challenge.ts';
import { pressInSession, createStepperSession } from '../../../lib/stepper/session.ts';
import { drawSessionScreen } from '../../../lib/stepper/session-screen.ts';
import { makeRunInteractive } from '../../../lib/stepper/interactive-run.ts';
import { stripStyles } from '../../../lib/terminal/text.ts';
import { longTest } from '../../tiers.ts';
import { chapter, twice } from './players.ts';
import { sceneNamed } from './scenes.ts';

/** The keys that are offered along a path, but leave the page as it is. */
function idleKeysOn({ runs, session: first }, path: string[]): string[] {
  const linesOf = (at) =>
    drawSessionScreen(at, runs, { columns: 200, rows: 40 }).lines.map(stripStyles);
  const pageOf = (at) => linesOf(at).slice(0, -1).join('\n');
  let session = first;
  return ['escape', ...path].flatMap((pressed, place) => {
    session = pressInSession(session, pressed, runs, 0);
    if (typeof session.page === 'object') return [];
    const hints = linesOf({ ...session, view: { ...session.view, notice: undefined } }).at(-1);
    return hints
      .trim()
      .split('  ')
      .flatMap(([key]) => {
        let isSaved = false;
        const save = () => String((isSaved = true));
        const next = pressInSession(
          session,
          { '→': 'right', '←': 'left' }[key] ?? key,
          { ...runs, save },
          0,
        );
        const asks = next.keyToConfirm || next.view.stepDigits === '';
        return isSaved || asks || next.exit || pageOf(next) !== pageOf(session)
          ? []
          : `${key} after ${place} keys`;
      });
  });
}

const typing = (move: string) => ['m', ...move.split(''), 'return'];

longTest('every key that is offered does something, in a run and in a challenge', (t) => {
  const loaded = sceneNamed('01-roles', 'first-to-time-out');
  const runs = { count: 1, at: () => makeRunInteractive(loaded) };
  const reading = ['left', ...loaded.stops.map(() => 'right'), ...typing('crash A')];
  t.same(
    idleKeysOn({ runs, session: createStepperSession(runs, createStepperView()) }, reading),
    [],
  );
  const playing = [
    'h',
    'h',
    'h',
    'v',
    'end',
    'v',
    ...twice.solution.flatMap(typing),
    'r',
    'end',
    's',
  ];
  t.same(idleKeysOn(openChallenge(chapter, true), playing), []);
  t.end();
});
