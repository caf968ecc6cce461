// Opens a tar file, with or without gzip, as a folder. Nothing is written to disk.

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

/** A tar file has no index. So files are kept while it is listed, up to this much, and each of the others takes another pass. */
const maxKeptBytes = 50_000_000;

const fileTypes = ['File', 'OldFile', 'ContiguousFile'];

interface Limits {
  readonly files: number;
  readonly unpackedBytes: number;
}

/** Throws Refused. */
export async function untar(name: string, source: Buffer, limits: Limits): Promise<IntakeFolder> {
  const files: ArchiveEntry[] = [];
  let keptBytes = 0;
  const readAgain = async (wanted: number) => {
    let chunks: Buffer[] = [];
    await scan(name, source, limits, (entry, place) => {
      if (place === wanted) chunks = chunksOf(entry);
    });
    return chunks;
  };
  await scan(name, source, limits, (entry, place) => {
    const folders = safePathSegments(entry.path);
    const last = folders.pop();
    if (last === undefined || entry.type === 'Directory') return;
    if (!fileTypes.includes(entry.type)) {
      return void files.push({ folders, item: { kind: 'link', name: last } });
    }
    const isKept =
      keptBytes + entry.size <= maxKeptBytes && !folders.some((each) => isJunkFile({ name: each }));
    if (isKept) keptBytes += entry.size;
    const kept = isKept ? chunksOf(entry) : undefined;
    const read = async () => Buffer.concat(kept ?? (await readAgain(place)));
    files.push({ folders, item: { kind: 'file', name: last, bytes: entry.size, read } });
  });
  return buildArchiveFolder(name, files);
}

/** The list fills as the entry is read. It holds copies, which keep no larger buffer alive. */
function chunksOf(entry: ReadEntry): Buffer[] {
  const chunks: Buffer[] = [];
  entry.on('data', (chunk) => chunks.push(Buffer.from(chunk)));
  return chunks;
}

async function scan(
  name: string,
  source: Buffer,
  limits: Limits,
  onEntry: (entry: ReadEntry, place: number) => void,
): Promise<void> {
  const used = { files: 0, bytes: 0 };
  const errors: unknown[] = [];
  const parser = new Parser({
    strict: true,
    brotli: false,
    zstd: false,
    onReadEntry: (entry) => {
      onEntry(entry, used.files++);
      entry.resume();
    },
  }).on('error', (error) => errors.push(error));
  try {
    // The parser could unpack it itself, but then nobody would count the bytes.
    const chunks: AsyncIterable<Buffer> | Buffer[] = isGzip(source)
      ? createGunzip().end(source)
      : [source];
    for await (const chunk of chunks) {
      if (used.bytes === 0 && isGzip(chunk)) throw new Error('it is compressed twice');
      if ((used.bytes += chunk.length) > limits.unpackedBytes) {
        throw new SubmissionRefusedError(
          `${name} unpacks to more than ${limits.unpackedBytes / 1_000_000} MB.`,
        );
      }
      parser.write(chunk);
      if (used.files > limits.files) {
        throw new SubmissionRefusedError(
          `${name} has more than ${limits.files.toLocaleString('en')} files.`,
        );
      }
      if (errors.length > 0) break;
    }
    parser.end();
  } catch (error) {
    if (error instanceof SubmissionRefusedError) throw error;
    errors.unshift(error);
  }
  const [error] = errors;
  if (error instanceof Error) {
    throw new SubmissionRefusedError(`${name} cannot be unpacked: ${error.message}.`);
  }
}

const isGzip = (bytes: Buffer) => bytes[0] === 0x1f && bytes[1] === 0x8b;
