// The disk of a node: a file to which it adds a line for each write.

import * as fs from 'node:fs';
import { dirname } from 'node:path';
import type { Saved, Write } from '../lib/node/contract.ts';
import type { Contents, Owner } from './disk-format.ts';
import { lineOf, readDisk, version, wholeOf } from './disk-format.ts';
import { bytesOf, makeFolder, replaceFile, writeAll } from './files.ts';

/** A file that is larger than this, and than twice its last compact size, is written again without what is obsolete. */
const compactAbove = 8_000_000;

/**
 * The file grows by this many zeros at a time, and writes replace them. A write that changes the size of a file takes much longer,
 * because the file system has to write that down, too.
 */
const growBy = 1_000_000;

/** How long a disk that breaks its promise keeps writes in memory. */
const unsyncedMs = 1000;

interface Options {
  /** What the file contains, if it was read already. */
  readonly contents?: Contents;
  /** Makes the disk say that writes are safe, although a crash within a second undoes them. */
  readonly losesUnsynced?: boolean;
  /** Called with the number of each line that really is safe. */
  readonly onSafe?: (line: number) => void;
}

export class DiskFile {
  /** What was on the disk when it was opened; undefined if the node has never run. */
  readonly saved: Saved | undefined;
  /** True if there was no file. */
  readonly isNew: boolean;
  /** The number of the last line. */
  lines: number;
  /** Makes the next write fail halfway, as on a full disk. */
  isFull = false;
  private readonly path: string;
  private readonly owner: Owner;
  private readonly losesUnsynced: boolean;
  private readonly onSafe: Options['onSafe'];
  private unsynced = '';
  private file: number;
  /** Where the next line begins, and where the zeros end. */
  private size = 0;
  private end = 0;
  private compactSize = 0;

  /**
   * Opens the disk by writing it anew, with today's header and without a last write that a crash has left unfinished. That also
   * migrates a file without a header. Throws Damage, and changes nothing, if anything else is wrong.
   */
  constructor(path: string, owner: Owner, options: Options = {}) {
    const { saved, first, last, body } = options.contents ?? readDisk(bytesOf(path), path);
    this.path = path;
    this.owner = owner;
    this.losesUnsynced = options.losesUnsynced ?? false;
    this.onSafe = options.onSafe;
    this.saved = saved;
    this.isNew = !fs.existsSync(path);
    this.lines = last;
    makeFolder(dirname(path));
    const lacksBreak = body.length > 0 && body.toString('latin1', body.length - 1) !== '\n';
    this.file = this.replace(first, body, Buffer.from(lacksBreak ? '\n' : ''));
    this.onSafe?.(last);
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
    this.onSafe?.(this.lines);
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
      writeAll(this.file, zeros, this.size);
      this.end = this.size + zeros.length;
    }
    const fits = this.isFull ? bytes.length >> 1 : bytes.length;
    writeAll(this.file, bytes.subarray(0, fits), this.size);
    if (this.isFull) throw new Error('ENOSPC: no space left on device, write');
    this.size += bytes.length;
  }

  /** Replaces the file by one with a single write. */
  private compact(): void {
    const { saved = {} } = readDisk(bytesOf(this.path), this.path);
    fs.closeSync(this.file);
    this.file = this.replace(this.lines, Buffer.from(lineOf([this.lines, wholeOf(saved)])));
    this.compactSize = this.size;
  }

  /** Replaces the file by a header and these lines, and opens it. */
  private replace(first: number, ...lines: readonly Buffer[]): number {
    const header = Buffer.from(lineOf({ version, ...this.owner, first }));
    const bytes = Buffer.concat([header, ...lines]);
    replaceFile(this.path, bytes);
    this.size = this.end = bytes.length;
    return fs.openSync(this.path, 'r+');
  }
}
