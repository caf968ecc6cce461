// What a figure says about a run that the reader has taken over.

import {
  positionAfterFlip,
  positionAfterNext,
  describeFigureClusterStatus,
} from '../../../../../apps/website/browser/figure/position.ts';
import { freshClusterScenario } from '../../../../../apps/website/browser/run/fresh-cluster.ts';
import { createLiveRun, playLiveRun } from '../../../../../apps/website/browser/run/live-run.ts';
import { positionAfterMove, listMovesAt } from '../../../../../apps/website/browser/run/moves.ts';
import { chapterNamed } from '../../../../support.ts';
import { longTest } from '../../../../tiers.ts';
import { figuresOf } from './figures.ts';

const figureNamed = async (lesson: string, run: string) =>
  (await figuresOf(lesson)).find(({ name }) => name === `${lesson}/${run}`);

const after = (position, name: string) =>
  positionAfterMove(position, listMovesAt(position).find((move) => move.name === name).act);

/** Presses Next until the figure says where the cluster stands. */
function atRest(figure, start) {
  let position = start;
  for (let press = 0; press < 40 && !describeFigureClusterStatus(figure, position); press++)
    position = positionAfterNext(figure, position);
  return position;
}

longTest('a figure of chapter 4 says that a follower has not caught up', async (t) => {
  const figure = await figureNamed('04-replication', 'one-entry');
  const cut = after(positionAfterNext(figure, figure.original), 'cut A');
  t.equal(describeFigureClusterStatus(figure, cut), undefined, 'not before the cluster has run');
  const split = atRest(figure, cut);
  t.match(
    describeFigureClusterStatus(figure, split),
    /^B leads term 2\. A still thinks it leads term 1\./,
  );
  const healed = atRest(figure, after(split, 'heal'));
  t.equal(
    describeFigureClusterStatus(figure, healed),
    "B leads term 2. C's log is still behind B's. That doesn't change by itself in the next 80 steps.",
  );
  const { world } = playLiveRun(positionAfterMove(healed, 80).live).moments.at(-1);
  t.deepEqual([world.states.B.log.lastIndex, world.states.C.log.lastIndex], [1, 0]);
  t.equal(
    describeFigureClusterStatus(figure, { ...healed, step: cut.step }),
    undefined,
    'nor at an earlier step',
  );
  t.end();
});

longTest('an alarm about two leaders becomes past in a later term', async (t) => {
  const figure = await figureNamed('02-terms', 'two-leaders-in-one-term');
  const { live } = atRest(figure, after(figure.original, 'expire C'));
  const { moments, points } = playLiveRun(live);
  t.deepEqual(
    [...new Set(moments.flatMap(({ contradiction }) => contradiction?.title ?? []))],
    ['Two leaders in term 1', 'Earlier: two leaders in term 1'],
  );
  t.equal(points.filter(({ title }) => /two leaders/i.test(title)).length, 1, 'it is news once');
  t.end();
});

longTest('a switch knows whether it has left moves behind', async (t) => {
  const figure = await figureNamed('02-terms', 'newer-term-wins');
  const off = positionAfterFlip(figure, figure.original);
  t.notOk(off.hasLeftMoves);
  t.notOk(positionAfterFlip(figure, off).hasLeftMoves);
  t.ok(positionAfterFlip(figure, after(figure.original, 'crash C')).hasLeftMoves);
  t.ok(positionAfterFlip(figure, after(off, 'crash C')).hasLeftMoves);
  t.end();
});

longTest("a student's malformed state in the steps ahead does not break the figure", (t) => {
  const chapter = chapterNamed('04-replication');
  const step = (state, event) =>
    event.type === 'AppendEntries'
      ? { state: { ...state, log: [{ term: 1 }], lastApplied: 1 }, effects: [] }
      : chapter.node.step(state, event);
  const live = {
    ...createLiveRun(chapter, freshClusterScenario(3)),
    own: { ...chapter.node, step },
  };
  const original = { live, step: 0 };
  const position = positionAfterMove(original, 1);
  t.throws(() => positionAfterMove(position, 80), TypeError, 'those steps cannot be told');
  t.equal(describeFigureClusterStatus({ original }, position), undefined);
  t.end();
});
