// In the stepper, a reader can take over a recorded run by making a move, such as `crash C`. These
// tests check what the new run keeps in its header. A turning point is a step with a title and a
// text about why it matters.

import { join } from 'node:path';
import test from 'tape';
import { buildLoadedRun } from '../../../lib/stepper/loaded-run.ts';
import type { PlayerTurn } from '../../../lib/stepper/interactive-run.ts';
import { makeRunInteractive } from '../../../lib/stepper/interactive-run.ts';
import { readTrace, writeTrace } from '../../../lib/trace/files.ts';
import { createEmptyFolder } from '../../apps/database/folders.ts';
import { sceneNamed } from './scenes.ts';

/** Makes a move after this many steps of a run, and returns the new run. */
const moveAfter = (run, steps: number, move: string) =>
  (run.turnAt(steps) as PlayerTurn).make(move);

const summarizePoints = (points) => points.map(({ step, title, says }) => [step, title, says]);

test("moves at a run's end add turning points, and its outcome still names the failure", (t) => {
  const original = sceneNamed('01-roles', 'two-leaders');
  const { steps: originalLength, turningPoints: originalPoints } = original.trace.header;

  const afterCrash = moveAfter(makeRunInteractive(original), originalLength, 'crash C');
  const afterRestart = moveAfter(afterCrash, originalLength + 1, 'restart C');

  const { turningPoints, outcome } = afterRestart.loaded.recorded.header;
  const earlierPoints = turningPoints.filter(({ step }) => step <= originalLength);
  t.same(summarizePoints(earlierPoints), summarizePoints(originalPoints));
  t.equal(turningPoints.at(-1).step, originalLength + 2, 'the restart is the last turning point');
  // "Step 8 shows what goes wrong. A and B both act as the leader."
  t.match(outcome.says, /^Step \d+ shows what goes wrong/);
  t.end();
});

test('after a move, what the drawings showed stays on, and nothing stays switched off', (t) => {
  // `shows` switches parts of the drawings on or off. This header switches the logs off. It doesn't
  // mention `contact`, which is on only because of what happens in the run.
  const { chapter, trace } = sceneNamed('07-prevote', 'returns-in-peace');
  const original = buildLoadedRun(chapter, {
    ...trace,
    header: { ...trace.header, shows: { logs: false } },
  });
  const file = join(createEmptyFolder(t), 'kept.trace.jsonl');

  // A move at the start discards all recorded steps.
  const moved = moveAfter(makeRunInteractive(original), 0, 'crash B').loaded;
  writeTrace(moved.recorded, file);

  for (const { header } of [moved.trace, readTrace(file)]) {
    const { contact, logs } = header.shows;
    t.same([contact, logs], [true, undefined], 'contact is on, and logs is no longer set');
  }
  t.end();
});
