// After a reader's move, the cluster runs by itself.

import test from 'tape';
import { chapters } from '../../../chapters/chapters.ts';
import { findReplayMismatch } from '../../../lib/chapter/replay.ts';
import type { RaftNode } from '../../../lib/node/contract.ts';
import { hideExerciseSpoilers } from '../../../lib/stepper/exercise.ts';
import { openChallenge } from '../../../lib/stepper/open-challenge.ts';
import { chapterNamed } from '../../support.ts';
import { longTest } from '../../tiers.ts';
import { chapter, playerOf, readerOf } from './players.ts';
import { sceneNamed } from './scenes.ts';

const election = sceneNamed('01-roles', 'first-to-time-out');
const firstRunOf = (name: string) => sceneNamed(name, chapterNamed(name).scenarios[0].name);
const runOf = (reader) => reader.session().interactive.loaded.recorded;

function afterMoves(loaded, ...moves: string[]) {
  const reader = readerOf(loaded);
  reader.press('end');
  reader.move(...moves);
  return reader;
}

/** The screens at which N stops, up to the one that says that nothing new happens. */
function stopsOf({ press }): string[] {
  const stops = [press('N')];
  while (stops.length < 20 && !stops.at(-1).includes('Nothing new')) stops.push(press('N'));
  return stops;
}

test('N and → lead to the same new leader after a crash, and u undoes it all', (t) => {
  const [jumping, stepping] = [afterMoves(election, 'crash A'), afterMoves(election, 'crash A')];
  const elected = jumping.press('N');
  t.match(elected, /★ [BC] becomes leader/);
  const added = runOf(jumping).steps.slice(runOf(stepping).steps.length);
  t.equal(stepping.press(...added.map(() => 'right')), elected);
  t.same(runOf(stepping), runOf(jumping));
  t.equal(jumping.press('u'), readerOf(election).press('end'));
  t.end();
});

test('nothing happens by itself in a challenge, or when every node is down', (t) => {
  const game = playerOf(openChallenge(chapter, true, 'timeout C'));
  t.match(game.press('right', 'N'), /Step 2 of 2/);
  const { press } = afterMoves(election, 'crash A', 'crash B', 'crash C');
  t.match(press(...Array(6).fill('right')), /Every node is down\..* No message or timer is due/);
  t.end();
});

longTest('N does not stop at every candidacy of a lone node, and says that nobody leads', (t) => {
  const stops = stopsOf(afterMoves(firstRunOf('03-voting'), 'crash A', 'crash B'));
  t.ok(stops.length <= 3);
  t.match(stops.at(-1), /Nobody leads\. A and B are down\..* Nothing new happens/);
  t.end();
});

longTest('in every chapter, N comes to rest after a node is cut off, and the run replays', (t) => {
  for (const { name } of chapters) {
    const loaded = firstRunOf(name);
    const reader = afterMoves(loaded, 'cut A');
    t.match(stopsOf(reader).at(-1), /Nothing new/, name);
    t.equal(findReplayMismatch(runOf(reader), loaded.node), undefined);
  }
  t.end();
});

longTest('N ends by saying whose log is behind, and says it only once', (t) => {
  const reader = readerOf(sceneNamed('04-replication', 'one-entry'));
  reader.press('end');
  reader.move('cut C', 'write A', 'expire B');
  stopsOf(reader);
  reader.move('heal');
  const last = stopsOf(reader).at(-1);
  t.match(last, /A leads term 4\. B's and C's logs are still behind A's\. That doesn't change/);
  t.equal(reader.press('N'), last);
  t.end();
});

test('playing on says that it ends the stall of a disk', (t) => {
  const loaded = sceneNamed('14-operations', 'slow-leader');
  const { step } = loaded.trace.steps.find(({ disk }) => disk === 'stalls');
  const { press, move } = readerOf(loaded);
  press('g', ...String(step).split(''), 'return');
  move('crash C');
  t.match(press('right'), /A's stalled write has finished/);
  t.end();
});

/** A reader whose own node handles messages like this, after A has timed out. */
function withOwnNode(onMessage: RaftNode['step']) {
  const step = (state, event) => ('from' in event ? onMessage : election.node.step)(state, event);
  const student = { node: { ...election.node, step }, byRule: undefined };
  const reader = readerOf(
    hideExerciseSpoilers(election, { module: undefined, hidden: [], student }),
  );
  reader.press('g', '0', 'return');
  reader.move('expire A');
  return reader;
}

test("N stops each time that the reader's own node throws, and shows the error", (t) => {
  const { press } = withOwnNode(() => {
    throw new Error('not\nyet');
  });
  t.match(press('N'), /Step 2 of 2 .* B throws: not yet/);
  t.match(press('N'), /Step 3 of 3 .* C throws: not yet/);
  t.end();
});

longTest('nodes that send messages without end are paused', (t) => {
  const reader = withOwnNode((state, event) => {
    const send = { type: 'send', message: { ...event, from: event.to, to: event.from } };
    return { state, effects: [send, send, send] };
  });
  t.match(stopsOf(reader).at(-1), /Nothing new/);
  const session = reader.session();
  const { interactive } = session.interactive.continuation.play(500);
  const runs = { count: 1, at: () => interactive };
  t.match(
    playerOf({ runs, session: { ...session, interactive } }).press('end', 'right'),
    /pauses 500 steps/,
  );
  t.end();
});

test('a restart says why a node of an early chapter forgets everything', async (t) => {
  const restarted = (name) => afterMoves(firstRunOf(name), 'crash B', 'restart B').press();
  t.match(restarted('03-voting'), /no disk yet/);
  t.doesNotMatch(restarted('08-persistence'), /no disk yet/);
});

test('of several old entries on a majority, the tally counts the one that the sentence names', (t) => {
  const { press, move } = readerOf(firstRunOf('05-conflict-backoff'));
  press('home', 'right', 'right', 'right');
  move('crash A');
  const screen = press('N', 'N', 'N');
  t.match(screen, /A majority has y=2, but it is from an earlier term/);
  t.match(screen, /knows y=2 is on/);
  t.end();
});
