// What commit 37762a6f wrote for a student still works. That commit has made the files in the folder of its name.

import { spawnSync } from 'node:child_process';
import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import '../../bin/refresh.js';
import { packageRoot } from '../../lib/root.ts';
import { parseTrace } from '../../lib/trace/format.ts';
import { envOutsideNpm } from '../apps/cli/command.ts';
import { copyReleasedFolder } from '../apps/database/folders.ts';
import { createFolderWith } from '../apps/grader/handed-in.ts';
import { filesOf, runCli } from './files.ts';

const { stored } = filesOf('37762a6f');

const runNode = (cwd: string, ...args: string[]) =>
  spawnSync(process.execPath, args, { cwd, env: envOutsideNpm, encoding: 'utf8', timeout: 60_000 });

test('a trace with a turning point about an earlier step opens whole', (t) => {
  const file = 'late-heartbeat.trace.jsonl';
  const text = stored(`${file}.gz`);
  t.equal(parseTrace(text, file).header.turningPoints[1].stepsAgo, 1);
  t.match(
    runCli('run', join(createFolderWith({ [file]: text }), file), '--print').stdout,
    /^Step 15\b/m,
  );
  t.end();
});

test("a project's run.ts opens the scenarios of its chapter", (t) => {
  const project = copyReleasedFolder(t, '37762a6f/project');
  mkdirSync(join(project, 'node_modules'));
  symlinkSync(packageRoot, join(project, 'node_modules/raft-notebook'), 'junction');
  const tsx = require.resolve('tsx/cli');
  const { status, stdout, stderr } = runNode(project, tsx, 'chapters/01-roles/run.ts', '--list');
  t.equal(status, 0, stderr);
  t.match(stdout, /leader-crashes/);
  t.end();
});

test("the debug.cjs of a failing run takes a step with the student's own rules", (t) => {
  const folder = copyReleasedFolder(t, '37762a6f/debug');
  // The release wrote the absolute path of its package here.
  const text = stored('debug/debug.cjs.gz').replace(
    '<package>',
    JSON.stringify(packageRoot).slice(1, -1),
  );
  writeFileSync(join(folder, 'debug.cjs'), text);
  // With --inspect, it leaves the debugging to an editor. None attaches, so it runs to its end.
  const args = ['--inspect=0', 'debug.cjs', 'exercise.ts', '1.json'];
  const { status, stdout, stderr } = runNode(folder, ...args);
  t.equal(status, 0, stderr);
  t.match(stdout, /"role":"follower".*"AppendEntries"/, 'it sends heartbeats, but fails to lead');
  t.end();
});
