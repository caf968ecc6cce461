// What the screen says about common mistakes in chapters 3 to 5.

import test from 'tape';
import { buildSolvedAnswer } from '../../../apps/cli/watch/solved.ts';
import { chapter as voting } from '../../../chapters/03-voting/teaching/chapter.ts';
import { chapter as replication } from '../../../chapters/04-replication/teaching/chapter.ts';
import { chapter as backoff } from '../../../chapters/05-conflict-backoff/teaching/chapter.ts';
import { screenAfter } from './screens.ts';
import { studentOf } from './student-of.ts';

async function screenAt(chapter, attack: number, code = {}, hint = 0) {
  const student = await studentOf(chapter);
  const { screen } = await screenAfter(
    chapter,
    (knows) => ({ ...student(knows), ...code }),
    attack - 1,
    { hint },
  );
  if (process.env.SHOW_STORIES) console.log(screen.replace(/^/gm, '# '));
  return screen.replace(/\s+/g, ' ');
}

const conflict = 'me.log.firstConflict(append.prevLogIndex + 1, append.entries)';
const keepsConflict = {
  'truncate-conflict': [
    `${conflict} !== undefined`,
    `const kept = ${conflict};\n    me.log = me.log.upTo(kept)`,
  ],
};

test('the faulty code stays on the screen with every hint', async (t) => {
  for (const hint of [1, 2, 3]) {
    t.match(await screenAt(backoff, 1, keepsConflict, hint), /upTo\(kept\).*Hint/);
    t.match(await screenAt(backoff, 2, {}, hint), /│ \? append\.prevLogIndex.*│ return .*Hint/);
  }
});

test('a rule that fails its job is not told of an attack that did not happen', async (t) => {
  t.match(
    await screenAt(backoff, 1, keepsConflict),
    /Attack 1: truncate-conflict fails at its basic job.*differ at index 2/,
  );
  t.match(
    await screenAt(voting, 6, { 'become-leader': ['me.peers.length + 1'] }),
    /Attack 6: become-leader fails at its basic job \(B and D run our rules\) Three of the four/,
  );
});

test('the drawing has the values of the story, and explains its marks', async (t) => {
  t.match(
    await screenAt(backoff, 2),
    /index 9 next.*You must still fix it to solve the chapter.*A’s nextIndex 9/,
  );
  t.match(await screenAt(backoff, 5), /A has entries of that term, too.*B rejects/);
  for (const attack of [5, 7]) t.match(await screenAt(replication, attack), /A’s matchIndex \d/);
  t.match(await screenAt(replication, 1), /!contradiction/);
  t.match(await screenAt(replication, 8), /beyond the end of the log.*\[known committed\]/);
});

test('each survived attack has its own row if there is room', (t) => {
  const attacks = replication.attacks.map(({ name, rule }) => ({ name, rule, status: 'survived' }));
  const report = { tests: [], submission: 'chapters/04-replication/exercise.ts' };
  const { problem } = buildSolvedAnswer({
    chapter: replication,
    next: backoff,
    isBugHunt: false,
    attacks,
    report,
  });
  t.equal(problem.facts.filter((fact) => fact.startsWith('•')).length, attacks.length);
  t.end();
});
