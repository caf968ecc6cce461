// File helpers for the database. The system may write fewer bytes than it was given, and a power
// failure loses whatever was not synced, including a file's name in its folder.

import fs from 'node:fs';
import { dirname, resolve } from 'node:path';

/** Writes all bytes at an offset, or else at the file's current position. */
export function writeAllBytes(file: number, bytes: Buffer, offset?: number): void {
  let written = 0;
  while (written < bytes.length) {
    const position = offset === undefined ? null : offset + written;
    written += fs.writeSync(file, bytes, written, bytes.length - written, position);
  }
}

/** Creates a folder and its ancestors. A new folder is durable only once its parent is synced. */
export function makeFolderDurably(path: string): void {
  const folder = resolve(path);
  if (!fs.existsSync(dirname(folder))) makeFolderDurably(dirname(folder));
  fs.mkdirSync(folder, { recursive: true });
  syncFolder(dirname(folder));
}

/** Replaces a file atomically: a crash leaves either the old contents or the new. */
export function replaceFileDurably(path: string, bytes: Buffer): void {
  const file = openReplacement(path);
  writeAllBytes(file, bytes);
  finishReplacement(path, file);
}

/** Opens a temporary file, which `finishReplacement` later renames to `path`. */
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

/** Yields the lines in the first `size` bytes of a file. The last line may be cut off. */
export function* readLinesSync(path: string, size: number): Generator<string> {
  let lineParts: Buffer[] = [];
  for (let offset = 0; offset < size; offset += pieceBytes) {
    const buffer = Buffer.allocUnsafe(Math.min(pieceBytes, size - offset));
    // The file is open only for a moment, because the caller may never ask for the next line.
    const file = fs.openSync(path, 'r');
    const piece = buffer.subarray(0, fs.readSync(file, buffer, 0, buffer.length, offset));
    fs.closeSync(file);

    let start = 0;
    for (let end = piece.indexOf('\n'); end >= 0; end = piece.indexOf('\n', start)) {
      yield Buffer.concat([...lineParts, piece.subarray(start, end)]).toString();
      lineParts = [];
      start = end + 1;
    }
    lineParts.push(piece.subarray(start));
  }
  yield Buffer.concat(lineParts).toString();
}

const pieceBytes = 256 * 1024;

function syncFolder(path: string): void {
  // Windows cannot sync a folder.
  if (process.platform === 'win32') return;
  const folder = fs.openSync(path, 'r');
  fs.fsyncSync(folder);
  fs.closeSync(folder);
}
