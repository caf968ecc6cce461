// Taking over a run and playing a challenge, key by key.

import test from 'tape';
import { chapters } from '../../../chapters/chapters.ts';
import { createStepperView } from '../../../lib/stepper/keys.ts';
import { buildLoadedRun } from '../../../lib/stepper/loaded-run.ts';
import { openChallenge } from '../../../lib/stepper/open-challenge.ts';
import { createStepperSession } from '../../../lib/stepper/session.ts';
import { makeRunInteractive } from '../../../lib/stepper/interactive-run.ts';
import { chapterNamed, shownRuns } from '../../support.ts';
import { chapter, playerOf, readerOf, twice } from './players.ts';
import { sceneNamed } from './scenes.ts';
import { longTest } from '../../tiers.ts';
import { games } from '../../chapters/challenges-search.ts';

const recorded = sceneNamed('01-roles', 'first-to-time-out');
const election = buildLoadedRun(recorded.chapter, recorded.trace, []);

test('Enter goes on in a recorded run, and lists the moves in a challenge', (t) => {
  t.equal(readerOf(election).press('return', 'return'), readerOf(election).press('right', 'right'));
  t.match(playerOf(openChallenge(chapter, true)).press('return'), /What happens next\?/);
  t.end();
});

test('a run that is taken over keeps its earlier turning points and disks, and no later ones', (t) => {
  const { header, steps } = election.trace;
  const turningPoints = [1, 2].map((step) => ({ step, title: `Point ${step}`, says: 'Look.' }));
  const marked = steps.map((step) =>
    step.step === 1 ? { ...step, disk: 'stalls' as const } : step,
  );
  const trace = { header: { ...header, turningPoints }, steps: marked };
  const { press, move } = readerOf(buildLoadedRun(election.chapter, trace));
  const moved = move('crash C');
  t.match(moved, /Step 2 of 2 .* A LEADER slow write/);
  t.doesNotMatch(moved, /Point 2/);
  t.match(press('P'), /Step 1 of 2 .* ★ Point 1/);
  t.end();
});

test('a move takes over the run at the moment in view, and u gives it back', (t) => {
  const { press, move } = readerOf(election);
  const before = press('right');
  t.match(press('m'), /What happens next\? 1 of \d+ > deliver AppendEntries/);
  t.equal(press('escape'), before);
  t.match(move('cr a'), /Step 2 of 2 .* with your moves .* A ✗ crashed/);
  t.match(move('time c'), /Step 3 of 3 .* C's election timer runs out/);
  t.match(press('w'), /✓ start-election fired/);
  t.equal(press('u', 'u'), before);
  t.match(press('u'), /There is no move to undo/);
  t.end();
});

test('s and S ask before they discard moves, in a run and in a challenge', (t) => {
  const warning = /discards your moves\. Press s again/i;
  const runs = { count: 2, at: () => makeRunInteractive(election) };
  const { press, move } = playerOf({
    runs,
    session: createStepperSession(runs, createStepperView()),
  });
  for (const key of ['s', 'S']) {
    move('crash C');
    t.match(press('right', key), warning);
    t.match(press('escape', key), /with your moves/, 'another key takes the question back');
    t.doesNotMatch(press(key), /your moves/);
  }
  const game = playerOf(openChallenge(chapter, true));
  t.match(game.press('v', 's'), /challenge 2 of 2/, 'watching a solution is no move');
  game.move('timeout C');
  t.match(game.press('v', 'S'), warning);
  t.end();
});

test('q asks before it discards moves, and Ctrl-C does not', (t) => {
  const exitAfter = (moves: string[], ...keys: string[]) => {
    const { press, move, session } = readerOf(election);
    move(...moves);
    press(...keys);
    return session().exit;
  };
  t.equal(exitAfter([], 'q'), 'quit');
  t.equal(exitAfter(['crash C'], 'q'), undefined);
  t.equal(exitAfter(['crash C'], 'q', 'q'), 'quit');
  t.equal(exitAfter(['crash C'], 'ctrl-c'), 'quit');
  t.end();
});

test('PageDown and PageUp page, and an unknown key says that it does nothing', (t) => {
  const { press } = readerOf(election);
  const top = press('?');
  t.match(press('pagedown'), /1\d more \(↑\)/);
  t.equal(press('pageup'), top);
  t.match(press('W'), /does nothing here. Is Caps Lock on/);
  t.end();
});

test('the nodes that talk can be typed in any order, and the others hear nothing', (t) => {
  const { move } = readerOf(election);
  t.match(
    move('timeout B', 'ta c b'),
    /Step 2 of 2 .* A follower [^◁]*◁╌ heartbeat \(from B\) ┌── B/,
  );
  t.match(move('crash Z'), /No available move matches what you typed/);
  t.end();
});

test('a log, and a run of other nodes, say that they cannot be continued', (t) => {
  const { header, steps } = election.trace;
  const log = { header: { ...header, log: true as const }, steps };
  const foreign = { header, steps: steps.map((step) => ({ ...step, effects: [] })) };
  t.match(readerOf(buildLoadedRun(election.chapter, log)).press('m'), /log of a real system/);
  t.match(
    readerOf(buildLoadedRun(election.chapter, foreign)).press('m'),
    /rules do not reproduce it/,
  );
  t.end();
});

longTest('every scenario can be taken over at its end', (t) => {
  const refused = chapters.flatMap((each) =>
    shownRuns(each).filter(
      ({ trace }) =>
        typeof makeRunInteractive(buildLoadedRun(each, trace)).turnAt(trace.steps.length) ===
        'string',
    ),
  );
  t.same(
    refused.map(({ scenario }) => scenario.name),
    [],
  );
  t.end();
});

longTest('a challenge starts after its setup, and shows its goals, flaw, par, and hints', (t) => {
  const { press, move } = playerOf(openChallenge(chapter, true));
  t.match(press(), /Start after step 1 .* 0 moves · par 3 .* \[ \] A leads .* “has not voted/);
  t.notOk(press('h').includes('B votes for both'));
  t.match(press('h'), /Who else could run\? Hint 2\/3 B votes for both/);
  t.match(press('h'), /Hint 3\/3 Next, let C time out/);
  t.match(press('h'), /no more hints/);
  press('escape', 'left', 'left');
  t.match(move('talk A B'), /1 move · par 3 .* \[✓\] A leads \[ \] Another/);
  press('left');
  t.match(move('timeout C'), /Step 2 of 2 .* 1 move · /, 'a move within a talk replaces the talk');
  t.end();
});

longTest(
  'a win shows the lesson and the rule, then the real rules, then the next challenge',
  (t) => {
    const { press, move } = playerOf(openChallenge(chapter, true));
    const won = move(...twice.solution);
    t.match(won, /You won! 3 moves · par 3 A node has one vote .* grant-vote \(§5.2.* Do it again/);
    t.match(press('m'), /You have won/);
    t.match(won, /Result A and C both became leader in term 1/);
    t.match(
      press('r'),
      /Saved B refuses to give C its vote.* grant-vote has the condition “has not/,
    );
    t.match(press('end'), /\[ \] Another node .* your moves do not reach the goal/);
    t.equal(press('r'), won);
    t.match(press('u'), /2 moves · par 3/);
    move('talk B C');
    t.match(press('s'), /Do it again .* 0 moves · par 3 · challenge 2 of 2/);
    t.match(move(...twice.solution), /last challenge of the chapter/);
    t.end();
  },
);

test('v shows a solution move by move, which is no win and keeps the moves of the reader', (t) => {
  const { press, move } = playerOf(openChallenge(chapter, true));
  const own = move('timeout B');
  t.match(press('v', 'N'), /a solution in 3 moves .* C's election timer runs out.* type timeout C/);
  t.match(press('N'), /A and B talk/);
  t.doesNotMatch(press('end'), /You won/);
  t.match(press('m'), /can't move while watching a solution/);
  t.equal(press('v'), own);
  t.end();
});

test('a lost position says so without a tick, and b goes back to before the losing move', (t) => {
  const { press, move } = playerOf(openChallenge(chapterNamed('06-partitions'), 'figure-8'));
  const open = move('timeout A');
  const lost = move('talk A B C');
  t.match(lost, /Lost You can no longer win\. .* before move 2\..* b back to before you lost/);
  t.doesNotMatch(lost, /\[✓\]/);
  t.match(lost, /\[-\] A leader commits x=1 \(done, but in vain\) \[✗\] Another/);
  t.match(move('timeout E'), /before move 2\./);
  t.equal(press('b'), open);
  t.end();
});

longTest('every challenge is won by typing its solution', (t) => {
  for (const { chapter: each, challenge } of games) {
    const { move } = playerOf(openChallenge(each, challenge.name));
    t.ok(move(...challenge.solution).includes('You won!'), challenge.name);
  }
  t.end();
});
