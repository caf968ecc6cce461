// Presents a student's tar file, with or without gzip, as a read-only folder. Nothing is written to
// disk. A tar file has no index, so it can only be scanned from its start.

import { createGunzip } from 'node:zlib';
import type { ReadEntry } from 'tar';
import { Parser } from 'tar';
import type { IntakeFolder, ArchiveEntry } from './items.ts';
import {
  buildArchiveFolder,
  isJunkFile,
  safePathSegments,
  SubmissionRefusedError,
} from './items.ts';

/**
 * The first scan keeps this much content in memory. Reading any other file takes another scan.
 */
const maxKeptBytes = 50_000_000;

const fileTypes = ['File', 'OldFile', 'ContiguousFile'];

interface Limits {
  readonly files: number;
  readonly unpackedBytes: number;
}

/** Throws SubmissionRefusedError if the archive is invalid, or exceeds a limit. */
export async function untar(name: string, source: Buffer, limits: Limits): Promise<IntakeFolder> {
  async function rescanForEntry(wantedPosition: number): Promise<Buffer[]> {
    let chunks: Buffer[] = [];
    await scan(name, source, limits, (entry, position) => {
      if (position === wantedPosition) chunks = collectChunks(entry);
    });
    return chunks;
  }

  const files: ArchiveEntry[] = [];
  let keptBytes = 0;
  await scan(name, source, limits, (entry, position) => {
    const segments = safePathSegments(entry.path);
    const folders = segments.slice(0, -1);
    const fileName = segments.at(-1);
    if (fileName === undefined || entry.type === 'Directory') return;
    if (!fileTypes.includes(entry.type)) {
      files.push({ folders, item: { kind: 'link', name: fileName } });
      return;
    }

    const isInJunkFolder = folders.some((folder) => isJunkFile({ name: folder }));
    const isKept = keptBytes + entry.size <= maxKeptBytes && !isInJunkFolder;
    if (isKept) keptBytes += entry.size;
    const keptChunks = isKept ? collectChunks(entry) : undefined;

    const read = async () => Buffer.concat(keptChunks ?? (await rescanForEntry(position)));
    files.push({ folders, item: { kind: 'file', name: fileName, bytes: entry.size, read } });
  });
  return buildArchiveFolder(name, files);
}

/** The list fills as the scan goes on. It holds copies, which keep no larger buffer alive. */
function collectChunks(entry: ReadEntry): Buffer[] {
  const chunks: Buffer[] = [];
  entry.on('data', (chunk) => chunks.push(Buffer.from(chunk)));
  return chunks;
}

/** Calls `onEntry` for each entry, with its position in the archive. */
async function scan(
  name: string,
  source: Buffer,
  limits: Limits,
  onEntry: (entry: ReadEntry, position: number) => void,
): Promise<void> {
  const used = { files: 0, bytes: 0 };
  const errors: unknown[] = [];
  const parser = new Parser({
    strict: true,
    brotli: false,
    zstd: false,
    onReadEntry: (entry) => {
      const position = used.files;
      used.files++;
      onEntry(entry, position);
      entry.resume();
    },
  }).on('error', (error) => errors.push(error));

  try {
    // The parser could decompress gzip itself, but then we couldn't count the unpacked bytes.
    const chunks: AsyncIterable<Buffer> | Buffer[] = isGzip(source)
      ? createGunzip().end(source)
      : [source];
    for await (const chunk of chunks) {
      if (used.bytes === 0 && isGzip(chunk)) throw new Error('it is compressed twice');
      used.bytes += chunk.length;
      if (used.bytes > limits.unpackedBytes) {
        throw new SubmissionRefusedError(
          `The archive ${name} exceeds the limit of ${limits.unpackedBytes / 1_000_000} MB when unpacked.`,
        );
      }

      parser.write(chunk);
      if (used.files > limits.files) {
        throw new SubmissionRefusedError(
          `The archive ${name} exceeds the limit of ${limits.files.toLocaleString('en')} files.`,
        );
      }
      if (errors.length > 0) break;
    }
    parser.end();
  } catch (error) {
    if (error instanceof SubmissionRefusedError) throw error;
    // An error from decompressing is reported in preference to the parser's errors.
    errors.unshift(error);
  }

  const [error] = errors;
  if (error instanceof Error) {
    throw new SubmissionRefusedError(`The archive ${name} cannot be unpacked: ${error.message}.`);
  }
}

const isGzip = (bytes: Buffer) => bytes[0] === 0x1f && bytes[1] === 0x8b;
