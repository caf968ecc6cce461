// `watch --once` prints the list of tests, and then a single problem: an error, a lost attack, a
// failing test, the next rule to write, or that the exercise is solved. These tests check which,
// and how it is shown.

import test from 'tape';
import { readPackageFile } from '../../../../lib/files/root.ts';
import { exerciseFile } from '../../../../lib/chapter/files.ts';
import { chapterNamed } from '../../../support.ts';
import { createFolderWith } from '../../grader/handed-in.ts';
import { runCliIn } from '../command.ts';
import { solutionText } from '../solutions.ts';
import { doJob, playRuns, unwrap, watchOnceIn } from './once.ts';
import { onlyDelays, regex } from '../../../phrases.ts';

/** Runs `watch --once` on this text, and splits the output at the heading, "Chapter 3   …". */
async function watchOnce(chapter: string, text: string, answer = playRuns) {
  const folder = createFolderWith({ 'exercise.ts': text });
  const { status, output, jobs } = await watchOnceIn(folder, [chapter, 'exercise.ts'], answer);
  const [list, problem] = output.split(/^Chapter \d+ {3}.*\n\n/m);
  return { status, list, problem, jobs };
}

const voting = solutionText(chapterNamed('03-voting'));

// The tests patch these parts of the rule grant-vote: its condition, and a line of its action.
const hasNotVoted = 'me.votedFor === null';
const recordVote = 'me.votedFor = request.from;';

/** The condition is always true, so this node also votes twice, and fails the tests. */
const withTypeError = voting.replace(hasNotVoted, 'me.votedFor !== 1');

test('a syntax error is shown in place of a type error', async (t) => {
  const withUnclosedBrace = withTypeError.replace(recordVote, 'if (me) { $&');

  const { problem } = await watchOnce('3', withUnclosedBrace, doJob);

  // "✗ Your code cannot be loaded: …", then "exercise.ts:92", then "> 92 │     if (me) { …"
  t.match(problem, /^✗ [^]*\nexercise.ts:\d+\n[^]*if \(me\) \{/);
});

test('a type error is shown in place of the failing run that it causes', async (t) => {
  const { problem } = await watchOnce('3', withTypeError, doJob);

  // "✗ Type error: These two values can never be equal: …", then "> 87 │       me.votedFor !== 1 …"
  t.match(problem, /^✗ Type error[^]*\n> *\d+ │ .*me.votedFor !== 1/);
});

test('a node that votes twice gets its failed tests, and commands for the run and a hint', async (t) => {
  const votesTwice = voting.replace(hasNotVoted, 'me.votedFor !== me.id');

  const { status, list, problem, jobs } = await watchOnce('3', votesTwice);

  t.equal(status, 1);
  t.same(
    jobs.map(({ kind, skipsSandbox }) => ({ kind, skipsSandbox })),
    ['runs', 'types'].map((kind) => ({ kind, skipsSandbox: true })),
  );
  t.match(list, /grant-vote/, 'the list names the faulty rule');
  // "✗ Voting: Is safe, whatever the network does …", then "13 of 30 points: 7 passed, 7 failed"
  t.match(list, /✗ Voting: Is safe[^]*\n\d+ of \d+ points: \d+ passed, \d+ failed/);
  // "See this run: npx raft-notebook run …", then "General hint: npx … hint 3 grant-vote"
  t.match(problem, /See this run[^]*General hint: .* grant-vote\n$/);
});

const replication = solutionText(chapterNamed('04-replication'));

/** The loop that applies committed entries never runs. That is safe. */
const withoutApplyLoop = replication.replace(
  'while (me.lastApplied < me.commitIndex)',
  'while (me.id === "")',
);

test('a node that leaves committed entries unapplied is solved, but gets a note', async (t) => {
  const { status, list, problem } = await watchOnce('4', withoutApplyLoop);

  t.equal(status, 0);
  t.match(list, /45 of 45 points/);
  // The note follows "✓ Chapter 4 is solved." and the list of the attacks.
  t.match(
    problem,
    /is solved[^]*Note \(no points lost\): A node does not apply all its committed entries/,
  );
});

test('`run` does not stop a node for leaving committed entries unapplied', (t) => {
  const folder = createFolderWith({ 'exercise.ts': withoutApplyLoop });

  const { stdout } = runCliIn(folder, ['run', '4', 'exercise.ts', '--scenario', 'one-entry']);

  // "Your node took 10 of the 10 steps of this scenario."
  t.match(stdout, /Your node took/);
  t.doesNotMatch(stdout, /apply-committed has more to do/, 'the check behind the note is silent');
  t.end();
});

test('for a blank exercise, watch names only the first rule to write, and shows its todo', async (t) => {
  const chapter = chapterNamed('04-replication');
  const firstRule = chapter.attacks[0].rule;
  const blank = readPackageFile('chapters/04-replication/exercise.ts');

  const { status, list, problem } = await watchOnce('4', blank);

  t.equal(status, 1);
  // "→ Write check-consistency.", then "> 31 │ … => todo('check-consistency'),"
  t.match(problem, RegExp(`^→ Write ${firstRule}\\.[^]*\\n> *\\d+ │ .*todo\\(`));
  // A name without a hyphen could also appear as an ordinary word.
  const ruleNames = Object.keys(chapter.hints).filter((name) => name.includes('-'));
  const mentionedRules = ruleNames.filter((name) => (list + problem).includes(name));
  t.deepEqual(mentionedRules, [firstRule]);
});

test('a node that is only slower than ours is shown its lost attack, and exits with 1', async (t) => {
  // After a rejection, this leader goes back too far, and resends entries that the follower has.
  const solution = solutionText(chapterNamed('05-conflict-backoff'));
  const slower = solution.replace(
    'lastOfTerm > 0 ? lastOfTerm + 1 : conflictIndex',
    'conflictIndex',
  );

  const { status, problem } = await watchOnce('5', slower);

  t.equal(status, 1);
  // "✗ Attack 5: logs that part in the middle of a term …", and later the code of jump-back.
  t.match(unwrap(problem), regex`^✗ Attack \d.*${onlyDelays}.*:\d+ in jump-back.*nextIndex`);
});

test('the help says that the exit code is 0 only for a solved exercise', (t) => {
  const { stdout } = runCliIn('.', ['watch', '--help']);

  t.match(unwrap(stdout), /0 if the exercise is solved/);
  t.end();
});

test("a lost attack shows an `if` in the rule's action, the value it reads, and the prints", async (t) => {
  // This count-vote counts every reply, even a refusal. Its action prints, and has an `if`.
  const exercise = readPackageFile(exerciseFile(chapterNamed('03-voting')))
    .replace("todo('count-vote')", 'true')
    .replace(/me\.votesGranted = \[\.\.\./, "console.log('got', reply.from);\nif (me.votedFor) $&");

  const { problem } = await watchOnce('3', exercise);

  // "✗ Attack 3: a voter that says no", then the code, then "the rule sees role candidate,
  // currentTerm 1, votedFor A, …", and then "Your code printed:\n  │ A: got B".
  t.match(problem, /^✗ Attack 3[^]*│ +if \(me\.votedFor\)[^]*sees .*votedFor A[^]*│ A: got B/);
});

test('if a rule throws in an attack, the line that throws is marked', async (t) => {
  const exercise = voting.replace(recordVote, "JSON.parse('');");

  const { problem } = await watchOnce('3', exercise);

  // "> 92 │   JSON.parse('');"
  t.match(problem, /\n> *\d+ │ +JSON\.parse/);
});

test('a solved exercise is shown a sample of what it has printed', async (t) => {
  const exercise = voting.replace(recordVote, "$& console.log('I vote');");

  const { status, problem } = await watchOnce('3', exercise);

  t.equal(status, 0);
  // "✓ Chapter 3 is solved. …", then lines such as "│ B: I vote".
  t.match(problem, /^✓ Chapter 3 is solved[^]*│ .*I vote/);
});

test("if a rule sets an invalid role, watch offers that rule's hint", async (t) => {
  // JSON.parse hides the invalid value from the type checker.
  const exercise = voting.replace(recordVote, `$& me.role = JSON.parse('"voter"');`);

  const { problem } = await watchOnce('3', exercise);

  // "✗ The node violates the contract: `role` must be …", then "General hint: … hint 3 grant-vote"
  t.match(problem, /violates the contract[^]*General hint: .* grant-vote\n$/);
});

test('in a bug hunt, the list of tests does not name the rule that loses an attack', async (t) => {
  const withLowMajority = voting.replace(/length >= majority\(me\)/, '$& - 1');
  const folder = createFolderWith({ 'bug.ts': withLowMajority });

  const { status, output } = await watchOnceIn(folder, ['3', 'bug.ts', '--bug']);

  const [list, problem] = output.split(/^Chapter 3 {3}/m);
  t.equal(status, 1);
  t.doesNotMatch(list, /become-leader/);
  t.match(problem, /become-leader/, 'without a terminal, the problem holds nothing back');
});
