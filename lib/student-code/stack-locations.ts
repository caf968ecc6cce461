// Finds out where a student's code failed, so that a verdict can cite the line. For a bundled
// script, this maps stack positions back through the source map. For a program that runs as a
// process, it parses the crash report that Python, Go, Rust, Java, or Node.js printed.

import { decode } from '@jridgewell/sourcemap-codec';
import type { SourceLocation } from './errors.ts';

/** Where each part of a bundled program comes from. */
export interface SourceMap {
  readonly mappings: string;
  /** The file for each source number in the mappings. Undefined for the notebook's own files. */
  readonly files: readonly (MappedFile | undefined)[];
}

export interface MappedFile {
  readonly name: string;
}

/**
 * Maps positions in the bundle to lines of the student's files, and drops all other positions.
 * Lines and columns count from 1.
 */
export function mapBundlePositions(
  { mappings, files }: SourceMap,
  positions: readonly { readonly line: number; readonly column: number }[],
): SourceLocation[] {
  const segmentsByLine = decode(mappings);

  const locations: SourceLocation[] = [];
  for (const { line, column } of positions) {
    // A segment is [column in the bundle, source number, source line, …], all counted from 0.
    const segment = segmentsByLine[line - 1]?.findLast(([start]) => start < column);
    const [, sourceNumber, sourceLine = 0] = segment ?? [];
    const file = sourceNumber === undefined ? undefined : files[sourceNumber];
    if (file) locations.push({ file: file.name, line: sourceLine + 1 });
  }
  return locations;
}

/** The pattern must capture the file, and then the line. */
const matchFrames = (text: string, pattern: RegExp): SourceLocation[] =>
  [...text.matchAll(pattern)].map(([, file = '', line]) => ({ file, line: Number(line) }));

/** Parses the frames of Node.js, such as `at step (/raft.js:7:12)`, the innermost first. */
export const parseJavaScriptFrames = (stack: string): SourceLocation[] =>
  matchFrames(stack, /^\s+at (?:.*? \()?(.+?):(\d+):\d+\)?$/gm).map(({ file, line }) => ({
    file: toFramePath(file),
    line,
  }));

/**
 * The frame of an ES module has a URL, such as `file:///my%20raft.js` or `file:///C:/raft.js`. This
 * file also runs in a browser, so it can't use `fileURLToPath`.
 */
function toFramePath(file: string): string {
  if (!file.startsWith('file://')) return file;

  const path = file.replace(/^file:\/\/(\/(?=[A-Za-z]:))?/, '');
  try {
    return decodeURIComponent(path);
  } catch {
    // A program may print any text that looks like a frame.
    return path;
  }
}

interface CrashReport {
  /** The line that says what went wrong. */
  readonly says: string;
  readonly frames: SourceLocation[];
  /** The offset in standard error at which the report of the crash begins. */
  readonly start: number;
}

/**
 * Parses `thread 'main' panicked at src/main.rs:7:5:`. The location stays in the message, because
 * its path starts where the compiler ran, which may not be the graded folder.
 */
function parseRustPanic(errors: string): CrashReport | undefined {
  // Since Rust 1.73, the message is on the line after the location. Before that, it came first, in
  // quotes.
  const panic = [...errors.matchAll(/^thread '.*?' (?:\(\d+\) )?(panicked at (?:.*:\n)?.*)/gm)].at(
    -1,
  );
  if (!panic) return undefined;

  const says = (panic[1] ?? '').replace('\n', ' ');
  return { says, start: panic.index, frames: matchFrames(says, / (\S+\.rs):(\d+)/g) };
}

/**
 * A Java frame names only a package and a file. We list it under each of these folders, and the
 * caller has to see which of those files exists.
 */
const javaSourceFolders = ['', 'src/', 'src/main/java/'];

/** Of exceptions that wrap each other, the innermost tells what went wrong, so it goes first. */
function parseJavaException(errors: string): CrashReport | undefined {
  const start = errors.lastIndexOf('Exception in thread "');
  if (start < 0) return undefined;

  // Java prints the outermost exception first, and then a `Caused by:` for each that it wraps.
  const causes = errors.slice(start).split(/^(?:Exception in thread ".*?"|Caused by:) /m);
  const trace = causes.reverse().join('\n');

  // `at raft.Node.step(Node.java:7)` is in raft/Node.java: drop the class and the method.
  const frames = [...trace.matchAll(/^\tat (\S+)\((\S+):(\d+)\)/gm)].flatMap(
    ([, method = '', name, line]) => {
      const path = [...method.split('.').slice(0, -2), name].join('/');
      return javaSourceFolders.map((folder) => ({ file: folder + path, line: Number(line) }));
    },
  );
  const [firstLine = ''] = trace.split('\n');
  return { says: firstLine, start, frames };
}

/**
 * Reads from a program's standard error why it has crashed, and its stack frames, the innermost
 * first. If no language's format matches, the last line is taken as the reason.
 */
export function parseCrash(errors: string): CrashReport {
  const lastLine = errors.trimEnd().split('\n').at(-1) ?? '';

  // Another language's report counts only if no Python traceback follows it. Without a traceback,
  // `tracebackStart` is -1, which is before any report.
  const tracebackStart = errors.lastIndexOf('Traceback (most recent call last):');
  const go = parseGoPanic(errors);
  if (go && tracebackStart < go.start) return go;

  const rustOrJava = parseRustPanic(errors) ?? parseJavaException(errors);
  if (rustOrJava && tracebackStart < rustOrJava.start) return rustOrJava;

  // Python prints `  File "raft.py", line 7`, the outermost first. A syntax error has such a
  // frame, but no `Traceback` heading, so without a heading we search from the start.
  const pythonStart = Math.max(0, tracebackStart);
  const pythonFrames = matchFrames(errors.slice(pythonStart), /^ {2}File "(.+)", line (\d+)/gm);
  if (pythonFrames.length > 0) {
    return { says: lastLine, start: pythonStart, frames: pythonFrames.reverse() };
  }

  const lastLineStart = errors.trimEnd().length - lastLine.length;
  return parseNodeError(errors) ?? { says: lastLine, start: lastLineStart, frames: [] };
}

/** Parses `panic: …` or `fatal error: …`, with frames such as `/src/raft.go:7` after a tab. */
function parseGoPanic(errors: string): CrashReport | undefined {
  const panic = [...errors.matchAll(/^(?:panic|fatal error): .*/gm)].at(-1);
  if (!panic) return undefined;

  const frames = matchFrames(errors.slice(panic.index), /^\t(.+\.go):(\d+)/gm);
  return { says: panic[0], start: panic.index, frames };
}

/** Parses a line such as `TypeError: …` that is followed by a frame. */
function parseNodeError(errors: string): CrashReport | undefined {
  const heading = [...errors.matchAll(/^\w*Error\b.*(?=\n\s+at )/gm)].at(-1);
  if (!heading) return undefined;

  const frames = parseJavaScriptFrames(errors.slice(heading.index));
  return { says: heading[0], start: heading.index, frames };
}
