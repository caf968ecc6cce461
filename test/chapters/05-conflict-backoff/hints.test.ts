// A follower that rejects entries adds a hint, conflictTerm and conflictIndex, which tells the
// leader how far to go back (§5.3). The hint may be wrong in any way. The leader must still go
// back, but not before the first index.

import test from 'tape';
import type { Hint } from '../../../chapters/05-conflict-backoff/conflict-backoff.ts';
import { conflictBackoff } from '../../../chapters/05-conflict-backoff/conflict-backoff.ts';
import { Log } from '../../../lib/node/log.ts';

/** The terms in the leader's log, at the indexes 1 to 8. */
const terms = [1, 1, 2, 2, 2, 4, 4, 6];
const log = Log.of(terms.map((term, offset) => ({ term, command: `x=${offset + 1}` })));

/** Where the leader continues after B has rejected entries after prevLogIndex with this hint. */
function nextIndexAfter(prevLogIndex: number, hint: Hint): number {
  const leader = {
    ...conflictBackoff.init('A', ['B', 'C']),
    role: 'leader',
    currentTerm: 6,
    log,
    nextIndex: { B: prevLogIndex + 1, C: 9 },
    matchIndex: {},
  };
  const rejection = {
    type: 'AppendEntriesReply',
    from: 'B',
    to: 'A',
    term: 6,
    success: false,
    prevLogIndex,
    lastIndex: prevLogIndex,
    ...hint,
  };

  const { state } = conflictBackoff.step(leader, rejection);
  return state.nextIndex['B'] ?? NaN;
}

test('a correct hint lets the leader go back several entries at once', (t) => {
  t.equal(
    nextIndexAfter(7, { conflictTerm: 0, conflictIndex: 4 }),
    4,
    "B's log is too short, and the leader continues after its three entries",
  );
  t.equal(
    nextIndexAfter(7, { conflictTerm: 2, conflictIndex: 3 }),
    6,
    'the leader has term 2 up to index 5, and continues after that',
  );
  t.equal(
    nextIndexAfter(7, { conflictTerm: 3, conflictIndex: 4 }),
    4,
    "the leader does not have term 3, and skips all of B's entries from it",
  );
  t.end();
});

test('with any hint, the leader goes back, but not before the first index', (t) => {
  // The hints reach beyond the leader's terms (1 to 6) and indexes (1 to 8) on both sides.
  for (let prevLogIndex = 1; prevLogIndex <= terms.length; prevLogIndex++) {
    for (let conflictTerm = -1; conflictTerm <= 8; conflictTerm++) {
      for (let conflictIndex = -2; conflictIndex <= 11; conflictIndex++) {
        const nextIndex = nextIndexAfter(prevLogIndex, { conflictTerm, conflictIndex });

        const isInRange = nextIndex >= 1 && nextIndex <= prevLogIndex;
        if (!isInRange) {
          t.fail(JSON.stringify({ prevLogIndex, conflictTerm, conflictIndex, nextIndex }));
        }
      }
    }
  }
  t.pass('every combination was tried');
  t.end();
});
