// The short form of a verdict shows the student's own code, with the line numbers of the student's file.

import test from 'tape';
import { buildSubmittedFromText } from '../../../../apps/grader/intake/imports.ts';
import { judgeJob } from '../../../../apps/grader/jobs/judge-job.ts';
import { assignmentNamed } from '../../../../chapters/teaching/assignments.ts';
import { milestones } from '../../../../chapters/capstone/teaching/milestones.ts';
import { assessNode } from '../../../../lib/grader/assess.ts';
import { renderProblem } from '../../../../lib/grader/render/render.ts';
import { buildDiagnostic } from '../../../../lib/grader/describe/describe.ts';
import { layOutProblem } from '../../../../lib/grader/render/screen.ts';
import { stripStyles } from '../../../../lib/terminal/text.ts';
import { solutionText } from '../../../apps/cli/solutions.ts';
import { loaded, nodeAfter } from '../../../chapters/capstone/partial.ts';

const voting = assignmentNamed('03-voting');
const solution = solutionText(voting);
const todo = "import { todo } from '../../lib/exercise/todo.ts';\n";

function screenOf(t, problem, text: string): string {
  const written = text.split('\n');
  for (const { line, lines } of problem.code)
    t.ok(
      lines.every((each, at) => written[line - 1 + at].includes(each)),
      `line ${line} is the student's`,
    );
  return layOutProblem('✗', problem, { columns: 80, rows: 19 }).map(stripStyles).join('\n');
}

async function problemIn(text: string, chapter = voting) {
  const submitted = buildSubmittedFromText(chapter, text);
  const { results } = await judgeJob({
    kind: 'runs',
    chapter: chapter.name,
    seed: 1,
    skipsSandbox: true,
    submitted,
  });
  return results.find(({ problem }) => problem).problem;
}

const judged = async (t, text: string, chapter = voting): Promise<string> =>
  screenOf(t, await problemIn(text, chapter), text);

test('a wrong condition comes with its values and its helpers, also while our rules stand in', async (t) => {
  const text = solution
    .replace(/me.votedFor === null \|\| .*from/, 'isFree(me)')
    .replace('me.votedFor = me.id;', "todo('start-election');");
  const helpers =
    'function isFree(me) {\n  return isAny(me.votedFor);\n}\nconst isAny = (vote) => vote !== 0;\n';
  const problem = await problemIn(todo + text + helpers);
  const screen = screenOf(t, problem, todo + text + helpers);
  t.deepEqual(problem.rules, ['grant-vote']);
  const values = problem.facts.filter((fact) => fact.includes('votedFor'));
  t.deepEqual(
    values.map((fact) => fact.includes('has not voted for another')),
    [true],
    'the values are those that the condition reads, and not those that the action leaves',
  );
  t.match(screen, /isFree\(me\),.*isAny\(me\.votedFor\).*vote !== 0/s);
  const action = 'me.votedFor = request.from;';
  t.ok(text.includes(action) && !screen.includes(action), 'the action is not at fault');
});

test('a throw has its error, its line, and its caller', async (t) => {
  const text = `${solution.replace('me.votedFor = me.id;', 'vote();')}function vote() {\n  throw new Error('oops');\n}\n`;
  t.match(
    await judged(t, text),
    /^✗ [^\n]*oops.*> ?\d+ │ +throw.*in start-election.*> ?\d+ │ +vote\(\)/s,
  );
});

test('a use of the clock has its line', async (t) => {
  const text = solution.replace('me.votedFor = me.id;', '$& Date.now();');
  t.match(await judged(t, text), /contract.*> ?\d+ │[^\n]*Date\.now/s);
});

test('of a rule that is still to be written, only the helpers are shown', async (t) => {
  const chapter = assignmentNamed('04-replication');
  const text = solutionText(chapter)
    .replace('me.commitIndex = majorityIndex(me);', "todo('advance-commit-index');")
    .replace(/function majorityIndex.*/, '$&\n  if (me.id) return 0;');
  const screen = await judged(t, todo + text, chapter);
  t.match(screen, /our version of advance-commit-index runs here.*if \(me\.id\) return 0/s);
  t.doesNotMatch(screen, /commitIndex = |your '/);
});

test('a node without rules is shown where it handles the event', (t) => {
  const text = nodeAfter(1).replace(/const isFree = .*/, 'const isFree = true;');
  const { results } = assessNode(milestones[0], loaded(text), 1, {
    source: { file: 'node.ts', text },
  }).explained();
  t.match(
    screenOf(t, results.find(({ isMain }) => isMain).problem, text),
    /node\.ts:\d+ handles RequestVote.*isFree = true/s,
  );
  t.end();
});

const problemOf = (...given) => renderProblem(buildDiagnostic(...given));

const miss = {
  kind: 'miss',
  harm: 'Nobody leads.',
  problem: 'A is candidate',
  acts: [{}],
  plan: { script: {} },
};

test('both of two blamed rules are shown', (t) => {
  const blamed = (rule) => ({
    foundBy: 'swapping',
    rule,
    isInSubmission: true,
    step: 1,
    node: 'A',
    fields: [{ name: 'votedFor', theirs: null, ours: 'A' }],
    missing: [],
    extra: [],
  });
  const cause = { ...blamed('grant-vote'), alternative: blamed('start-election') };
  const problem = problemOf(
    voting,
    { shortest: miss, cause },
    { file: 'a.ts', text: solution },
    [],
  );
  t.match(
    screenOf(t, problem, solution),
    /in grant-vote or in start-election.*= request\.from.*= me\.id/s,
  );
  t.end();
});

test('a missed goal without a cause tells what stands still', (t) => {
  const standstill = {
    says: 'A asks 9 times.',
    facts: [{ step: 2, says: 'B refuses' }],
    stuck: [],
  };
  t.deepEqual(problemOf(voting, { shortest: { ...miss, standstill } }, undefined, []), {
    says: 'Nobody leads. A is candidate.',
    facts: ['A asks 9 times.'],
    code: [],
  });
  t.end();
});

test('a missing guard comes with the values that it would read, and its name only in the answer', async (t) => {
  const guard = 'the reply is from the current term';
  const text = solution.replace(RegExp(`'${guard}': .*`), '');
  const problem = await problemIn(text);
  const screen = screenOf(t, problem, text).replace(/\s+/g, ' ');
  const [, ofReply, ofNode] =
    /▶ .*RequestVoteReply .*?: term (\d+).* currentTerm (\d+)/.exec(screen) ?? [];
  t.ok(Number(ofReply) < Number(ofNode), 'both terms are there');
  for (const secret of [guard, 'What must hold'])
    t.deepEqual([screen.includes(secret), problem.answer.join().includes(secret)], [false, true]);
});

test('a stall is blamed on the step that causes it, and only the answer has what ours does', async (t) => {
  const chapter = assignmentNamed('06-partitions');
  const text = solutionText(chapter).replace(/me\.log = .*noOp.*/, '');
  const { says, facts, answer } = await problemIn(text, chapter);
  const [, leader] = /\. The leader (\w) has/.exec(says) ?? [];
  t.match(facts.join('\n'), RegExp(`sees ${leader} with .*commitIndex 0.*\n.*log is still \\[t1 `));
  t.deepEqual(
    [facts, answer].map((each) => /ours appends/.test(each.join())),
    [false, true],
  );
});

test("of a rule with a task, only the student's own condition is shown", async (t) => {
  const text = solution
    .replace(/'the reply is from the current term': .*/, "'it counts': () => true,")
    .replace("'the vote was granted'", "'is a yes'");
  const screen = await judged(t, text);
  t.match(screen, /your 'it counts' is true.*your 'is a yes' is true.*'it counts': \(\) => true/s);
  t.ok(text.includes('is still a candidate') && !screen.includes("your 'is still a candidate'"));
});
