// What the disk of a node looks like: a header, and then one line for each write. Each line has a checksum in front of it. To read
// it, the node carries out every write again.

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
 * The format of all files of a node. In version 2, the store has no limit, and no session is registered. In version 1, every snapshot
 * is whole. Files without a version also lack the header.
 */
export const diskFormatVersion = 3;

/** Whose files these are. */
export interface DiskOwner {
  readonly node: NodeId;
  readonly cluster: string;
}

/** The first line. Later versions must keep its checksum and its `version`, so that this one recognizes them. */
interface Header extends DiskOwner {
  readonly version: number;
  /** The number of the line that follows. */
  readonly first: number;
}

/** Its number, and what was written together. */
type WriteBatch = readonly [number: number, ...writes: StoredWrite[]];

export interface DiskContents {
  readonly header: Header | undefined;
  /** What the writes add up to; undefined if there are none. */
  readonly saved: Saved | undefined;
  /** The numbers of the first and the last line. */
  readonly first: number;
  readonly last: number;
  /** The finished lines after the header. */
  readonly body: Buffer;
}

/** Says where a file is damaged, but not what to do about it. */
export class DiskDamaged extends Error {}

const newline = 10;

export const formatChecksum = (sum: number): string => sum.toString(16).padStart(8, '0');

const checksum = (text: string | Buffer) => formatChecksum(crc32(text));

export function formatDiskLine(line: WriteBatch | Header): string {
  const json = JSON.stringify(line);
  return `${checksum(json)} ${json}\n`;
}

/** Undefined if the checksum does not fit. */
function parse(line: Buffer): WriteBatch | Header | undefined {
  const json = line.subarray(9);
  if (json.length === 0 || line.toString('latin1', 0, 9) !== `${checksum(json)} `) return undefined;
  return parseLongJson(json) as WriteBatch | Header;
}

/** Throws UsageError for a file of a later version, which may mean something else by the same lines. */
export function expectKnownFormatVersion(found: number | undefined, path: string): void {
  if (found === undefined || found <= diskFormatVersion) return;
  throw new UsageError(
    `${path} has format version ${found}, but this program reads only up to ${diskFormatVersion}. Update raft-notebook.`,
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

/** Leaves out a last write that a crash has left unfinished. Throws Damage if anything else is wrong. */
export function parseDiskFile(file: Buffer, path: string): DiskContents {
  const bytes = file.subarray(0, file.findLastIndex((byte) => byte !== 0) + 1);
  let disk: Disk = { synced: {}, latest: {} };
  let header: Header | undefined;
  let first = 1;
  let last = 0;
  let begin = 0;
  let size = 0;
  for (let row = 1; size < bytes.length; row++) {
    const damage = (what: string) =>
      new DiskDamaged(`${path}:${row}: ${what}, so the disk is damaged.`);
    const found = bytes.indexOf(newline, size);
    let end = found < 0 ? bytes.length : found;
    let line = parse(bytes.subarray(size, end));
    // If only the line break is damaged, the write is complete.
    if (!line && found < 0) line = parse(bytes.subarray(size, --end));
    // The first line is there before the file has its name, so no crash leaves it unfinished.
    if (!line && row > 1 && isUnfinished(bytes, size)) break;
    if (!line) throw damage('the checksum does not match');
    size = found < 0 ? end : end + 1;
    if ('version' in line) {
      if (row > 1) throw damage('there is a second header');
      expectKnownFormatVersion(line.version, path);
      [header, first, last, begin] = [line, line.first, line.first - 1, size];
      continue;
    }
    const [number, ...writes] = line;
    // A file without a header begins with a later number only if it was compacted.
    if (row === 1 && writes[0] && isWhole(writes[0])) [first, last] = [number, number - 1];
    if (number !== last + 1) throw damage(`expected write ${last + 1}, found ${number}`);
    for (const stored of writes) {
      const fields = fromStoredWrite(stored, disk.synced.snapshot);
      disk = afterWrite(disk, { type: 'persist', fields });
    }
    last = number;
  }
  if (last < first && first > 1) {
    throw new DiskDamaged(`${path} was cut short, so the disk is damaged.`);
  }
  const saved = last === 0 ? undefined : { ...disk.synced, log: logOf(disk.synced) };
  return { header, saved, first, last, body: bytes.subarray(begin, size) };
}

const isWhole = ({ currentTerm, log }: Write) =>
  currentTerm !== undefined && log?.lastIncludedIndex !== undefined;

/**
 * True for the last line if its end never reached the disk: it has no line break, or there are zeros in place of some blocks. A
 * write that was finished ends with a line break, so damage to it is noticed.
 */
function isUnfinished(bytes: Buffer, start: number): boolean {
  const end = bytes.indexOf(newline, start);
  const isLast = end < 0 || end === bytes.length - 1;
  // A block may end right after the line's first byte. Elsewhere, a single zero is damage, such as a flipped bit in a space.
  return isLast && (end < 0 || bytes[start] === 0 || bytes.includes('\0\0', start));
}

/** A disk without a header, after a change to what it holds. Any other disk stays as it is. */
export function migrateHeaderlessDisk(
  contents: DiskContents,
  change: (saved: Saved) => Saved,
): DiskContents {
  const { header, last } = contents;
  if (header || !contents.saved) return contents;
  const saved = change(contents.saved);
  return {
    ...contents,
    saved,
    first: last,
    body: Buffer.from(formatDiskLine([last, toSingleWrite(saved)])),
  };
}
