// Reads and writes trace files, each of which holds a recorded run of a cluster. This file also has
// `writeAtomically`, which works for any kind of file.

import { randomUUID } from 'node:crypto';
import { mkdirSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { decodeSavedText, undecodableClause, UndecodableFile } from '../files/decode.ts';
import { isGzipped } from '../files/lines.ts';
import { describeFileTooLarge } from '../files/saved-text.ts';
import { FileTooLarge, readFileWithLimit } from '../files/read-with-limit.ts';
import { formatTrace, maxTraceBytes, parseTrace } from './format.ts';
import type { Trace } from './trace.ts';
import { TraceError } from './trace.ts';

/** Reads a trace file, gzipped or not. Throws TraceError if it is not a valid trace. */
export function readTrace(file: string): Trace {
  const bytes = readBytes(file);
  const unpacked = isGzipped(bytes) ? unpack(bytes, file) : bytes;
  return parseTrace(decode(unpacked, file), file);
}

function decode(bytes: Buffer, file: string): string {
  try {
    return decodeSavedText(bytes, file);
  } catch (error) {
    if (!(error instanceof UndecodableFile)) throw error;
    throw new TraceError(file, undefined, `this file ${undecodableClause}`);
  }
}

function readBytes(file: string): Buffer {
  try {
    return readFileWithLimit(file, maxTraceBytes);
  } catch (error) {
    if (error instanceof FileTooLarge) throw new TraceError(file, undefined, error.message);
    throw new TraceError(file, undefined, 'this trace file does not exist or cannot be read');
  }
}

function unpack(bytes: Buffer, file: string): Buffer {
  try {
    return gunzipSync(bytes, { maxOutputLength: maxTraceBytes });
  } catch (error) {
    const problem =
      error instanceof RangeError
        ? `${describeFileTooLarge(maxTraceBytes)} after decompressing it`
        : 'expected a trace file, but got a corrupt gzip file';
    throw new TraceError(file, undefined, problem);
  }
}

/** Writes a trace file, and creates its folder. Throws TraceError if the trace is not valid. */
export function writeTrace(trace: Trace, file: string): void {
  const text = formatTrace(trace, file);
  mkdirSync(dirname(file), { recursive: true });
  writeAtomically(file, text);
}

/** Matches `/dev/stdout`, `/dev/stderr`, `/dev/fd/3`, and `/proc/self/fd/3`, for example. */
const descriptorPathPattern = /^\/(dev\/(std(out|err)|fd\/\d+)|proc\/\w+\/fd\/\d+)$/;

/** True for a device or a pipe, and for a path like `/dev/stdout` even if it leads to a file. */
export function isStream(file: string): boolean {
  if (descriptorPathPattern.test(file)) return true;

  const stats = statSync(file, { throwIfNoEntry: false });
  return stats !== undefined && !stats.isFile() && !stats.isDirectory();
}

/**
 * Replaces a file in one instant, so that nobody ever reads half of it. If this throws, the file is
 * unchanged. A stream can't be replaced, so the content is appended to it.
 */
export function writeAtomically(file: string, content: string | Uint8Array): void {
  if (isStream(file)) {
    writeFileSync(file, content, { flag: 'a' });
    return;
  }

  const temporaryFile = join(dirname(file), `.${basename(file)}.${randomUUID()}`);
  try {
    // `wx` fails if the path exists, so we never write through a link that someone else put there.
    writeFileSync(temporaryFile, content, { flag: 'wx' });
    renameSync(temporaryFile, file);
  } catch (error) {
    rmSync(temporaryFile, { force: true });
    throw error;
  }
}
