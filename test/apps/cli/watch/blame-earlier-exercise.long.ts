// An exercise normally builds on our solutions to the earlier chapters. With `--own`, it builds on
// the student's earlier exercises, and `watch` tries that anyway once a chapter is solved. These
// tests check what `watch` and `run` then say, mostly in chapter 4 with a mistake in chapter 3.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { loadOpeningFromFile } from '../../../../apps/grader/student-runs.ts';
import { Run } from '../../../../lib/cluster/run.ts';
import { findRuleSource } from '../../../../lib/exercise/earlier-exercises.ts';
import { readPackageFile } from '../../../../lib/files/root.ts';
import { filesOf } from '../../../released/files.ts';
import { chapterNamed } from '../../../support.ts';
import { createFolderWith } from '../../grader/handed-in.ts';
import { runCliIn } from '../command.ts';
import { solutionText, fillInRules } from '../solutions.ts';
import { startWatchIn } from '../stub-gradings.ts';
import { passAll, playRuns, unwrap, watchOnceIn } from './once.ts';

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

const earlierChaptersOf = ({ submitted }) =>
  (submitted.carried ?? []).map(({ chapter }) => chapter);

/** A node that lacks the student's chapter 3 has no mistake, so it passes without being run. */
const playOnChapter3 = (job, observer) =>
  earlierChaptersOf(job).includes('03-voting') ? playRuns(job, observer) : passAll(job);

/** Runs `watch 4 --once`. `output` is what follows the list of tests, without line breaks. */
async function watchChapter4(files, flags = ['--own'], answer = playOnChapter3) {
  const { status, output, jobs } = await watchOnceIn(createProject(files), ['4', ...flags], answer);
  const headingStart = output.search(/^Chapter 4 {3}/m);
  const gradings = jobs.filter(({ kind, chapter }) => kind === 'runs' && chapter.startsWith('04'));
  return { status, output: unwrap(output.slice(headingStart)), gradings };
}

const lineNumberOf = (part: string, text: string) => text.split(part)[0].split('\n').length;

test('a mistake in an earlier chapter is shown in its own file, and fails only with --own', async (t) => {
  // Chapter 4 refines grant-vote, but the faulty condition is in chapter 3's file. The pattern
  // wants the blame, the file and line, the faulty code, and "npx raft-notebook hint 3 grant-vote".
  const line = lineNumberOf("'has not voted for another", voting);
  const blamesChapter3 = RegExp(
    `Your node fails with your chapter 3 code\\..*03-voting.exercise.ts:${line} in grant-vote.*!== me.id.*hint 3 grant-vote`,
  );

  const withOwn = await watchChapter4({ [votingFile]: votesTwice });
  const withoutOwn = await watchChapter4({ [votingFile]: votesTwice }, []);

  t.equal(withOwn.status, 1);
  t.match(withOwn.output, blamesChapter3);

  t.equal(withoutOwn.status, 0);
  // "45 of 45 points ✓ Chapter 4 is solved. … the problem below costs no points."
  t.match(withoutOwn.output, /(\d+) of \1 points ✓ Chapter 4 is solved.*costs no points/);
  t.match(withoutOwn.output, blamesChapter3);

  const both = ['02-terms', '03-voting'];
  t.same(withOwn.gradings.map(earlierChaptersOf), [both, [], ['02-terms']]);
  t.same(withoutOwn.gradings.map(earlierChaptersOf), [[], both, ['02-terms']], 'none is repeated');
  t.same(
    withOwn.gradings.map(({ seed, runs }) => [seed, runs !== undefined]),
    [true, false, false].map((writesRuns) => [withOwn.gradings[0].seed, writesRuns]),
    'the search keeps the seed, and does not overwrite the run that is shown',
  );
  t.same(
    withoutOwn.gradings.map(({ runs }) => runs !== undefined),
    [true, true, false],
    'without --own, the run that is shown comes from the second grading',
  );
});

test('if a later chapter replaces a `then` with a check in it, watch points to that check', async (t) => {
  // This moves grant-vote's check from its condition (`when`) into its action (`then`).
  const guard = 'if (me.votedFor && me.votedFor !== request.from) return;';
  const exercise = voting
    .replace('me.votedFor === null', 'true')
    .replace('me.votedFor = request.from;', `${guard} $&`);
  const project = createFolderWith({
    [votingFile]: exercise,
    'chapters/08-persistence/exercise.ts': solutionText(chapterNamed('08-persistence')),
  });

  const { output } = await watchOnceIn(project, ['8', '--own'], playOnChapter3);

  // "A later chapter replaces the `then` of grant-vote, so your `if` on line 92 no longer runs."
  const line = lineNumberOf(guard, exercise);
  t.match(
    unwrap(output),
    RegExp(`replaces the .then. of grant-vote, so your .if. on line ${line} no`),
  );
});

test("if chapter 3's `majority` is one too small, it is shown with its caller in chapter 4", async (t) => {
  // Chapter 3 makes up for the missing `+ 1` by comparing with `>`. Chapter 4 doesn't.
  const exercise = voting
    .replace('>= majority(me)', '> majority(me)')
    .replace(
      /(const majority =).*/,
      '$1 (me: NodeState) => Math.floor((me.peers.length + 1) / 2);',
    );
  const line = lineNumberOf('const majority', exercise);

  const { output } = await watchChapter4({ [votingFile]: exercise });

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
});

test('a faulty helper in chapter 3 is shown, even if only chapter 4 calls it', async (t) => {
  // Chapter 3 counts its votes without `majority`, which always returns 1.
  const exercise = voting
    .replace('>= majority(me)', '> (me.peers.length + 1) / 2')
    .replace(/(const majority = .*=>).*/, '$1 1;');
  const line = lineNumberOf('const majority', exercise);

  const { output } = await watchChapter4({ [votingFile]: exercise });

  // "… fails with your chapter 3 code. … exercise.ts:34 in majority, from chapter 3"
  t.match(output, RegExp(`your chapter 3 code\\..*:${line} in majority, from chapter 3`));
});

test("an exception in an unfinished exercise is shown at its line in the student's file", async (t) => {
  // Only grant-vote is written. Our code fills in the other todos, which must not shift the line.
  const unfinished = fillInRules(readPackageFile(votingFile), ['grant-vote'], voting);
  const exercise = unfinished.replace('me.votedFor = request.from;', "throw new Error('oops');");

  const { output } = await watchChapter4({ [votingFile]: exercise });

  // "… the todos in chapter 3: adopt-newer-term, count-vote, become-leader, and majority."
  t.match(
    output,
    /Our code is used for what still reaches a todo in chapter 3: [^.]*count-vote, become-leader/,
  );
  // "… fails with your chapter 3 code. … > 58 │ throw new Error('oops');"
  t.match(output, RegExp(`your chapter 3 code\\..*> ?${lineNumberOf('oops', exercise)} │ throw`));
});

test('a mistake in the watched chapter is not blamed on an earlier one', async (t) => {
  // This node votes for a candidate even if the candidate's log is out of date.
  const exercise = replication.replace('isUpToDate(request, me.log)', 'true');

  const { output } = await watchChapter4({ [replicationFile]: exercise }, ['--own'], playRuns);

  // "chapters/04-replication/exercise.ts:223 in grant-vote"
  t.match(output, /04-replication.exercise.ts:\d+ in grant-vote/);
  t.doesNotMatch(output, /fails with your chapter/);
});

test('our solution is used for an earlier exercise that is missing or has a syntax error', async (t) => {
  const withSyntaxError = `${votesTwice} {`;

  const { status, output, gradings } = await watchChapter4({ [votingFile]: withSyntaxError });

  t.same([status, gradings.map(earlierChaptersOf)], [0, [['02-terms']]]);
  t.match(
    output,
    /chapter 1, which you haven't written\. Our code is used for chapter 3, because the current/,
  );
});

test("a student's rule is run and shown if `export { … }` exports it, even beside todos", async (t) => {
  const unfinished = fillInRules(readPackageFile(votingFile), ['count-vote'], withUnexportedRule);

  for (const text of [withUnexportedRule, unfinished]) {
    const project = createProject({ [votingFile]: `${text}\nexport { countVote };` });
    const file = join(project, replicationFile);

    const { exercise } = await loadOpeningFromFile(chapterNamed('04-replication'), file, {
      own: true,
    });
    const run = new Run(exercise.student.node, { nodes: ['A', 'B', 'C'] });
    run.timeout('A');
    run.settle();

    const { conditions } = findRuleSource('count-vote', exercise.module);
    t.equal(run.stateOf('A').role, 'candidate', 'the faulty rule has counted no vote');
    t.match(conditions.get('the vote was granted').lines.join(), /=> false/);
  }
});

test("watch and run say that our rule is used in place of one that isn't exported", async (t) => {
  const files = { [votingFile]: withUnexportedRule };

  const watched = await watchChapter4(files, ['--own'], passAll);
  const played = runCliIn(createProject(files), ['run', '4', '--own', '--scenario', 'one-entry']);

  // "Your code is in 18 of this node's 19 rules. … Our code is used for count-vote, because …"
  const explanation =
    /in 18 of .* is used for count-vote, because your chapter 3 doesn't export countVote\./;
  t.match(watched.output, explanation);
  t.match(unwrap(played.stdout), explanation);
});

test('watch checks again when an earlier exercise is saved', async (t) => {
  const project = createProject({ [votingFile]: withUnexportedRule });
  const { until, readJobs } = startWatchIn(t, project, ['4']);
  await until('18 of');

  writeFileSync(join(project, votingFile), voting);
  const output = await until('19 of');

  // The first sentence lists the student's chapters, and the second counts the rules.
  t.match(output, /works with your code from chapters 2 and 3\.\s+Your code is in 19 of this/);
  t.equal(readJobs().at(-1).submitted.carried.at(-1).text, voting, 'the new text is graded');
});

test('chapter 4 can build on exercises that were solved in the first release', async (t) => {
  const firstRelease = filesOf('6ed37a5d');
  const paths = ['chapters/01-roles/exercise.ts', termsFile, votingFile];
  const files = Object.fromEntries(
    paths.map((path) => [path, firstRelease.stored(`solved/${path}.gz`)]),
  );

  const { status, output } = await watchChapter4(files);

  t.equal(status, 0);
  t.doesNotMatch(output, /Our code is used for/);
  t.doesNotMatch(output, /Note \(/, 'a correct node gets no note');
});

test('--own is refused with the capstone, with --bug, and with --challenge', async (t) => {
  const project = createProject();

  for (const args of [['capstone'], ['4', '--bug']]) {
    const { status, output } = await watchOnceIn(project, [...args, '--own']);

    t.equal(status, 2);
    t.match(output, /`--own` applies only to a chapter's exercise/);
  }

  const { status, stderr } = runCliIn(project, ['run', '4', '--challenge', '--own']);

  t.equal(status, 2);
  t.match(stderr, /cannot be used with `--own`/);
});
