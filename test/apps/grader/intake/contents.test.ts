// A student may hand in a tar file, or a zip file that is compressed with Deflate64. The grader
// reads these within the same limits as a plain zip file, or says why it can't.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import test from 'tape';
import { createSync, Header, WriteEntry } from 'tar';
import {
  listSubmissionContents,
  submissionLimits,
} from '../../../../apps/grader/intake/contents.ts';
import { openIntakeItem } from '../../../../apps/grader/intake/items.ts';
import { untar } from '../../../../apps/grader/intake/tar.ts';
import { packageRoot } from '../../../../lib/files/root.ts';
import { createFolderWith } from '../handed-in.ts';
import { longTest } from '../../../tiers.ts';

/** Opens a submission. Lists each file as `path: text` or `path: error`, and then any problems. */
async function describeContents(files) {
  const contents = await listSubmissionContents(openIntakeItem(createFolderWith(files)));
  const fileLines = contents.files.map(
    async ({ path, file }) => `${path.join('/')}: ${await file.read().catch(String)}`,
  );
  return [...(await Promise.all(fileLines)), ...contents.problems];
}

/** Returns the bytes of a tar file with these files, and with a symbolic link called link.ts. */
function createTarWithLink(files) {
  // A link is only a header. Making a real one would need a privilege on Windows.
  const link = new Header({
    path: './link.ts',
    type: 'SymbolicLink',
    linkpath: 'nowhere',
    size: 0,
  });
  link.encode();
  return Buffer.concat([link.block, ...createSync({ cwd: createFolderWith(files) }, ['.'])]);
}

test('a tar file is read like a folder, with or without gzip, but its links are not', async (t) => {
  // This path doesn't fit into a plain tar header. Files such as `._litter` come from macOS.
  const longPath = `${'ü'.repeat(80)}/exercise.ts`;
  const tar = createTarWithLink({ [longPath]: 'mine', '._litter': '' });
  const gzipped = gzipSync(tar);
  const archives = [
    ['a.tar', tar],
    ['a.tar.gz', gzipped],
    // The name promises gzip, but the file is not compressed.
    ['a.TGZ', tar],
    // These are renamed copies of a.tar.gz.
    ['a.tar-1.gz', gzipped],
    ['a.tar (2).gz', gzipped],
    ['a.tar.3.gz', gzipped],
    // These only claim to be zip files.
    ['a.zip', gzipped],
    ['a.zip', tar],
  ];

  for (const [name, bytes] of archives) {
    const contents = await describeContents({ [name]: bytes });

    t.deepEqual(contents, [`${name}/${longPath}: mine`, `${name}/link.ts is a link, not a file.`]);
  }
});

test('if a tar file has a path twice, as after `tar --update`, the later file counts', async (t) => {
  const entries = [
    new WriteEntry({ path: 'work/exercise.ts' }, Buffer.from('old')),
    new WriteEntry({ path: './work/exercise.ts' }, Buffer.from('new')),
    // If GNU tar is given a file twice, it stores the second as a link to the first.
    new WriteEntry({ path: 'work/exercise.ts', type: 'Link', linkpath: 'work/exercise.ts' }),
  ];
  const tar = Buffer.concat([...createSync({}, entries)]);

  const contents = await describeContents({ 'a.tar': tar });

  t.deepEqual(contents, ['a.tar/work/exercise.ts: new']);
});

test("if a link has replaced a file in a tar file, the file's old version is not read", async (t) => {
  const entries = [
    new WriteEntry({ path: 'exercise.ts' }, Buffer.from('old')),
    new WriteEntry({ path: 'exercise.ts', type: 'SymbolicLink', linkpath: 'final.ts' }),
  ];
  const tar = Buffer.concat([...createSync({}, entries)]);

  const contents = await describeContents({ 'a.tar': tar });

  t.deepEqual(contents, ['a.tar/exercise.ts is a link, not a file.']);
});

const twoFiles = { 'a.ts': 'x'.repeat(5000), 'b.ts': '' };

test('a broken tar file is refused, with the advice to resubmit', async (t) => {
  const tar = createTarWithLink(twoFiles);
  const bytesByDefect = {
    'the gzip stream is cut off': gzipSync(tar).subarray(0, 60),
    'the tar file is cut off': tar.subarray(0, 3000),
    'it is compressed twice': gzipSync(gzipSync(tar)),
    'it is no archive': 'text',
    'it is empty': '',
  };

  for (const [defect, bytes] of Object.entries(bytesByDefect)) {
    const contents = await describeContents({ 'a.tgz': bytes });

    // "The archive a.tgz cannot be unpacked: unexpected end of file. Resubmit the work as …"
    t.match(
      contents.join(),
      /^The archive a\.tgz cannot be unpacked: .* Resubmit the work/,
      defect,
    );
  }
});

test('a tar file with too many bytes or too many files is refused', async (t) => {
  const archive = gzipSync(createTarWithLink(twoFiles));
  const unpackWithin = (limits) =>
    untar('a.tgz', archive, { ...submissionLimits, ...limits }).catch(String);

  const tooLarge = await unpackWithin({ unpackedBytes: 4000 });
  const tooMany = await unpackWithin({ files: 2 });

  // "The archive a.tgz exceeds the limit of 0.004 MB when unpacked."
  t.match(tooLarge, /exceeds the limit of \S+ MB when unpacked/);
  // The archive has four entries: the two files, the link, and the top folder.
  t.match(tooMany, /exceeds the limit of 2 files/);
});

test("a file in a tar file's node_modules is not kept in memory, but can be read", async (t) => {
  const tar = createTarWithLink({ 'node_modules/a.ts': 'late' });
  const archive = await untar('a.tar', tar, submissionLimits);
  const nodeModules = archive.items().find(({ kind }) => kind === 'folder');
  const [file] = nodeModules.items();

  // This has to scan the archive a second time.
  const content = await file.read();

  t.equal(String(content), 'late');
});

const readDeflate64Zip = () => readFileSync(join(packageRoot, 'test/cases/archives/deflate64.zip'));

longTest('a file that is compressed with Deflate64 is read', async (t) => {
  const contents = await describeContents({ 'a.zip': readDeflate64Zip() });

  // "a.zip/exercise.ts: // Chapter 3: voting. … export const voting = nodeFromRules<Voting>({ …"
  t.match(contents.join(), /^a\.zip\/exercise\.ts: .*nodeFromRules/s);
});

longTest('a Deflate64 file that is longer than its zip file claims is refused', async (t) => {
  // Claim 10 bytes. The uncompressed size is at offset 24 of the entry in the central directory.
  const zip = readDeflate64Zip();
  const directoryEntry = zip.indexOf('PK\x01\x02');
  zip.writeUInt32LE(10, directoryEntry + 24);

  const contents = await describeContents({ 'a.zip': zip });

  t.match(contents.join(), /exercise\.ts cannot be unzipped/);
});
