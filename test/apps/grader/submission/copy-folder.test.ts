// What the copy of a Python or Go program holds.

import { execFileSync } from 'node:child_process';
import { mkdirSync, readdirSync, readFileSync, symlinkSync, truncateSync } from 'node:fs';
import { join, sep } from 'node:path';
import test from 'tape';
import { openClassDownload } from '../../../../apps/grader/intake/class-download.ts';
import { listSubmissionContents } from '../../../../apps/grader/intake/contents.ts';
import { openIntakeItem } from '../../../../apps/grader/intake/items.ts';
import { planCopy, writeCopy } from '../../../../apps/grader/submission/confine/copy-folder.ts';
import { openProgramAtPath } from '../../../../apps/grader/submission/programs.ts';
import { createFolderWith, zipFiles } from '../handed-in.ts';
import { needsSymlinks } from '../../../capabilities.ts';

/** Copies the raft.py in a submission, and returns the copy's folder. */
async function copy(submission, { privatePaths = [], isPassedAlone = false } = {}) {
  const folder = typeof submission === 'string' ? openIntakeItem(submission) : submission;
  const { files } = await listSubmissionContents(folder);
  const found = files.find(({ file }) => file.name === 'raft.py');
  const target = createFolderWith({});
  await writeCopy(await planCopy({ ...found, isPassedAlone }, false, privatePaths), target);
  return target;
}

const listTree = (folder) =>
  readdirSync(folder, { recursive: true })
    .map((path) => path.replaceAll(sep, '/'))
    .sort();

test(
  "a copy has the program's data, dot files, and empty folders, but no links",
  needsSymlinks,
  async (t) => {
    const folder = createFolderWith({ 'raft.py': '', '.env': '', 'data/node-1.json': '' });
    mkdirSync(join(folder, 'logs'));
    symlinkSync(createFolderWith({ 'classmate.py': '' }), join(folder, 'link'));

    const paths = listTree(await copy(folder));

    t.deepEqual(paths, ['.env', 'data', 'data/node-1.json', 'logs', 'raft.py']);
  },
);

test('a program in a zip file gets its own folder, and nothing above it', async (t) => {
  const files = { 'notes.txt': '', 'capstone/raft.py': '', 'capstone/logs/old.log': '' };
  const folder = createFolderWith({ 'work.zip': await zipFiles(files) });

  t.deepEqual(listTree(await copy(folder)), ['logs', 'logs/old.log', 'raft.py']);
});

test('an empty folder in a zip or tar file is copied', async (t) => {
  const work = createFolderWith({ 'raft.py': '' });
  mkdirSync(join(work, 'logs/nodes'), { recursive: true });
  const archives = {
    'work.zip': await zipFiles({ 'raft.py': '', 'logs/nodes/': '' }),
    'work.tar': execFileSync('tar', ['-cf', '-', '.'], { cwd: work }),
  };

  for (const [name, bytes] of Object.entries(archives)) {
    const paths = listTree(await copy(createFolderWith({ [name]: bytes })));

    t.deepEqual(paths, ['logs', 'logs/nodes', 'raft.py'], name);
  }
});

test('an archive that is unpacked for `--exec` keeps its empty folders', async (t) => {
  const files = { 'a/raft.py': '', 'a/logs/nodes/': '', 'a/data/.gitkeep': '', 'b/outside/': '' };
  const archive = join(createFolderWith({ 'work.zip': await zipFiles(files) }), 'work.zip');
  const scratch = createFolderWith({});

  await openProgramAtPath(archive, { chapters: [] }, { command: './raft' }, scratch);

  t.deepEqual(listTree(scratch), ['data', 'logs', 'logs/nodes', 'raft.py']);
});

test("of a class's loose files, a copy has one student's, in their latest version", async (t) => {
  const download = createFolderWith({
    'ada_4001_9001_raft.py': '',
    'ada_4001_9002_config.json': 'earlier',
    'ada_4001_9005_config-1.json': 'later',
    'bob_4002_9003_raft.py': '',
    'bob_4002_9004_notes.txt': '',
  });
  const { handedIn } = await openClassDownload(download, 'graded');

  const folder = await copy(handedIn[0].folder);

  t.deepEqual(listTree(folder), ['config-1.json', 'config.json', 'raft.py']);
  t.equal(readFileSync(join(folder, 'config.json'), 'utf8'), 'later');
});

test('a file that is passed alone gets only the sources beside it', async (t) => {
  const folder = createFolderWith({ 'raft.py': '', 'log.py': '', 'grades.csv': '', 'a/b.py': '' });

  t.deepEqual(listTree(await copy(folder, { isPassedAlone: true })), ['log.py', 'raft.py']);
});

test('private paths inside the folder are left out, even if the code names them', async (t) => {
  const folder = createFolderWith({
    'raft.py': 'import tests',
    'tests/solution.py': '',
    'out/result.json': '',
  });
  const inside = [join(folder, 'tests'), join(folder, 'out/result.json')];
  const privatePaths = [folder, join(folder, '..'), ...inside];

  const whole = await copy(folder, { privatePaths });
  const alone = await copy(folder, { privatePaths, isPassedAlone: true });

  t.deepEqual(listTree(whole), ['out', 'raft.py']);
  t.deepEqual(listTree(alone), ['raft.py']);
});

test('a virtual environment and a huge log are left out, and refuse no program', async (t) => {
  const folder = createFolderWith({
    // Folders that the code mentions are searched for sources, which may total 5,000,000 bytes.
    'raft.py': 'from os import environ',
    'env/pyvenv.cfg': '',
    'env/large.py': '',
    'raft.log': '',
    'settings.json': '{}',
  });
  truncateSync(join(folder, 'env/large.py'), 6_000_000);
  truncateSync(join(folder, 'raft.log'), 200_000_000);

  t.deepEqual(listTree(await copy(folder)), ['raft.py', 'settings.json']);
});

test('a file with an impossible name is left out, and the rest is copied', async (t) => {
  const files = { 'raft.py': '', ['x'.repeat(300)]: '', logs: '', 'logs/a.log': '', 'z.txt': 'z' };
  const folder = createFolderWith({ 'work.zip': await zipFiles(files) });

  t.deepEqual(listTree(await copy(folder)), ['logs', 'logs/a.log', 'raft.py', 'z.txt']);
});
