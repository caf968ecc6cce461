// An exception has the file and the line of the student's own code, in every language.

import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { grade } from '../../../../apps/api/grade.ts';
import { readMergedSolution } from '../../../../apps/grader/exercises/exercises.ts';
import { judgeJob } from '../../../../apps/grader/jobs/judge-job.ts';
import { openSubmissionAtPath } from '../../../../apps/grader/submission/submissions.ts';
import { readPackageFile } from '../../../../lib/root.ts';
import { ProgramEnded } from '../../../../lib/grader/sandbox/process.ts';
import { ProcessNode } from '../../../../lib/grader/sandbox/process-node.ts';
import { createFolderWith } from '../../../apps/grader/handed-in.ts';
import { chapterNamed } from '../../../support.ts';
import { longTest } from '../../../tiers.ts';

const folder = createFolderWith({});

const lineOf = (text: string, part: string) =>
  1 + text.split('\n').findIndex((line) => line.includes(part));
const lacks = (program: string) => spawnSync('sh', ['-c', `command -v ${program}`]).status !== 0;
const roles = chapterNamed('01-roles');

async function resultsFor(text: string, skipsSandbox: boolean) {
  const file = join(folder, 'exercise.ts');
  writeFileSync(file, text);
  const { exercises } = await openSubmissionAtPath(file, { chapters: [roles] });
  const submitted = exercises.get(roles)?.submitted;
  const job = { kind: 'runs', chapter: roles.name, seed: 1, submitted, skipsSandbox };
  const { results } = await judgeJob(job);
  return results.filter(({ status }) => status === 'failed');
}

const mistake = 'me.peers[9].trim();';
const throwing = readMergedSolution(roles).replace('act.restartHeartbeatTimer();', mistake);

longTest('TypeScript is placed with the sandbox and without it', async (t) => {
  for (const skipsSandbox of [false, true]) {
    const { file, line, details } = (await resultsFor(throwing, skipsSandbox)).find(
      (each) => each.isMain,
    );
    t.match(file, /exercise\.ts$/);
    t.equal(line, lineOf(throwing, mistake));
    t.ok(details.includes(`The node throws at ${file}:${line}`), details);
  }
  t.end();
});

longTest(
  'the line is the one that the student wrote, although our rules are filled in',
  async (t) => {
    const todo = "import { todo } from '../../lib/exercise/todo.ts';\n";
    const text = todo + throwing.replace('act.restartElectionTimer();', "todo('start-election');");
    const main = (await resultsFor(text, true)).find((each) => each.isMain);
    t.equal(main?.line, lineOf(text, mistake));
    t.end();
  },
);

longTest('a file that throws while it is loaded has the line, too', async (t) => {
  const text = `${readMergedSolution(roles)}\nthrow new Error('too early');\n`;
  const [{ verdict, line }] = await resultsFor(text, false);
  t.deepEqual([verdict, line], ['the code cannot be loaded: too early', lineOf(text, 'too early')]);
  t.end();
});

test('a node of this process is placed in the file that defines it', (t) => {
  const step = () => {
    throw new Error('not yet');
  };
  const main = grade({ init: roles.node.init, step }, 1).tests.find(({ isMain }) => isMain);
  t.match(main?.file ?? '', /throw-stack\.test\.ts$/);
  t.equal(main?.line, lineOf(readFileSync(__filename, 'utf8'), 'not yet'));
  t.end();
});

longTest('a panic in Go has its message and its line', { skip: lacks('go') }, (t) => {
  const panics = '_ = me.Peers[7]';
  const text = readPackageFile('starters/capstone/raft.go').replace(
    'effects := []Effect{}',
    `$&\n${panics}`,
  );
  writeFileSync(join(folder, 'raft.go'), text);
  spawnSync('go', ['build', '-o', 'raft', 'raft.go'], { cwd: folder });
  const node = new ProcessNode({ command: './raft', folder });
  t.teardown(() => node.stop());
  t.plan(3);
  try {
    node.step(node.init('A', ['B']), { type: 'ElectionTimeout' });
  } catch (error) {
    t.ok(error instanceof ProgramEnded);
    t.match(error.message, /^panic: runtime error: index out of range/);
    t.deepEqual(error.locations[0], { file: 'raft.go', line: lineOf(text, panics) });
  }
});
