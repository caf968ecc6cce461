// Tests what surrounds the code: the message of an install that was not built, how the script
// .ci/run installs the tools that the tests need, and the GitHub workflows that call it.

import { spawnSync } from 'node:child_process';
import { chmodSync, cpSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { listProjectFilesIn } from '../apps/generate/walkthroughs/files.ts';
import { parse } from 'yaml';
import { packageRoot, readPackageFile } from '../lib/files/root.ts';
import { createFolderWith } from './apps/grader/handed-in.ts';
import { needsPosixShell } from './capabilities.ts';

test('an install without dist/ says why, and gives the same commands as docs/install.md', (t) => {
  const bin = join(createFolderWith({}), 'bin');
  cpSync(join(packageRoot, 'bin'), bin, { recursive: true });

  const { status, stderr } = spawnSync(process.execPath, [join(bin, 'raft-notebook.js')]);

  const message = String(stderr);
  t.equal(status, 3);
  // "… installed without being built, because npm blocked or ignored its build scripts."
  t.match(message, /without being built.* blocked or ignored/);

  // The message indents its commands, such as `npm ci`, by five spaces.
  const commands = message.match(/(?<=^ {5})npm .*/gm)?.join('\n');
  t.ok(
    readPackageFile('docs/install.md').includes(`\n${commands}\n`),
    'docs/install.md has the same commands',
  );
  t.end();
});

const root = 0;
const ordinaryUser = 1000;

/**
 * Runs .ci/run as this user, and returns what it prints. Its PATH has only fake tools, each of
 * which is one line of shell. `toolOverrides` adds or replaces some.
 */
function runCiAs(userId: number, toolOverrides = {}): string {
  const tools = {
    id: `echo ${userId}`,
    sudo: '',
    uname: 'echo Linux',
    dirname: 'echo .',
    go: 'echo go1.22',
    dlv: 'echo Version: 1.22.1',
    // `npm ci` is silent, and `npm test` passes.
    npm: '[ "$1" = ci ] || echo "1 passed, 0 failed"',
    'apt-get': 'echo apt-get "$1"',
    // No font is found, so the script always has a package to install: fonts-liberation.
    'fc-match': '',
    // These only have to exist.
    chromium: '',
    python3: '',
    ps: '',
    ...toolOverrides,
  };
  const scripts = Object.entries(tools).map(([name, line]) => [name, `#!/bin/sh\n${line}\n`]);
  const PATH = createFolderWith(Object.fromEntries(scripts));
  for (const name of readdirSync(PATH)) chmodSync(join(PATH, name), 0o755);

  const { stdout } = spawnSync('/bin/bash', [join(packageRoot, '.ci/run')], { env: { PATH } });
  return String(stdout);
}

test('as root, .ci/run installs a missing package without sudo', needsPosixShell, (t) => {
  const output = runCiAs(root, { sudo: 'exit 1' });

  t.equal(output, 'apt-get update\napt-get install\n1 passed, 0 failed\n');
  t.end();
});

test('as an ordinary user, .ci/run installs a missing package with sudo', needsPosixShell, (t) => {
  const output = runCiAs(ordinaryUser, { sudo: 'echo sudo "$@"' });

  // "sudo apt-get install --yes --no-install-recommends fonts-liberation"
  t.match(output, /^sudo apt-get install .*\n1 passed, 0 failed\n$/m);
  t.end();
});

test('if sudo fails, .ci/run says what to install, and counts a failure', needsPosixShell, (t) => {
  const output = runCiAs(ordinaryUser, { sudo: 'exit 1' });

  // "… to run: apt-get install --yes --no-install-recommends fonts-liberation."
  t.match(output, /to run: apt-get install .* fonts-liberation.*\n0 passed, 1 failed\n$/);
  t.end();
});

test('.ci/run ends with a total if an install runs out of time', needsPosixShell, (t) => {
  // `timeout` exits with 124 if its command took too long. The first such command is `npm ci`.
  const output = runCiAs(root, { timeout: 'exit 124' });

  t.equal(output, 'Could not install the packages.\n0 passed, 1 failed\n');
  t.end();
});

test(
  '.ci/run installs the Delve that fits its Go, from conda-forge or else from source',
  needsPosixShell,
  (t) => {
    // This Go is newer than the fake Delve (Go's debugger), which has version 1.22.
    const go = '[ "$1" = version ] && echo go1.24.3 || echo go "$@"';

    const withMicromamba = runCiAs(root, { go, micromamba: 'echo "$@"' });
    const withoutMicromamba = runCiAs(root, { go });

    t.match(withMicromamba, /conda-forge delve=1\.24\n1 passed/);
    // "go install github.com/go-delve/delve/cmd/dlv@v1.24"
    t.match(withoutMicromamba, /go install .*dlv@v1\.24\n1 passed/);
    t.end();
  },
);

const readWorkflow = (name) => parse(readPackageFile(`.github/workflows/${name}.yml`));

test('the website is published only after the tests of that commit have passed', (t) => {
  const pages = readWorkflow('pages');
  const tests = readWorkflow('test');

  t.deepEqual(Object.keys(pages.on), ['workflow_run']);
  t.deepEqual(pages.on.workflow_run.workflows, [tests.name]);
  // "….conclusion == 'success' && … && github.event.workflow_run.head_sha == github.sha"
  t.match(pages.jobs.publish.if, /conclusion == 'success' &&.*head_sha == github\.sha$/);
  t.end();
});

test('the website waits only for one job on Linux, whose versions are pinned', (t) => {
  const { jobs } = readWorkflow('test');

  t.deepEqual(Object.keys(jobs), ['test']);
  t.match(jobs.test['runs-on'], /^ubuntu-\d/); // "ubuntu-24.04"
  t.doesNotMatch(JSON.stringify(jobs), /latest|stable/);
  t.equal(jobs.test.steps.at(-1).run, '.ci/run --shard ${{ matrix.shard }}');
  t.end();
});

test('each workflow that calls .ci/run covers all shards, from 1/n to n/n', (t) => {
  const jobs = [
    readWorkflow('test').jobs.test,
    readWorkflow('nightly').jobs.test,
    readWorkflow('compatibility').jobs['other-versions'],
  ];

  for (const { strategy, steps } of jobs) {
    const shards = strategy.matrix.shard;
    const allShards = shards.map((_, index) => `${index + 1}/${shards.length}`);

    t.deepEqual(shards, allShards);
    // ".ci/run --nightly --shard ${{ matrix.shard }}"
    t.match(steps.at(-1).run, /^\.ci\/run .*--shard \$\{\{ matrix.shard \}\}$/);
  }
  t.end();
});

test('the job for other systems installs Delve before it runs the tests', (t) => {
  const { steps } = readWorkflow('compatibility').jobs['other-systems'];
  const commands = steps.map(({ run }) => run).join('\n');

  // "go install github.com/go-delve/delve/cmd/dlv@latest …", and later "npm test && …"
  t.match(commands, /go install \S+dlv@[^]*npm test &&/);
  t.end();
});

test('the nightly tests run on Debian 12 (bookworm), to get its version of etcd', (t) => {
  const { image } = readWorkflow('nightly').jobs.test.container;

  t.match(image, /-bookworm$/);
  t.end();
});

test('each path that a workflow gives to npm test matches a test file', (t) => {
  const testFiles = listProjectFilesIn('test').filter((file) =>
    /\.(test|long|nightly)\.ts$/.test(file),
  );
  // For example, "npm test -- --long no-skips.test package.long" has two paths.
  const paths = listProjectFilesIn('.github/workflows')
    .flatMap((file) => readPackageFile(file).match(/(?<=npm test -- )[^&\n]*/g) ?? [])
    .flatMap((args) => args.split(' ').filter((word) => !word.startsWith('--')));

  const unmatched = paths.filter((path) => !testFiles.some((file) => file.includes(path)));

  t.ok(paths.length > 0, 'some workflow names paths');
  t.deepEqual(unmatched, []);
  t.end();
});
