// A figure is an interactive run in a lesson. A reader can take its recorded run over with moves,
// such as `crash C`. These tests check what the figure then says, above all its status: a sentence
// on where the cluster stands once nothing more changes. A position is a run and a step in it.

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
import { outdatedLeader, regex } from '../../../../phrases.ts';

const findFigure = async (lesson: string, run: string) =>
  (await figuresOf(lesson)).find(({ name }) => name === `${lesson}/${run}`);

/** Returns the position after the move with this name. */
function makeMove(position, name: string) {
  const move = listMovesAt(position).find((each) => each.name === name);
  return positionAfterMove(position, move.act);
}

/** Returns the position after the cluster has taken this many steps by itself. */
const runSteps = (position, count: number) => positionAfterMove(position, count);

/** Before a figure gives a status, it looks this many steps ahead to see that nothing changes. */
const lookaheadSteps = 80;

function pressNextUntilStatus(figure, start) {
  let position = start;
  for (let press = 0; press < 40 && !describeFigureClusterStatus(figure, position); press++) {
    position = positionAfterNext(figure, position);
  }
  return position;
}

longTest('after a partition heals, the status says that a follower is still behind', async (t) => {
  const figure = await findFigure('04-replication', 'one-entry');
  const statusAt = (position) => describeFigureClusterStatus(figure, position);

  // Cut the leader A off from B and C.
  const justCut = makeMove(positionAfterNext(figure, figure.original), 'cut A');
  t.equal(statusAt(justCut), undefined, 'there is no status before the cluster has run');

  const split = pressNextUntilStatus(figure, justCut);
  t.match(statusAt(split), regex`^B leads term 2\. A ${outdatedLeader} 1\.`);

  // The rules of chapter 4 can't repair a follower's log yet, so C stays behind.
  const healed = pressNextUntilStatus(figure, makeMove(split, 'heal'));
  t.equal(
    statusAt(healed),
    "B leads term 2. C's log is still behind B's. That doesn't change by itself in the next 80 steps.",
  );

  const { B, C } = playLiveRun(runSteps(healed, lookaheadSteps).live).moments.at(-1).world.states;
  t.deepEqual([B.log.lastIndex, C.log.lastIndex], [1, 0], 'C really is behind 80 steps later');

  const rewound = { ...healed, step: justCut.step };
  t.equal(statusAt(rewound), undefined, 'an earlier step of the same run has no status');
  t.end();
});

longTest('once a later term begins, the alarm about two leaders is marked "Earlier"', async (t) => {
  const figure = await findFigure('02-terms', 'two-leaders-in-one-term');

  // `expire C` lets C's timer run out.
  const { live } = pressNextUntilStatus(figure, makeMove(figure.original, 'expire C'));

  const { moments, points } = playLiveRun(live);
  const alarms = new Set(moments.flatMap(({ contradiction }) => contradiction?.title ?? []));
  t.deepEqual([...alarms], ['Two leaders in term 1', 'Earlier: two leaders in term 1']);

  // `points` are the turning points, the steps at which Next stops.
  const pointsAboutAlarm = points.filter(({ title }) => /two leaders/i.test(title));
  t.equal(pointsAboutAlarm.length, 1, 'the changed title makes no second turning point');
  t.end();
});

longTest(
  "flipping a rule's switch reports discarded moves only if the reader made any",
  async (t) => {
    // A flip returns to the recorded run, with or without the rule, and so leaves any moves behind.
    const figure = await findFigure('02-terms', 'newer-term-wins');
    const flip = (position) => positionAfterFlip(figure, position);
    const ruleOn = figure.original;

    const ruleOff = flip(ruleOn);

    t.notOk(ruleOff.hasLeftMoves, 'switching off without a move');
    t.notOk(flip(ruleOff).hasLeftMoves, 'switching on without a move');
    t.ok(flip(makeMove(ruleOn, 'crash C')).hasLeftMoves, 'switching off after a move');
    t.ok(flip(makeMove(ruleOff, 'crash C')).hasLeftMoves, 'switching on after a move');
    t.end();
  },
);

longTest("if a student's node fails in the steps ahead, there is no status, but no error", (t) => {
  // At its first AppendEntries, this node replaces its log with a plain array, and claims to have
  // applied an entry that has no command.
  const chapter = chapterNamed('04-replication');
  const faultyStep = (state, event) =>
    event.type === 'AppendEntries'
      ? { state: { ...state, log: [{ term: 1 }], lastApplied: 1 }, effects: [] }
      : chapter.node.step(state, event);
  const live = {
    ...createLiveRun(chapter, freshClusterScenario(3)),
    own: { ...chapter.node, step: faultyStep },
  };
  const figure = { original: { live, step: 0 } };

  const position = runSteps(figure.original, 1);

  t.throws(() => runSteps(position, lookaheadSteps), TypeError, 'looking ahead does fail');
  t.equal(describeFigureClusterStatus(figure, position), undefined);
  t.end();
});
