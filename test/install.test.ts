// An install that cannot work says why, and the website waits for the tests.

import { spawnSync } from 'node:child_process';
import { chmodSync, cpSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { listProjectFilesIn } from '../apps/website/markdown/files.ts';
import { parse } from 'yaml';
import { packageRoot, readPackageFile } from '../lib/root.ts';
import { createFolderWith } from './apps/grader/handed-in.ts';

test('a package that was not built gives the commands of the manual', (t) => {
  const bin = join(createFolderWith({}), 'bin');
  cpSync(join(packageRoot, 'bin'), bin, { recursive: true });
  const { status, stderr } = spawnSync(process.execPath, [join(bin, 'raft-notebook.js')]);
  t.equal(status, 3);
  t.match(String(stderr), /without being built.* blocked or ignored/);
  const commands = String(stderr)
    .match(/(?<=^ {5})npm .*/gm)
    ?.join('\n');
  t.ok(
    readPackageFile('docs/install.md').includes(`\n${commands}\n`),
    'docs/install.md has the same commands',
  );
  t.end();
});

/** What `.ci/run` prints where a font is missing. Every tool that it calls is a stand-in. */
function ciAs(userId: number, sudo: string, others = {}): string {
  const tools = {
    id: `echo ${userId}`,
    sudo,
    uname: 'echo Linux',
    dirname: 'echo .',
    go: 'echo go1.22',
    dlv: 'echo Version: 1.22.1',
    npm: '[ "$1" = ci ] || echo "1 passed, 0 failed"',
    'apt-get': 'echo apt-get "$1"',
    ...Object.fromEntries(['fc-match', 'chromium', 'python3', 'ps'].map((name) => [name, ''])),
    ...others,
  };
  const PATH = createFolderWith(
    Object.fromEntries(Object.entries(tools).map(([name, does]) => [name, `#!/bin/sh\n${does}\n`])),
  );
  for (const name of readdirSync(PATH)) chmodSync(join(PATH, name), 0o755);
  return String(spawnSync('/bin/bash', [join(packageRoot, '.ci/run')], { env: { PATH } }).stdout);
}

test('.ci/run uses sudo only without root, and otherwise says what to install', (t) => {
  t.equal(ciAs(0, 'exit 1'), 'apt-get update\napt-get install\n1 passed, 0 failed\n');
  t.match(ciAs(1000, 'echo sudo "$@"'), /^sudo apt-get install .*\n1 passed, 0 failed\n$/m);
  t.match(
    ciAs(1000, 'exit 1'),
    /to run: apt-get install .* fonts-liberation.*\n0 passed, 1 failed\n$/,
  );
  t.end();
});

test('.ci/run ends with a total if an install runs out of time', (t) => {
  t.equal(
    ciAs(0, '', { timeout: 'exit 124' }),
    'Could not install the packages.\n0 passed, 1 failed\n',
  );
  t.end();
});

test('.ci/run installs the Delve that fits its Go, from conda-forge or else from source', (t) => {
  const go = '[ "$1" = version ] && echo go1.24.3 || echo go "$@"';
  t.match(ciAs(0, '', { go, micromamba: 'echo "$@"' }), /conda-forge delve=1\.24\n1 passed/);
  t.match(ciAs(0, '', { go }), /go install .*dlv@v1\.24\n1 passed/);
  t.end();
});

test('the website is published only after the tests of that commit have passed', (t) => {
  const [pages, tests] = ['pages', 'test'].map((name) =>
    parse(readPackageFile(`.github/workflows/${name}.yml`)),
  );
  t.deepEqual(Object.keys(pages.on), ['workflow_run']);
  t.deepEqual(pages.on.workflow_run.workflows, [tests.name]);
  t.match(pages.jobs.publish.if, /conclusion == 'success' &&.*head_sha == github\.sha$/);
  t.end();
});

test('the website waits only for one job on Linux, whose versions are pinned', (t) => {
  const { jobs } = parse(readPackageFile('.github/workflows/test.yml'));
  t.deepEqual(Object.keys(jobs), ['test']);
  t.match(jobs.test['runs-on'], /^ubuntu-\d/);
  t.doesNotMatch(JSON.stringify(jobs), /latest|stable/);
  t.equal(jobs.test.steps.at(-1).run, '.ci/run --shard ${{ matrix.shard }}');
  t.end();
});

const jobsOf = (name) => parse(readPackageFile(`.github/workflows/${name}.yml`)).jobs;

test('each workflow that runs CI runs all of its shards', (t) => {
  const jobs = [
    jobsOf('test').test,
    jobsOf('nightly').test,
    jobsOf('compatibility')['other-versions'],
  ];
  for (const { strategy, steps } of jobs) {
    const { shard } = strategy.matrix;
    t.deepEqual(
      shard,
      shard.map((_, place) => `${place + 1}/${shard.length}`),
    );
    t.match(steps.at(-1).run, /^\.ci\/run .*--shard \$\{\{ matrix.shard \}\}$/);
  }
  t.end();
});

test("macOS gets Delve before its tests, and the nightly tests get Debian 12's etcd", (t) => {
  const commands = jobsOf('compatibility')['other-systems'].steps.map(({ run }) => run);
  t.match(commands.join('\n'), /go install \S+dlv@[^]*npm test &&/);
  t.match(jobsOf('nightly').test.container.image, /-bookworm$/);
  t.end();
});

test('each path that a workflow gives to npm test matches a test file', (t) => {
  const files = listProjectFilesIn('test').filter((file) =>
    /\.(test|long|nightly)\.ts$/.test(file),
  );
  const paths = listProjectFilesIn('.github/workflows')
    .flatMap((file) => readPackageFile(file).match(/(?<=npm test -- )[^&\n]*/g) ?? [])
    .flatMap((line) => line.split(' ').filter((word) => !word.startsWith('--')));
  t.ok(paths.length > 0);
  t.deepEqual(
    paths.filter((path) => !files.some((file) => file.includes(path))),
    [],
  );
  t.end();
});
