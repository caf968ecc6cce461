// In a challenge, the reader plays the network, move by move, to reach some goals. A position from
// which no win is possible is a dead end. These tests check that the game announces a dead end at
// once, and that its hints fit the position. The challenges are in chapters/*/scenarios/.

import test from 'tape';
import { playAttempt } from '../../lib/chapter/game/attempt.ts';
import { listChallengeHints } from '../../lib/chapter/game/hints.ts';
import { gameNamed, games } from './challenges-search.ts';
import { longTest } from '../tiers.ts';

/** With `realRules`, the nodes get back the rule that the challenge has removed. */
function play(name, moves, { realRules = false } = {}) {
  const { chapter, challenge } = gameNamed(name);
  return playAttempt(chapter, challenge, moves, realRules);
}

function hintsAfter(name, moves) {
  const { chapter, challenge } = gameNamed(name);
  return listChallengeHints(chapter, challenge, moves);
}

/** In each case, the last move leads into the dead end. */
const deadEnds = [
  {
    name: 'figure-8',
    moves: ['timeout A', 'talk A B C'],
    says: /Nothing can overwrite x=1 anymore: A, B, and C store the no-op from term 4/,
  },
  {
    name: 'figure-8',
    moves: ['timeout E', 'talk C D E'],
    says: /No leader will ever have x=1/,
  },
  {
    name: 'vanishing-write',
    moves: ['deliver AppendEntries A B'],
    says: /Nothing can overwrite x=1 anymore: A and B store x=1/,
  },
  {
    name: 'vanishing-write',
    moves: ['crash A'],
    says: /A is down for good/,
  },
  {
    name: 'vanishing-write',
    moves: ['crash B'],
    says: /with B down, no node without that entry can win an election/,
  },
  {
    name: 'last-one-standing',
    moves: ['crash A', 'crash B'],
    says: /nobody can get votes from a majority/,
  },
  {
    name: 'first-command',
    moves: ['ask A x=1', 'timeout B', 'talk B C', 'ask B x=1'],
    says: /At index 1, A stores x=1 from term 1 and B stores x=1 from term 2/,
  },
  {
    name: 'first-command',
    moves: ['ask A x=1', 'talk A B', 'timeout B', 'talk A B', 'talk B C'],
    says: /C has missed x=1/,
  },
  {
    name: 'ignorant-leader',
    moves: ['crash C'],
    says: /every entry that gets committed is on all the nodes that are still running/,
  },
  {
    name: 'different-commands',
    moves: ['crash A'],
    says: /A is down for good/,
  },
  {
    name: 'shorter-log-wins',
    moves: ['crash C'],
    says: /the other nodes' logs can no longer conflict with a leader's/,
  },
  {
    name: 'late-eraser',
    moves: ['crash B', 'crash C'],
    says: /no leader can get a majority to acknowledge an entry/,
  },
  {
    name: 'split-brain',
    moves: ['ask A x=1', 'talk A B C'],
    says: /Nothing can overwrite x=1/,
  },
  {
    name: 'majority-is-not-enough',
    moves: ['timeout E', 'talk C D E'],
    says: /No majority will ever store x=1/,
  },
  {
    name: 'stale-read',
    moves: ['ask A Ben x=2', 'talk A B C', 'heartbeat A', 'talk A B C'],
    says: /Every node has applied x=2/,
  },
  {
    name: 'stopped-clock',
    moves: ['ask A Ben x=2', 'talk A B'],
    says: /No leader has the old value/,
  },
  {
    name: 'execute-twice',
    moves: ['drop AppendEntries A B', 'drop AppendEntries A C'],
    says: /No running node has x\+=0/,
  },
  {
    name: 'two-majorities',
    moves: ['change A to A B C D E', 'talk A B C D E'],
    says: /old configuration/,
  },
  {
    name: 'elect-an-outsider',
    moves: ['change A to B C', 'talk A B C', 'contact C', 'timeout B', 'talk B C'],
    says: /no leader sends entries to a removed node/,
  },
  {
    name: 'back-in-time',
    moves: [...Array(4).fill('ask A x=4'), 'talk A B C', 'heartbeat A', 'talk A B C'],
    says: /Every node has a newer snapshot/,
  },
];

test('a dead end is announced, with its reason, at the move that leads into it', (t) => {
  for (const { name, moves, says } of deadEnds) {
    const { lost } = play(name, moves);

    t.equal(lost?.afterMove, moves.length - 1, `${name} is lost by: ${moves.join(', ')}`);
    t.match(lost?.says ?? '', says, `${name} gives the reason`);
  }
  t.end();
});

/** The second move loses Figure 8, as in the first of the dead ends above. */
const oneMovePastDeadEnd = ['timeout A', 'talk A B C', 'heartbeat A'];

test('after further moves, a dead end is still blamed on the move that led into it', (t) => {
  const { lost } = play('figure-8', oneMovePastDeadEnd);

  t.equal(lost.afterMove, oneMovePastDeadEnd.indexOf('talk A B C'));
  t.end();
});

test('no dead end is announced in a game against the real rules', (t) => {
  const { lost } = play('figure-8', oneMovePastDeadEnd, { realRules: true });

  t.equal(lost, undefined);
  t.end();
});

test('a goal counts as reached even if the same move loses the game', (t) => {
  // The second move puts x=1 on a majority, which is the first goal. But it also spreads A's no-op,
  // so nobody can overwrite x=1 anymore, which is the second goal.
  const moves = ['timeout A', 'talk A B C D E'];

  const { lost, reachedAt, wonAt } = play('majority-is-not-enough', moves);

  t.deepEqual(
    { losingMove: moves[lost.afterMove], goalsReached: reachedAt.length, wonAt },
    { losingMove: 'talk A B C D E', goalsReached: 1, wonAt: undefined },
  );
  t.end();
});

test("no position in a challenge's own solution is called a dead end", (t) => {
  for (const { chapter, challenge } of games) {
    // A win clears `lost`, so stop one move before it.
    const { lost } = playAttempt(chapter, challenge, challenge.solution.slice(0, -1));

    t.equal(lost, undefined, challenge.name);
  }
  t.end();
});

test('a game is not lost while a vote that could win it is in flight', (t) => {
  // B needs the vote of C, which sends it and then crashes.
  const moves = ['timeout B', 'deliver RequestVote B C', 'deliver AppendEntries A C', 'crash C'];

  const withVoteInFlight = play('vanishing-write', moves);
  const withVoteDropped = play('vanishing-write', [...moves, 'drop RequestVoteReply C B']);

  t.equal(withVoteInFlight.lost, undefined);
  t.equal(withVoteDropped.lost?.afterMove, moves.length, 'dropping the vote loses the game');
  t.end();
});

test('before the first move, the hints begin with the first task, and end with the next move', (t) => {
  const hints = hintsAfter('vanishing-write', []);

  t.match(hints[0], /^Elect another leader/);
  t.equal(hints.at(-1), 'Next, let B time out.');
  t.end();
});

test('the hints leave out a task that is done, even by another node than in the solution', (t) => {
  // The solution elects B. These moves elect C.
  const hints = hintsAfter('vanishing-write', ['timeout C', 'talk B C']);

  t.match(hints[0], /^A deletes x=1 only if/);
  t.deepEqual(hints.slice(1), ['Next, ask C for x=2.']);
  t.end();
});

test('in a dead end, the hint says how many moves to undo', (t) => {
  const [hint] = hintsAfter('figure-8', oneMovePastDeadEnd);

  t.match(hint, /Undo your last 2 moves\.$/);
  t.end();
});

test('if no way to win is known, the last hint leads back to a position that has one', (t) => {
  const hints = hintsAfter('vote-twice', ['deliver RequestVote A B', 'talk A B C']);

  t.match(hints.at(-1), /we don't know how\. Undo your last move, and then crash B\.$/);
  t.end();
});

test('there are no hints after a win', (t) => {
  const winningMoves = ['timeout A', 'timeout B', 'talk A B'];

  t.deepEqual(hintsAfter('no-leader', winningMoves), []);
  t.end();
});

/** The moves in which a node exchanges one request and its reply with C, and then with D. */
const roundTripsWithCAndD = (type, sender) =>
  ['C', 'D'].flatMap((peer) => [
    `deliver ${type} ${sender} ${peer}`,
    `deliver ${type}Reply ${peer} ${sender}`,
  ]);

/**
 * Extends a game of Figure 8 until C and D have elected the candidate for a new term. Earlier
 * messages are dropped, and the candidate's no-op reaches nobody yet.
 */
function withElection(earlierMoves, candidate) {
  const moves = [...earlierMoves];
  const currentWorld = () => play('figure-8', moves).worlds.at(-1);
  const terms = Object.values(currentWorld().states).map(({ currentTerm }) => currentTerm);

  while (currentWorld().states[candidate].currentTerm <= Math.max(...terms)) {
    for (const { message } of currentWorld().inFlight) {
      moves.push(`drop ${message.type} ${message.from} ${message.to}`);
    }
    moves.push(`timeout ${candidate}`);
  }
  return [...moves, ...roundTripsWithCAndD('RequestVote', candidate)];
}

longTest('overwriting a committed no-op does not win Figure 8, whose goal is to lose x=1', (t) => {
  // All five nodes store indexes 1 to 5, so x=1 is safe, and the game is lost.
  let moves = ['timeout A', 'talk A B C', 'talk A B C D E'];
  // A wins three terms, and so has no-ops at indexes 6 to 8. That is as many as fit in a message.
  for (const candidate of ['A', 'A', 'A']) {
    moves = withElection(moves, candidate);
  }
  // B puts a no-op of a later term at index 6. Then A leads again.
  moves = withElection(moves, 'B');
  moves = withElection(moves, 'A');
  // C and D reject A's first message. The second brings them its three old no-ops, without the new
  // one, and A commits those.
  moves.push(...roundTripsWithCAndD('AppendEntries', 'A'));
  moves.push(...roundTripsWithCAndD('AppendEntries', 'A'));
  // B's last entry is still newer than those of C and D, so it can win, and overwrite index 6.
  moves = withElection(moves, 'B');

  const beforeOverwrite = play('figure-8', moves);
  const afterOverwrite = play('figure-8', [...moves, 'talk B C D']);

  t.ok(beforeOverwrite.lost, 'the game is lost before the overwrite');
  t.equal(afterOverwrite.run.violation.property, 'State Machine Safety');
  t.equal(afterOverwrite.wonAt, undefined);
  t.ok(afterOverwrite.lost, 'the game stays lost');
  t.end();
});
