// Writes files so that neither a short write nor a power failure loses a part of them.

import fs from 'node:fs';
import { dirname, resolve } from 'node:path';

/** Writes all bytes, although the system may take only some at a time. Without a place, they go to the end. */
export function writeAllBytes(file: number, bytes: Buffer, place?: number): void {
  for (let done = 0; done < bytes.length;) {
    const at = place === undefined ? null : place + done;
    done += fs.writeSync(file, bytes, done, bytes.length - done, at);
  }
}

/** Makes a folder and those above it. Each is safe only once its parent knows it. */
export function makeFolderDurably(path: string): void {
  const folder = resolve(path);
  if (!fs.existsSync(dirname(folder))) makeFolderDurably(dirname(folder));
  fs.mkdirSync(folder, { recursive: true });
  syncFolder(dirname(folder));
}

/** Replaces a file all at once: until the new one has the name, the old one counts. */
export function replaceFileDurably(path: string, bytes: Buffer): void {
  const file = openReplacement(path);
  writeAllBytes(file, bytes);
  finishReplacement(path, file);
}

export const openReplacement = (path: string): number => fs.openSync(`${path}.part`, 'w');

export function finishReplacement(path: string, file: number): void {
  fs.fsyncSync(file);
  fs.closeSync(file);
  fs.renameSync(`${path}.part`, path);
  syncFolder(dirname(path));
}

/** The bytes of a file; none if it does not exist. */
export const readBytesOrEmpty = (path: string): Buffer =>
  fs.existsSync(path) ? fs.readFileSync(path) : Buffer.alloc(0);

/** The lines in the first bytes of a file, read piece by piece. The last one may be cut off. */
export function* readLinesSync(path: string, size: number): Generator<string> {
  let parts: Buffer[] = [];
  for (let place = 0; place < size; place += pieceBytes) {
    const buffer = Buffer.allocUnsafe(Math.min(pieceBytes, size - place));
    // The file is open only for a moment, because the caller may never ask for the next line.
    const file = fs.openSync(path, 'r');
    const piece = buffer.subarray(0, fs.readSync(file, buffer, 0, buffer.length, place));
    fs.closeSync(file);
    let start = 0;
    for (let end = piece.indexOf('\n'); end >= 0; end = piece.indexOf('\n', start)) {
      yield Buffer.concat([...parts, piece.subarray(start, end)]).toString();
      parts = [];
      start = end + 1;
    }
    parts.push(piece.subarray(start));
  }
  yield Buffer.concat(parts).toString();
}

const pieceBytes = 1 << 18;

function syncFolder(path: string): void {
  // Windows cannot sync a folder.
  if (process.platform === 'win32') return;
  const folder = fs.openSync(path, 'r');
  fs.fsyncSync(folder);
  fs.closeSync(folder);
}
