// Upgrades a clone to the release that `git fetch` has downloaded, and never writes to a file that
// the user has changed or added. `git pull` can't do that: it either refuses, or merges our lines
// into the user's file, perhaps with conflict markers.
//
// The files that our commands are made of, the "program", only work if they all come from one
// release. If the user's version of such a file is in the way, nothing is upgraded, and the user is
// told how to move it aside.
//
// docs/upgrade.md pipes the new release's copy of this file into `node`, so that it works in a
// clone of any age. That's why it imports nothing but Node's own modules. Node.js runs piped
// code as CommonJS, whatever package.json says.

const { execFileSync } = require('node:child_process');
const { existsSync, lstatSync, mkdtempSync, readFileSync, rmSync } = require('node:fs');
const { tmpdir } = require('node:os');
const { join, posix } = require('node:path');

const packageFiles = ['package.json', 'package-lock.json'];

/** The flag with which `npm install` adds a package to each list in package.json. */
const installFlagByList = {
  dependencies: '--save-prod',
  devDependencies: '--save-dev',
  optionalDependencies: '--save-optional',
};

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

/** `lib/node/log.ts` and a chapter's rules are part of the program, but an exercise is not. */
function isProgramFile(file) {
  if (packageFiles.includes(file) || file === 'tsconfig.json') return true;
  if (/^(apps|bin|lib|tools)\//.test(file)) return true;
  return /^chapters\/.*\.ts$/.test(file) && !/\/(exercise|bug|course)\.ts$/.test(file);
}

/** Lists the files of the new release's program that differ from those of the old one. */
function listNewProgramFiles(oldRelease, release) {
  const files = listChanges(['--diff-filter=d', oldRelease, release]).filter(isProgramFile);

  // `npm ci` fails unless these two agree, so one is never replaced without the other.
  const changesPackages = files.some((file) => packageFiles.includes(file));
  return changesPackages ? [...new Set([...packageFiles, ...files])] : files;
}

const readManifest = (commit) => JSON.parse(git(['show', `${commit}:package.json`]));

function requireSupportedNode(release) {
  // ">=26"
  const [, oldestMajor] = /^>=(\d+)/.exec(readManifest(release).engines?.node ?? '') ?? [];
  if (Number(oldestMajor ?? 0) <= parseInt(process.versions.node, 10)) return;

  throw new Error(
    `The new release needs Node.js ${oldestMajor}, but this is ${process.versions.node}. Install that first, and then upgrade again.`,
  );
}

/** Returns an `npm install` command for each package that the user has added to package.json. */
function listInstallCommands(oldRelease, release) {
  let manifest;
  try {
    manifest = JSON.parse(readFileSync('package.json', 'utf8'));
  } catch (error) {
    throw new Error(`Your package.json can't be read: ${error.message}`, { cause: error });
  }

  const lists = Object.keys(installFlagByList);
  const ourPackages = [oldRelease, release]
    .map(readManifest)
    .flatMap((ours) => lists.flatMap((list) => Object.keys(ours[list] ?? {})));

  return lists.flatMap((list) =>
    Object.entries(manifest[list] ?? {})
      .filter(([name]) => !ourPackages.includes(name))
      .map(([name, version]) => `npm install ${installFlagByList[list]} '${name}@${version}'`),
  );
}

/** `a.ts` gets the name `a.ts.mine`, or `a.ts.mine2` if an earlier upgrade has used that. */
function chooseBackupName(file) {
  let name = `${file}.mine`;
  for (let number = 2; existsSync(name); number++) name = `${file}.mine${number}`;
  return name;
}

/** The commands work in a Unix shell and in PowerShell. */
function describeFilesInTheWay(files, oldRelease, release) {
  const commands = [
    ...files.map((file) => `mv ${file} ${chooseBackupName(file)}`),
    'git show "@{upstream}:tools/upgrade-clone.js" | node',
    'npm ci',
    ...(files.includes('package.json') ? listInstallCommands(oldRelease, release) : []),
  ];
  return [
    `The new release can't run with your version of ${files.join(', ')}.`,
    `To keep yours under another name and upgrade, run these commands in ${process.cwd()}:`,
    '',
    ...commands.map((command) => `  ${command}`),
    '',
  ].join('\n');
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

  requireSupportedNode(release);

  // The program needs all its files, so one that the user has deleted or moved aside comes back.
  const programFiles = listNewProgramFiles(oldRelease, release);
  const missing = programFiles.filter((file) => !existsSync(file));

  const committed = without(listChanges([oldRelease, 'HEAD']), missing);
  const staged = without(listChanges(['--cached', 'HEAD']), missing);
  // The user's index would hide the edits to a file that is marked with `--assume-unchanged`.
  git(['read-tree', oldRelease], scratchIndex);
  const edited = without(listChanges([oldRelease], scratchIndex), missing);
  const usersFiles = [...committed, ...staged, ...edited];

  const added = listChanges(['--diff-filter=A', oldRelease, release]);
  const inTheWay = without(programFiles, missing).filter(
    (file) => usersFiles.includes(file) || added.includes(file),
  );
  if (inTheWay.length > 0) throw new Error(describeFilesInTheWay(inTheWay, oldRelease, release));

  const released = [...new Set([...listChanges([oldRelease, release]), ...programFiles])];
  const hasOwnCommits = git(['rev-parse', 'HEAD']).trim() !== oldRelease;
  const newHead = hasOwnCommits
    ? createMergeCommit(release, without(released, committed), scratchIndex)
    : release;

  // The old files go first, because a deleted file may make room for a new one.
  const restore = ['restore', '--source', release, '--worktree'];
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
