// The stepper's menu of moves, from which a reader chooses what happens next in a run.

import test from 'tape';
import { moveChoiceLines, listMoveChoices } from '../../../lib/stepper/menu.ts';
import { stripStyles } from '../../../lib/terminal/text.ts';
import { sceneNamed } from './scenes.ts';

test('two messages that differ only in their entries can be told apart in 80 columns', (t) => {
  // In this run, an AppendEntries with two entries overtakes one with only x=1.
  const { momentsByStep } = sceneNamed('04-replication', 'overtaken');
  // This leaves room for the menu's cursor, and for an ellipsis where a line is cut.
  const visibleColumns = 80 - '> '.length - '…'.length;

  const deliveries = momentsByStep
    .flatMap(({ world }) => moveChoiceLines(listMoveChoices({ world, powers: {} })))
    .map((line) => stripStyles(line).slice(0, visibleColumns))
    .filter((line) => line.startsWith('deliver'));

  for (const entries of ['x=1', '2 entries']) {
    t.ok(
      deliveries.some((line) => line.includes(entries)),
      entries,
    );
  }
  t.end();
});
