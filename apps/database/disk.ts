// The disk of a node: a file to which it adds a line for each write.

import * as fs from 'node:fs';
import { dirname } from 'node:path';
import { crc32 } from 'node:zlib';
import type { Saved, Write } from '../../lib/node/contract.ts';
import type { Disk } from '../../lib/node/disk.ts';
import { afterWrite } from '../../lib/node/disk.ts';
import type { DiskContents, DiskOwner } from './disk-format.ts';
import {
  formatChecksum,
  formatDiskLine,
  parseDiskFile,
  diskFormatVersion,
  toSingleWrite,
} from './disk-format.ts';
import { stringifyInChunks, toStoredWrite } from './disk-snapshots.ts';
import {
  readBytesOrEmpty,
  finishReplacement,
  makeFolderDurably,
  openReplacement,
  replaceFileDurably,
  writeAllBytes,
} from './files.ts';

/** A file that is larger than this, and than twice its last compact size, is written again without what is obsolete. */
const compactAbove = 8_000_000;

/** That happens in slices of this size, at least one with each write, so that the node keeps sending heartbeats. */
const sliceBytes = 128_000;

/**
 * The file grows by this many zeros at a time, and writes replace them. A write that changes the size of a file takes much longer,
 * because the file system has to write that down, too.
 */
const growBy = 1_000_000;

/** How long simulated unsynced writes (`losesUnsynced`) stay in memory, where a crash loses them. */
const unsyncedMs = 1000;

interface Options {
  /** What the file contains, if it was read already. */
  readonly contents?: DiskContents;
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
  lastLineNumber: number;
  /** Makes the next write fail halfway, as on a full disk. */
  isFull = false;
  private readonly path: string;
  private readonly owner: DiskOwner;
  private readonly losesUnsynced: boolean;
  private readonly onSafe: Options['onSafe'];
  private unsynced = '';
  private file: number;
  /** Where the next line begins, and where the zeros end. */
  private size = 0;
  private end = 0;
  private compactSize = 0;
  private compacting: Generator<void, void> | undefined;
  /** What all writes add up to. */
  private held: Disk;

  /**
   * Opens the disk by writing it anew, with today's header and without a last write that a crash has left unfinished. That also
   * migrates a file without a header. Throws Damage, and changes nothing, if anything else is wrong.
   */
  constructor(path: string, owner: DiskOwner, options: Options = {}) {
    const { saved, first, last, body } =
      options.contents ?? parseDiskFile(readBytesOrEmpty(path), path);
    this.path = path;
    this.owner = owner;
    this.losesUnsynced = options.losesUnsynced ?? false;
    this.onSafe = options.onSafe;
    this.saved = saved;
    this.held = { synced: saved ?? {}, latest: saved ?? {} };
    this.isNew = !fs.existsSync(path);
    this.lastLineNumber = last;
    makeFolderDurably(dirname(path));
    const lacksBreak = body.length > 0 && body.toString('latin1', body.length - 1) !== '\n';
    const bytes = Buffer.concat([this.headerFor(first), body, Buffer.from(lacksBreak ? '\n' : '')]);
    replaceFileDurably(path, bytes);
    this.size = this.end = bytes.length;
    this.file = fs.openSync(path, 'r+');
    this.onSafe?.(last);
  }

  /** Returns when all of these writes are safe. A crash keeps either all of them or none. */
  write(writes: readonly Write[]): void {
    this.lastLineNumber += 1;
    const stored = writes.map((fields) => {
      const before = this.held.synced.snapshot;
      this.held = afterWrite(this.held, { type: 'persist', fields });
      return toStoredWrite(fields, before);
    });
    const line = formatDiskLine([this.lastLineNumber, ...stored]);
    if (this.losesUnsynced) {
      if (this.unsynced === '') setTimeout(() => this.sync(), unsyncedMs).unref();
      this.unsynced += line;
      return;
    }
    this.append(line);
    fs.fdatasyncSync(this.file);
    this.onSafe?.(this.lastLineNumber);
    if (this.size > Math.max(compactAbove, 2 * this.compactSize)) {
      this.compacting ??= this.compact();
    }
    // Compact at least twice as much as was appended, so that compaction catches up with the writes.
    for (let due = 2 * line.length; due > 0 && this.compacting; due -= sliceBytes) {
      if (this.compacting.next().done) this.compacting = undefined;
    }
  }

  private sync(): void {
    this.append(this.unsynced);
    this.unsynced = '';
  }

  private append(text: string): void {
    const bytes = Buffer.from(text);
    if (this.size + bytes.length >= this.end) {
      const zeros = Buffer.alloc(bytes.length + growBy);
      writeAllBytes(this.file, zeros, this.size);
      this.end = this.size + zeros.length;
    }
    const fits = this.isFull ? bytes.length >> 1 : bytes.length;
    writeAllBytes(this.file, bytes.subarray(0, fits), this.size);
    if (this.isFull) throw new Error('ENOSPC: no space left on device, write');
    this.size += bytes.length;
  }

  private headerFor(first: number): Buffer {
    return Buffer.from(formatDiskLine({ version: diskFormatVersion, ...this.owner, first }));
  }

  /** Replaces the file by one with a single write, and the lines that are added meanwhile. It pauses after each slice. */
  private *compact(): Generator<void, void> {
    const header = this.headerFor(this.lastLineNumber);
    const begin = this.size;
    const file = openReplacement(this.path);
    // The checksum comes first in the line, but is known last.
    writeAllBytes(file, Buffer.concat([header, Buffer.from(`${formatChecksum(0)} `)]));
    let slice = '';
    let sum = 0;
    for (const part of stringifyInChunks([this.lastLineNumber, toSingleWrite(this.held.synced)])) {
      slice += part;
      if (slice.length < sliceBytes) continue;
      sum = crc32(slice, sum);
      writeAllBytes(file, Buffer.from(slice));
      fs.fdatasyncSync(file);
      slice = '';
      yield;
    }
    const added = Buffer.alloc(this.size - begin);
    if (fs.readSync(this.file, added, 0, added.length, begin) < added.length) {
      throw new Error(`${this.path} was cut short`);
    }
    writeAllBytes(file, Buffer.concat([Buffer.from(`${slice}\n`), added]));
    writeAllBytes(file, Buffer.from(formatChecksum(crc32(slice, sum))), header.length);
    this.size = this.end = this.compactSize = fs.fstatSync(file).size;
    fs.closeSync(this.file);
    finishReplacement(this.path, file);
    this.file = fs.openSync(this.path, 'r+');
  }
}
