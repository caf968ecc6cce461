// `cluster --own` in a student's project, as lesson 8 and the manual describe it.

import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Test } from 'tape';
import test from 'tape';
import { createClusterConfig } from '../../../../apps/cli/database/cluster.ts';
import { writeClusterFile } from '../../../../apps/database/cluster-file.ts';
import { exerciseFile, lessonFile } from '../../../../lib/chapter/files.ts';
import { readPackageFile } from '../../../../lib/root.ts';
import { chapterNamed } from '../../../support.ts';
import { port } from '../../database/clusters.ts';
import { startInteractiveCli } from '../../database/terminal.ts';
import { createFolderWith } from '../../grader/handed-in.ts';
import { runCliIn } from '../short-gradings.ts';
import { solutionText } from '../solutions.ts';

const project = createFolderWith({});
const lesson = readPackageFile(lessonFile('08-persistence')).split(
  '## Run your Raft as a database',
)[1];
const [, orders] = /```text\n([^`]+)/.exec(lesson);
const counting = 'me.votesGranted = [...me.votesGranted, reply.from].sort();';

const commandIn = (text: string, name: string) =>
  new RegExp(`npx raft-notebook (${name} .*)`).exec(text)[1].split(' ');

const launch = (t: Test, text = lesson, ...flags: string[]) =>
  startInteractiveCli(t, project, [...commandIn(text, 'cluster'), '--port', `${port}`, ...flags]);

function solve(name: string, from: string | RegExp = '', to = ''): void {
  const text = solutionText(chapterNamed(name))
    .replace(from, to)
    .replaceAll("'../../", "'raft-notebook/")
    .replaceAll("'../", "'raft-notebook/chapters/");
  writeFileSync(join(project, exerciseFile({ name })), text);
}

async function refuses(t: Test, says: RegExp, ...flags: string[]): Promise<string> {
  const cluster = launch(t, lesson, ...flags);
  await cluster.type('', says);
  const { code, output } = await cluster.ended;
  t.equal(code, 2);
  return output;
}

test('until the rules can run a database, it says what is missing, and writes nothing', async (t) => {
  runCliIn(project, ['init', '.']);
  await refuses(
    t,
    /must solve chapter 8 before you can use `--own`\. The file .* still has a todo for .*grant-vote.*\nTo work on the chapter, run:\n.* watch 8/,
  );
  await refuses(t, /cannot be used with/, '--node', 'raft.ts');
  solve('08-persistence', /act\.persist\(.*\);/g);
  await refuses(t, /must solve chapter 8 before you can use `--own`\. A test fails/);
  solve('08-persistence');
  solve('03-voting', counting, "throw new Error('oops');");
  await refuses(t, /Chapter 8 is solved, but [^]*03-voting.exercise.ts:\d+[^]*watch 8 --own/);
  t.notOk(existsSync(join(project, 'data')));
});

test('a key survives the crash of the leader and of all nodes, and the run replays', async (t) => {
  solve('03-voting', counting, `${counting} console.log('my own count');`);
  solve('02-terms', 'export const sendHeartbeats', 'const sendHeartbeats');
  const first = launch(t);
  const said = await first.type(
    '',
    /your Raft from chapter 8[^]*Our code is used for send-heartbeats, because[^]*Type a command/,
  );
  t.match(said, /To check the run[^]*my own count/, "it runs the student's chapter 3");
  const [, leader] = [...said.matchAll(/(\w) leads/g)].at(-1);
  await first.type(orders.replace('A', leader), /has ended[^]*^(get x: )?1$/m);
  await first.stop('SIGINT');

  solve('08-persistence', /^/, '// A comment changes no rule.\n');
  const again = launch(t);
  await again.type('get x\n', /^(get x: )?1$/m);
  await again.stop();

  const replay = commandIn(readPackageFile('docs/database-own-node.md'), 'replay');
  t.deepEqual(commandIn(said, 'replay'), replay);
  t.match(runCliIn(project, replay).stdout, /The rules reproduce all \d+ recorded steps/);
});

test('a folder keeps the rules that it started with', async (t) => {
  solve('03-voting');
  const old = launch(t, await refuses(t, /The rules have changed/));
  await old.type('get x\n', /^(get x: )?1$/m);
  await old.stop();
  mkdirSync(join(project, 'ours'));
  writeClusterFile(join(project, 'ours/cluster.json'), createClusterConfig(3, port));
  await refuses(t, /was created without `--own`/, '--data', 'ours');
});

test('the latest solved chapter runs, with a warning if an earlier rule fails', async (t) => {
  solve('09-clients');
  solve('03-voting', '!me.votesGranted.includes(reply.from)', 'true');
  const cluster = launch(t, lesson, '--data', 'nine');
  await cluster.type(
    'set x 2\nget x\n',
    /your Raft from chapter 9[^]*watch 9 --own[^]*^(get x: )?2$/m,
  );
});
