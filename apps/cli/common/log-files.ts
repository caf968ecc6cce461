// The input and output that `check-log` and `stress` share. It expands wildcards, opens a log that
// may be gzipped or come through a pipe, and prints a summary of the findings in the terminal.

import { createReadStream, existsSync, readdirSync, statSync } from 'node:fs';
import { open, stat } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { Readable } from 'node:stream';
import { stripVTControlCharacters } from 'node:util';
import { constants, createGunzip } from 'node:zlib';
import type { LineSource } from '../../../lib/files/lines.ts';
import { isGzipped, readLineBatches } from '../../../lib/files/lines.ts';
import type { SummarySection } from '../../../lib/terminal/section.ts';
import { UsageError } from '../../../lib/terminal/flags.ts';
import { wrapBesideLabel, padToWidth, applyStyle } from '../../../lib/terminal/text.ts';

/**
 * Expands `*` and `?`, because the shells of Windows leave that to the program. Throws UsageError
 * if nothing matches.
 */
export function expandFilePattern(pattern: string): string[] {
  const files = listMatchingPaths(pattern);
  if (files.length === 0) throw new UsageError(`No file matches ${pattern}.`);
  return files;
}

function listMatchingPaths(pattern: string): string[] {
  const hasWildcard = /[*?]/.test(pattern);
  const isRoot = dirname(pattern) === pattern;
  if (!hasWildcard || isRoot) return [pattern];

  // A file's real name may contain `*` or `?`.
  if (existsSync(pattern)) return [pattern];

  const namePattern = wildcardToRegExp(basename(pattern));
  const folders = listMatchingPaths(dirname(pattern)).filter(
    (path) => existsSync(path) && statSync(path).isDirectory(),
  );
  return folders.flatMap((folder) => {
    const names = readdirSync(folder).filter((name) => namePattern.test(name));
    return names.sort().map((name) => join(folder, name));
  });
}

/** For example, `etcd-?.log*` becomes `^etcd-.\.log.*$`. */
function wildcardToRegExp(wildcard: string): RegExp {
  const escaped = wildcard.replace(/[\\^$.+()[\]{}|]/g, '\\$&');
  const source = escaped.replaceAll('?', '.').replace(/\*+/g, '.*');

  // As in a shell, a leading wildcard doesn't match the dot of a hidden file.
  const start = /^[*?]/.test(wildcard) ? '^(?!\\.)' : '^';
  return new RegExp(`${start}${source}$`, process.platform === 'win32' ? 'is' : 's');
}

/** A gzip file is recognized by its first two bytes. */
const gzipSignatureBytes = 2;
const gunzipChunkBytes = 64 * 1024;

/**
 * Opens a file, or the standard input for `-`, so that its lines can be read more than once. `name`
 * is what messages call it.
 */
export async function openLogSource(file: string, name: string): Promise<LineSource> {
  if (file === '-' || file === '/dev/stdin') return openPipe(name, process.stdin);
  if (!existsSync(file)) throw new UsageError(`The file ${file} does not exist.`);

  const stats = await stat(file);
  if (stats.isDirectory()) throw new UsageError(`Expected a log file, but ${file} is a folder.`);
  if (!stats.isFile()) return openPipe(name, createReadStream(file));

  const handle = await open(file);
  try {
    const { buffer } = await handle.read(
      new Uint8Array(gzipSignatureBytes),
      0,
      gzipSignatureBytes,
      0,
    );
    return createLineSource(name, buffer, () => createReadStream(file));
  } finally {
    await handle.close();
  }
}

/**
 * A pipe can be read only once, so this keeps its chunks in memory. It reads them on demand, so
 * that the reader can reject an endless line without waiting for the pipe to end.
 */
async function openPipe(name: string, pipe: AsyncIterable<Uint8Array>): Promise<LineSource> {
  const reader = pipe[Symbol.asyncIterator]();
  const cachedReads: Promise<IteratorResult<Uint8Array>>[] = [];

  async function* readFromStart(): AsyncGenerator<Uint8Array> {
    for (let position = 0; ; position++) {
      const read = cachedReads[position] ?? reader.next();
      cachedReads[position] = read;

      const chunk = await read;
      if (chunk.done) return;
      yield chunk.value;
    }
  }

  // The first chunk may have a single byte.
  const firstBytes: number[] = [];
  for await (const chunk of readFromStart()) {
    firstBytes.push(...chunk.subarray(0, gzipSignatureBytes));
    if (firstBytes.length >= gzipSignatureBytes) break;
  }
  return createLineSource(name, Uint8Array.from(firstBytes), () => Readable.from(readFromStart()));
}

function createLineSource(
  name: string,
  firstBytes: Uint8Array,
  openStream: () => Readable,
): LineSource {
  return {
    name,
    async *lines() {
      const stream = openStream();
      // With Z_SYNC_FLUSH, a gzip file that was cut off yields what it has, instead of an error.
      const options = { finishFlush: constants.Z_SYNC_FLUSH, chunkSize: gunzipChunkBytes };
      try {
        const unpacked = isGzipped(firstBytes) ? stream.pipe(createGunzip(options)) : stream;
        yield* readLineBatches(unpacked, name);
      } catch (error) {
        const isZlibError =
          error instanceof Error && 'code' in error && String(error.code).startsWith('Z_');
        if (isZlibError) {
          throw new UsageError(`The gzip data in ${name} is corrupted: ${error.message}.`);
        }
        throw error;
      } finally {
        stream.destroy();
      }
    },
  };
}

export interface PrintableSummary {
  /** A summary without a title continues the summary that was printed before it. */
  readonly title?: string;
  readonly summary: readonly SummarySection[];
}

const minLabelWidth = 10;
const defaultWidth = 100;
const maxWidth = 120;

export function printSummary(summary: PrintableSummary): void {
  const { columns, isTTY } = process.stdout;
  const text = formatTerminalSummary(summary, Math.min(columns || defaultWidth, maxWidth));
  const isColored = isTTY && process.env.NO_COLOR === undefined;
  process.stdout.write(isColored ? text : stripVTControlCharacters(text));
}

export function formatTerminalSummary({ title, summary }: PrintableSummary, width: number): string {
  // Without a title, the empty first block puts a blank line after the previous summary.
  const titleLines = title === undefined ? [] : [applyStyle('strong', sanitize(title))];
  const blocks = [titleLines, ...summary.map((section) => formatSection(section, width))];
  return blocks.map((lines) => lines.map((line) => `${line}\n`).join('')).join('\n');
}

/** Returns the heading, and below it two columns: the labels and their texts. */
function formatSection({ heading, isBad, lines }: SummarySection, width: number): string[] {
  const labelWidth = lines.reduce(
    (widest, [label]) => Math.max(widest, label.length + 1),
    minLabelWidth,
  );

  const body = lines.flatMap(([label, text]) => {
    const prefix = `  ${padToWidth(sanitize(label), labelWidth)}`;
    // A command or a path stays on one line, so that the user can copy it.
    if (isCommandOrPath(text)) return [prefix + sanitize(text)];
    return wrapBesideLabel(prefix, sanitize(text), width);
  });
  return [applyStyle(isBad ? 'bad' : 'strong', heading), ...body];
}

/** Matches a command that starts with `npm`, `npx`, or `gzip`, and any text without a space. */
const isCommandOrPath = (text: string) => /^(np[mx] |gzip |\S+$)/.test(text);

/**
 * Text from a log or a program may contain codes that a terminal would obey. This removes escape
 * sequences, and turns every other control character except the newline into a space.
 */
const sanitize = (text: string) => stripVTControlCharacters(text).replace(/[^\P{Cc}\n]/gu, ' ');
