// What `watch` and `run` make of a student's earlier exercises.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { loadOpeningFromFile } from '../../../../apps/grader/student-runs.ts';
import { findRuleSource } from '../../../../lib/exercise/earlier-exercises.ts';
import { readPackageFile } from '../../../../lib/root.ts';
import { filesOf } from '../../../released/files.ts';
import { chapterNamed } from '../../../support.ts';
import { createFolderWith } from '../../grader/handed-in.ts';
import { runCliIn, startWatchIn } from '../short-gradings.ts';
import { solutionText, fillInRules } from '../solutions.ts';

const names = ['02-terms', '03-voting', '04-replication'];
const [two, three, four] = names.map((name) => `chapters/${name}/exercise.ts`);
const [terms, voting, replication] = names.map((name) => solutionText(chapterNamed(name)));

const project = (files: Record<string, string> = {}) =>
  createFolderWith({ [two]: terms, [three]: voting, [four]: replication, ...files });

function watched(files: Record<string, string>, ...flags: string[]) {
  const { status, stdout } = runCliIn(project(files), ['watch', '4', '--once', ...flags]);
  return { status, said: stdout.slice(stdout.search(/^Chapter 4 {3}/m)).replace(/\s+/g, ' ') };
}

const lineWith = (part: string, text: string) => text.split(part)[0].split('\n').length;
const votesTwice = voting.replace('me.votedFor === null', 'me.votedFor !== me.id');

test('a mistake in a rule that a later chapter refines is shown in its own file, and fails only --own', (t) => {
  const line = lineWith("'has not voted for another", voting);
  const lesson = RegExp(
    `Your node fails with your chapter 3 code\\..*03-voting.exercise.ts:${line} in grant-vote.*!== me.id.*hint 3 grant-vote`,
  );
  const own = watched({ [three]: votesTwice }, '--own');
  t.equal(own.status, 1);
  t.match(own.said, lesson);
  const plain = watched({ [three]: votesTwice });
  t.equal(plain.status, 0);
  t.match(plain.said, /(\d+) of \1 points ✓ Chapter 4 is solved.*costs no points/);
  t.match(plain.said, lesson);
  t.end();
});

test('a guard that a later chapter has replaced is pointed out', (t) => {
  const guard = 'if (me.votedFor && me.votedFor !== request.from) return;';
  const text = voting
    .replace('me.votedFor === null', 'true')
    .replace('me.votedFor = request.from;', `${guard} $&`);
  const home = createFolderWith({
    [three]: text,
    'chapters/08-persistence/exercise.ts': solutionText(chapterNamed('08-persistence')),
  });
  t.match(
    runCliIn(home, ['watch', '8', '--once', '--own']).stdout.replace(/\s+/g, ' '),
    RegExp(`replaces the .then. of grant-vote, so your .if. on line ${lineWith(guard, text)} no`),
  );
  t.end();
});

test('a majority that works only in its own rule is shown when majorityIndex calls it', (t) => {
  const text = voting
    .replace('>= majority(me)', '> majority(me)')
    .replace(
      /(const majority =).*/,
      '$1 (me: NodeState) => Math.floor((me.peers.length + 1) / 2);',
    );
  const line = lineWith('const majority', text);
  const { said } = watched({ [three]: text }, '--own');
  t.match(said, /Your node fails with your chapter 3 code\./);
  t.match(
    said,
    RegExp(`uses majorityIndex .line \\d+. and majority from your chapter 3 .${three}:${line}.`),
  );
  t.match(said, RegExp(`:${line} in majority, from chapter 3.* in majorityIndex`));
  t.end();
});

test('a faulty helper is shown, also if only a later chapter calls it', (t) => {
  const text = voting
    .replace('>= majority(me)', '> (me.peers.length + 1) / 2')
    .replace(/(const majority = .*=>).*/, '$1 1;');
  const line = lineWith('const majority', text);
  t.match(
    watched({ [three]: text }, '--own').said,
    RegExp(`your chapter 3 code\\..*:${line} in majority, from chapter 3`),
  );
  t.end();
});

test('an error in an unfinished exercise has the line that the student sees', (t) => {
  const text = fillInRules(readPackageFile(three), ['grant-vote'], voting).replace(
    'me.votedFor = request.from;',
    "throw new Error('oops');",
  );
  const { said } = watched({ [three]: text }, '--own');
  t.match(said, /Our code fills in the todos in chapter 3: [^.]*count-vote, become-leader/);
  t.match(said, RegExp(`your chapter 3 code\\..*> ?${lineWith('oops', text)} │ throw`));
  t.end();
});

test('a mistake in the chapter at hand is not blamed on an earlier one', (t) => {
  const { said } = watched(
    { [four]: replication.replace('isUpToDate(request, me.log)', 'true') },
    '--own',
  );
  t.match(said, /04-replication.exercise.ts:\d+ in grant-vote/);
  t.doesNotMatch(said, /fails with your chapter/);
  t.end();
});

test('ours stand in for an exercise that is missing or does not load', (t) => {
  const { status, said } = watched({ [three]: `${votesTwice} {` }, '--own');
  t.equal(status, 0);
  t.match(
    said,
    /chapter 1, which you haven't written\. Our code is used for chapter 3, because the current/,
  );
  t.end();
});

const countsNone = voting
  .replace('=> reply.voteGranted', '=> false')
  .replace('export const countVote', 'const countVote');

test('a rule that is exported in a list is the one that runs, also while others have a todo', (t) => {
  const unfinished = fillInRules(readPackageFile(three), ['count-vote'], countsNone);
  for (const text of [countsNone, unfinished]) {
    const { status, said } = watched({ [three]: `${text}\nexport { countVote };` }, '--own');
    t.equal(status, 1);
    t.match(said, /Your node fails with your chapter 3 code\..*in count-vote/);
  }
  t.end();
});

test('watch and run name a rule of ours that stands in for one that is not exported', (t) => {
  const names =
    /in 18 of .* is used for count-vote, because your chapter 3 doesn't export countVote\./;
  const files = { [three]: countsNone };
  t.match(watched(files, '--own').said, names);
  t.match(runCliIn(project(files), ['run', '4', '--own']).stdout.replace(/\s+/g, ' '), names);
  t.end();
});

test('a save of an earlier exercise is checked too', async (t) => {
  const home = project({ [three]: votesTwice });
  const { until } = startWatchIn(t, home, ['4']);
  await until('Your node fails with your chapter 3');
  writeFileSync(join(home, three), voting);
  t.match(
    await until('Your node also works'),
    /works with your code from chapters? \d[^]*Your code is in 19 of this node's 19 rules/,
  );
});

test("the first release's exercises carry forward", (t) => {
  const { stored } = filesOf('6ed37a5d');
  const files = ['chapters/01-roles/exercise.ts', two, three].map((file) => [
    file,
    stored(`solved/${file}.gz`),
  ]);
  const { status, said } = watched(Object.fromEntries(files), '--own');
  t.equal(status, 0);
  t.doesNotMatch(said, /Our code (is used for|fills in)/);
  t.end();
});

test('run --own says whose rules run, and has the earlier code to show', async (t) => {
  const home = project({ [three]: votesTwice });
  t.match(runCliIn(home, ['run', '4', '--own']).stdout, /Your code is in 19 of/);
  const { exercise } = await loadOpeningFromFile(chapterNamed(names[2]), join(home, four), {
    own: true,
  });
  const [first] = findRuleSource('grant-vote', exercise.module).conditions.values();
  t.match(first.lines.join(), /!== me.id/);
});

test('--own is refused where there are no earlier exercises to build on', (t) => {
  for (const args of ['watch capstone', 'watch 4 --bug', 'run 4 --challenge']) {
    const { status, stderr } = runCliIn(project(), [...args.split(' '), '--own']);
    t.equal(status, 2);
    t.match(stderr, /--own/);
  }
  t.end();
});
