// A challenge announces its dead ends at once, and its hints fit the position.

import test from 'tape';
import { playAttempt } from '../../lib/chapter/game/attempt.ts';
import { listChallengeHints } from '../../lib/chapter/game/hints.ts';
import { gameNamed, games } from './challenges-search.ts';
import { longTest } from '../tiers.ts';

const split = (moves) => (moves === '' ? [] : moves.split(', '));

function play(name, moves, realRules = false) {
  const { chapter, challenge } = gameNamed(name);
  return playAttempt(chapter, challenge, split(moves), realRules);
}

function hints(name, moves) {
  const { chapter, challenge } = gameNamed(name);
  return listChallengeHints(chapter, challenge, split(moves));
}

const deadEnds = [
  ['figure-8', 'timeout A, talk A B C', /overwrite x=1 anymore: A, B, and C store/],
  ['figure-8', 'timeout E, talk C D E', /No leader will ever have x=1/],
  ['vanishing-write', 'deliver AppendEntries A B', /A and B store x=1/],
  ['vanishing-write', 'crash A', /A is down for good/],
  ['vanishing-write', 'crash B', /with B down/],
  ['last-one-standing', 'crash A, crash B', /votes from a majority/],
  ['first-command', 'ask A x=1, timeout B, talk B C, ask B x=1', /At index 1/],
  ['first-command', 'ask A x=1, talk A B, timeout B, talk A B, talk B C', /C has missed x=1/],
  ['ignorant-leader', 'crash C', /on all the nodes that are still running/],
  ['different-commands', 'crash A', /A is down for good/],
  ['shorter-log-wins', 'crash C', /can no longer conflict/],
  ['late-eraser', 'crash B, crash C', /acknowledge/],
  ['split-brain', 'ask A x=1, talk A B C', /overwrite x=1/],
  ['majority-is-not-enough', 'timeout E, talk C D E', /No majority will ever store x=1/],
  ['stale-read', 'ask A Ben x=2, talk A B C, heartbeat A, talk A B C', /Every node has applied/],
  ['stopped-clock', 'ask A Ben x=2, talk A B', /No leader has the old value/],
  ['execute-twice', 'drop AppendEntries A B, drop AppendEntries A C', /No running node has/],
  ['two-majorities', 'change A to A B C D E, talk A B C D E', /old configuration/],
  ['elect-an-outsider', 'change A to B C, talk A B C, contact C, timeout B, talk B C', /removed/],
  [
    'back-in-time',
    'ask A x=4, ask A x=4, ask A x=4, ask A x=4, talk A B C, heartbeat A, talk A B C',
    /newer snapshot/,
  ],
];

test('a dead end is announced with the move that leads into it', (t) => {
  for (const [name, moves, says] of deadEnds) {
    const { lost } = play(name, moves);
    t.equal(lost?.afterMove, split(moves).length - 1, `${name}: ${moves}`);
    t.match(lost?.says ?? '', says);
  }
  t.end();
});

test('a loss stays with its first move, and is not announced against the real rules', (t) => {
  const moves = 'timeout A, talk A B C, heartbeat A';
  t.equal(play('figure-8', moves).lost.afterMove, 1);
  t.equal(play('figure-8', moves, true).lost, undefined);
  t.end();
});

test('a goal that comes true in the losing move is not called unreached', (t) => {
  const { lost, reachedAt, wonAt } = play('majority-is-not-enough', 'timeout A, talk A B C D E');
  t.deepEqual([lost.afterMove, reachedAt.length, wonAt], [1, 1, undefined]);
  t.end();
});

test('no position on the way of a solution is called lost', (t) => {
  for (const { chapter, challenge } of games) {
    const { lost } = playAttempt(chapter, challenge, challenge.solution.slice(0, -1));
    t.equal(lost, undefined, challenge.name);
  }
  t.end();
});

test('a vote that is on its way keeps a position open until it is dropped', (t) => {
  const moves = 'timeout B, deliver RequestVote B C, deliver AppendEntries A C, crash C';
  t.equal(play('vanishing-write', moves).lost, undefined);
  t.equal(play('vanishing-write', `${moves}, drop RequestVoteReply C B`).lost?.afterMove, 4);
  t.end();
});

test('hints leave out what is done, and end with the next move', (t) => {
  t.match(hints('vanishing-write', '')[0], /^Elect another leader/);
  t.equal(hints('vanishing-write', '').at(-1), 'Next, let B time out.');
  const later = hints('vanishing-write', 'timeout C, talk B C');
  t.match(later[0], /^A deletes x=1 only if/);
  t.deepEqual(later.slice(1), ['Next, ask C for x=2.'], 'also with C in the place of B');
  t.end();
});

test('hints say how far to go back if the position is lost, or if they know no way', (t) => {
  t.match(hints('figure-8', 'timeout A, talk A B C, heartbeat A')[0], /Undo your last 2 moves\.$/);
  t.match(
    hints('vote-twice', 'deliver RequestVote A B, talk A B C').at(-1),
    /we don't know how\. Undo your last move, and then crash B\.$/,
  );
  t.deepEqual(hints('no-leader', 'timeout A, timeout B, talk A B'), []);
  t.end();
});

longTest('a second Figure 8 at a later index does not win, because x=1 is safe', (t) => {
  const names = ['timeout A', 'talk A B C', 'talk A B C D E'];
  const played = () => play('figure-8', names.join(', '));
  const world = () => played().worlds.at(-1);
  const roundTrips = (type, from) => {
    for (const to of 'CD')
      names.push(`deliver ${type} ${from} ${to}`, `deliver ${type}Reply ${to} ${from}`);
  };
  const elect = (node) => {
    const newest = Math.max(...Object.values(world().states).map((each) => each.currentTerm));
    while (world().states[node].currentTerm <= newest) {
      const drops = world().inFlight.map(({ message: m }) => `drop ${m.type} ${m.from} ${m.to}`);
      names.push(...drops, `timeout ${node}`);
    }
    roundTrips('RequestVote', node);
  };
  for (const node of 'AAABA') elect(node);
  roundTrips('AppendEntries', 'A');
  roundTrips('AppendEntries', 'A');
  elect('B');
  t.ok(played().lost);
  names.push('talk B C D');
  t.equal(played().run.violation.property, 'State Machine Safety');
  t.equal(played().wonAt, undefined);
  t.ok(played().lost);
  t.end();
});
