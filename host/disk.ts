// The disk of a node: a file with one line for each write, with a checksum in front of it. To read it, the node carries out
// every write again.

import * as fs from 'node:fs';
import { dirname } from 'node:path';
import { crc32 } from 'node:zlib';
import type { Saved, Write } from '../lib/node/contract.ts';
import type { Disk } from '../lib/node/disk.ts';
import { afterWrite } from '../lib/node/disk.ts';
import { logOf } from '../lib/node/log.ts';

/** One line of the file: its number, and what was written together. */
type Line = readonly [number: number, ...writes: Write[]];

/** A file that is larger than this, and than twice its last compact size, is written again without what is obsolete. */
const compactAbove = 8_000_000;

/**
 * The file grows by this many zeros at a time, and writes replace them. A write that changes the size of a file takes much longer,
 * because the file system has to write that down, too.
 */
const growBy = 1_000_000;

/** How long a disk that breaks its promise keeps writes in memory. */
const unsyncedMs = 1000;

export class DiskFile {
  /** What was on the disk when it was opened; undefined if the node has never run. */
  readonly saved: Saved | undefined;
  /** The number of the last line. */
  lines: number;
  /** Makes the next write fail halfway, as on a full disk. */
  isFull = false;
  private readonly path: string;
  private readonly losesUnsynced: boolean;
  private unsynced = '';
  private file: number;
  /** Where the next line begins, and where the zeros end. */
  private size: number;
  private end: number;
  private compactSize = 0;

  /**
   * Opens the disk, and cuts off a last write that a crash has left unfinished. Throws if anything else is damaged. A disk that
   * loses unsynced writes says that they are safe, but a crash within a second undoes them.
   */
  constructor(path: string, losesUnsynced = false) {
    this.path = path;
    this.losesUnsynced = losesUnsynced;
    fs.mkdirSync(dirname(path), { recursive: true });
    const text = fs.existsSync(path) ? fs.readFileSync(path) : Buffer.alloc(0);
    const { saved, lines, size } = readDisk(text, path);
    this.saved = saved;
    this.lines = lines;
    this.size = size;
    this.end = size;
    this.file = fs.openSync(path, fs.existsSync(path) ? 'r+' : 'w');
    fs.ftruncateSync(this.file, size);
    this.append(size > 0 && text[size - 1] !== newline ? '\n' : '');
    fs.fsyncSync(this.file);
    syncFolder(path);
  }

  /** Returns when all of these writes are safe. A crash keeps either all of them or none. */
  write(writes: readonly Write[]): void {
    this.lines += 1;
    const line = lineOf([this.lines, ...writes]);
    if (this.losesUnsynced) {
      if (this.unsynced === '') setTimeout(() => this.sync(), unsyncedMs).unref();
      this.unsynced += line;
      return;
    }
    this.append(line);
    fs.fdatasyncSync(this.file);
    if (this.size > Math.max(compactAbove, 2 * this.compactSize)) this.compact();
  }

  private sync(): void {
    this.append(this.unsynced);
    this.unsynced = '';
  }

  private append(text: string): void {
    const bytes = Buffer.from(text);
    if (this.size + bytes.length >= this.end) {
      const zeros = Buffer.alloc(bytes.length + growBy);
      writeAt(this.file, zeros, this.size);
      this.end = this.size + zeros.length;
    }
    const fits = this.isFull ? bytes.length >> 1 : bytes.length;
    writeAt(this.file, bytes.subarray(0, fits), this.size);
    if (this.isFull) throw new Error('ENOSPC: no space left on device, write');
    this.size += bytes.length;
  }

  /** Replaces the file by one with a single write. Until the new file has the old name, the old one counts. */
  private compact(): void {
    const { saved = {} } = readDisk(fs.readFileSync(this.path), this.path);
    const part = `${this.path}.part`;
    const file = fs.openSync(part, 'w');
    fs.closeSync(this.file);
    this.file = file;
    this.size = 0;
    this.end = 0;
    this.append(lineOf([this.lines, wholeOf(saved)]));
    this.compactSize = this.size;
    fs.fsyncSync(file);
    fs.renameSync(part, this.path);
    syncFolder(this.path);
  }
}

/** Everything that is on a disk, as a single write. */
export function wholeOf(saved: Saved): Write {
  const { log: before, ...fields } = saved;
  if (!before) return fields;
  const { lastIncludedIndex, lastIncludedTerm } = before;
  const from = lastIncludedIndex + 1;
  const log = { lastIncludedIndex, lastIncludedTerm, from, entries: before.entriesFrom(from) };
  return { ...fields, log };
}

const newline = 10;

function writeAt(file: number, bytes: Buffer, place: number): void {
  let done = 0;
  while (done < bytes.length) {
    done += fs.writeSync(file, bytes, done, bytes.length - done, place + done);
  }
}

/** Makes sure that the folder knows the file by its name after a power failure. */
function syncFolder(path: string): void {
  // Windows cannot sync a folder.
  if (process.platform === 'win32') return;
  const folder = fs.openSync(dirname(path), 'r');
  fs.fsyncSync(folder);
  fs.closeSync(folder);
}

const checksum = (text: string | Buffer) => crc32(text).toString(16).padStart(8, '0');

function lineOf(line: Line): string {
  const json = JSON.stringify(line);
  return `${checksum(json)} ${json}\n`;
}

/** Undefined if the checksum does not fit. */
function parse(line: Buffer): Line | undefined {
  const json = line.subarray(9);
  if (line.toString('latin1', 0, 9) !== `${checksum(json)} `) return undefined;
  return JSON.parse(json.toString()) as Line;
}

/** What the lines add up to, the number of the last one, and how many bytes of the file to keep. Throws if it is damaged. */
export function readDisk(file: Buffer, path: string) {
  const bytes = file.subarray(0, file.findLastIndex((byte) => byte !== 0) + 1);
  let disk: Disk = { synced: {}, latest: {} };
  let lines = 0;
  let size = 0;
  for (let row = 1; size < bytes.length; row++) {
    const found = bytes.indexOf(newline, size);
    let end = found < 0 ? bytes.length : found;
    let line = parse(bytes.subarray(size, end));
    // If only the line break is damaged, the write is complete.
    if (!line && found < 0) line = parse(bytes.subarray(size, --end));
    if (!line) {
      if (isUnfinished(bytes, size)) break;
      throw new Error(
        `${path}:${row}: the checksum does not match, so the disk is damaged. ` +
          'Remove this node from the cluster, delete its folder, and add it again.',
      );
    }
    const [number, ...writes] = line;
    for (const fields of writes) disk = afterWrite(disk, { type: 'persist', fields });
    lines = number;
    size = found < 0 ? end : end + 1;
  }
  const saved = lines === 0 ? undefined : { ...disk.synced, log: logOf(disk.synced) };
  return { saved, lines, size };
}

/**
 * True for the last line if its end never reached the disk: it has no line break, or there are zeros in place of some blocks. A
 * write that was finished ends with a line break, so damage to it is noticed.
 */
function isUnfinished(bytes: Buffer, start: number): boolean {
  const end = bytes.indexOf(newline, start);
  const isLast = end < 0 || end === bytes.length - 1;
  return isLast && (end < 0 || bytes.includes('\0\0', start));
}
