// What stands between a new user and the first verdict: the version of Node.js, and what npm needs to be told.

import { spawnSync } from 'node:child_process';
import { mkdirSync, realpathSync, symlinkSync, writeFileSync } from 'node:fs';
import { join, relative, resolve } from 'node:path';
import test from 'tape';
import { missingSettings, npmSettings, sourceFor } from '../../../apps/cli/package-source.ts';
import { root } from '../../../lib/root.ts';
import { scratchFolder } from '../stress/command.ts';
import { longTest } from '../../tiers.ts';

function asVersion(version: string, file: string) {
  const code = `Object.defineProperty(process.versions, 'node', { value: '${version}' });
    process.on('exit', () => console.log(String(Object.keys(require.cache).length)));
    require(${JSON.stringify(join(root, 'bin', file))});`;
  return spawnSync(process.execPath, ['--eval', code], { encoding: 'utf8' });
}

longTest('a Node.js that is too old gets one sentence before anything else is loaded', (t) => {
  for (const version of ['18.20.8', '20.18.3', '21.7.3', '22.0.0', '22.11.0']) {
    const { status, stdout, stderr } = asVersion(version, 'raft-notebook.js');
    t.match(stderr, new RegExp(`^raft-notebook needs Node.js .* this is ${version}.*\n$`));
    t.equal(status, 2);
    t.equal(Number(stdout), 2, 'only the command and the check are loaded');
  }
  for (const version of ['20.19.0', '22.12.0', '23.0.0', '26.1.0'])
    t.equal(asVersion(version, 'node-version.js').status, 0, version);
  t.end();
});

test("a project's .npmrc allows what its source needs, and no more", (t) => {
  const folder = scratchFolder(t);
  mkdirSync(join(folder, 'installed'));
  mkdirSync(join(folder, 'checkout/tools'), { recursive: true });
  writeFileSync(join(folder, 'raft.tgz'), '');
  for (const [source, expected] of Object.entries({
    'git+file:///srv/raft': ['allow-git=root'],
    'git@example.com:course/raft.git': ['allow-git=root'],
    'github:course/raft#main': ['allow-git=root'],
    'course/raft': ['allow-git=root'],
    'https://example.com/raft.tgz': ['allow-remote=root', 'allow-git=root'],
    'file:installed': ['install-links=true'],
    './installed': ['install-links=true'],
    'file:checkout': undefined,
    'file:raft.tgz': undefined,
    '^0.2.0': undefined,
  }))
    t.deepEqual(npmSettings(folder, source)['.npmrc']?.match(/^[^#\n].*/gm), expected, source);
  t.end();
});

test("what a project's own .npmrc lacks is named", (t) => {
  const folder = scratchFolder(t);
  writeFileSync(join(folder, '.npmrc'), '\uFEFFallow-remote = all\r\n# allow-git=root\r\n');
  t.deepEqual(missingSettings(folder, 'https://example.com/raft.tgz'), ['allow-git=root']);
  t.deepEqual(missingSettings(folder, '^0.2.0'), []);
  t.end();
});

test('a path leads to the package from where the project really is', (t) => {
  const home = realpathSync(scratchFolder(t));
  mkdirSync(join(home, 'far/below'), { recursive: true });
  symlinkSync(join(home, 'far/below'), join(home, 'link'), 'junction');
  const tarball = join(home, 'raft.tgz');
  writeFileSync(tarball, '');
  const found = (from?: string) =>
    resolve(home, 'far/below/new', sourceFor(join(home, 'link/new'), from).slice('file:'.length));
  t.equal(found(), root);
  t.equal(found(relative('', tarball)), tarball);
  t.end();
});

test('a project that exists keeps its source', (t) => {
  const folder = scratchFolder(t);
  const dependencies = { 'raft-notebook': 'github:course/raft' };
  writeFileSync(join(folder, 'package.json'), JSON.stringify({ dependencies }));
  t.equal(sourceFor(folder), 'github:course/raft');
  t.end();
});
