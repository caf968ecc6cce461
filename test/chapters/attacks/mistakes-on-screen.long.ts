// When a student's rule loses an attack, `watch` shows a story, a drawing of the nodes, and the
// student's code. These tests check that screen for common mistakes in chapters 3 to 5: those of
// the simulated students in students/, unless a test gives its own. With SHOW_STORIES=1, they print
// each screen.

import test from 'tape';
import { buildSolvedAnswer } from '../../../apps/cli/watch/solved.ts';
import { chapter as voting } from '../../../chapters/03-voting/teaching/chapter.ts';
import { chapter as replication } from '../../../chapters/04-replication/teaching/chapter.ts';
import { chapter as backoff } from '../../../chapters/05-conflict-backoff/teaching/chapter.ts';
import { screenAfter } from './screens.ts';
import { studentOf } from './student-of.ts';

/**
 * Returns, as one line, the screen of a student who has repaired the attacks before this one,
 * counting from 1. `hint` is the number of the open hint. `code` replaces what the student writes
 * for some rules: it has a piece of code for each todo of the rule.
 */
async function drawLostAttack(chapter, { attack, hint = 0, code = {} }) {
  const student = await studentOf(chapter);
  const studentWithCode = (knows) => ({ ...student(knows), ...code });
  const { screen } = await screenAfter(chapter, studentWithCode, attack - 1, { hint });
  if (process.env.SHOW_STORIES) console.log(screen.replace(/^/gm, '# '));
  return screen.replace(/\s+/g, ' ');
}

const firstConflict = 'me.log.firstConflict(append.prevLogIndex + 1, append.entries)';

/** Off by one: it cuts the log after the first conflicting entry, instead of before it. */
const keepsConflict = {
  'truncate-conflict': [
    `${firstConflict} !== undefined`,
    `const kept = ${firstConflict};\n    me.log = me.log.upTo(kept)`,
  ],
};

test('the faulty code stays on the screen with every hint', async (t) => {
  for (const hint of [1, 2, 3]) {
    const truncation = await drawLostAttack(backoff, { attack: 1, code: keepsConflict, hint });
    const rejection = await drawLostAttack(backoff, { attack: 2, hint });

    // "51 │ me.log = me.log.upTo(kept); … Hint 1 of 3 for truncate-conflict."
    t.match(truncation, /upTo\(kept\).*Hint/);
    // "61 │ ? append.prevLogIndex … 63 │ return { conflictTerm, … Hint 1 of 3"
    t.match(rejection, /│ \? append\.prevLogIndex.*│ return .*Hint/);
  }
});

test("if a rule fails even in the ordinary case, the title says so instead of the attack's name", async (t) => {
  const needsEveryVote = { 'become-leader': ['me.peers.length + 1'] };

  const truncation = await drawLostAttack(backoff, { attack: 1, code: keepsConflict });
  const election = await drawLostAttack(voting, { attack: 6, code: needsEveryVote });

  // "… fails at its basic job (A and C run our rules) … The logs first differ at index 2"
  t.match(truncation, /Attack 1: truncate-conflict fails at its basic job.*differ at index 2/);
  t.match(
    election,
    /Attack 6: become-leader fails at its basic job \(B and D run our rules\) Three of the four/,
  );
});

test('if a leader backs off too slowly, the drawing has the nextIndex of the story', async (t) => {
  const screen = await drawLostAttack(backoff, { attack: 2 });

  // The story has "so A tries index 9 next", and B's row in the drawing ends in "A’s nextIndex 9".
  t.match(screen, /index 9 next.*fails until you fix it.*A’s nextIndex 9/);
});

test('if two logs diverge within a term, the story says so before the rejection', async (t) => {
  const screen = await drawLostAttack(backoff, { attack: 5 });

  // "A has entries of that term, too, but only 4. B rejects a heartbeat"
  t.match(screen, /A has entries of that term, too.*B rejects/);
});

test("if a leader miscounts the copies of an entry, the drawing has the leader's matchIndex", async (t) => {
  // Attack 5 is on the rule count-acknowledgment, and attack 7 on advance-commit-index.
  for (const attack of [5, 7]) {
    const screen = await drawLostAttack(replication, { attack });

    // "B follower 1 1:x=1 1:x=2 A’s matchIndex 1"
    t.match(screen, /A’s matchIndex \d/);
  }
});

test('the legend of a drawing explains "!" and the brackets around entries', async (t) => {
  const withContradiction = await drawLostAttack(replication, { attack: 1 });
  const withCommittedEntries = await drawLostAttack(replication, { attack: 8 });

  t.match(withContradiction, /!contradiction/);
  // "Attack 8: a leaderCommit beyond the end of the log … #4 #5 [known committed]"
  t.match(withCommittedEntries, /beyond the end of the log.*\[known committed\]/);
});

test('the screen of a solved chapter lists each survived attack in its own row', (t) => {
  const attacks = replication.attacks.map(({ name, rule }) => ({ name, rule, status: 'survived' }));
  const report = { tests: [], submission: 'chapters/04-replication/exercise.ts' };

  const { problem } = buildSolvedAnswer({
    chapter: replication,
    next: backoff,
    isBugHunt: false,
    attacks,
    report,
  });

  const bulletRows = problem.facts.filter((fact) => fact.startsWith('•'));
  t.equal(bulletRows.length, attacks.length);
  t.end();
});
