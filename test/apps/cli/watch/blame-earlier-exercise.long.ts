// An exercise normally builds on our solutions to the earlier chapters. With `--own`, it builds on
// the student's earlier exercises, and `watch` tries that anyway once a chapter is solved. These
// tests check what `watch` and `run` then say, mostly in chapter 4 with a mistake in chapter 3.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { loadOpeningFromFile } from '../../../../apps/grader/student-runs.ts';
import { findRuleSource } from '../../../../lib/exercise/earlier-exercises.ts';
import { readPackageFile } from '../../../../lib/files/root.ts';
import { filesOf } from '../../../released/files.ts';
import { chapterNamed } from '../../../support.ts';
import { createFolderWith } from '../../grader/handed-in.ts';
import { runCliIn, startWatchIn } from '../short-gradings.ts';
import { solutionText, fillInRules } from '../solutions.ts';

const termsFile = 'chapters/02-terms/exercise.ts';
const votingFile = 'chapters/03-voting/exercise.ts';
const replicationFile = 'chapters/04-replication/exercise.ts';

const terms = solutionText(chapterNamed('02-terms'));
const voting = solutionText(chapterNamed('03-voting'));
const replication = solutionText(chapterNamed('04-replication'));

/** Chapter 3, but grant-vote lets a node vote again unless it has voted for itself. */
const votesTwice = voting.replace('me.votedFor === null', 'me.votedFor !== me.id');

/** Chapter 3, but count-vote counts no vote, and is not exported. */
const withUnexportedRule = voting
  .replace('=> reply.voteGranted', '=> false')
  .replace('export const countVote', 'const countVote');

/** Creates a project in which chapters 2 to 4 are solved, except where `files` replaces them. */
const createProject = (files: Record<string, string> = {}) =>
  createFolderWith({
    [termsFile]: terms,
    [votingFile]: voting,
    [replicationFile]: replication,
    ...files,
  });

const unwrap = (text: string) => text.replace(/\s+/g, ' ');

/** Runs `watch 4 --once`. `output` is what follows the list of tests, without line breaks. */
function watchChapter4(files: Record<string, string>, ...flags: string[]) {
  const { status, stdout } = runCliIn(createProject(files), ['watch', '4', '--once', ...flags]);
  const headingStart = stdout.search(/^Chapter 4 {3}/m);
  return { status, output: unwrap(stdout.slice(headingStart)) };
}

const lineNumberOf = (part: string, text: string) => text.split(part)[0].split('\n').length;

test('a mistake in an earlier chapter is shown in its own file, and fails only with --own', (t) => {
  // Chapter 4 refines grant-vote, but the faulty condition is in chapter 3's file. The pattern
  // wants the blame, the file and line, the faulty code, and "npx raft-notebook hint 3 grant-vote".
  const line = lineNumberOf("'has not voted for another", voting);
  const blamesChapter3 = RegExp(
    `Your node fails with your chapter 3 code\\..*03-voting.exercise.ts:${line} in grant-vote.*!== me.id.*hint 3 grant-vote`,
  );

  const withOwn = watchChapter4({ [votingFile]: votesTwice }, '--own');
  const withoutOwn = watchChapter4({ [votingFile]: votesTwice });

  t.equal(withOwn.status, 1);
  t.match(withOwn.output, blamesChapter3);

  t.equal(withoutOwn.status, 0);
  // "45 of 45 points ✓ Chapter 4 is solved. … the problem below costs no points."
  t.match(withoutOwn.output, /(\d+) of \1 points ✓ Chapter 4 is solved.*costs no points/);
  t.match(withoutOwn.output, blamesChapter3);
  t.end();
});

test('if a later chapter replaces a `then` with a check in it, watch points to that check', (t) => {
  // This moves grant-vote's check from its condition (`when`) into its action (`then`).
  const guard = 'if (me.votedFor && me.votedFor !== request.from) return;';
  const exercise = voting
    .replace('me.votedFor === null', 'true')
    .replace('me.votedFor = request.from;', `${guard} $&`);
  const project = createFolderWith({
    [votingFile]: exercise,
    'chapters/08-persistence/exercise.ts': solutionText(chapterNamed('08-persistence')),
  });

  const { stdout } = runCliIn(project, ['watch', '8', '--once', '--own']);

  // "A later chapter replaces the `then` of grant-vote, so your `if` on line 92 no longer runs."
  const line = lineNumberOf(guard, exercise);
  t.match(
    unwrap(stdout),
    RegExp(`replaces the .then. of grant-vote, so your .if. on line ${line} no`),
  );
  t.end();
});

test("if chapter 3's `majority` is one too small, it is shown with its caller in chapter 4", (t) => {
  // Chapter 3 makes up for the missing `+ 1` by comparing with `>`. Chapter 4 doesn't.
  const exercise = voting
    .replace('>= majority(me)', '> majority(me)')
    .replace(
      /(const majority =).*/,
      '$1 (me: NodeState) => Math.floor((me.peers.length + 1) / 2);',
    );
  const line = lineNumberOf('const majority', exercise);

  const { output } = watchChapter4({ [votingFile]: exercise }, '--own');

  t.match(output, /Your node fails with your chapter 3 code\./);
  // "uses majorityIndex (line 136) and majority from your chapter 3 (chapters/…/exercise.ts:34)"
  t.match(
    output,
    RegExp(
      `uses majorityIndex .line \\d+. and majority from your chapter 3 .${votingFile}:${line}.`,
    ),
  );
  // The excerpts' labels: "…:34 in majority, from chapter 3", and later "…:136 in majorityIndex".
  t.match(output, RegExp(`:${line} in majority, from chapter 3.* in majorityIndex`));
  t.end();
});

test('a faulty helper in chapter 3 is shown, even if only chapter 4 calls it', (t) => {
  // Chapter 3 counts its votes without `majority`, which always returns 1.
  const exercise = voting
    .replace('>= majority(me)', '> (me.peers.length + 1) / 2')
    .replace(/(const majority = .*=>).*/, '$1 1;');
  const line = lineNumberOf('const majority', exercise);

  const { output } = watchChapter4({ [votingFile]: exercise }, '--own');

  // "… fails with your chapter 3 code. … exercise.ts:34 in majority, from chapter 3"
  t.match(output, RegExp(`your chapter 3 code\\..*:${line} in majority, from chapter 3`));
  t.end();
});

test("an exception in an unfinished exercise is shown at its line in the student's file", (t) => {
  // Only grant-vote is written. Our code fills in the other todos, which must not shift the line.
  const unfinished = fillInRules(readPackageFile(votingFile), ['grant-vote'], voting);
  const exercise = unfinished.replace('me.votedFor = request.from;', "throw new Error('oops');");

  const { output } = watchChapter4({ [votingFile]: exercise }, '--own');

  // "… the todos in chapter 3: adopt-newer-term, count-vote, become-leader, and majority."
  t.match(
    output,
    /Our code is used for what still reaches a todo in chapter 3: [^.]*count-vote, become-leader/,
  );
  // "… fails with your chapter 3 code. … > 58 │ throw new Error('oops');"
  t.match(output, RegExp(`your chapter 3 code\\..*> ?${lineNumberOf('oops', exercise)} │ throw`));
  t.end();
});

test('a mistake in the watched chapter is not blamed on an earlier one', (t) => {
  // This node votes for a candidate even if the candidate's log is out of date.
  const exercise = replication.replace('isUpToDate(request, me.log)', 'true');

  const { output } = watchChapter4({ [replicationFile]: exercise }, '--own');

  // "chapters/04-replication/exercise.ts:223 in grant-vote"
  t.match(output, /04-replication.exercise.ts:\d+ in grant-vote/);
  t.doesNotMatch(output, /fails with your chapter/);
  t.end();
});

test('our solution is used for an earlier exercise that is missing or has a syntax error', (t) => {
  const withSyntaxError = `${votesTwice} {`;

  const { status, output } = watchChapter4({ [votingFile]: withSyntaxError }, '--own');

  t.equal(status, 0);
  t.match(
    output,
    /chapter 1, which you haven't written\. Our code is used for chapter 3, because the current/,
  );
  t.end();
});

test("a student's rule is used if `export { … }` exports it, even beside rules with todos", (t) => {
  const unfinished = fillInRules(readPackageFile(votingFile), ['count-vote'], withUnexportedRule);

  for (const text of [withUnexportedRule, unfinished]) {
    const exercise = `${text}\nexport { countVote };`;

    const { status, output } = watchChapter4({ [votingFile]: exercise }, '--own');

    // The rule is faulty, so the failure shows that it ran: "The cause is in count-vote."
    t.equal(status, 1);
    t.match(output, /Your node fails with your chapter 3 code\..*in count-vote/);
  }
  t.end();
});

test("watch and run say that our rule is used in place of one that isn't exported", (t) => {
  const files = { [votingFile]: withUnexportedRule };

  const watched = watchChapter4(files, '--own');
  const played = runCliIn(createProject(files), ['run', '4', '--own']);

  // "Your code is in 18 of this node's 19 rules. … Our code is used for count-vote, because …"
  const explanation =
    /in 18 of .* is used for count-vote, because your chapter 3 doesn't export countVote\./;
  t.match(watched.output, explanation);
  t.match(unwrap(played.stdout), explanation);
  t.end();
});

test('watch checks again when an earlier exercise is saved', async (t) => {
  const project = createProject({ [votingFile]: votesTwice });
  const { until } = startWatchIn(t, project, ['4']);
  await until('Your node fails with your chapter 3');

  writeFileSync(join(project, votingFile), voting);
  const output = await until('Your node also works');

  // The first sentence lists the student's chapters, and the second counts the rules.
  t.match(
    output,
    /works with your code from chapters? \d[^]*Your code is in 19 of this node's 19 rules/,
  );
});

test('chapter 4 can build on exercises that were solved in the first release', (t) => {
  const firstRelease = filesOf('6ed37a5d');
  const paths = ['chapters/01-roles/exercise.ts', termsFile, votingFile];
  const files = Object.fromEntries(
    paths.map((path) => [path, firstRelease.stored(`solved/${path}.gz`)]),
  );

  const { status, output } = watchChapter4(files, '--own');

  t.equal(status, 0);
  t.doesNotMatch(output, /Our code (is used for|fills in)/);
  t.end();
});

test("`run --own` counts the student's rules, and can show their earlier code", async (t) => {
  const project = createProject({ [votingFile]: votesTwice });

  const { stdout } = runCliIn(project, ['run', '4', '--own']);

  // "Your code is in 19 of this node's 19 rules."
  t.match(stdout, /Your code is in 19 of/);

  // This loads the source code that is shown beside a run.
  const chapter = chapterNamed('04-replication');
  const { exercise } = await loadOpeningFromFile(chapter, join(project, replicationFile), {
    own: true,
  });
  const [firstCondition] = findRuleSource('grant-vote', exercise.module).conditions.values();

  t.match(firstCondition.lines.join(), /!== me.id/, "it is the student's faulty condition");
});

test('--own is refused with the capstone, with --bug, and with --challenge', (t) => {
  const cases = [
    { args: ['watch', 'capstone'], refusal: /`--own` applies only to a chapter's exercise/ },
    { args: ['watch', '4', '--bug'], refusal: /`--own` applies only to a chapter's exercise/ },
    { args: ['run', '4', '--challenge'], refusal: /cannot be used with `--own`/ },
  ];

  for (const { args, refusal } of cases) {
    const { status, stderr } = runCliIn(createProject(), [...args, '--own']);

    t.equal(status, 2);
    t.match(stderr, refusal);
  }
  t.end();
});
