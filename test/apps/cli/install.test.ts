// What stands between a new user and the first verdict: the version of Node.js, and what npm needs to be told.

import { spawnSync } from 'node:child_process';
import { linkSync, readFileSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { buildSync } from 'esbuild';
import test from 'tape';
import { list } from 'tar';
import {
  listMissingNpmSettings,
  buildNpmrcFiles,
  findExternalPackagePath,
  preparePackageSource,
} from '../../../apps/cli/init/package-source.ts';
import { listSubmissionContents } from '../../../apps/grader/intake/contents.ts';
import type { IntakeFolder } from '../../../apps/grader/intake/items.ts';
import { openIntakeItem } from '../../../apps/grader/intake/items.ts';
import { packageRoot } from '../../../lib/root.ts';
import { createFolderWith } from '../grader/handed-in.ts';
import { scratchFolder } from '../stress/command.ts';
import { longTest } from '../../tiers.ts';

function asVersion(version: string, file: string) {
  const code = `Object.defineProperty(process.versions, 'node', { value: '${version}' });
    process.on('exit', () => console.log(String(Object.keys(require.cache).length)));
    require(${JSON.stringify(join(packageRoot, 'bin', file))});`;
  return spawnSync(process.execPath, ['--eval', code], { encoding: 'utf8' });
}

longTest('a Node.js that is too old gets one line before anything else is loaded', (t) => {
  for (const version of ['18.20.8', '20.18.3', '21.7.3', '22.0.0', '22.11.0']) {
    const { status, stdout, stderr } = asVersion(version, 'raft-notebook.js');
    t.match(
      stderr,
      new RegExp(`^raft-notebook does not support Node.js ${version}. It needs Node.js .*\n$`),
    );
    t.equal(status, 2);
    t.equal(Number(stdout), 2, 'only the command and the check are loaded');
  }
  for (const version of ['20.19.0', '22.12.0', '23.0.0', '26.1.0'])
    t.equal(asVersion(version, 'node-version.js').status, 0, version);
  t.end();
});

test("a project's .npmrc allows what its source needs, and no more", (t) => {
  for (const [source, expected] of Object.entries({
    'git+file:///srv/raft': ['allow-git=root'],
    'git@example.com:course/raft.git': ['allow-git=root'],
    'github:course/raft#main': ['allow-git=root'],
    'course/raft': ['allow-git=root'],
    'https://example.com/raft.tgz': ['allow-remote=root', 'allow-git=root'],
    'file:.vendor/raft.tgz': undefined,
    '^0.2.0': undefined,
  }))
    t.deepEqual(buildNpmrcFiles(source)['.npmrc']?.match(/^[^#\n].*/gm), expected, source);
  t.end();
});

test("what a project's own .npmrc lacks is named", (t) => {
  const folder = scratchFolder(t);
  writeFileSync(join(folder, '.npmrc'), '\uFEFFallow-remote = all\r\n# allow-git=root\r\n');
  t.deepEqual(listMissingNpmSettings(folder, 'https://example.com/raft.tgz'), ['allow-git=root']);
  t.deepEqual(listMissingNpmSettings(folder, '^0.2.0'), []);
  t.end();
});

test('a project carries the tarball that it is made from, where the grader does not look', async (t) => {
  const home = createFolderWith({ 'raft.tgz': 'packed' });
  const project = join(home, 'new');
  const source = preparePackageSource(project, relative('', join(home, 'raft.tgz')));
  t.equal(source, 'file:.vendor/raft.tgz');
  t.equal(readFileSync(join(project, '.vendor/raft.tgz'), 'utf8'), 'packed');
  t.deepEqual(await listSubmissionContents(openIntakeItem(project) as IntakeFolder), {
    files: [],
    problems: [],
  });
  t.end();
});

test("the tarball of an installation has pnpm's hard links as files, and no dependencies", (t) => {
  const installed = createFolderWith({
    'package.json': '{ "name": "raft-notebook", "version": "1.2.3" }',
    'a.js': 'equal',
    'node_modules/tar/index.js': '',
  });
  linkSync(join(installed, 'a.js'), join(installed, 'b.js'));
  const project = scratchFolder(t);
  t.equal(preparePackageSource(project, installed), 'file:.vendor/raft-notebook-1.2.3.tgz');
  const entries: string[] = [];
  list({
    file: join(project, '.vendor/raft-notebook-1.2.3.tgz'),
    sync: true,
    onReadEntry: ({ type, path }) => void entries.push(`${type} ${path}`),
  });
  t.deepEqual(entries, ['File package/a.js', 'File package/b.js', 'File package/package.json']);
  t.throws(() => preparePackageSource(project, join(installed, 'node_modules')), /not a copy of/);
  t.end();
});

test('a source that a clone would lack is found', (t) => {
  for (const [source, expected] of Object.entries({
    'file:../raft.tgz': '../raft.tgz',
    'file:..': '..',
    '/srv/raft.tgz': '/srv/raft.tgz',
    'file:.vendor/raft.tgz': undefined,
    'github:course/raft': undefined,
  })) {
    const manifest = JSON.stringify({ dependencies: { 'raft-notebook': source } });
    t.equal(
      findExternalPackagePath(createFolderWith({ 'package.json': manifest })),
      expected,
      source,
    );
  }
  t.end();
});

longTest('started as an ES module, as a newer Node.js does, a chapter points to tsx', (t) => {
  const cwd = scratchFolder(t);
  const entryPoints = [join(packageRoot, 'lib/root.ts')];
  const outfile = join(cwd, 'run.mjs');
  buildSync({ entryPoints, outfile, bundle: true, format: 'esm', platform: 'node' });
  const { status, stderr } = spawnSync(process.execPath, ['run.mjs'], { cwd, encoding: 'utf8' });
  t.match(stderr, /^Node\.js can't .*\n {2}npx tsx run\.mjs\n$/);
  t.equal(status, 2);
  t.end();
});

test('a project that exists keeps its source', (t) => {
  const folder = scratchFolder(t);
  const dependencies = { 'raft-notebook': 'github:course/raft' };
  writeFileSync(join(folder, 'package.json'), JSON.stringify({ dependencies }));
  t.equal(preparePackageSource(folder), 'github:course/raft');
  t.end();
});
