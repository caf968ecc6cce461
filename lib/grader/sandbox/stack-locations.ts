// Finds the lines of a submission in a stack trace: that of a bundled script, or what a program prints when it crashes.

import { decode } from '@jridgewell/sourcemap-codec';
import type { SourceLocation } from './errors.ts';

/** Where each part of a bundled program comes from. */
export interface SourceMap {
  readonly mappings: string;
  /** The sources that the mappings count. Undefined for our own files. */
  readonly files: readonly (MappedFile | undefined)[];
}

export interface MappedFile {
  readonly name: string;
  /** What was bundled, and what its author wrote, if our rules were filled in. */
  readonly filledIn?: { readonly text: string; readonly written: string };
}

/** The places in the submission's own files, for positions in its bundle. Lines and columns count from 1. */
export function mapBundlePositions(
  { mappings, files }: SourceMap,
  positions: readonly { readonly line: number; readonly column: number }[],
): SourceLocation[] {
  const lines = decode(mappings);
  return positions.flatMap(({ line, column }) => {
    const [, source, from = 0] = lines[line - 1]?.findLast(([start]) => start < column) ?? [];
    const file = source === undefined ? undefined : files[source];
    const own = file?.filledIn ? lineAsWritten(from, file.filledIn) : from;
    return file && own !== undefined ? { file: file.name, line: own + 1 } : [];
  });
}

/**
 * Filling in moves whole statements, so a line is the one with the same text and the most equal lines around it. A line without an
 * equal neighbor is taken to be ours. Both count from 0.
 */
function lineAsWritten(
  line: number,
  { text, written }: NonNullable<MappedFile['filledIn']>,
): number | undefined {
  const linesOf = (source: string) => source.split('\n').map((each) => each.trim());
  const filled = linesOf(text);
  const own = linesOf(written);
  const equalFrom = (at: number, direction: number) => {
    let count = 0;
    const next = () => own[at + count * direction];
    while (next() !== undefined && next() === filled[line + count * direction]) count++;
    return count;
  };
  const scores = own.map((_, at) => equalFrom(at, -1) + equalFrom(at, 1));
  const best = Math.max(...scores);
  // The line itself counts in both directions.
  return best > 2 ? scores.indexOf(best) : undefined;
}

const framesIn = (text: string, frame: RegExp): SourceLocation[] =>
  [...text.matchAll(frame)].map(([, file = '', line]) => ({ file, line: Number(line) }));

/** The frames in a stack trace of Node.js, the innermost first. */
export const parseJavaScriptFrames = (stack: string): SourceLocation[] =>
  framesIn(stack, /^\s+at (?:.*? \()?(?:file:\/\/)?(.+?):(\d+):\d+\)?$/gm);

interface CrashReport {
  readonly says: string;
  readonly frames: SourceLocation[];
  /** Where the report of the crash begins. */
  readonly start: number;
}

/** The place stays in the sentence, because its path starts where the compiler ran, which may not be the graded folder. */
function parseRustPanic(errors: string): CrashReport | undefined {
  // Since Rust 1.73, the message is on the line after the place. Before, it came first, in quotes.
  const panic = [...errors.matchAll(/^thread '.*?' (?:\(\d+\) )?(panicked at (?:.*:\n)?.*)/gm)].at(
    -1,
  );
  if (!panic) return undefined;
  const says = (panic[1] ?? '').replace('\n', ' ');
  return { says, start: panic.index, frames: framesIn(says, / (\S+\.rs):(\d+)/g) };
}

/** A frame of Java names only a package and a file, so the caller has to see which of these folders has them. */
const javaSourceFolders = ['', 'src/', 'src/main/java/'];

/** Of exceptions that wrap each other, the innermost one tells what went wrong. */
function parseJavaException(errors: string): CrashReport | undefined {
  const start = errors.lastIndexOf('Exception in thread "');
  if (start < 0) return undefined;
  const causes = errors.slice(start).split(/^(?:Exception in thread ".*?"|Caused by:) /m);
  const trace = causes.reverse().join('\n');
  const frames = [...trace.matchAll(/^\tat (\S+)\((\S+):(\d+)\)/gm)].flatMap(
    ([, method = '', name, line]) => {
      const path = [...method.split('.').slice(0, -2), name].join('/');
      return javaSourceFolders.map((folder) => ({ file: folder + path, line: Number(line) }));
    },
  );
  return { says: trace.split('\n', 1).join(), start, frames };
}

/** Why a program has crashed, from its standard error, and the frames of its stack, the innermost first. */
export function parseCrash(errors: string): CrashReport {
  const last = errors.trimEnd().split('\n').at(-1) ?? '';
  const start = errors.trimEnd().length - last.length;
  const python = errors.lastIndexOf('Traceback (most recent call last):');
  const go = [...errors.matchAll(/^(?:panic|fatal error): .*/gm)].at(-1);
  if (go && python < go.index) {
    return {
      says: go[0],
      start: go.index,
      frames: framesIn(errors.slice(go.index), /^\t(.+\.go):(\d+)/gm),
    };
  }
  const other = parseRustPanic(errors) ?? parseJavaException(errors);
  if (other && python < other.start) return other;
  // A syntax error of Python has a frame, but no heading.
  const frames = framesIn(errors.slice(Math.max(0, python)), /^ {2}File "(.+)", line (\d+)/gm);
  if (frames.length > 0) {
    return { says: last, start: Math.max(0, python), frames: frames.reverse() };
  }
  const node = [...errors.matchAll(/^\w*Error\b.*(?=\n\s+at )/gm)].at(-1);
  if (!node) return { says: last, start, frames: [] };
  return {
    says: node[0],
    start: node.index,
    frames: parseJavaScriptFrames(errors.slice(node.index)),
  };
}
