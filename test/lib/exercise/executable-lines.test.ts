// `findExecutableLines` returns the numbers of the lines in a student's file that have code to run.

import test from 'tape';
import { findExecutableLines } from '../../../lib/exercise/executable-lines.ts';

/** The lines that must count as executable are marked with an empty comment at the end. */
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

test("signatures, types, comments, brackets, and a rule's labels are not executable", (t) => {
  const lines = text.split('\n');
  const markedLines = lines.filter((line) => line.endsWith('//'));

  const lineNumbers = [...findExecutableLines(text)];

  const executableLines = lineNumbers.map((number) => lines[number - 1]);
  t.deepEqual(executableLines, markedLines);
  t.end();
});
