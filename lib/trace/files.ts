// Reads and writes trace files, and writes any file whole or not at all.

import { randomUUID } from 'node:crypto';
import { mkdirSync, readFileSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { isGzipped } from '../lines.ts';
import { savedText } from '../saved-text.ts';
import { formatTrace, parseTrace } from './format.ts';
import type { Trace } from './trace.ts';
import { TraceError } from './trace.ts';

/** Reads a trace file, gzipped or not. Throws TraceError, with the line, when it is no trace. */
export function readTrace(file: string): Trace {
  let text: string;
  let found = 'none that can be read';
  try {
    const bytes = readFileSync(file);
    if (isGzipped(bytes)) found = 'a gzip file that is damaged or too large';
    text = savedText(isGzipped(bytes) ? gunzipSync(bytes, { maxOutputLength: 2 ** 29 }) : bytes);
  } catch {
    throw new TraceError(file, undefined, `expected a trace file, found ${found}`);
  }
  return parseTrace(text, file);
}

/** Writes a trace file, and makes its folder. Throws TraceError when it is no trace. */
export function writeTrace(trace: Trace, file: string): void {
  const text = formatTrace(trace, file);
  mkdirSync(dirname(file), { recursive: true });
  writeWhole(file, text);
}

/** True for a device or a pipe, and for `/dev/stdout` and the like even if they lead to a file. */
export function isStream(file: string): boolean {
  if (/^\/(dev\/(std(out|err)|fd\/\d+)|proc\/\w+\/fd\/\d+)$/.test(file)) return true;
  const found = statSync(file, { throwIfNoEntry: false });
  return found !== undefined && !found.isFile() && !found.isDirectory();
}

/** Replaces a file by this text at one instant, so that nobody ever reads half of it. Throws when it cannot, and then the file is what it was. */
export function writeWhole(file: string, text: string | Uint8Array): void {
  if (isStream(file)) return writeFileSync(file, text, { flag: 'a' });
  const beside = join(dirname(file), `.${basename(file)}.${randomUUID()}`);
  try {
    // `wx`: never through a file or a link that someone else put there.
    writeFileSync(beside, text, { flag: 'wx' });
    renameSync(beside, file);
  } catch (error) {
    rmSync(beside, { force: true });
    throw error;
  }
}
