// `cluster --own` runs a real database with the rules from a student's exercises, once chapter 8
// (persistence) is solved. The commands come from that lesson and from docs/database-own-node.md.
// `cluster.type(input, pattern)` types the input, and asserts that matching output follows.

import { cpSync, existsSync, mkdirSync, writeFileSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Test } from 'tape';
import test from 'tape';
import { createClusterConfig } from '../../../../apps/cli/database/cluster.ts';
import { loadChosenNode } from '../../../../apps/cli/database/custom-node.ts';
import { prepareStudentRaft } from '../../../../apps/cli/database/student-raft.ts';
import { isAdapted } from '../../../../apps/database/adapter.ts';
import { writeClusterFile } from '../../../../apps/database/cluster-file.ts';
import { Workers } from '../../../../apps/grader/jobs/workers.ts';
import { exerciseFile, lessonFile } from '../../../../lib/chapter/files.ts';
import { readPackageFile } from '../../../../lib/files/root.ts';
import { UsageError } from '../../../../lib/terminal/flags.ts';
import { chapterNamed } from '../../../support.ts';
import { port } from '../../database/clusters.ts';
import { startInteractiveCli } from '../../database/terminal.ts';
import { createFolderWith } from '../../grader/handed-in.ts';
import { runCliIn } from '../command.ts';
import { enterProject } from '../enter-project.ts';
import { solutionText } from '../solutions.ts';
import { answerJob, stubFailure } from '../stub-workers.ts';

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

/** The stub of the grader fails a program if any of its files has this comment. */
const mistake = '// A mistake.';

/** Answers a grading job. A failure points to the line of the comment `mistake`. */
function findMistake(job) {
  const { files, carried = [] } = job.submitted;
  const file = [...files.values(), ...carried].find(({ text }) => text.includes(mistake));
  if (!file) return answerJob(job, {});

  const markedLine = file.text.split('\n').findIndex((line) => line.includes(mistake)) + 1;
  const problem = {
    says: 'It is wrong.',
    facts: [],
    code: [{ file: file.name, line: 1, markedLine }],
  };
  return answerJob(job, { safety: { ...stubFailure, problem } });
}

/**
 * Does what `cluster --own` does before it starts the nodes, with a stub for the grader. Returns the
 * `refusal`, or else the `notes` that it prints, and the jobs that it has given to the grader.
 */
async function prepareIn(t: Test, project: string, data = 'data/own') {
  const jobs = [];
  const notes = [];
  const captures = [
    t.capture(Workers.prototype, 'run', async (job) => {
      jobs.push(job);
      return findMistake(job);
    }),
    t.capture(console, 'log', (text) => notes.push(text)),
  ];
  using _ = enterProject(project);

  try {
    const saveRules = await prepareStudentRaft(data);
    mkdirSync(data, { recursive: true });
    saveRules();
    return { notes: notes.join('\n'), jobs };
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    return { refusal: error.message, jobs };
  } finally {
    for (const { restore } of captures) restore();
  }
}

test('a blank project is told what is missing, and gets no data folder', async (t) => {
  const project = createProject();

  const blank = await startCluster(t, project).ended;
  const withNode = await startCluster(t, project, clusterCommand, '--node', 'raft.ts').ended;

  // "… The file chapters/08-persistence/exercise.ts still has a todo for grant-vote, ….
  // To work on the chapter, run:
  //   npx raft-notebook watch 8"
  t.match(
    blank.output,
    /must solve chapter 8 before you can use `--own`\. The file .* still has a todo for .*grant-vote.*\nTo work on the chapter, run:\n.* watch 8/,
  );
  t.match(withNode.output, /'--own' cannot be used with option '--node/);
  t.deepEqual([blank.code, withNode.code], [2, 2]);
  t.notOk(existsSync(join(project, 'data')));
});

test('if chapter 8 fails a test, it counts as unsolved', async (t) => {
  const project = createProject();
  solve(project, '08-persistence', /^/, `${mistake}\n`);

  const { refusal } = await prepareIn(t, project);

  t.match(refusal, /must solve chapter 8 before you can use `--own`\. A test fails/);
});

test('if an earlier chapter throws, the refusal names its line', async (t) => {
  const project = createProject();
  solve(project, '08-persistence');
  solve(project, '03-voting', countVote, `throw new Error('oops'); ${mistake}`);

  const { refusal } = await prepareIn(t, project);

  // "Chapter 8 is solved, but a test fails … See chapters/03-voting/exercise.ts:113.
  // To see why, run:
  //   npx raft-notebook watch 8 --own"
  t.match(refusal, /Chapter 8 is solved, but [^]*03-voting.exercise.ts:\d\d+[^]*watch 8 --own/);
});

test('the latest solved chapter runs, with a warning if an earlier rule fails', async (t) => {
  const project = createProject();
  solve(project, '02-terms', 'export const sendHeartbeats', 'const sendHeartbeats');
  solve(project, '08-persistence');
  solve(project, '09-clients');
  solve(project, '03-voting', countVote, `${countVote} ${mistake}`);

  const { notes, jobs } = await prepareIn(t, project);

  // "The cluster uses your Raft from chapter 9", and then the warning's command.
  t.match(notes, /your Raft from chapter 9[^]*watch 9 --own/);
  const expectedJob = { kind: 'runs', chapter: '09-clients', skipsSandbox: true };
  t.deepEqual(
    jobs.map(({ kind, chapter, skipsSandbox }) => ({ kind, chapter, skipsSandbox })),
    [expectedJob, expectedJob],
    "it is graded with the student's earlier chapters, and then with ours",
  );

  const { rules } = await loadChosenNode({ node: join(project, 'data/own/own-rules.js') });
  t.notOk(isAdapted(rules.init('A', ['B', 'C'])), "the saved rules have chapter 9's sessions");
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

  // A new comment doesn't count as changed rules, but removing the console.log does.
  solve(project, '08-persistence', /^/, '// A comment changes no rule.\n');
  const withComment = await prepareIn(t, project);
  solve(project, '03-voting');
  const { refusal } = await prepareIn(t, project);
  t.equal(withComment.refusal, undefined);
  t.match(refusal, /The rules have changed/);

  // The refusal offers a command, with which the key survives a restart of all nodes.
  const withOldRules = startCluster(t, project, findCommand(refusal, 'cluster'));
  await withOldRules.type('get x\n', xIsOne);
  await withOldRules.stop();

  // The run replays with the manual's command, which is also the one that the cluster offered.
  const replayCommand = findCommand(readPackageFile('docs/database-own-node.md'), 'replay');
  const replayed = runCliIn(project, replayCommand);
  t.deepEqual(findCommand(greeting, 'replay'), replayCommand);
  t.match(replayed.stdout, /The rules reproduce all \d+ recorded steps/);
});

test("the student's rules can't take over a cluster that was created with ours", async (t) => {
  const project = createProject();
  solve(project, '08-persistence');
  mkdirSync(join(project, 'ours'));
  writeClusterFile(join(project, 'ours/cluster.json'), createClusterConfig(3, port));

  const { refusal } = await prepareIn(t, project, 'ours');

  t.match(refusal, /was created without `--own`/);
});
