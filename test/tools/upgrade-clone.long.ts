// Follows the commands of docs/upgrade.md in a clone of a small repository, whose new release
// changes, moves, and adds the very files that the user has worked on.

import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import test from 'tape';
import { readPackageFile } from '../../lib/files/root.ts';
import { createEmptyFolder } from '../apps/database/folders.ts';

const env = { ...process.env, GIT_CONFIG_GLOBAL: '/dev/null', npm_config_offline: 'true' };
const shell = (cwd, commands) =>
  execFileSync('sh', ['-ec', commands], { cwd, env, encoding: 'utf8', stdio: 'pipe' });
const setIdentity = 'git config user.name Ada; git config user.email ada@example.com';

/** A file whose text is undefined is deleted. */
function writeFiles(folder, files) {
  for (const [file, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, file)), { recursive: true });
    if (text === undefined) rmSync(join(folder, file));
    else writeFileSync(join(folder, file), text);
  }
}

function readFiles(folder, files) {
  const read = (path) => (existsSync(path) ? readFileSync(path, 'utf8') : undefined);
  return Object.fromEntries(Object.keys(files).map((file) => [file, read(join(folder, file))]));
}

function publish(origin, files) {
  writeFiles(origin, files);
  shell(origin, 'git add --all --force; git commit --message Release');
}

function followManual(clone) {
  const [, commands] = /## Upgrade a clone\n.*?```sh\n(.*?)```/s.exec(
    readPackageFile('docs/upgrade.md'),
  );
  return shell(clone, commands);
}

/** With these lines between two edits, Git would merge them without a conflict. */
const middle = 'a\nb\nc\nd\ne\nf\n';

const oldRelease = {
  '.gitattributes': readPackageFile('.gitattributes'),
  '.gitignore': '*.log\nnode_modules\n',
  'package.json': '{}',
  'package-lock.json': '{"lockfileVersion":3,"packages":{}}',
  '03/exercise.ts': 'todo\n',
  '03/bug.ts': `old\n${middle}`,
  'points.json': '{}\n',
  'starters/node.py': middle,
  'unwanted.ts': 'old\n',
  'lib/changed.ts': 'old\n',
  'lib/removed.ts': 'old\n',
};

const work = {
  '03/exercise.ts': 'mine, with the line ends of Windows\r\n',
  '03/bug.ts': `old\n${middle}mine\n`,
  '03/helpers.ts': 'mine\n',
  '03/[my] notés *.txt': 'mine\n',
  'points.json': '{"mine":1}\n',
  'starters/node.py': `${middle}mine\n`,
  'unwanted.ts': undefined,
  'ignored.log': 'mine\n',
  notes: 'mine\n',
};

const clashingChanges = {
  '03/exercise.ts': 'new todo\n',
  '03/bug.ts': `new\n${middle}`,
  '03/helpers.ts': 'new\n',
  'starters/node.py': undefined,
  'unwanted.ts': 'new\n',
  'ignored.log': 'new\n',
  'notes/new.md': 'new\n',
};

const otherChanges = {
  'lib/changed.ts': 'new\n',
  'lib/removed.ts': undefined,
  'starters/python/node.py': middle,
  'tools/upgrade-clone.js': readPackageFile('tools/upgrade-clone.js'),
};

const waysToKeepWork = {
  unstaged: 'true',
  staged: 'git add --all',
  committed: `${setIdentity}; git add --all; git commit --message Mine`,
};

function cloneRelease(t, files) {
  const origin = createEmptyFolder(t);
  const clone = createEmptyFolder(t);
  shell(origin, `git init; ${setIdentity}`);
  publish(origin, files);
  execFileSync('git', ['clone', '--quiet', origin, clone], { env });
  return { origin, clone };
}

/** Runs the manual's steps up to the script, which may refuse. */
const tryUpgrade = (cwd) =>
  spawnSync('sh', ['-c', 'git fetch -q; git show "@{upstream}:tools/upgrade-clone.js" | node'], {
    cwd,
    env,
    encoding: 'utf8',
  });

/** The message's indented lines, such as "  npm ci". */
const listCommands = (message) => message.match(/(?<=^ {2}).+/gm).join('\n');

const describeClone = (clone) => shell(clone, 'git rev-parse HEAD; git status --short; git diff');

/** A package in a folder, which npm installs without a network. */
const packageNamed = (name) => ({
  [`${name}/package.json`]: JSON.stringify({ name, version: '1.0.0' }),
  [`${name}/index.js`]: `module.exports = '${name}';`,
});

for (const [state, keepWork] of Object.entries(waysToKeepWork)) {
  test(`a clone whose added npm package is ${state} stays untouched, and the printed commands upgrade it`, (t) => {
    const { origin, clone } = cloneRelease(t, oldRelease);
    writeFiles(clone, { ...packageNamed('mine'), '03/exercise.ts': 'mine\n' });
    shell(clone, `npm install --save-dev ./mine; ${keepWork}`);
    const before = describeClone(clone);
    writeFiles(origin, packageNamed('ours'));
    shell(origin, 'npm install --package-lock-only ./ours');
    publish(origin, otherChanges);

    const refusal = tryUpgrade(clone);

    t.equal(refusal.status, 2);
    t.equal(describeClone(clone), before);

    shell(clone, listCommands(refusal.stderr));

    t.equal(shell(clone, `node -p "require('mine') + ' ' + require('ours')"`), 'mine ours\n');
    t.deepEqual(readFiles(clone, otherChanges), otherChanges);
    t.equal(readFileSync(join(clone, '03/exercise.ts'), 'utf8'), 'mine\n');
    t.end();
  });

  test(`two upgrades of a clone leave ${state} work as it was, and update the other files`, (t) => {
    const { origin, clone } = cloneRelease(t, oldRelease);
    writeFiles(clone, work);
    shell(clone, keepWork);
    const ownCommit = shell(clone, 'git rev-parse HEAD').trim();
    publish(origin, { ...clashingChanges, ...otherChanges });

    const output = followManual(clone);

    t.deepEqual(readFiles(clone, work), work);
    t.deepEqual(readFiles(clone, otherChanges), otherChanges);
    t.ok(output.includes('  starters/node.py\n'), 'it names the file that the release has moved');
    t.equal(shell(clone, 'git status --porcelain lib tools'), '', 'our files count as unchanged');

    publish(origin, { '03/exercise.ts': 'newer todo\n', 'lib/changed.ts': 'newer\n' });
    followManual(clone);

    t.deepEqual(readFiles(clone, work), work);
    t.equal(readFileSync(join(clone, 'lib/changed.ts'), 'utf8'), 'newer\n');
    t.equal(shell(clone, `git rev-list ${ownCommit} @{upstream} ^HEAD`), '', 'no commit is lost');
    t.end();
  });
}

test('a touched lockfile, an edited rule, and a file where new code goes are moved aside whole', (t) => {
  const { origin, clone } = cloneRelease(t, { ...oldRelease, 'chapters/03/voting.ts': 'old\n' });
  const usersFiles = {
    'package-lock.json': `${oldRelease['package-lock.json']}\n`,
    'chapters/03/voting.ts': 'mine\n',
    'chapters/03/voting.ts.mine': 'from an earlier upgrade\n',
    'lib/added.ts': 'mine\n',
  };
  writeFiles(clone, { ...usersFiles, 'lib/changed.ts': undefined });
  const newProgram = {
    ...otherChanges,
    'package.json': '{"version":"2.0.0"}',
    'chapters/03/voting.ts': 'new\n',
    'lib/added.ts': 'new\n',
  };
  publish(origin, newProgram);

  shell(clone, listCommands(tryUpgrade(clone).stderr));

  const backups = {
    'package-lock.json.mine': usersFiles['package-lock.json'],
    'chapters/03/voting.ts.mine': 'from an earlier upgrade\n',
    'chapters/03/voting.ts.mine2': 'mine\n',
    'lib/added.ts.mine': 'mine\n',
  };
  t.deepEqual(readFiles(clone, backups), backups);
  t.deepEqual(readFiles(clone, newProgram), newProgram);
  t.equal(shell(clone, 'git status --short --untracked-files=no'), '', 'ours count as unchanged');
  t.end();
});

test('a release that needs a newer Node.js leaves the clone untouched, and names the version', (t) => {
  const { origin, clone } = cloneRelease(t, oldRelease);
  const before = describeClone(clone);
  publish(origin, { ...otherChanges, 'package.json': '{"engines":{"node":">=999"}}' });

  const { status, stderr } = tryUpgrade(clone);

  t.equal(status, 2);
  t.ok(stderr.includes('needs Node.js 999'));
  t.equal(describeClone(clone), before);
  t.end();
});
