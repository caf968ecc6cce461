// Once a reader has made a move in the stepper, such as `crash A`, the cluster can go on by itself:
// the key → plays one more step, and N plays until something new happens. `press` and `move` return
// the screen afterward, as one line of text, in which a ★ marks an important step.

import test from 'tape';
import { chapters } from '../../../chapters/chapters.ts';
import { findReplayMismatch } from '../../../lib/chapter/replay.ts';
import type { RaftNode } from '../../../lib/node/contract.ts';
import { hideExerciseSpoilers } from '../../../lib/stepper/exercise.ts';
import { openChallenge } from '../../../lib/stepper/open-challenge.ts';
import { chapterNamed } from '../../support.ts';
import { longTest, sampleUnlessNightly } from '../../tiers.ts';
import { chapter, playerOf, readerOf } from './players.ts';
import { sceneNamed } from './scenes.ts';

/** A run of three nodes, at whose end A leads. */
const election = sceneNamed('01-roles', 'first-to-time-out');

const firstRunOf = (name: string) => sceneNamed(name, chapterNamed(name).scenarios[0].name);
const traceSoFar = (reader) => reader.session().interactive.loaded.recorded;

/** Opens a run, goes to its last step, and makes these moves. Returns the reader. */
function moveAtEnd(loaded, ...moves: string[]) {
  const reader = readerOf(loaded);
  reader.press('end');
  reader.move(...moves);
  return reader;
}

/** Presses N until nothing new happens, but at most 20 times. Returns the screen after each. */
function pressNUntilQuiet({ press }): string[] {
  const screens = [press('N')];
  while (screens.length < 20 && !screens.at(-1).includes('Nothing new')) screens.push(press('N'));
  return screens;
}

test('N and → lead to the same new leader after a crash, and u undoes it all', (t) => {
  const jumper = moveAtEnd(election, 'crash A');
  const walker = moveAtEnd(election, 'crash A');

  const afterJump = jumper.press('N');
  const stepsJumped = traceSoFar(jumper).steps.length - traceSoFar(walker).steps.length;
  const afterWalk = walker.press(...Array(stepsJumped).fill('right'));

  t.match(afterJump, /★ [BC] becomes leader/);
  t.equal(afterWalk, afterJump);
  t.same(traceSoFar(walker), traceSoFar(jumper));

  const afterUndo = jumper.press('u');

  const beforeCrash = readerOf(election).press('end');
  t.equal(afterUndo, beforeCrash);
  t.end();
});

test('in a challenge, → and N add no steps', (t) => {
  // The challenge's setup is step 1, and this move is step 2.
  const { press } = playerOf(openChallenge(chapter, true, 'timeout C'));

  const screen = press('right', 'N');

  t.match(screen, /Step 2 of 2/);
  t.end();
});

test('when every node is down, → says that nothing is due', (t) => {
  const { press } = moveAtEnd(election, 'crash A', 'crash B', 'crash C');

  const screen = press(...Array(6).fill('right'));

  // "Every node is down. A ✗ crashed … No message or timer is due. Press m to make a move."
  t.match(screen, /Every node is down\..* No message or timer is due/);
  t.end();
});

longTest('N does not stop at every candidacy of a lone node, and says that nobody leads', (t) => {
  const reader = moveAtEnd(firstRunOf('03-voting'), 'crash A', 'crash B');

  const screens = pressNUntilQuiet(reader);

  t.ok(screens.length <= 3, 'N stops at most three times, although C runs again and again');
  // "Nobody leads. A and B are down. That doesn't change by itself … Nothing new happens"
  t.match(screens.at(-1), /Nobody leads\. A and B are down\..* Nothing new happens/);
  t.end();
});

longTest('N comes to rest after a node is cut off, and the run replays', (t) => {
  for (const { name } of sampleUnlessNightly(chapters, 1)) {
    const loaded = firstRunOf(name);
    const reader = moveAtEnd(loaded, 'cut A');

    const screens = pressNUntilQuiet(reader);

    t.match(screens.at(-1), /Nothing new happens on its own/, name);
    t.equal(findReplayMismatch(traceSoFar(reader), loaded.node), undefined);
  }
  t.end();
});

longTest('N ends by saying whose log is behind, and says it only once', (t) => {
  // A gets another entry while C is cut off, and then B forces an election.
  const loaded = sceneNamed('04-replication', 'one-entry');
  const reader = moveAtEnd(loaded, 'cut C', 'write A', 'expire B');
  pressNUntilQuiet(reader);
  reader.move('heal');

  const atRest = pressNUntilQuiet(reader).at(-1);
  const afterAnotherN = reader.press('N');

  // The term is simply the one that the simulator's elections have reached by then.
  t.match(atRest, /A leads term 4\. B's and C's logs are still behind A's\. That doesn't change/);
  t.equal(afterAnotherN, atRest);
  t.end();
});

test('→ after a move ends the stall of a disk, and says so', (t) => {
  const loaded = sceneNamed('14-operations', 'slow-leader');
  const { step: stallStep } = loaded.trace.steps.find(({ disk }) => disk === 'stalls');
  const { press, move } = readerOf(loaded);
  press('g', ...String(stallStep).split(''), 'return');
  move('crash C');

  const screen = press('right');

  t.match(screen, /A's stalled write has finished/);
  t.end();
});

/**
 * Opens a run with a student's node that handles all messages with `onMessage`. In step 1, the
 * reader lets A time out, so that A's heartbeats are on their way to B and C.
 */
function startWithStudentNode(onMessage: RaftNode['step']) {
  const step = (state, event) => ('from' in event ? onMessage : election.node.step)(state, event);
  const student = { node: { ...election.node, step }, byRule: undefined };
  const exercise = { module: undefined, hidden: [], student };

  const reader = readerOf(hideExerciseSpoilers(election, exercise));
  reader.press('g', '0', 'return');
  reader.move('expire A');
  return reader;
}

test("N stops each time that a student's node throws, and shows the error in one line", (t) => {
  const { press } = startWithStudentNode(() => {
    throw new Error('not\nyet');
  });

  const firstStop = press('N');
  const secondStop = press('N');

  // The top line has "Step 2 of 2 · 10 ms", and the bottom line "B fails: not yet".
  t.match(firstStop, /Step 2 of 2 .* B fails: not yet/);
  t.match(secondStop, /Step 3 of 3 .* C fails: not yet/);
  t.end();
});

longTest('nodes that send messages without end are paused 500 steps after the move', (t) => {
  // This node sends each message back three times.
  const reader = startWithStudentNode((state, event) => {
    const echo = { type: 'send', message: { ...event, from: event.to, to: event.from } };
    return { state, effects: [echo, echo, echo] };
  });

  const atRest = pressNUntilQuiet(reader).at(-1);

  t.match(atRest, /Nothing new happens on its own/);

  // Add 500 steps at once, because each press of → would replay the whole run.
  const session = reader.session();
  const { interactive } = session.interactive.continuation.play(500);
  const runs = { count: 1, at: () => interactive };
  const { press } = playerOf({ runs, session: { ...session, interactive } });

  const pastLimit = press('end', 'right');

  t.match(pastLimit, /The cluster pauses 500 steps after your last move/);
  t.end();
});

test('a restart says why a node of an early chapter forgets everything', async (t) => {
  const withoutDisk = moveAtEnd(firstRunOf('03-voting'), 'crash B', 'restart B').press();
  const withDisk = moveAtEnd(firstRunOf('08-persistence'), 'crash B', 'restart B').press();

  t.match(withoutDisk, /nodes have no disk yet, so a restart erases all their state/);
  t.doesNotMatch(withDisk, /no disk yet/);
});

test('of several old entries on a majority, the tally and the narration name the same', (t) => {
  // After A's crash, B becomes leader, with the entries y=1 and y=2 of an earlier term.
  const { press, move } = readerOf(firstRunOf('05-conflict-backoff'));
  press('home', 'right', 'right', 'right');
  move('crash A');

  const screen = press('N', 'N', 'N');

  t.match(screen, /A majority has y=2, but it is from an earlier term/);
  // The tally is "B knows y=2 is on ○A ●B ●C 2 of 3, but an old term".
  t.match(screen, /knows y=2 is on/);
  t.end();
});
