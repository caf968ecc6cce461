// An attack's ending only tells a story. Whatever the student's code does in it, the results are the same.

import test from 'tape';
import { buildSubmittedFromText } from '../../../../apps/grader/intake/imports.ts';
import { loadSubmittedNode } from '../../../../apps/grader/submission/load.ts';
import { assignmentNamed } from '../../../../chapters/teaching/assignments.ts';
import { beaten } from '../../../../lib/chapter/attack.ts';
import { assessNode } from '../../../../lib/grader/assess.ts';
import { withShortGradings } from '../../../apps/cli/short-gradings.ts';
import { writeExercise } from '../../../chapters/attacks/student.ts';
import { student } from '../../../chapters/attacks/students/03-voting.ts';

const voting = assignmentNamed('03-voting');

/** Every node loses it. No other run has a node Z, and here, it asks for a vote only in the ending. */
const hopeless = (name: string) => ({
  name,
  rule: 'grant-vote',
  nodes: ['A', 'B', 'Z'],
  targets: ['B'],
  play(run) {
    // Each name gives another term, so that the node can't answer from its cache.
    for (const _ of name) run.timeout('Z');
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

const assignment = { ...voting, attacks: [...['a', 'ab', 'abc'].map(hopeless), ...voting.attacks] };

async function resultsWith(inEnding: string) {
  const code = student(() => true);
  const [when, then] = code['grant-vote'];
  const text = writeExercise(voting, {
    ...code,
    'grant-vote': [when, `if (request.from === 'Z') ${inEnding};\n${then}`],
  });
  const node = await loadSubmittedNode(buildSubmittedFromText(voting, text));
  const results = await withShortGradings(async () =>
    assessNode(assignment, node, 1).unexplained(),
  );
  const attacks = results.flatMap((each) => each.attacks ?? []);
  return {
    story: attacks[0].problem?.story.join(' '),
    grades: [...results, ...attacks].map(({ name, status, share }) => [name, status, share]),
  };
}

test('a todo, a loop, or a loop that allocates changes no result if only an ending reaches it', async (t) => {
  const usual = await resultsWith('{}');
  t.match(usual.story, /It is bad\.$/, 'without them, the ending is told');
  for (const code of [
    "todo('grant-vote')",
    'for (;;)',
    'for (const all = []; ; ) all.push(Array(100_000).fill(0))',
  ]) {
    const { story, grades } = await resultsWith(code);
    t.deepEqual(grades, usual.grades, code);
    t.match(story, /It may be bad\.$/, 'the story ends with the risk');
  }
});
