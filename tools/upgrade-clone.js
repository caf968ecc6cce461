// Upgrades a clone to the release that `git fetch` has downloaded, and never writes to a file that
// the user has changed or added. `git pull` can't do that: it either refuses, or merges our lines
// into the user's file, perhaps with conflict markers.
//
// docs/upgrade.md pipes the new release's copy of this file into `node`, so that it works in a
// clone of any age. That's why it imports nothing but Node's own modules.

const { execFileSync } = require('node:child_process');
const { lstatSync, mkdtempSync, rmSync } = require('node:fs');
const { tmpdir } = require('node:os');
const { join, posix } = require('node:path');

function git(args, options = {}) {
  const stdio = ['pipe', 'pipe', 'inherit'];
  const defaults = { encoding: 'utf8', stdio, maxBuffer: Infinity };
  return execFileSync('git', ['--literal-pathspecs', ...args], { ...defaults, ...options });
}

function runGitOnFiles(args, files, options) {
  // Without any paths, the command would apply to all files.
  if (files.length === 0) return;
  const input = files.join('\0');
  git([...args, '--pathspec-from-file=-', '--pathspec-file-nul'], { ...options, input });
}

/** A moved file counts as two changes, one for each path. */
function listChanges(args, options) {
  const output = git(['diff', '--name-only', '--no-renames', '-z', ...args, '--'], options);
  return output.split('\0').filter((file) => file !== '');
}

const without = (files, others) => files.filter((file) => !others.includes(file));

/** Whether a new file would replace something, either at its own path or at one of its folders. */
function isPathTaken(file) {
  const parts = file.split('/');
  for (let count = 1; count <= parts.length; count++) {
    const stats = lstatSync(posix.join(...parts.slice(0, count)), { throwIfNoEntry: false });
    if (!stats) return false;
    if (!stats.isDirectory()) return true;
  }
  return true;
}

/** Returns a commit that has the user's commits, plus the release's version of `files`. */
function createMergeCommit(release, files, scratchIndex) {
  git(['read-tree', 'HEAD'], scratchIndex);
  runGitOnFiles(['reset', '--quiet', release], files, scratchIndex);
  const tree = git(['write-tree'], scratchIndex).trim();
  return git(['commit-tree', tree, '-p', 'HEAD', '-p', release, '-m', 'Upgrade']).trim();
}

/** `scratchIndex` holds the options that make Git use a temporary index instead of the user's. */
function upgradeClone(scratchIndex) {
  process.chdir(git(['rev-parse', '--show-toplevel']).trim());
  const release = git(['rev-parse', '@{upstream}']).trim();
  const oldRelease = git(['merge-base', 'HEAD', release]).trim();
  if (oldRelease === release) return console.log('This clone already has the latest release.');

  const committed = listChanges([oldRelease, 'HEAD']);
  const staged = listChanges(['--cached', 'HEAD']);
  // The user's index would hide the edits to a file that is marked with `--assume-unchanged`.
  git(['read-tree', oldRelease], scratchIndex);
  const edited = listChanges([oldRelease], scratchIndex);
  const usersFiles = [...committed, ...staged, ...edited];

  const released = listChanges([oldRelease, release]);
  const hasOwnCommits = git(['rev-parse', 'HEAD']).trim() !== oldRelease;
  const newHead = hasOwnCommits
    ? createMergeCommit(release, without(released, committed), scratchIndex)
    : release;

  // The old files go first, because a deleted file may make room for a new one.
  const restore = ['restore', '--source', release, '--worktree'];
  const added = listChanges(['--diff-filter=A', oldRelease, release]);
  const oldFiles = without(without(released, added), usersFiles);
  runGitOnFiles(restore, oldFiles);
  const newFiles = without(added, usersFiles).filter((file) => !isPathTaken(file));
  runGitOnFiles(restore, newFiles);

  // These two commands change only Git's records.
  git(['reset', '--soft', newHead]);
  runGitOnFiles(['reset', '--quiet', 'HEAD'], without(released, staged));

  console.log('The clone has the new release. Run `npm ci` next.');
  const kept = without(released, [...oldFiles, ...newFiles]);
  if (kept.length > 0) {
    console.log('\nThe release changes or removes these files, but your versions were kept:');
    for (const file of kept) console.log(`  ${file}`);
  }
}

const scratchFolder = mkdtempSync(join(tmpdir(), 'raft-upgrade-'));
try {
  upgradeClone({ env: { ...process.env, GIT_INDEX_FILE: join(scratchFolder, 'index') } });
} catch (error) {
  console.error(`The upgrade stopped, and your files are unchanged. ${error.message}`);
  process.exitCode = 2;
} finally {
  rmSync(scratchFolder, { recursive: true });
}
