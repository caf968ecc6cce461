// A "problem" is the short form of a verdict, which `watch` shows on one screen. It has a sentence
// (`says`), `facts` from the failing run, the student's own `code` with its line numbers, and an
// `answer` that stays hidden until the student asks. Most tests plant a mistake in a solution.

import test from 'tape';
import { buildSubmittedFromText } from '../../../../apps/grader/intake/imports.ts';
import { judgeJob } from '../../../../apps/grader/jobs/judge-job.ts';
import { assignmentNamed } from '../../../../chapters/teaching/assignments.ts';
import { milestones } from '../../../../chapters/capstone/teaching/milestones.ts';
import { renderProblem } from '../../../../lib/grader/render/render.ts';
import { buildExplanation } from '../../../../lib/grader/describe/describe.ts';
import { layOutProblem } from '../../../../lib/grader/render/screen.ts';
import { stripStyles } from '../../../../lib/terminal/text.ts';
import { solutionText } from '../../../apps/cli/solutions.ts';
import { loaded, nodeAfter } from '../../../chapters/capstone/partial.ts';
import { explainExercise, explainWitness } from '../witness.ts';

const voting = assignmentNamed('03-voting');
const solution = solutionText(voting);
const todoImport = "import { todo } from '../../lib/exercise/todo.ts';\n";

/** Returns the problem of an exercise with this text in a run that exposes its mistake. */
async function findProblem(text: string, run: string, chapter = voting) {
  const { problem } = await explainExercise(chapter, text, run);
  return problem;
}

/** Grades an exercise as a job does, which also finds the line at which a step fails. */
async function findProblemInJob(text: string) {
  const submitted = buildSubmittedFromText(voting, text);
  const { results } = await judgeJob({
    kind: 'runs',
    chapter: voting.name,
    seed: 1,
    skipsSandbox: true,
    submitted,
  });
  return results.find(({ problem }) => problem).problem;
}

/** Returns the problem as plain text, laid out for a small terminal. */
const drawScreen = (problem): string =>
  layOutProblem('✗', problem, { columns: 80, rows: 19 }).map(stripStyles).join('\n');

/** Asserts that each excerpt of code in the problem is in `text`, at the line that it claims. */
function assertExcerptsAreFrom(t, problem, text: string) {
  const studentLines = text.split('\n');
  for (const { line, lines } of problem.code) {
    t.ok(
      lines.every((shown, offset) => studentLines[line - 1 + offset].includes(shown)),
      `line ${line} is the student's`,
    );
  }
}

test('a wrong condition is shown with its values and helpers', async (t) => {
  // grant-vote no longer tests `me.votedFor === null || me.votedFor === request.from`, but calls a
  // helper that is always true.
  const rules = solution.replace(/me.votedFor === null \|\| .*from/, 'isFree(me)');
  const helpers =
    'function isFree(me) {\n  return isAny(me.votedFor);\n}\nconst isAny = (vote) => vote !== 0;\n';
  const text = rules + helpers;

  const problem = await findProblem(text, 'recovery 7');
  const screen = drawScreen(problem);

  assertExcerptsAreFrom(t, problem, text);
  t.deepEqual(problem.rules, ['grant-vote']);
  // Exactly one fact mentions votedFor, and it is about "has not voted for another candidate…".
  const factsAboutVote = problem.facts.filter((fact) => fact.includes('votedFor'));
  t.deepEqual(
    factsAboutVote.map((fact) => fact.includes('has not voted for another')),
    [true],
    'the values are those that the condition reads, and not those that the action leaves',
  );
  //   88 │   isFree(me),
  //  149 │   return isAny(me.votedFor);
  //  151 │ const isAny = (vote) => vote !== 0;
  t.match(screen, /isFree\(me\),.*isAny\(me\.votedFor\).*vote !== 0/s);
  const action = 'me.votedFor = request.from;';
  t.ok(rules.includes(action) && !screen.includes(action), 'the correct action is not shown');
});

test('a throw is shown with its message, its line, and the line of its caller', async (t) => {
  const throwingHelper = "function vote() {\n  throw new Error('oops');\n}\n";
  const text = solution.replace('me.votedFor = me.id;', 'vote();') + throwingHelper;

  const problem = await findProblemInJob(text);

  assertExcerptsAreFrom(t, problem, text);
  // ✗ A node fails in a step: oops
  // >148 │   throw new Error('oops');
  // exercise.ts:62 in start-election
  // > 62 │   vote();
  t.match(
    drawScreen(problem),
    /^✗ [^\n]*oops.*> ?\d+ │ +throw.*in start-election.*> ?\d+ │ +vote\(\)/s,
  );
});

test('a forbidden use of the clock is shown with its line', async (t) => {
  const text = solution.replace('me.votedFor = me.id;', '$& Date.now();');

  const problem = await findProblemInJob(text);

  assertExcerptsAreFrom(t, problem, text);
  // ✗ the node violates the contract: Date cannot be used: a node has no clock. …
  // > 62 │   me.votedFor = me.id; Date.now();
  t.match(drawScreen(problem), /contract.*> ?\d+ │[^\n]*Date\.now/s);
});

test("if a wrong helper keeps a rule from reaching its todo, the student's condition and the helper are shown", async (t) => {
  const chapter = assignmentNamed('04-replication');
  // The action of advance-commit-index is unwritten, and majorityIndex always returns 0.
  const rules = solutionText(chapter)
    .replace('me.commitIndex = majorityIndex(me);', "todo('advance-commit-index');")
    .replace(/function majorityIndex.*/, '$&\n  if (me.id) return 0;');
  const text = todoImport + rules;

  const problem = await findProblem(text, 'replicates 0', chapter);
  const screen = drawScreen(problem);

  assertExcerptsAreFrom(t, problem, text);
  // your 'a majority has stored an uncommitted entry' is false: …
  //  138 │   if (me.id) return 0;
  t.match(screen, /your '[^']+' is false.*if \(me\.id\) return 0/s);
});

test('for a node without rules, the code that handles the event is shown', (t) => {
  // This node for the capstone's first milestone votes even if it has voted for another candidate.
  const text = nodeAfter(1).replace(/const isFree = .*/, 'const isFree = true;');
  const source = { file: 'node.ts', text };

  const { problem } = explainWitness(milestones[0], loaded(text), 'recovery 2', { source });

  assertExcerptsAreFrom(t, problem, text);
  // node.ts:73 handles RequestVote
  //  160 │   const isFree = true;
  t.match(drawScreen(problem), /node\.ts:\d+ handles RequestVote.*isFree = true/s);
  t.end();
});

/** A made-up failing run in which the cluster misses its goal. */
const missedGoal = {
  kind: 'miss',
  harm: 'Nobody leads.',
  problem: 'A is candidate',
  acts: [{}],
  plan: { script: {} },
};

test('if the cause may be in either of two rules, the code of both is shown', (t) => {
  const causeIn = (rule) => ({
    foundBy: 'swapping',
    rule,
    isInSubmission: true,
    step: 1,
    node: 'A',
    fields: [{ name: 'votedFor', theirs: null, ours: 'A' }],
    missing: [],
    extra: [],
  });
  const cause = { ...causeIn('grant-vote'), alternative: causeIn('start-election') };
  const source = { file: 'a.ts', text: solution };

  const problem = renderProblem(buildExplanation(voting, { shortest: missedGoal, cause }, source));

  assertExcerptsAreFrom(t, problem, solution);
  // "The cause is in grant-vote or in start-election." Then come the lines in which they set
  // votedFor: `me.votedFor = request.from;` and `me.votedFor = me.id;`.
  t.match(drawScreen(problem), /in grant-vote or in start-election.*= request\.from.*= me\.id/s);
  t.end();
});

test('a missed goal without a known cause shows where the cluster is stuck, and no code', (t) => {
  const standstill = {
    says: 'A asks 9 times.',
    facts: [{ step: 2, says: 'B refuses' }],
    stuck: [],
  };
  const shortest = { ...missedGoal, standstill };

  const problem = renderProblem(buildExplanation(voting, { shortest }));

  t.deepEqual(problem, {
    says: 'Nobody leads. A is candidate.',
    facts: ['A asks 9 times.'],
    code: [],
  });
  t.end();
});

test('for a missing condition, the values are shown, but only the answer names it', async (t) => {
  // Without this condition, count-vote counts votes from earlier terms.
  const condition = 'the reply is from the current term';
  const text = solution.replace(RegExp(`'${condition}': .*`), '');

  const problem = await findProblem(text, 'recovery 5');
  const screen = drawScreen(problem).replace(/\s+/g, ' ');

  assertExcerptsAreFrom(t, problem, text);
  // The marked step has the form "▶ … RequestVoteReply from …: term <n> … currentTerm <n>".
  const [, replyTerm, nodeTerm] =
    /▶ .*RequestVoteReply .*?: term (\d+).* currentTerm (\d+)/.exec(screen) ?? [];
  t.ok(Number(replyTerm) < Number(nodeTerm), "the screen has the reply's term and the node's");
  for (const spoiler of [condition, 'What must hold']) {
    t.deepEqual(
      [screen.includes(spoiler), problem.answer.join().includes(spoiler)],
      [false, true],
      `"${spoiler}" is not on the screen, but in the answer`,
    );
  }
});

test('for a missing no-op, the facts show the election, and only the answer has the fix', async (t) => {
  // Without the line that appends a no-op, a new leader never commits the entries that it inherits.
  const chapter = assignmentNamed('06-partitions');
  const text = solutionText(chapter).replace(/me\.log = .*noOp.*/, '');

  const { says, facts, answer } = await findProblem(text, 'inherited-entries 0', chapter);

  // `says` names the leader that is stuck: "… The leader C has …".
  const [, leader] = /\. The leader (\w) has/.exec(says) ?? [];
  // the rule sees C with peers [A, B], currentTerm 2, log [t1 x=1], commitIndex 0, nextIndex {}
  // afterward, log is still [t1 x=1]
  t.match(facts.join('\n'), RegExp(`sees ${leader} with .*commitIndex 0.*\n.*log is still \\[t1 `));
  t.deepEqual(
    [facts, answer].map((lines) => /ours appends/.test(lines.join())),
    [false, true],
    'what our rule appends is not in the facts, but in the answer',
  );
});

test("the facts report the conditions that the student wrote, and not the exercise's own", async (t) => {
  // In count-vote, the student has replaced the check of the term, and has named another condition
  // differently. 'is still a candidate' comes with the exercise.
  const text = solution
    .replace(/'the reply is from the current term': .*/, "'it counts': () => true,")
    .replace("'the vote was granted'", "'is a yes'");

  const problem = await findProblem(text, 'recovery 5');
  const screen = drawScreen(problem);

  assertExcerptsAreFrom(t, problem, text);
  // your 'it counts' is true
  // your 'is a yes' is true: RequestVoteReply.voteGranted is true
  //  107 │ 'it counts': () => true,
  t.match(screen, /your 'it counts' is true.*your 'is a yes' is true.*'it counts': \(\) => true/s);
  t.ok(
    text.includes('is still a candidate') && !screen.includes("your 'is still a candidate'"),
    "the condition that comes with the exercise is not called the student's",
  );
});
