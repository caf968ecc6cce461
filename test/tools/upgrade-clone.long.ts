// Follows the commands of docs/upgrade.md in a clone of a small repository, whose new release
// changes, moves, and adds the very files that the user has worked on.

import { execFileSync } from 'node:child_process';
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

for (const [state, keepWork] of Object.entries(waysToKeepWork)) {
  test(`two upgrades of a clone leave ${state} work as it was, and update the other files`, (t) => {
    const origin = createEmptyFolder(t);
    const clone = createEmptyFolder(t);
    shell(origin, `git init; ${setIdentity}`);
    publish(origin, oldRelease);
    execFileSync('git', ['clone', '--quiet', origin, clone], { env });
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
