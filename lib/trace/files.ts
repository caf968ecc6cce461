// Reads and writes trace files, and writes any file whole or not at all.

import { randomUUID } from 'node:crypto';
import { mkdirSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { isGzipped } from '../lines.ts';
import { decodeSavedText, describeFileTooLarge } from '../saved-text.ts';
import { FileTooLarge, readFileWithLimit } from '../read-with-limit.ts';
import { formatTrace, maxTraceBytes, parseTrace } from './format.ts';
import type { Trace } from './trace.ts';
import { TraceError } from './trace.ts';

/** Reads a trace file, gzipped or not. Throws TraceError, with the line, when it is no trace. */
export function readTrace(file: string): Trace {
  const bytes = readBytes(file);
  return parseTrace(decodeSavedText(isGzipped(bytes) ? unpack(bytes, file) : bytes), file);
}

function readBytes(file: string): Buffer {
  try {
    return readFileWithLimit(file, maxTraceBytes);
  } catch (error) {
    if (error instanceof FileTooLarge) throw new TraceError(file, undefined, error.message);
    throw new TraceError(file, undefined, 'expected a trace file, found none that can be read');
  }
}

function unpack(bytes: Buffer, file: string): Buffer {
  try {
    return gunzipSync(bytes, { maxOutputLength: maxTraceBytes });
  } catch (error) {
    if (error instanceof RangeError) {
      throw new TraceError(
        file,
        undefined,
        `${describeFileTooLarge(maxTraceBytes)} after unpacking it`,
      );
    }
    throw new TraceError(
      file,
      undefined,
      'expected a trace file, found a gzip file that is damaged',
    );
  }
}

/** Writes a trace file, and makes its folder. Throws TraceError when it is no trace. */
export function writeTrace(trace: Trace, file: string): void {
  const text = formatTrace(trace, file);
  mkdirSync(dirname(file), { recursive: true });
  writeAtomically(file, text);
}

/** True for a device or a pipe, and for `/dev/stdout` and the like even if they lead to a file. */
export function isStream(file: string): boolean {
  if (/^\/(dev\/(std(out|err)|fd\/\d+)|proc\/\w+\/fd\/\d+)$/.test(file)) return true;
  const found = statSync(file, { throwIfNoEntry: false });
  return found !== undefined && !found.isFile() && !found.isDirectory();
}

/** Replaces a file by this text at one instant, so that nobody ever reads half of it. Throws when it cannot, and then the file is what it was. */
export function writeAtomically(file: string, text: string | Uint8Array): void {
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
