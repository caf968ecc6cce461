// A node's durable storage: one file, to which each batch of writes is appended as a numbered line
// (see disk-format.ts). A line is *safe* once it is synced, so that it survives a power failure.
// When the file grows large, it is compacted: rewritten as one line with the current state.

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
import type { StoredWrite } from './disk-snapshots.ts';
import { stringifyInChunks, toStoredWrite } from './disk-snapshots.ts';
import {
  readBytesOrEmpty,
  finishReplacement,
  makeFolderDurably,
  openReplacement,
  replaceFileDurably,
  writeAllBytes,
} from './files.ts';

/** A file is compacted once it exceeds this size, and has doubled since its last compaction. */
const compactAboveBytes = 8_000_000;

/**
 * Compaction proceeds in slices of this size, at least one after each write, so that the node keeps
 * sending heartbeats meanwhile.
 */
const sliceBytes = 128_000;

/**
 * The file grows by this many zeros at a time, and writes replace them. A write that changes the
 * size of a file takes much longer, because the file system has to store the new size, too.
 */
const growByBytes = 1_000_000;

/** With `losesUnsynced`, writes stay in memory for up to this long, where a crash loses them. */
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
  /** With `losesUnsynced`, the lines that are still only in memory. */
  private unsynced = '';
  private file: number;
  /** The offset at which the next line begins. */
  private usedBytes = 0;
  /** The size of the file, including the zeros at its end. */
  private allocatedBytes = 0;
  private bytesAfterCompaction = 0;
  /** The compaction in progress. Each `next()` writes one slice. */
  private compacting: Generator<void, void> | undefined;
  /** What all writes add up to, in its field `synced`. */
  private state: Disk;

  /**
   * Opens the disk by rewriting it, with the current header and without a last write that a crash
   * has left unfinished. That also migrates a file without a header. Throws DiskDamaged, and
   * changes nothing, if anything else is wrong.
   */
  constructor(path: string, owner: DiskOwner, options: Options = {}) {
    const { saved, first, last, body } =
      options.contents ?? parseDiskFile(readBytesOrEmpty(path), path);
    this.path = path;
    this.owner = owner;
    this.losesUnsynced = options.losesUnsynced ?? false;
    this.onSafe = options.onSafe;
    this.saved = saved;
    this.state = { synced: saved ?? {}, latest: saved ?? {} };
    this.isNew = !fs.existsSync(path);
    this.lastLineNumber = last;

    makeFolderDurably(dirname(path));
    const lacksBreak = body.length > 0 && body.toString('latin1', body.length - 1) !== '\n';
    const bytes = Buffer.concat([
      this.formatHeader(first),
      body,
      Buffer.from(lacksBreak ? '\n' : ''),
    ]);
    replaceFileDurably(path, bytes);
    this.usedBytes = bytes.length;
    this.allocatedBytes = bytes.length;
    this.file = fs.openSync(path, 'r+');
    this.onSafe?.(last);
  }

  /** Returns when all of these writes are safe. A crash keeps either all of them or none. */
  write(writes: readonly Write[]): void {
    this.lastLineNumber += 1;
    const stored: StoredWrite[] = [];
    for (const fields of writes) {
      // A new snapshot is stored as its changes since this one.
      const previousSnapshot = this.state.synced.snapshot;
      this.state = afterWrite(this.state, { type: 'persist', fields });
      stored.push(toStoredWrite(fields, previousSnapshot));
    }
    const line = formatDiskLine([this.lastLineNumber, ...stored]);

    if (this.losesUnsynced) {
      // The first line that is held back starts the timer for all that follow.
      if (this.unsynced === '') setTimeout(() => this.appendUnsynced(), unsyncedMs).unref();
      this.unsynced += line;
      return;
    }

    // The order matters: a line may be reported as safe only after the sync.
    this.append(line);
    fs.fdatasyncSync(this.file);
    this.onSafe?.(this.lastLineNumber);
    this.advanceCompaction(line.length);
  }

  /** Starts a compaction if the file is too large, and continues one that is in progress. */
  private advanceCompaction(appendedBytes: number): void {
    if (this.usedBytes > Math.max(compactAboveBytes, 2 * this.bytesAfterCompaction)) {
      this.compacting ??= this.compact();
    }

    // Compact at least twice as much as was appended, so that compaction catches up with writes.
    for (
      let dueBytes = 2 * appendedBytes;
      dueBytes > 0 && this.compacting;
      dueBytes -= sliceBytes
    ) {
      if (this.compacting.next().done) this.compacting = undefined;
    }
  }

  private appendUnsynced(): void {
    this.append(this.unsynced);
    this.unsynced = '';
  }

  private append(text: string): void {
    const bytes = Buffer.from(text);
    if (this.usedBytes + bytes.length >= this.allocatedBytes) {
      const zeros = Buffer.alloc(bytes.length + growByBytes);
      writeAllBytes(this.file, zeros, this.usedBytes);
      this.allocatedBytes = this.usedBytes + zeros.length;
    }

    const fittingBytes = this.isFull ? Math.floor(bytes.length / 2) : bytes.length;
    writeAllBytes(this.file, bytes.subarray(0, fittingBytes), this.usedBytes);
    if (this.isFull) throw new Error('ENOSPC: no space left on device, write');
    this.usedBytes += bytes.length;
  }

  private formatHeader(first: number): Buffer {
    return Buffer.from(formatDiskLine({ version: diskFormatVersion, ...this.owner, first }));
  }

  /**
   * Replaces the file by one that has the current state as a single line, followed by the lines
   * that are appended meanwhile. Pauses after each slice.
   */
  private *compact(): Generator<void, void> {
    const header = this.formatHeader(this.lastLineNumber);
    const usedBytesAtStart = this.usedBytes;
    const file = openReplacement(this.path);

    // The checksum comes first in the line, but is known last.
    writeAllBytes(file, Buffer.concat([header, Buffer.from(`${formatChecksum(0)} `)]));

    let slice = '';
    let checksum = 0;
    for (const part of stringifyInChunks([this.lastLineNumber, toSingleWrite(this.state.synced)])) {
      slice += part;
      if (slice.length < sliceBytes) continue;
      checksum = crc32(slice, checksum);
      writeAllBytes(file, Buffer.from(slice));
      fs.fdatasyncSync(file);
      slice = '';
      yield;
    }

    // Copy the lines that were appended during the pauses, and fill in the checksum.
    const added = Buffer.alloc(this.usedBytes - usedBytesAtStart);
    if (fs.readSync(this.file, added, 0, added.length, usedBytesAtStart) < added.length) {
      throw new Error(`The file ${this.path} was truncated while the node was using it`);
    }
    writeAllBytes(file, Buffer.concat([Buffer.from(`${slice}\n`), added]));
    writeAllBytes(file, Buffer.from(formatChecksum(crc32(slice, checksum))), header.length);

    const newSize = fs.fstatSync(file).size;
    this.usedBytes = newSize;
    this.allocatedBytes = newSize;
    this.bytesAfterCompaction = newSize;
    fs.closeSync(this.file);
    finishReplacement(this.path, file);
    this.file = fs.openSync(this.path, 'r+');
  }
}
