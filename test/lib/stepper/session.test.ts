// Playing in the terminal's stepper, key by key. A reader takes over a recorded run by a move, such
// as `crash C`, or plays a challenge: a puzzle with goals, against nodes that have a flaw. Its par
// is the length of its solution. `press` presses keys, and `move` types moves into the menu (the
// key m). Both return the screen afterward as one line, so `.*` in a pattern can span its rows.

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
import { goalNotReached, regex } from '../../phrases.ts';

/** A run in which A times out and leads in step 1. It has no turning points, so it opens at 0. */
const recorded = sceneNamed('01-roles', 'first-to-time-out');
const election = buildLoadedRun(recorded.chapter, recorded.trace, []);

/**
 * Opens `twice`, the first of two challenges. A has timed out in step 1, and nodes may vote twice.
 * The goals are "A leads" and "Another node leads, too". The solution is `timeout C`, `talk A B`,
 * `talk B C`, where a talk delivers the messages between two nodes.
 */
const startChallenge = () => playerOf(openChallenge(chapter, true));

test('Enter works like → in a recorded run, and lists the moves in a challenge', (t) => {
  const afterEnter = readerOf(election).press('return', 'return');
  const afterArrow = readerOf(election).press('right', 'right');
  const inChallenge = startChallenge().press('return');

  t.equal(afterEnter, afterArrow);
  t.match(inChallenge, /What happens next\?/);
  t.end();
});

test("a move keeps a run's earlier turning points and disk faults, and drops later ones", (t) => {
  // A turning point (★) is a captioned step. The run opens at the first, where A's disk stalls.
  const { header, steps } = election.trace;
  const turningPoints = [1, 2].map((step) => ({ step, title: `Point ${step}`, says: 'Look.' }));
  const withStall = steps.map((step) => (step.step === 1 ? { ...step, disk: 'stalls' } : step));
  const trace = { header: { ...header, turningPoints }, steps: withStall };
  const { press, move } = readerOf(buildLoadedRun(election.chapter, trace));

  const afterMove = move('crash C');
  // "Step 2 of 2 · 150 ms … C crashes. election timer A LEADER slow write"
  t.match(afterMove, /Step 2 of 2 .* A LEADER slow write/);
  t.doesNotMatch(afterMove, /Point 2/);

  const previousPoint = press('P');
  t.match(previousPoint, /Step 1 of 2 .* ★ Point 1/);
  t.end();
});

test('a move takes over the run at the step in view, and u gives it back', (t) => {
  const { press, move } = readerOf(election);
  const atStep1 = press('right');

  // "What happens next? 1 of 19 > deliver AppendEntries A B m1 (heartbeat)"
  const menu = press('m');
  t.match(menu, /What happens next\? 1 of \d+ > deliver AppendEntries/);

  const menuClosed = press('escape');
  t.equal(menuClosed, atStep1);

  // Moves can be abbreviated. "Step 2 of 2 · 150 ms … with your moves A crashes. … A ✗ crashed"
  const afterCrash = move('cr a');
  t.match(afterCrash, /Step 2 of 2 .* with your moves .* A ✗ crashed/);

  const afterTimeout = move('time c');
  t.match(afterTimeout, /Step 3 of 3 .* C's election timer runs out/);

  const explanation = press('w');
  t.match(explanation, /✓ start-election fired/);

  const bothUndone = press('u', 'u');
  t.equal(bothUndone, atStep1);

  const undoneTooOften = press('u');
  t.match(undoneTooOften, /There is no move to undo/);
  t.end();
});

/** "Leaving this run discards your moves. Press s again to leave." The key may also be S. */
const discardWarning = /discards your moves\. Press s again/i;

test('s and S ask before they discard the moves in a recorded run', (t) => {
  const runs = { count: 2, at: () => makeRunInteractive(election) };
  const session = createStepperSession(runs, createStepperView());
  const { press, move } = playerOf({ runs, session });

  // s leads to the second run, and S back to the first.
  for (const key of ['s', 'S']) {
    move('crash C');

    const firstPress = press('right', key);
    t.match(firstPress, discardWarning);

    const afterOtherKey = press('escape', key);
    t.match(afterOtherKey, /with your moves/, 'after another key, it has to ask again');

    const confirmed = press(key);
    t.doesNotMatch(confirmed, /your moves/);
  }
  t.end();
});

test("while a solution (v) is shown, s and S ask only if the reader's own run has moves", (t) => {
  const { press, move } = startChallenge();

  const withoutMoves = press('v', 's');
  t.match(withoutMoves, /challenge 2 of 2/);

  move('timeout C');
  const withMove = press('v', 'S');
  t.match(withMove, discardWarning);
  t.end();
});

test('q asks before it discards moves, and Ctrl-C does not', (t) => {
  const cases = [
    { moves: [], keys: ['q'], exit: 'quit' },
    { moves: ['crash C'], keys: ['q'], exit: undefined },
    { moves: ['crash C'], keys: ['q', 'q'], exit: 'quit' },
    { moves: ['crash C'], keys: ['ctrl-c'], exit: 'quit' },
  ];

  for (const { moves, keys, exit } of cases) {
    const { press, move, session } = readerOf(election);

    move(...moves);
    press(...keys);

    t.equal(session().exit, exit, [...moves, ...keys].join(', '));
  }
  t.end();
});

test('PageDown scrolls the help by many lines, and PageUp scrolls back', (t) => {
  const { press } = readerOf(election);
  const topOfHelp = press('?');

  const pagedDown = press('pagedown');
  const pagedUp = press('pageup');

  // "… 16 more (↑)"
  t.match(pagedDown, /1\d more \(↑\)/);
  t.equal(pagedUp, topOfHelp);
  t.end();
});

test('an unknown capital letter says that it does nothing, and asks about Caps Lock', (t) => {
  const screen = readerOf(election).press('?', 'W');

  t.match(screen, /That key does nothing here\. Is Caps Lock on/);
  t.end();
});

test('the nodes that talk can be typed in any order, and the others hear nothing', (t) => {
  const { move } = readerOf(election);

  // B takes the lead and sends heartbeats. "ta c b" is short for `talk B C`.
  const screen = move('timeout B', 'ta c b');

  // C has received its heartbeat in step 2. A's row still has one in flight (◁╌), and B's row is
  // next: "A follower ━━━┈┈┈ … ◁╌ heartbeat (from B) ┌── B LEADER".
  t.match(screen, /Step 2 of 2 .* A follower [^◁]*◁╌ heartbeat \(from B\) ┌── B/);
  t.end();
});

test('the menu says so if the typed words match no move', (t) => {
  const { move } = readerOf(election);
  move('timeout B', 'ta c b');

  const screen = move('crash Z');

  t.match(screen, /No available move matches what you typed/);
  t.end();
});

test("m is not for a real system's log, or a run that our rules don't reproduce", (t) => {
  const { header, steps } = election.trace;
  const open = (trace) => readerOf(buildLoadedRun(election.chapter, trace));

  const realLog = open({ header: { ...header, log: true }, steps });
  const foreignRun = open({ header, steps: steps.map((step) => ({ ...step, effects: [] })) });

  t.match(realLog.press('m'), /This is the log of a real system, so you cannot continue it/);
  t.doesNotMatch(foreignRun.press('right'), /m move/);
  t.match(foreignRun.press('m'), /the chapter's rules do not reproduce it/);
  t.match(readerOf(election).press('right'), /m move/, 'our own run offers it');
  t.end();
});

longTest('every scenario can be taken over at its end', (t) => {
  const refused = [];

  for (const run of chapters.flatMap(shownRuns)) {
    const interactive = makeRunInteractive(buildLoadedRun(run.chapter, run.trace));
    // If no move is possible, `turnAt` returns a sentence that says why.
    const turn = interactive.turnAt(run.trace.steps.length);
    if (typeof turn === 'string') refused.push(run.scenario.name);
  }

  t.same(refused, []);
  t.end();
});

longTest('a challenge shows its goals, flaw, par, and hints, and counts the moves', (t) => {
  const { press, move } = startChallenge();

  // "Start after step 1 · 150 ms ─── 0 moves · par 3 · challenge 1 of 2 Goal [ ] A leads …
  // Missing The condition “has not voted for another candidate this term”"
  const opening = press();
  t.match(opening, /Start after step 1 .* 0 moves · par 3 .* \[ \] A leads .* “has not voted/);

  // Each h reveals one more hint: the challenge's own two, and then the solution's next move.
  const oneHint = press('h');
  const twoHints = press('h');
  const threeHints = press('h');
  const afterLastHint = press('h');
  t.notOk(oneHint.includes('B votes for both'));
  t.match(twoHints, /Who else could run\? Hint 2\/3 B votes for both/);
  t.match(threeHints, /Hint 3\/3 Next, let C time out/);
  t.match(afterLastHint, /There are no more hints/);

  // A move comes after the setup, even if the reader has stepped back into the setup.
  press('escape', 'left', 'left');
  const afterTalk = move('talk A B');
  // "1 move · par 3 · challenge 1 of 2 Goal [✓] A leads [ ] Another node leads, too"
  t.match(afterTalk, /1 move · par 3 .* \[✓\] A leads \[ \] Another/);

  // The talk took steps 2 to 4, so this goes back into the middle of it.
  press('left');
  const replaced = move('timeout C');
  // "Step 2 of 2 · 150 ms ─── 1 move · par 3"
  t.match(replaced, /Step 2 of 2 .* 1 move · /, 'a move within a talk replaces the talk');
  t.end();
});

longTest('after a win, r replays the moves without the flaw, and s goes on', (t) => {
  const { press, move } = startChallenge();

  // The page of a win has the result, the lesson, the real rule, and the next challenge:
  // "You won! 3 moves · par 3 A node has one vote in a term. Real rule grant-vote (§5.2, Fig. 2 …
  // Next Do it again. Press s."
  const won = move(...twice.solution);
  t.match(won, /Result A and C both became leader in term 1/);
  t.match(won, /You won! 3 moves · par 3 A node has one vote .* grant-vote \(§5.2.* Do it again/);

  const refusedMenu = press('m');
  t.match(refusedMenu, /You have won/);

  // The replay opens at the step where the real rules prevent the win:
  // "Saved B refuses to give C its vote. The rule grant-vote has the condition “has not voted …"
  const replay = press('r');
  t.match(replay, /Saved B refuses to give C its vote.* grant-vote has the condition “has not/);

  // "[ ] Another node leads, too Outcome With the real rules, your moves do not reach the goal."
  const endOfReplay = press('end');
  t.match(endOfReplay, regex`\[ \] Another node .* ${goalNotReached}`);

  const backInOwnRun = press('r');
  t.equal(backInOwnRun, won);

  const undone = press('u');
  t.match(undone, /2 moves · par 3/);

  // Win again. Then s doesn't ask before it discards the moves.
  move('talk B C');
  const nextChallenge = press('s');
  // "Do it again Start after step 1 · 150 ms ─── 0 moves · par 3 · challenge 2 of 2"
  t.match(nextChallenge, /Do it again .* 0 moves · par 3 · challenge 2 of 2/);

  const wonBoth = move(...twice.solution);
  t.match(wonBoth, /This was the last challenge of the chapter/);
  t.end();
});

test('v shows a solution move by move, which is no win and keeps the moves of the reader', (t) => {
  const { press, move } = startChallenge();
  const ownRun = move('timeout B');

  // "a solution in 3 moves · … ★ C's election timer runs out. To make this move, type timeout C"
  const firstMove = press('v', 'N');
  t.match(firstMove, /a solution in 3 moves .* C's election timer runs out.* type timeout C/);

  const secondMove = press('N');
  t.match(secondMove, /A and B talk/);

  const endOfSolution = press('end');
  t.doesNotMatch(endOfSolution, /You won/);

  const refusedMenu = press('m');
  t.match(refusedMenu, /can't move while watching a solution/);

  const afterReturning = press('v');
  t.equal(afterReturning, ownRun);
  t.end();
});

test('a lost challenge says so and ticks off no goal, and b goes back to before the loss', (t) => {
  // The goals are that a leader commits x=1, and that another node applies something else there.
  const { press, move } = playerOf(openChallenge(chapterNamed('06-partitions'), 'figure-8'));
  const stillOpen = move('timeout A');

  // This move reaches the first goal, but in such a way that nothing can overwrite x=1 anymore.
  const lost = move('talk A B C');
  // "Lost You can no longer win. … Go back to before move 2." The bottom line offers the key b.
  t.match(lost, /Lost You can no longer win\. .* before move 2\..* b back to before you lost/);
  t.doesNotMatch(lost, /\[✓\]/);
  t.match(lost, /\[-\] A leader commits x=1 \(done, but in vain\) \[✗\] Another/);

  const oneMoveLater = move('timeout E');
  t.match(oneMoveLater, /Go back to before move 2\./);

  const afterGoingBack = press('b');
  t.equal(afterGoingBack, stillOpen);
  t.end();
});

longTest('every challenge of the book is won by typing its solution', (t) => {
  for (const game of games) {
    const { name, solution } = game.challenge;
    const { move } = playerOf(openChallenge(game.chapter, name));

    const screen = move(...solution);

    t.ok(screen.includes('You won!'), name);
  }
  t.end();
});

test('w asks before it shows code that answers a todo, and only then', (t) => {
  const spoiling = { ...election.chapter, answersTodos: true };
  const { press } = readerOf(buildLoadedRun(spoiling, election.trace, []));
  const code = /me\.role = 'candidate'/;

  const question = press('right', 'w');
  t.match(question, /may give away a todo in your exercises\. Press w again/);
  t.doesNotMatch(question, code);
  t.doesNotMatch(press('home', 'right', 'w'), code, 'another key is no confirmation');
  t.match(press('w'), code);
  t.match(readerOf(election).press('right', 'w'), code);
  t.end();
});
