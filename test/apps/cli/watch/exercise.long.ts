// Which one problem `watch --once` ends with.

import test from 'tape';
import { readPackageFile } from '../../../../lib/root.ts';
import { exerciseFile } from '../../../../lib/chapter/files.ts';
import { chapterNamed } from '../../../support.ts';
import { createFolderWith } from '../../grader/handed-in.ts';
import { runCliIn } from '../short-gradings.ts';
import { solutionText } from '../solutions.ts';

function watched(chapter: string, text: string) {
  const { status, stdout } = runCliIn(createFolderWith({ 'exercise.ts': text }), [
    'watch',
    chapter,
    'exercise.ts',
    '--once',
  ]);
  const [list, problem] = stdout.split(/^Chapter \d+ {3}.*\n\n/m);
  return { status, list, problem };
}

const voting = solutionText(chapterNamed('03-voting'));
const votingIf = (condition: string) => voting.replace('me.votedFor === null', condition);

test('a syntax error comes before a type error, and that before a failing run', (t) => {
  const mistyped = votingIf('me.votedFor !== 1');
  const unclosed = watched('3', mistyped.replace('me.votedFor = request.from;', 'if (me) { $&'));
  t.match(unclosed.problem, /^✗ [^]*\nexercise.ts:\d+\n[^]*if \(me\) \{/);
  t.match(watched('3', mistyped).problem, /^✗ Type error[^]*\n> *\d+ │ .*me.votedFor !== 1/);
  const { status, list, problem } = watched('3', votingIf('me.votedFor !== me.id'));
  t.equal(status, 1);
  t.match(list, /✗ Voting: Is safe[^]*\n[\d.]+ of \d+ points: \d+ passed, \d+ failed/);
  t.match(problem, /See this run[^]*General hint: .* grant-vote\n$/);
  t.end();
});

test('a safe solution that does not do its task is solved, is told so, and can be stepped through', (t) => {
  const ours = solutionText(chapterNamed('04-replication'));
  const lazy = ours.replace('while (me.lastApplied < me.commitIndex)', 'while (me.id === "")');
  const { status, list, problem } = watched('4', lazy);
  t.equal(status, 0);
  t.match(list, /45 of 45 points/);
  t.match(
    problem,
    /is solved[^]*Note \(no points lost\): A node does not apply all its committed entries/,
  );
  t.doesNotMatch(watched('4', ours).problem, /Note \(/);
  const home = createFolderWith({ 'exercise.ts': lazy });
  const { stdout } = runCliIn(home, ['run', '4', '--exercise', 'exercise.ts', '--print']);
  t.match(stdout, /Your node took/);
  t.doesNotMatch(stdout, /apply-committed has more to do/, 'a note stops no run');
  t.end();
});

test('a blank exercise names one rule to write, and shows its todo', (t) => {
  const chapter = chapterNamed('04-replication');
  const { status, list, problem } = watched(
    '4',
    readPackageFile('chapters/04-replication/exercise.ts'),
  );
  const first = chapter.attacks[0].rule;
  t.equal(status, 1);
  t.match(problem, RegExp(`^→ Write ${first}\\.[^]*\\n> *\\d+ │ .*todo\\(`));
  t.deepEqual(
    Object.keys(chapter.hints).filter(
      (rule) => rule.includes('-') && (list + problem).includes(rule),
    ),
    [first],
  );
  t.end();
});

test('a node that is only slower is told so, and the help explains the exit code', (t) => {
  const text = solutionText(chapterNamed('05-conflict-backoff'));
  const { status, problem } = watched(
    '5',
    text.replace('lastOfTerm > 0 ? lastOfTerm + 1 : conflictIndex', 'conflictIndex'),
  );
  t.equal(status, 0);
  t.match(
    problem.replace(/\s+/g, ' '),
    /^✗ Attack \d.*can only cause a delay.*:\d+ in jump-back.*nextIndex/,
  );
  t.match(
    runCliIn('.', ['watch', '--help']).stdout.replace(/\s+/g, ' '),
    /0 if no `todo` is left and every test passes/,
  );
  t.end();
});

test('a lost attack comes with a guard in the action, its values, and its prints', (t) => {
  const { problem } = watched(
    '3',
    readPackageFile(exerciseFile(chapterNamed('03-voting')))
      .replace("todo('count-vote')", 'true')
      .replace(
        /me\.votesGranted = \[\.\.\./,
        "console.log('got', reply.from);\nif (me.votedFor) $&",
      ),
  );
  t.match(problem, /^✗ Attack 3[^]*│ +if \(me\.votedFor\)[^]*sees .*votedFor A[^]*│ A: got B/);
  t.end();
});

test('a rule that throws in an attack gets its line', (t) => {
  const { problem } = watched(
    '3',
    voting.replace('me.votedFor = request.from;', "JSON.parse('');"),
  );
  t.match(problem, /\n> *\d+ │ +JSON\.parse/);
  t.end();
});

test('a solved exercise comes with a sample of its prints', (t) => {
  const { status, problem } = watched(
    '3',
    voting.replace('me.votedFor = request.from;', "$& console.log('I vote');"),
  );
  t.equal(status, 0);
  t.match(problem, /^✓ Chapter 3 is solved[^]*│ .*I vote/);
  t.end();
});

test('a rule that breaks the contract gets its hint, too', (t) => {
  const { problem } = watched(
    '3',
    voting.replace('me.votedFor = request.from;', `$& me.role = JSON.parse('"voter"');`),
  );
  t.match(problem, /violates the contract[^]*General hint: .* grant-vote\n$/);
  t.end();
});
