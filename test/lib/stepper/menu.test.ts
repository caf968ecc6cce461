// The list of what can happen next.

import test from 'tape';
import { moveChoiceLines, listMoveChoices } from '../../../lib/stepper/menu.ts';
import { stripStyles } from '../../../lib/terminal/text.ts';
import { sceneNamed } from './scenes.ts';

test('two messages that differ only in their entries can be told apart in 80 columns', (t) => {
  const { momentsByStep } = sceneNamed('04-replication', 'overtaken');
  const shown = momentsByStep
    .flatMap(({ world }) => moveChoiceLines(listMoveChoices({ world, powers: {} })))
    .map((line) => stripStyles(line).slice(0, 77));
  for (const entries of ['x=1', '2 entries'])
    t.ok(
      shown.some((line) => line.startsWith('deliver') && line.includes(entries)),
      entries,
    );
  t.end();
});
