// Once an attack is lost, its ending (the function `harm`) plays on, only to tell the student what
// the mistake can lead to. Whatever the student's code does during an ending, the results must be
// the same.

import test from 'tape';
import { buildSubmittedFromText } from '../../../../apps/grader/intake/imports.ts';
import { loadSubmittedNode } from '../../../../apps/grader/submission/load.ts';
import { assignmentNamed } from '../../../../chapters/teaching/assignments.ts';
import { beaten } from '../../../../lib/chapter/attack.ts';
import { assessNode } from '../../../../lib/grader/assess.ts';
import { withTinyGradings } from '../../../apps/cli/tiny-gradings.ts';
import { writeExercise } from '../../../chapters/attacks/student.ts';
import { student } from '../../../chapters/attacks/students/03-voting.ts';

const voting = assignmentNamed('03-voting');

/**
 * An attack that every node loses. No other run has a node Z, and Z's requests for votes arrive
 * only in the ending. So code that reacts to Z runs only there.
 */
const unwinnableAttack = (termOfZ: number) => ({
  name: `Z asks in term ${termOfZ}`,
  rule: 'grant-vote',
  nodes: ['A', 'B', 'Z'],
  targets: ['B'],
  play(run) {
    for (let term = 1; term <= termOfZ; term++) run.timeout('Z');
    run.timeout('A');
    beaten({
      network: 'A asks.',
      node: 'Your B is wrong.',
      risk: 'It may be bad.',
      harm() {
        run.deliverAll();
        return 'It is bad.';
      },
    });
  },
});

// The terms differ, so that the sandbox can't answer from its cache.
const unwinnableAttacks = [1, 2, 3].map(unwinnableAttack);
const assignment = { ...voting, attacks: [...unwinnableAttacks, ...voting.attacks] };

/**
 * Grades a correct solution that also runs this statement when Z asks for a vote. Returns the story
 * of the first attack, and the outcome of every test and attack.
 */
async function gradeWithCodeInEnding(statement: string) {
  const correctCode = student(() => true);
  const [condition, action] = correctCode['grant-vote'];
  const text = writeExercise(voting, {
    ...correctCode,
    'grant-vote': [condition, `if (request.from === 'Z') ${statement};\n${action}`],
  });
  const node = await loadSubmittedNode(buildSubmittedFromText(voting, text));

  const results = await withTinyGradings(async () => assessNode(assignment, node, 1).unexplained());

  const attacks = results.flatMap((result) => result.attacks ?? []);
  return {
    story: attacks[0].problem?.story.join(' '),
    grades: [...results, ...attacks].map(({ name, status }) => [name, status]),
  };
}

test('a todo, a loop, or a loop that allocates changes no result if only an ending reaches it', async (t) => {
  const baseline = await gradeWithCodeInEnding('{}');
  t.match(baseline.story, /It is bad\.$/, 'with harmless code, the story ends with the harm');

  for (const statement of [
    "todo('grant-vote')",
    'for (;;)',
    'for (const all = []; ; ) all.push(Array(100_000).fill(0))',
  ]) {
    const { story, grades } = await gradeWithCodeInEnding(statement);

    t.deepEqual(grades, baseline.grades, statement);
    t.match(story, /It may be bad\.$/, 'the ending breaks off, so the story ends with the risk');
  }
});
