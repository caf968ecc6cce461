// Folders and zip files as students and platforms make them.

import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import test from 'tape';
import { ZipFile } from 'yazl';

const top = mkdtempSync(join(tmpdir(), 'raft-handed-in-'));
test.onFinish(() => rmSync(top, { recursive: true, force: true }));

/** A new folder with these files. */
export function holding(files: Record<string, string | Buffer>): string {
  const home = mkdtempSync(join(top, 'folder-'));
  for (const [file, text] of Object.entries(files)) {
    mkdirSync(dirname(join(home, file)), { recursive: true });
    writeFileSync(join(home, file), text);
  }
  return home;
}

export function zipped(files: Record<string, string | Buffer>): Promise<Buffer> {
  const zip = new ZipFile();
  for (const [file, text] of Object.entries(files)) zip.addBuffer(Buffer.from(text), file);
  zip.end();
  return buffer(zip.outputStream);
}
