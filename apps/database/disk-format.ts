// The format of a node's disk file. Each line is a CRC-32 checksum, a space, and JSON. The first
// line is a header, and each later line is a numbered batch of writes:
//   <checksum> {"version":3,"node":"A","cluster":"…","first":1}
//   <checksum> [1,{"currentTerm":1,"votedFor":"A"}]
// Zeros may follow, because disk.ts allocates space ahead. Reading replays all writes in order.

import { crc32 } from 'node:zlib';
import type { NodeId, Saved, Write } from '../../lib/node/contract.ts';
import type { Disk } from '../../lib/node/disk.ts';
import { afterWrite } from '../../lib/node/disk.ts';
import { logOf } from '../../lib/node/log.ts';
import { UsageError } from '../../lib/terminal/flags.ts';
import type { StoredWrite } from './disk-snapshots.ts';
import { fromStoredWrite } from './disk-snapshots.ts';
import { parseLongJson } from './long-json.ts';

/**
 * The format of all files of a node. In version 2, the store has no limit, and no session is
 * registered. In version 1, every snapshot is written in full. Files without a version also lack
 * the header.
 */
export const diskFormatVersion = 3;

/** Whose files these are. */
export interface DiskOwner {
  readonly node: NodeId;
  readonly cluster: string;
}

/**
 * The first line. Later formats must keep its checksum and its `version` field, so that this
 * release can tell that a file is too new for it.
 */
interface Header extends DiskOwner {
  readonly version: number;
  /** The number of the line that follows. */
  readonly first: number;
}

/** A line's number, and the writes that reached the disk together. */
type WriteBatch = readonly [number: number, ...writes: StoredWrite[]];

export interface DiskContents {
  readonly header: Header | undefined;
  /** What the writes add up to; undefined if there are none. */
  readonly saved: Saved | undefined;
  /** The numbers of the first and the last batch. Without any batch, they are 1 and 0. */
  readonly first: number;
  readonly last: number;
  /** The finished lines after the header. */
  readonly body: Buffer;
}

/** Says where a file is damaged, but not what to do about it. */
export class DiskDamaged extends Error {}

const newline = 10;

/** Eight hex digits and a space. */
const checksumPrefixBytes = 9;

export const formatChecksum = (sum: number): string => sum.toString(16).padStart(8, '0');

const checksum = (text: string | Buffer) => formatChecksum(crc32(text));

export function formatDiskLine(line: WriteBatch | Header): string {
  const json = JSON.stringify(line);
  return `${checksum(json)} ${json}\n`;
}

/** Returns undefined if the checksum does not match. */
function parseLine(line: Buffer): WriteBatch | Header | undefined {
  const json = line.subarray(checksumPrefixBytes);
  if (json.length === 0) return undefined;
  if (line.toString('latin1', 0, checksumPrefixBytes) !== `${checksum(json)} `) return undefined;
  return parseLongJson(json) as WriteBatch | Header;
}

/** Throws UsageError for a file of a later version, whose lines may mean something else. */
export function expectKnownFormatVersion(found: number | undefined, path: string): void {
  if (found === undefined || found <= diskFormatVersion) return;
  throw new UsageError(
    `The file ${path} has format version ${found}, but this program can only read versions up to ${diskFormatVersion}. Upgrade raft-notebook.`,
  );
}

/** Everything that is on a disk, as a single write. */
export function toSingleWrite(saved: Saved): Write {
  const { log: before, ...fields } = saved;
  if (!before) return fields;
  const { lastIncludedIndex, lastIncludedTerm } = before;
  const from = lastIncludedIndex + 1;
  const log = { lastIncludedIndex, lastIncludedTerm, from, entries: before.entriesFrom(from) };
  return { ...fields, log };
}

/**
 * Replays a disk file. Leaves out a last write that a crash has left unfinished, and throws
 * DiskDamaged if anything else is wrong.
 *
 * Batches are numbered consecutively. A "compacted" file has merged its early batches into one with
 * the entire state, so its numbers need not begin at 1. The first number is:
 * - the header's `first`, if there is a header;
 * - the first batch's own number, in an old file without a header that was compacted;
 * - 1, in any other old file.
 */
export function parseDiskFile(file: Buffer, path: string): DiskContents {
  // Drop the zeros that were allocated ahead.
  const bytes = file.subarray(0, file.findLastIndex((byte) => byte !== 0) + 1);
  let disk: Disk = { synced: {}, latest: {} };
  let header: Header | undefined;
  // The next batch must be number `last + 1`. So until a batch is read, `last` is `first - 1`.
  let first = 1;
  let last = 0;
  let bodyOffset = 0;
  let offset = 0;

  for (let row = 1; offset < bytes.length; row++) {
    const damage = (what: string) =>
      new DiskDamaged(`${path}:${row}: ${what}, so this file is damaged.`);

    const { line, nextOffset } = readLineAt(bytes, offset);
    // A last line that a crash has left unfinished is ignored. That can't be the first line, which
    // is synced before the file gets its name.
    if (!line && row > 1 && isUnfinished(bytes, offset)) break;
    if (!line) throw damage('the checksum does not match');
    offset = nextOffset;

    if ('version' in line) {
      if (row > 1) throw damage('there is a second header');
      expectKnownFormatVersion(line.version, path);
      header = line;
      first = line.first;
      last = first - 1;
      bodyOffset = offset;
      continue;
    }

    const [number, ...writes] = line;
    // A file that begins with the entire state, instead of a header, is an old, compacted one.
    if (row === 1 && writes[0] && holdsEntireState(writes[0])) {
      first = number;
      last = first - 1;
    }
    if (number !== last + 1) {
      throw damage(`expected write number ${last + 1}, but found number ${number}`);
    }

    for (const stored of writes) {
      const fields = fromStoredWrite(stored, disk.synced.snapshot);
      disk = afterWrite(disk, { type: 'persist', fields });
    }
    last = number;
  }

  // A compacted file is created together with its first batch, so that batch can't be missing.
  // `last < first` means that no batch was read.
  const wasCompacted = first > 1;
  if (wasCompacted && last < first) {
    throw new DiskDamaged(`The file ${path} is damaged: it has been truncated.`);
  }

  const saved = last === 0 ? undefined : { ...disk.synced, log: logOf(disk.synced) };
  return { header, saved, first, last, body: bytes.subarray(bodyOffset, offset) };
}

/** Parses the line that begins at an offset. `line` is undefined if its checksum doesn't match. */
function readLineAt(bytes: Buffer, offset: number) {
  const lineBreak = bytes.indexOf(newline, offset);
  if (lineBreak >= 0) {
    return { line: parseLine(bytes.subarray(offset, lineBreak)), nextOffset: lineBreak + 1 };
  }

  // The write is complete if only its line break is missing, or damaged.
  const line = parseLine(bytes.subarray(offset));
  if (line) return { line, nextOffset: bytes.length };
  // The last byte may be the damaged line break, so try the line without it.
  const lastByte = bytes.length - 1;
  return { line: parseLine(bytes.subarray(offset, lastByte)), nextOffset: lastByte };
}

/** True for a write such as `toSingleWrite` makes. */
const holdsEntireState = ({ currentTerm, log }: Write) =>
  currentTerm !== undefined && log?.lastIncludedIndex !== undefined;

/**
 * True for the last line if a part of it never reached the disk: it has no line break, or there are
 * zeros in place of some blocks. A finished write ends with a line break, so its damage is noticed.
 */
function isUnfinished(bytes: Buffer, start: number): boolean {
  const lineBreak = bytes.indexOf(newline, start);
  if (lineBreak < 0) return true;

  const isLastLine = lineBreak === bytes.length - 1;
  if (!isLastLine) return false;

  // A lost block that ends right after the line's first byte leaves a single zero there.
  if (bytes[start] === 0) return true;
  // Elsewhere, a lost block leaves several zeros. A single zero is damage, such as a flipped bit in
  // a space.
  return bytes.includes('\0\0', start);
}

/** Applies `change` to the state on a disk without a header. Any other disk is returned as is. */
export function migrateHeaderlessDisk(
  contents: DiskContents,
  change: (saved: Saved) => Saved,
): DiskContents {
  const { header, last } = contents;
  if (header || !contents.saved) return contents;

  // The result is compacted: its only batch holds the entire state, under the last batch's number.
  const saved = change(contents.saved);
  return {
    ...contents,
    saved,
    first: last,
    body: Buffer.from(formatDiskLine([last, toSingleWrite(saved)])),
  };
}
