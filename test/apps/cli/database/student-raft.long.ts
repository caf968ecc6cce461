// `cluster --own` runs a real database with the rules from a student's exercises, once chapter 8
// (persistence) is solved. The commands come from that lesson and from docs/database-own-node.md.
// `cluster.type(input, pattern)` types the input, and asserts that matching output follows.

import { cpSync, existsSync, mkdirSync, writeFileSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Test } from 'tape';
import test from 'tape';
import { createClusterConfig } from '../../../../apps/cli/database/cluster.ts';
import { writeClusterFile } from '../../../../apps/database/cluster-file.ts';
import { exerciseFile, lessonFile } from '../../../../lib/chapter/files.ts';
import { readPackageFile } from '../../../../lib/files/root.ts';
import { chapterNamed } from '../../../support.ts';
import { port } from '../../database/clusters.ts';
import { startInteractiveCli } from '../../database/terminal.ts';
import { createFolderWith } from '../../grader/handed-in.ts';
import { runCliIn } from '../short-gradings.ts';
import { solutionText } from '../solutions.ts';

const blankProject = createFolderWith({});
runCliIn(blankProject, ['init', '.']);

/** Returns a new student's project, in which no exercise is solved. */
function createProject(): string {
  const project = createFolderWith({});
  cpSync(blankProject, project, { recursive: true });
  return project;
}

/** Finds a command such as "npx raft-notebook cluster --own" in a text. Returns its words. */
const findCommand = (text: string, name: string) =>
  new RegExp(`npx raft-notebook (${name} .*)`).exec(text)[1].split(' ');

const lesson = readPackageFile(lessonFile('08-persistence'));
const databaseSection = lesson.split('## Run your Raft as a database')[1];
/** `cluster --own` */
const clusterCommand = findCommand(databaseSection, 'cluster');
/** What the lesson says to type if A leads: "set x 1\ncrash A\nget x\n". */
const [, lessonInput] = /```text\n([^`]+)/.exec(databaseSection);

/** The line of chapter 3's solution with which a candidate counts a vote. */
const countVote = 'me.votesGranted = [...me.votesGranted, reply.from].sort();';

/** The answer to `get x` after `set x 1`: a line with "1" or "get x: 1". */
const xIsOne = /^(get x: )?1$/m;

const startCluster = (t: Test, project: string, args = clusterCommand, ...flags: string[]) =>
  startInteractiveCli(t, project, [...args, '--port', `${port}`, ...flags]);

/** Saves our solution as the student's exercise, optionally with `from` replaced by `to`. */
function solve(project: string, name: string, from: string | RegExp = '', to = ''): void {
  const text = solutionText(chapterNamed(name))
    .replace(from, to)
    .replaceAll("'../../", "'raft-notebook/")
    .replaceAll("'../", "'raft-notebook/chapters/");
  writeFileSync(join(project, exerciseFile({ name })), text);
}

/** Asserts that `cluster --own` prints the message, and exits with 2. Returns its output. */
async function checkRefusal(t: Test, project: string, message: RegExp, ...flags: string[]) {
  const cluster = startCluster(t, project, clusterCommand, ...flags);
  await cluster.type('', message);
  const { code, output } = await cluster.ended;
  t.equal(code, 2);
  return output;
}

test('until the rules can run a database, it says what is missing, and writes nothing', async (t) => {
  const project = createProject();

  // "… The file chapters/08-persistence/exercise.ts still has a todo for grant-vote, ….
  // To work on the chapter, run:
  //   npx raft-notebook watch 8"
  await checkRefusal(
    t,
    project,
    /must solve chapter 8 before you can use `--own`\. The file .* still has a todo for .*grant-vote.*\nTo work on the chapter, run:\n.* watch 8/,
  );
  await checkRefusal(t, project, /'--own' cannot be used with option '--node/, '--node', 'raft.ts');

  // Chapter 8 is filled in, but without its writes to the disk.
  solve(project, '08-persistence', /act\.persist\(.*\);/g, '');
  await checkRefusal(t, project, /must solve chapter 8 before you can use `--own`\. A test fails/);

  // Chapter 8 is correct, but chapter 3 throws.
  solve(project, '08-persistence');
  solve(project, '03-voting', countVote, "throw new Error('oops');");
  // "Chapter 8 is solved, but a test fails … See chapters/03-voting/exercise.ts:113.
  // To see why, run:
  //   npx raft-notebook watch 8 --own"
  await checkRefusal(
    t,
    project,
    /Chapter 8 is solved, but [^]*03-voting.exercise.ts:\d+[^]*watch 8 --own/,
  );

  t.notOk(existsSync(join(project, 'data')), 'no data folder is created');
});

// This is one test, because each paragraph needs the data that the cluster has written before it.
test("a student's cluster keeps a key through crashes, and keeps the rules it started with", async (t) => {
  const project = createProject();
  solve(project, '08-persistence');
  // The added output shows that the student's chapter 3 runs.
  solve(project, '03-voting', countVote, `${countVote} console.log('my own count');`);
  // A rule that isn't exported can't be used, so ours has to stand in.
  solve(project, '02-terms', 'export const sendHeartbeats', 'const sendHeartbeats');

  // At the start, the cluster says whose rules it runs: "The cluster uses your Raft from chapter 8,
  // … send-heartbeats, because your chapter 2 doesn't export sendHeartbeats."
  const cluster = startCluster(t, project);
  const greeting = await cluster.type(
    '',
    /your Raft from chapter 8[^]*Our code is used for send-heartbeats, because[^]*Type a command/,
  );
  t.match(greeting, /prints is kept in data.own.A\.prints\.txt, .*B.*, and .*C\.prints\.txt/);

  // The key survives a crash of the leader, which is named in a line such as "B leads term 1."
  const [, leader] = [...greeting.matchAll(/(\w) leads/g)].at(-1);
  const prints = readFileSync(join(project, `data/own/${leader}.prints.txt`), 'utf8');
  t.match(prints, /^my own count$/m, "it runs the student's chapter 3");
  t.doesNotMatch(greeting, /my own count/, 'the prints stay out of the terminal');

  // "B has ended. … A leads term 2.\n1"
  await cluster.type(lessonInput.replace('A', leader), /has ended[^]*^(get x: )?1$/m);
  await cluster.stop('SIGINT');

  // The key survives a restart of all nodes, and a new comment doesn't count as changed rules.
  solve(project, '08-persistence', /^/, '// A comment changes no rule.\n');
  const restarted = startCluster(t, project);
  await restarted.type('get x\n', xIsOne);
  await restarted.stop();

  // The run replays with the manual's command, which is also the one that the cluster offered.
  const replayCommand = findCommand(readPackageFile('docs/database-own-node.md'), 'replay');
  const replayed = runCliIn(project, replayCommand);
  t.deepEqual(findCommand(greeting, 'replay'), replayCommand);
  t.match(replayed.stdout, /The rules reproduce all \d+ recorded steps/);

  // Removing the console.log changes a rule. The refusal offers a command that still has the key.
  solve(project, '03-voting');
  const refusal = await checkRefusal(t, project, /The rules have changed/);
  const withOldRules = startCluster(t, project, findCommand(refusal, 'cluster'));
  await withOldRules.type('get x\n', xIsOne);
  await withOldRules.stop();

  // The student's rules can't take over a cluster that was created with ours, either.
  mkdirSync(join(project, 'ours'));
  writeClusterFile(join(project, 'ours/cluster.json'), createClusterConfig(3, port));
  await checkRefusal(t, project, /was created without `--own`/, '--data', 'ours');
});

test('the latest solved chapter runs, with a warning if an earlier rule fails', async (t) => {
  const project = createProject();
  solve(project, '02-terms', 'export const sendHeartbeats', 'const sendHeartbeats');
  solve(project, '08-persistence');
  solve(project, '09-clients');
  // Without this condition, a candidate counts a duplicated vote twice.
  solve(project, '03-voting', '!me.votesGranted.includes(reply.from)', 'true');

  const cluster = startCluster(t, project, clusterCommand, '--data', 'nine');

  // "The cluster uses your Raft from chapter 9", then the warning's command, and then the answer.
  await cluster.type(
    'set x 2\nget x\n',
    /your Raft from chapter 9[^]*watch 9 --own[^]*^(get x: )?2$/m,
  );
});
