// Each of the notebook's three uses works from end to end, with the real commands.

import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { packageRoot } from '../lib/root.ts';
import { cliPath, envOutsideNpm } from './apps/cli/command.ts';
import { createFolderWith } from './apps/grader/handed-in.ts';
import { forgetfulVoterSource, checkSampleMatches, tapSample } from './grading-guide.ts';

const tsx = require.resolve('tsx/cli');
const cwd = createFolderWith({ 'ada.ts': forgetfulVoterSource });
const node = (args: string[], env = {}) =>
  spawnSync(process.execPath, args, { cwd, env: { ...envOutsideNpm, ...env }, encoding: 'utf8' });

test('a student steps through a chapter under tsx', (t) => {
  const { status, stdout } = node([tsx, join(packageRoot, 'chapters/03-voting/run.ts'), '--print']);
  t.equal(status, 0);
  t.match(stdout, /^Step 1\b[^]*A +LEADER +1\n.*B +follower +1 +voted for A/m);
  t.end();
});

test('a grader runs a tape suite on a faulty submission, and sees what the guide shows', (t) => {
  const { status, stdout } = node([tsx, join(packageRoot, 'suites/03-voting.ts')], {
    SUBMISSION: 'ada.ts',
  });
  t.equal(status, 1);
  checkSampleMatches(t, tapSample, stdout);
  t.end();
});

test('a reader gets a walkthrough of a recorded run, with its pictures', (t) => {
  const trace = join(packageRoot, 'traces/05-conflict-backoff/figure-8.trace.jsonl');
  t.equal(node([cliPath, 'run', trace, '--out', 'report/figure-8.md']).status, 0);
  const page = readFileSync(join(cwd, 'report/figure-8.md'), 'utf8');
  t.match(page, /^## .*E overwrites x=2, and commits x=3/m);
  const pictures = [...page.matchAll(/\]\(([^)]+\.svg)\)/g)].map(([, path]) => path);
  t.ok(pictures.length > 0);
  t.deepEqual(
    pictures.filter((path) => !existsSync(join(cwd, 'report', path))),
    [],
  );
  t.end();
});
