// Which lines of a student's file have something that runs.

import test from 'tape';
import { findExecutableLines } from '../../../lib/exercise/executable-lines.ts';

/** Each line that runs ends in an empty comment. */
const text = `export const isUpToDate = (
  candidate: {
    /** The term of its last entry. */
    readonly lastLogTerm: number;
  },
  slack = 0, //
): boolean =>
  candidate.lastLogTerm //
  * 2 > slack; //

function isEntry(
  value: unknown,
): value is Entry {
  if (value) { //
    return { //
      says: 'not a rule', //
      term, //
    };
  } else { //
    /* Nothing
       to do. */
  }
}

export const countVote = rule({
  name: 'count-vote',
  says:
    'Count each vote once.',
  on: 'RequestVoteReply', //
  when: {
    'the vote counts': (me, reply) =>
      reply.voteGranted, //
  },
  then(me, reply) {
    me.votes++; //
  },
});`;

test('nothing runs in signatures, types, comments, brackets, or what a rule says', (t) => {
  const lines = text.split('\n');
  t.deepEqual(
    [...findExecutableLines(text)].map((line) => lines[line - 1]),
    lines.filter((line) => line.endsWith('//')),
  );
  t.end();
});
