// Presents a student's tar file, with or without gzip, as a read-only folder. Nothing is written to
// disk. A tar file has no index, so it can only be scanned from its start.

import { createGunzip } from 'node:zlib';
import type { EntryData } from 'tar';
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
    const chunks: Buffer[] = [];
    await scan(name, source, limits, (_, position) =>
      position === wantedPosition ? chunks : undefined,
    );
    return chunks;
  }

  // `tar --update` appends the new version of a file, so the last file with a path counts.
  const filesByPath = new Map<string, ArchiveEntry>();
  let keptBytes = 0;
  await scan(name, source, limits, (entry, position) => {
    const segments = safePathSegments(entry.path);
    const folders = segments.slice(0, -1);
    const fileName = segments.at(-1);
    if (fileName === undefined) return undefined;
    if (entry.type === 'Directory') {
      filesByPath.set(`${segments.join('/')}/`, { folders: segments });
      return undefined;
    }

    const path = segments.join('/');
    // If GNU tar is given a file twice, it stores the second as a hard link to the first.
    const isRepeated =
      entry.type === 'Link' && safePathSegments(entry.linkpath ?? '').join('/') === path;
    if (isRepeated) return undefined;

    if (!fileTypes.includes(entry.type)) {
      filesByPath.set(path, { folders, item: { kind: 'link', name: fileName } });
      return undefined;
    }

    const isInJunkFolder = folders.some((folder) => isJunkFile({ name: folder }));
    const isKept = keptBytes + entry.size <= maxKeptBytes && !isInJunkFolder;
    if (isKept) keptBytes += entry.size;
    const keptChunks: Buffer[] | undefined = isKept ? [] : undefined;

    const read = async () => Buffer.concat(keptChunks ?? (await rescanForEntry(position)));
    const item = { kind: 'file', name: fileName, bytes: entry.size, read } as const;
    filesByPath.set(path, { folders, item });
    return keptChunks;
  });
  return buildArchiveFolder(name, [...filesByPath.values()]);
}

/**
 * Calls `onEntry` for each entry, with its position in the archive. If that returns a list, the
 * scan fills the list with the entry's content.
 */
async function scan(
  name: string,
  source: Buffer,
  limits: Limits,
  onEntry: (entry: EntryData, position: number) => Buffer[] | undefined,
): Promise<void> {
  let position = 0;
  let content: Buffer[] | undefined;
  try {
    for await (const event of parse(unpack(name, source, limits))) {
      // A copy keeps no larger buffer alive.
      if (event.type === 'body') content?.push(Buffer.from(event.data));

      // The parser ignores an entry that is not in the file system, such as a volume's label.
      if (event.type !== 'entry' || event.entry.ignore) continue;

      if (position >= limits.files) {
        throw new SubmissionRefusedError(
          `The archive ${name} exceeds the limit of ${limits.files.toLocaleString('en')} files.`,
        );
      }
      content = onEntry(event.entry, position);
      position++;
    }
  } catch (error) {
    if (error instanceof SubmissionRefusedError || !(error instanceof Error)) throw error;
    throw new SubmissionRefusedError(`The archive ${name} cannot be unpacked: ${error.message}.`);
  }
}

/** The package `tar` could decompress the archive, but then we couldn't count the bytes. */
async function* unpack(name: string, source: Buffer, limits: Limits): AsyncGenerator<Buffer> {
  const chunks: AsyncIterable<Buffer> | Buffer[] = isGzip(source)
    ? createGunzip().end(source)
    : [source];

  let bytes = 0;
  for await (const chunk of chunks) {
    if (bytes === 0 && isGzip(chunk)) throw new Error('it is compressed twice');
    bytes += chunk.length;
    if (bytes > limits.unpackedBytes) {
      throw new SubmissionRefusedError(
        `The archive ${name} exceeds the limit of ${limits.unpackedBytes / 1_000_000} MB when unpacked.`,
      );
    }
    yield chunk;
  }
}

/** Yields an event for each entry, followed by events with the parts of its content. */
async function* parse(chunks: AsyncIterable<Buffer>) {
  const parser = new Parser({ strict: true });
  function* takeEvents() {
    for (let event = parser.next(); event; event = parser.next()) yield event;
  }

  for await (const chunk of chunks) {
    parser.push(chunk);
    yield* takeEvents();
  }
  parser.end();
  yield* takeEvents();
}

const isGzip = (bytes: Buffer) => bytes[0] === 0x1f && bytes[1] === 0x8b;
