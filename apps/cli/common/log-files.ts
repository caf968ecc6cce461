// What `check-log` and `stress` share: how they open a log, and how they print its summary.

import { createReadStream, existsSync, readdirSync, statSync } from 'node:fs';
import { open, stat } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { Readable } from 'node:stream';
import { stripVTControlCharacters } from 'node:util';
import { constants, createGunzip } from 'node:zlib';
import type { LineSource } from '../../../lib/lines.ts';
import { isGzipped, readLineBatches } from '../../../lib/lines.ts';
import type { SummarySection } from '../../../lib/terminal/section.ts';
import { UsageError } from '../../../lib/terminal/flags.ts';
import { wrapBesideLabel, padToWidth, applyStyle } from '../../../lib/terminal/text.ts';

/** The files that a name with `*` or `?` stands for. The shells of Windows leave that to the program. */
export function expandFilePattern(pattern: string): string[] {
  const files = expanded(pattern);
  if (files.length === 0) throw new UsageError(`No file matches ${pattern}.`);
  return files;
}

function expanded(pattern: string): string[] {
  if (!/[*?]/.test(pattern) || existsSync(pattern) || dirname(pattern) === pattern) {
    return [pattern];
  }
  const source = basename(pattern)
    .replace(/[\\^$.+()[\]{}|]/g, '\\$&')
    .replaceAll('?', '.')
    .replace(/\*+/g, '.*');
  // As in a shell, a wildcard leaves out hidden files.
  const start = /^[*?]/.test(basename(pattern)) ? '^(?!\\.)' : '^';
  const wanted = new RegExp(`${start}${source}$`, process.platform === 'win32' ? 'is' : 's');
  return expanded(dirname(pattern))
    .filter((folder) => existsSync(folder) && statSync(folder).isDirectory())
    .flatMap((folder) =>
      readdirSync(folder)
        .filter((name) => wanted.test(name))
        .sort()
        .map((name) => join(folder, name)),
    );
}

/** Opens a file, or the standard input for `-`. */
export async function openLogSource(file: string, name: string): Promise<LineSource> {
  if (file === '-' || file === '/dev/stdin') return pipeSource(name, process.stdin);
  if (!existsSync(file)) throw new UsageError(`There is no file ${file}.`);
  const stats = await stat(file);
  if (stats.isDirectory()) throw new UsageError(`${file} is a folder, not a log.`);
  if (!stats.isFile()) return pipeSource(name, createReadStream(file));
  const handle = await open(file);
  try {
    const start = await handle.read(new Uint8Array(2), 0, 2, 0);
    return sourceFrom(name, start.buffer, () => createReadStream(file));
  } finally {
    await handle.close();
  }
}

/** A pipe can be read only once, so its bytes are kept. They are read only when needed, so that an endless line is refused. */
async function pipeSource(name: string, pipe: AsyncIterable<Uint8Array>): Promise<LineSource> {
  const reader = pipe[Symbol.asyncIterator]();
  const kept: Promise<IteratorResult<Uint8Array>>[] = [];
  async function* chunks(): AsyncGenerator<Uint8Array> {
    for (let at = 0; ; at++) {
      const next = await (kept[at] ??= reader.next());
      if (next.done) return;
      yield next.value;
    }
  }
  const start: number[] = [];
  for await (const chunk of chunks()) if (start.push(...chunk.subarray(0, 2)) >= 2) break;
  return sourceFrom(name, Uint8Array.from(start), () => Readable.from(chunks()));
}

const chunkSize = 1 << 16;

/** Reads bytes, gzipped or not. If they were cut off, what is there is read. */
const sourceFrom = (name: string, start: Uint8Array, read: () => Readable): LineSource => ({
  name,
  async *lines() {
    const bytes = read();
    const options = { finishFlush: constants.Z_SYNC_FLUSH, chunkSize };
    try {
      yield* readLineBatches(isGzipped(start) ? bytes.pipe(createGunzip(options)) : bytes, name);
    } catch (error) {
      const isZlib =
        error instanceof Error && 'code' in error && String(error.code).startsWith('Z_');
      throw isZlib ? new UsageError(`${name} is a damaged gzip file: ${error.message}.`) : error;
    } finally {
      bytes.destroy();
    }
  },
});

export interface PrintableSummary {
  /** Without one, it continues another summary. */
  readonly title?: string;
  readonly summary: readonly SummarySection[];
}

const minLabelWidth = 10;

/** A log or a program may have put something into a text that a terminal would obey. */
const harmless = (text: string) => stripVTControlCharacters(text).replace(/[^\P{Cc}\n]/gu, ' ');

/** A path or a command must stay on one line. */
const isToCopy = (text: string) => /^(np[mx] |gzip |\S+$)/.test(text);

/** The summary of logs for a terminal. */
export function formatTerminalSummary({ title, summary }: PrintableSummary, width: number): string {
  const sections = summary.map(({ heading, isBad, lines }) => {
    const labelWidth = lines.reduce(
      (most, [label]) => Math.max(most, label.length + 1),
      minLabelWidth,
    );
    return [
      applyStyle(isBad ? 'bad' : 'strong', heading),
      ...lines.flatMap(([label, text]) => {
        const start = `  ${padToWidth(harmless(label), labelWidth)}`;
        return isToCopy(text)
          ? start + harmless(text)
          : wrapBesideLabel(start, harmless(text), width);
      }),
    ];
  });
  return [title === undefined ? [] : [applyStyle('strong', harmless(title))], ...sections]
    .map((lines) => lines.map((line) => `${line}\n`).join(''))
    .join('\n');
}

export function printSummary(summary: PrintableSummary): void {
  const { columns, isTTY } = process.stdout;
  const text = formatTerminalSummary(summary, Math.min(columns || 100, 120));
  const isColored = isTTY && process.env.NO_COLOR === undefined;
  process.stdout.write(isColored ? text : stripVTControlCharacters(text));
}
