// What `npm run grade` gives for unfinished exercises, type errors, and the points of an earlier version.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { buildPassingResult } from '../../../../lib/grader/report/results.ts';
import { listGradedTests } from '../../../../lib/grader/score/score.ts';
import { validatePointsManifest, assignPoints } from '../../../../lib/grader/report/manifest.ts';
import { computeScore } from '../../../../lib/grader/report/report.ts';
import { readMergedSolution } from '../../../../apps/grader/exercises/exercises.ts';
import { resolveAssignmentPoints } from '../../../../apps/grader/course/points.ts';
import { chapterNamed } from '../../../support.ts';
import { createFolderWith } from '../../grader/handed-in.ts';
import { gradeInProcess, gradeInSandbox } from '../in-process.ts';
import { gradeBriefly as gradedBriefly } from '../short-gradings.ts';
import { anyNote, breaksContract, changesState, typeError } from '../../../phrases.ts';
import { longTest } from '../../../tiers.ts';

const folder = createFolderWith({});

const voting = chapterNamed('03-voting');
const exercise = readFileSync('chapters/03-voting/exercise.ts', 'utf8');

async function gradedText(text: string, flags = ['--skip-types'], grade = gradeInProcess) {
  const file = join(folder, 'handed-in.ts');
  writeFileSync(file, text);
  const result = await grade(file, '--runs', join(folder, 'my runs'), '--chapter', '3', ...flags);
  return { ...result, points: Number(/^([\d.]+) of \d+ points: /m.exec(result.text)?.[1]) };
}

const withGaps = (...rules: [name: string, rule: string][]) =>
  rules.reduce(
    (text, [name, rule]) =>
      text.replace(
        new RegExp(`(const ${name} = .*?then\\(.*?\\) \\{)`, 's'),
        `$1 todo('${rule}');`,
      ),
    `import { todo } from '../../lib/exercise/todo.ts';\n${readMergedSolution(voting)}`,
  );

longTest('an unfinished exercise earns by the attacks on its written rules', async (t) => {
  const text = withGaps(['countVote', 'count-vote'], ['grantVote', 'grant-vote']);
  const result = await gradedText(text);
  t.equal(result.points, 5.61, '3/8 of each test but safety');
  t.match(result.text, /Not written yet: grant-vote, count-vote\./);
  t.notOk(result.ok);
});

longTest('an untouched exercise earns nothing, and neither does deleting its gaps', async (t) => {
  const emptied = `import { todo } from '../../lib/exercise/todo.ts';
export default { init: () => todo('grant-vote'), step: () => todo('grant-vote') };`;
  for (const text of [exercise, emptied]) {
    t.equal((await gradedText(text)).points, 0);
  }
});

longTest('a type error is a note, and the program is judged by what it does', async (t) => {
  const { text, points } = await gradedText(
    `${readMergedSolution(voting)}\nconst unused: number = 'one';`,
    [],
  );
  t.equal(points, 30);
  t.match(text, anyNote);
  t.match(text, typeError);
  t.match(text, /Note: Type error in handed-in\.ts:\d+, at `unused`: This is a /);
});

longTest('a node whose state lacks a field is told about the contract', async (t) => {
  const { text } = await gradedText(
    `export default { init: (id, peers) => ({ id, peers, role: 'follower' }), step: (state) => ({ state, effects: [] }) };`,
    ['--skip-types'],
    gradeInSandbox,
  );
  t.match(text, /violates the contract/);
  t.match(text, breaksContract);
});

longTest('a step that changes its state in place gets a note', async (t) => {
  const inPlace = `export default {
    init: (id, peers) => ({ id, peers, role: 'follower', currentTerm: 0, votedFor: null, steps: 0 }),
    step: (state) => { state.steps++; return { state, effects: [] }; },
  };`;
  const { text } = await gradedText(inPlace, ['--skip-types'], gradeInSandbox);
  t.match(text, /Note: During a step, your node modifies the state/);
  t.match(text, changesState);
});

longTest(
  'a verdict from the sandbox has the line, the values, and a command with the real path of its run',
  async (t) => {
    const faulty = readMergedSolution(voting).replace(
      'me.votedFor === null || me.votedFor === request.from',
      'me.votedFor !== me.id',
    );
    const { text } = await gradedText(faulty, ['--skip-types'], gradeInSandbox);
    const line =
      faulty.split('\n').findIndex((each) => each.includes('has not voted for another')) + 1;
    const unwrapped = text.replace(/\n {2}│ +/g, ' ');
    t.match(unwrapped, new RegExp(`The cause is in grant-vote \\(.*\\), line ${line}\\.`));
    t.match(
      unwrapped,
      /your 'has not voted for another candidate this term' is true: votedFor is \w/,
    );
    t.ok(
      text.includes(
        `raft-notebook run '${join(folder, 'my runs', '03-voting', 'safety.trace.jsonl')}'`,
      ),
    );
  },
);

test("a course's points from an earlier version keep their weights and their total", (t) => {
  const edited = { 'steady-leader': 1, 'even-split': 0, 'scattered-terms': 2.5, safety: 7 };
  const written = validatePointsManifest({ [voting.name]: edited }, 'points.json');
  const results = listGradedTests(voting).map((each) => buildPassingResult(voting, each));
  const tests = assignPoints(resolveAssignmentPoints([voting], written), [voting.name], results);
  t.deepEqual(
    tests.slice(0, 4).map(({ points }) => points),
    Object.values(edited),
  );
  t.deepEqual(computeScore(tests), { points: 10.5, maxPoints: 10.5 });
  t.end();
});

longTest('--features grades a node from a blank file, and ignores case', async (t) => {
  const file = join(folder, 'handed-in.ts');
  writeFileSync(file, readFileSync('test/plain/figure-2.ts'));
  const { text } = await gradedBriefly(
    file,
    '--runs',
    join(folder, 'runs'),
    '--features',
    'Figure-2',
  );
  t.match(text, /^120 of 120 points/m);
  t.doesNotMatch(text, anyNote);
});
