// Archives other than a plain zip file are opened within the same limits, or say why not.

import { readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import test from 'tape';
import { create } from 'tar';
import {
  listSubmissionContents,
  submissionLimits,
} from '../../../../apps/grader/intake/contents.ts';
import { openIntakeItem } from '../../../../apps/grader/intake/items.ts';
import { untar } from '../../../../apps/grader/intake/tar.ts';
import { packageRoot } from '../../../../lib/root.ts';
import { createFolderWith } from '../handed-in.ts';
import { longTest } from '../../../tiers.ts';

async function found(files) {
  const contents = await listSubmissionContents(openIntakeItem(createFolderWith(files)));
  const texts = contents.files.map(
    async ({ path, file }) => `${path.join('/')}: ${await file.read().catch(String)}`,
  );
  return [...(await Promise.all(texts)), ...contents.problems];
}

function tarOf(files) {
  const cwd = createFolderWith(files);
  symlinkSync('nowhere', join(cwd, 'link.ts'));
  return create({ cwd, sync: true }, ['.']).read();
}

test('a tar file is a folder, with or without gzip, and its links are not followed', async (t) => {
  const long = `${'ü'.repeat(80)}/exercise.ts`;
  const tar = tarOf({ [long]: 'mine', '._litter': '' });
  for (const [name, bytes] of [
    ['a.tar', tar],
    ['a.tar.gz', gzipSync(tar)],
    ['a.TGZ', tar],
    ['a.tar-1.gz', gzipSync(tar)],
    ['a.tar (2).gz', gzipSync(tar)],
    ['a.tar.3.gz', gzipSync(tar)],
    ['a.zip', gzipSync(tar)],
    ['a.zip', tar],
  ])
    t.deepEqual(await found({ [name]: bytes }), [
      `${name}/${long}: mine`,
      `${name}/link.ts is a link, not a file.`,
    ]);
});

test('a tar file that is broken or past a limit is refused', async (t) => {
  const tar = tarOf({ 'a.ts': 'x'.repeat(5000), 'b.ts': '' });
  for (const bytes of [
    gzipSync(tar).subarray(0, 60),
    tar.subarray(0, 3000),
    gzipSync(gzipSync(tar)),
    'text',
    '',
  ])
    t.match(
      (await found({ 'a.tgz': bytes })).join(),
      /^The archive a\.tgz cannot be unpacked: .* Resubmit the work/,
    );
  const within = (less) =>
    untar('a.tgz', gzipSync(tar), { ...submissionLimits, ...less }).catch(String);
  t.match(await within({ unpackedBytes: 4000 }), /exceeds the limit of \S+ MB when unpacked/);
  t.match(await within({ files: 2 }), /exceeds the limit of 2 files/);
});

test('a file of a tar file that was not kept is read in another pass', async (t) => {
  const [modules] = (await untar('a.tar', tarOf({ 'node_modules/a.ts': 'late' }), submissionLimits))
    .items()
    .filter(({ kind }) => kind === 'folder');
  t.equal(String(await modules.items()[0].read()), 'late');
});

longTest('Deflate64 is read, and stopped if it is longer than it claims', async (t) => {
  const zip = readFileSync(join(packageRoot, 'test/cases/archives/deflate64.zip'));
  t.match((await found({ 'a.zip': zip })).join(), /^a\.zip\/exercise\.ts: .*nodeFromRules/s);
  zip.writeUInt32LE(10, zip.indexOf('PK\x01\x02') + 24);
  t.match((await found({ 'a.zip': zip })).join(), /exercise\.ts cannot be unzipped/);
});
