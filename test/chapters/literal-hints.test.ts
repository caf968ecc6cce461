// A challenge is a game in which the player is the network, and makes moves such as `timeout A` or
// `talk A B` (those nodes exchange messages until they are quiet). A player who does exactly what
// its hints say must win.

import test from 'tape';
import { playAttempt } from '../../lib/chapter/game/attempt.ts';
import { listChallengeHints } from '../../lib/chapter/game/hints.ts';
import { gameNamed } from './challenges-search.ts';

const roundTripWithC = 'deliver AppendEntries A C, deliver AppendEntriesReply C A';

/**
 * By challenge, the moves that its hints spell out, for those where a looser reading is a dead end.
 * They are copied by hand from the hints in chapters/<name>/scenarios/, and must change with them.
 */
const literalReadings = {
  'expired-vote':
    'timeout A, deliver RequestVote A B, timeout A, deliver RequestVoteReply B A, timeout B, talk B C',
  'vanishing-write': 'timeout B, talk B C, ask B x=2, talk A B',
  'late-eraser':
    'heartbeat A, ask A x=1, deliver AppendEntries A B 2, deliver AppendEntriesReply B A, ' +
    'deliver AppendEntries A B, timeout C, talk B C',
  'split-brain': 'cut A, timeout B, talk B C D E, ask A x=1, heal, heartbeat B, talk A B',
  'majority-is-not-enough': 'timeout A, talk A D, talk A C, timeout E, timeout E, talk B D E',
  'figure-8':
    `timeout A, talk A D, talk A B, deliver RequestVote A C, deliver RequestVoteReply C A, ` +
    `${roundTripWithC}, ${roundTripWithC}, ` +
    'timeout E, timeout E, talk C D E',
  'vote-twice': 'deliver RequestVote A B, crash B, restart B, deliver RequestVote C B, talk A B C',
  'stale-new-leader':
    'ask A Ben x=2, talk A B, timeout B, deliver PreVote B C, deliver PreVoteReply C B, ' +
    'deliver RequestVote B C, deliver RequestVoteReply C B, ask B Ann x?, talk B C',
  'back-in-time':
    'ask A x=4, talk A B, copy InstallSnapshot A C, deliver InstallSnapshot A C, ' +
    'deliver InstallSnapshotReply C A, deliver AppendEntries A C, deliver InstallSnapshot A C',
  'wiped-log':
    'ask A x=4, deliver AppendEntriesReply B A, heartbeat A, talk A C, timeout C, talk B C',
};

test('the moves that the hints spell out win, and each of them is possible', (t) => {
  for (const [name, reading] of Object.entries(literalReadings)) {
    const { chapter, challenge } = gameNamed(name);

    const { wonAt, moves } = playAttempt(chapter, challenge, reading.split(', '));

    t.notEqual(wonAt, undefined, `${name} is won`);
    const impossible = moves.filter(({ isPossible }) => !isPossible).map((move) => move.name);
    t.deepEqual(impossible, [], `${name} has no impossible move`);
  }
  t.end();
});

test('a hint that names several steps stays until the player has taken the last one', (t) => {
  const { chapter, challenge } = gameNamed('counted-twice');
  // The hint begins with "Let C win with D and E", which is all that these moves do.
  const movesSoFar = ['timeout C', 'talk C D E'];

  const hints = listChallengeHints(chapter, challenge, movesSoFar);

  t.match(hints.join('\n'), /Let A time out, copy its request to B/);
  t.end();
});
