// The points and notes that `grade` gives to unfinished or flawed submissions, mostly for chapter
// 3. A gap is a rule that the student has to write, and is marked with `todo(…)`. The patterns
// from phrases.ts are matched here because other tests assert their absence, which means something
// only while the grader uses these words.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { buildPassingResult } from '../../../../lib/grader/report/results.ts';
import { listGradedTests } from '../../../../lib/grader/score/score.ts';
import { validatePointsManifest, assignPoints } from '../../../../lib/grader/report/manifest.ts';
import { computeScore } from '../../../../lib/grader/report/report.ts';
import { readMergedSolution } from '../../../../apps/generate/exercises/exercises.ts';
import { resolveAssignmentPoints } from '../../../../apps/grader/course/points.ts';
import { chapterNamed } from '../../../support.ts';
import { createFolderWith } from '../../grader/handed-in.ts';
import { gradeInProcess, gradeInSandbox } from '../in-process.ts';
import { withTinyGradings } from '../tiny-gradings.ts';
import { anyNote, breaksContract, changesState, typeError } from '../../../phrases.ts';
import { longTest } from '../../../tiers.ts';

const folder = createFolderWith({});

const voting = chapterNamed('03-voting');
const blankExercise = readFileSync('chapters/03-voting/exercise.ts', 'utf8');
const solution = readMergedSolution(voting);

/** Grades this source as chapter 3. Returns the outcome, with the points that its text states. */
async function gradeSource(source: string, { checksTypes = false, inSandbox = false } = {}) {
  const file = join(folder, 'handed-in.ts');
  writeFileSync(file, source);

  const grade = inSandbox ? gradeInSandbox : gradeInProcess;
  const flags = checksTypes ? [] : ['--skip-types'];
  const outcome = await withTinyGradings(() =>
    grade('3', file, '--runs', join(folder, 'my runs'), ...flags),
  );

  // "0 of 30 points: 0 passed, 7 failed, …"
  const points = Number(/^([\d.]+) of \d+ points: /m.exec(outcome.text)?.[1]);
  return { ...outcome, points };
}

/** Our solution with these rules unwritten. The keys are the constants that define the rules. */
function solutionWithGaps(ruleByConstant: Record<string, string>) {
  let source = `import { todo } from '../../lib/exercise/todo.ts';\n${solution}`;
  for (const [constant, rule] of Object.entries(ruleByConstant)) {
    // This matches from "const countVote = " to the start of its action, "then(me, reply) {".
    const upToAction = new RegExp(`(const ${constant} = .*?then\\(.*?\\) \\{)`, 's');
    source = source.replace(upToAction, `$1 todo('${rule}');`);
  }
  return source;
}

longTest(
  'an unfinished exercise earns the points of the attacks on its written rules',
  async (t) => {
    const unfinished = solutionWithGaps({ countVote: 'count-vote', grantVote: 'grant-vote' });

    const { points, text, ok } = await gradeSource(unfinished);

    // Three of the seven attacks test the written rules.
    t.equal(points, 2 + 1 + 1);
    t.match(text, /Not written yet: grant-vote, count-vote\./);
    t.notOk(ok);
  },
);

longTest(
  'an untouched exercise earns nothing, and neither does one without its rules',
  async (t) => {
    const withoutRules = `import { todo } from '../../lib/exercise/todo.ts';
export default { init: () => todo('grant-vote'), step: () => todo('grant-vote') };`;

    for (const source of [blankExercise, withoutRules]) {
      const { points } = await gradeSource(source);

      t.equal(points, 0);
    }
  },
);

longTest('a type error gets a note, but costs no points', async (t) => {
  const withTypeError = `${solution}\nconst unused: number = 'one';`;

  const { text, points } = await gradeSource(withTypeError, { checksTypes: true });

  t.equal(points, 30, 'full marks');
  t.match(text, anyNote);
  t.match(text, typeError);
  // "Note: Type error in handed-in.ts:148, at `unused`: This is a string, but it must be a number."
  t.match(text, /Note: Type error in handed-in\.ts:\d+, at `unused`: This is a /);
});

longTest(
  'a node whose state lacks a required field is told that it violates the contract',
  async (t) => {
    const withoutTerm = `export default { init: (id, peers) => ({ id, peers, role: 'follower' }), step: (state) => ({ state, effects: [] }) };`;

    const { text } = await gradeSource(withoutTerm, { inSandbox: true });

    t.match(text, /violates the contract/);
    t.match(text, breaksContract);
  },
);

longTest('a step that changes its state in place gets a note', async (t) => {
  const inPlace = `export default {
    init: (id, peers) => ({ id, peers, role: 'follower', currentTerm: 0, votedFor: null, steps: 0 }),
    step: (state) => { state.steps++; return { state, effects: [] }; },
  };`;

  const { text } = await gradeSource(inPlace, { inSandbox: true });

  t.match(text, /Note: During a step, your node modifies the state/);
  t.match(text, changesState);
});

longTest(
  "a failure in the sandbox is reported with the faulty line, its values, and the run's path",
  async (t) => {
    // The original allows one vote in a term. This allows any number, unless one is for itself.
    const votesTwice = solution.replace(
      'me.votedFor === null || me.votedFor === request.from',
      'me.votedFor !== me.id',
    );
    const faultyLine =
      votesTwice.split('\n').findIndex((line) => line.includes('has not voted for another')) + 1;
    const runFile = join(folder, 'my runs', '03-voting', 'safety.trace.jsonl');

    const { text } = await gradeSource(votesTwice, { inSandbox: true });

    const unwrapped = text.replace(/\n {2}│ +/g, ' ');
    // "The cause is in grant-vote (§5.2, Fig. 2 RequestVote 2, Followers 2), line 86."
    t.match(unwrapped, new RegExp(`The cause is in grant-vote \\(.*\\), line ${faultyLine}\\.`));
    // "… is true: votedFor is B, id is C"
    t.match(
      unwrapped,
      /your 'has not voted for another candidate this term' is true: votedFor is \w/,
    );
    // The command names a copy of the run, such as safety.353ffd98.trace.jsonl.
    const withoutHash = text.replace(/\.[0-9a-f]{8}\.trace/, '.trace');
    t.ok(
      withoutHash.includes(`raft-notebook run '${runFile}'`),
      'the path is quoted, as it has a space',
    );
  },
);

test('a points.json from an earlier release, with fewer tests, keeps its total', (t) => {
  // The chapter now has more tests than these four. The others must add nothing to the total.
  const oldPoints = { 'steady-leader': 1, 'even-split': 0, 'scattered-terms': 2.5, safety: 7 };
  const manifest = validatePointsManifest({ [voting.name]: oldPoints }, 'points.json');
  const allPassing = listGradedTests(voting).map((each) => buildPassingResult(voting, each));

  const tests = assignPoints(
    resolveAssignmentPoints([voting], manifest),
    [voting.name],
    allPassing,
  );

  const pointsOfFirstFour = tests.slice(0, 4).map(({ points }) => points);
  const total = 1 + 0 + 2.5 + 7;
  t.deepEqual(pointsOfFirstFour, [1, 0, 2.5, 7 - total / 2], 'the attacks get half, from safety');
  t.deepEqual(computeScore(tests), { points: total, maxPoints: total });
  t.end();
});

longTest(
  '--features Figure-2, despite its capital, gives a correct standalone Raft full marks',
  async (t) => {
    const file = join(folder, 'handed-in.ts');
    writeFileSync(file, readFileSync('test/plain/figure-2.ts'));
    const flags = ['--runs', join(folder, 'runs'), '--features', 'Figure-2'];

    const { text } = await withTinyGradings(() => gradeInProcess(file, ...flags));

    t.match(text, /^120 of 120 points/m);
    t.doesNotMatch(text, anyNote);
  },
);
