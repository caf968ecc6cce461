// Creates the folders and zip files that tests hand to the grader. The folders are temporary, and
// are deleted when all tests have finished.

import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { Uint8ArrayReader, Uint8ArrayWriter, ZipWriter } from '@zip.js/zip.js';
import test from 'tape';

const temporaryRoot = mkdtempSync(join(tmpdir(), 'raft-handed-in-'));
test.onFinish(() => rmSync(temporaryRoot, { recursive: true, force: true }));

/** Creates a folder with these contents by relative path, and returns its path. */
export function createFolderWith(files: Record<string, string | Buffer>): string {
  const folder = mkdtempSync(join(temporaryRoot, 'folder-'));
  for (const [file, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, file)), { recursive: true });
    writeFileSync(join(folder, file), text);
  }
  return folder;
}

/** Returns the bytes of a zip file with these contents. At `level` 0, they are not compressed. */
export async function zipFiles(files: Record<string, string | Buffer>, level = 6): Promise<Buffer> {
  const zip = new ZipWriter(new Uint8ArrayWriter(), { useWebWorkers: false, level });
  for (const [file, text] of Object.entries(files))
    await zip.add(file, new Uint8ArrayReader(new Uint8Array(Buffer.from(text))));
  return Buffer.from(await zip.close());
}
