// Folders and zip files as students and platforms make them.

import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { Uint8ArrayReader, Uint8ArrayWriter, ZipWriter } from '@zip.js/zip.js';
import test from 'tape';

const top = mkdtempSync(join(tmpdir(), 'raft-handed-in-'));
test.onFinish(() => rmSync(top, { recursive: true, force: true }));

/** A new folder with these files. */
export function createFolderWith(files: Record<string, string | Buffer>): string {
  const home = mkdtempSync(join(top, 'folder-'));
  for (const [file, text] of Object.entries(files)) {
    mkdirSync(dirname(join(home, file)), { recursive: true });
    writeFileSync(join(home, file), text);
  }
  return home;
}

/** At level 0, the files are stored as they are. */
export async function zipFiles(files: Record<string, string | Buffer>, level = 6): Promise<Buffer> {
  const zip = new ZipWriter(new Uint8ArrayWriter(), { useWebWorkers: false, level });
  for (const [file, text] of Object.entries(files))
    await zip.add(file, new Uint8ArrayReader(new Uint8Array(Buffer.from(text))));
  return Buffer.from(await zip.close());
}
