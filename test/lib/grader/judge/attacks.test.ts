// A node reports which rules fired in a step (`fired`), but it must not be able to evade an attack
// by reporting nonsense there.

import test from 'tape';
import { grade } from '../../../../apps/api/grade.ts';
import { readMergedSolution } from '../../../../apps/generate/exercises/exercises.ts';
import { judgeAttacks } from '../../../../lib/grader/judge/attacks.ts';
import { decideAttack } from '../../../../lib/grader/score/attacks.ts';
import { LimitError } from '../../../../lib/student-code/errors.ts';
import { loadExercise, withEdits } from '../../../bugs/edited.ts';
import { chapterNamed } from '../../../support.ts';

const paxos = chapterNamed('12-paxos');

async function computePoints(text: string) {
  const node = await loadExercise(paxos, text);
  return grade(node, 12).points;
}

/** Wraps the node that this text exports, so that every step reports this expression as `fired`. */
const misreportFired = (text: string, fired: string) =>
  `${withEdits(text, [['export const paxos', 'const inner']])}
      export const paxos = {
        ...inner,
        step: (state, event) => ({ ...inner.step(state, event), fired: ${fired} }),
      };`;

test('a safe node that loses an attack gains no points by reporting a malformed `fired`', async (t) => {
  // The rule prepare now starts a term even if the node has no value to propose.
  const faulty = withEdits(readMergedSolution(paxos), [['me.wanted !== null', 'true']]);
  // It loses an attack on that rule, which costs a quarter of one of the chapter's 10 points.
  const expectedPoints = 9.75;

  t.equal(await computePoints(faulty), expectedPoints);
  for (const fired of ['5', '[null]']) {
    t.equal(await computePoints(misreportFired(faulty, fired)), expectedPoints, fired);
  }
});

test('a safe node gains no attack by looping forever in an earlier one', (t) => {
  const voting = chapterNamed('03-voting');
  const looping = {
    init: voting.node.init,
    step() {
      throw new LimitError('the node takes too long');
    },
  };

  const passesSafety = true;
  const decisions = judgeAttacks(voting, looping).map((each) => decideAttack(each, passesSafety));

  t.deepEqual(
    decisions,
    voting.attacks.map(() => 'lost'),
  );
  t.end();
});

test('a node that renames a rule and adds a field still loses the attacks on that rule', async (t) => {
  const voting = chapterNamed('03-voting');
  const faulty = withEdits(readMergedSolution(voting), [
    ['me.votedFor = request.from;', ''],
    ["name: 'grant-vote'", "name: 'give-vote'"],
    ['votesGranted: [],', 'votesGranted: [], seen: 0,'],
  ]);

  const outcomes = judgeAttacks(voting, await loadExercise(voting, faulty));

  const lost = outcomes.filter(({ status }) => status === 'lost').map(({ attack }) => attack.name);
  t.deepEqual(lost, ['two candidates in one term']);
});
