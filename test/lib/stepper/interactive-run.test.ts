// What a run keeps when its reader takes it over.

import { join } from 'node:path';
import test from 'tape';
import { buildLoadedRun } from '../../../lib/stepper/loaded-run.ts';
import type { PlayerTurn } from '../../../lib/stepper/interactive-run.ts';
import { makeRunInteractive } from '../../../lib/stepper/interactive-run.ts';
import { readTrace, writeTrace } from '../../../lib/trace/files.ts';
import { createEmptyFolder } from '../../apps/database/folders.ts';
import { sceneNamed } from './scenes.ts';

test('a kept run has its earlier turning points, then those of the moves, and admits to two leaders', (t) => {
  const loaded = sceneNamed('01-roles', 'two-leaders');
  const { steps, turningPoints } = loaded.trace.header;
  const crashed = (makeRunInteractive(loaded).turnAt(steps) as PlayerTurn).make('crash C');
  const { header } = (crashed.turnAt(steps + 1) as PlayerTurn).make('restart C').loaded.recorded;
  const told = (points) => points.map(({ step, title, says }) => [step, title, says]);
  t.same(told(header.turningPoints.filter(({ step }) => step <= steps)), told(turningPoints));
  t.equal(header.turningPoints.at(-1).step, steps + 2);
  t.match(header.outcome.says, /^Step \d+ shows what goes wrong/);
  t.end();
});

test('after a move, the topics of the run stay on, and none stays off', (t) => {
  const { chapter, trace } = sceneNamed('07-prevote', 'returns-in-peace');
  const loaded = buildLoadedRun(chapter, {
    ...trace,
    header: { ...trace.header, shows: { logs: false } },
  });
  const moved = (makeRunInteractive(loaded).turnAt(0) as PlayerTurn).make('crash B').loaded;
  const file = join(createEmptyFolder(t), 'kept.trace.jsonl');
  writeTrace(moved.recorded, file);
  for (const { header } of [moved.trace, readTrace(file)])
    t.same([header.shows.contact, header.shows.logs], [true, undefined]);
  t.end();
});
