// Type-checks a submission as if it stood in its place in the notebook. Each submission is a program of its own, and they
// share only the parsed files of the notebook and of TypeScript.

import { existsSync } from 'node:fs';
import { dirname, join, posix, resolve } from 'node:path';
import ts from 'typescript';
import type { Submitted } from './program.ts';
import { readerOf } from './program.ts';

/** A mistake that the compiler found. */
export interface TypeMistake {
  /** The submission's own file. */
  readonly file: string;
  /** From 1. */
  readonly line: number;
  /** With the code: `TS2345: Argument of type …`. */
  readonly message: string;
}

/** The compiler writes every path with forward slashes, also on Windows. */
const slashed = (path: string) => path.replaceAll('\\', '/');

/** The files that every submission sees, parsed once. */
const parsed = new Map<string, ts.SourceFile | undefined>();
/** Tells the next program how the imports of these files are resolved. */
let earlier: ts.Program | undefined;

/** The mistakes in the files of a submission; none when it type-checks. A .js file has no types to check. */
export function typeCheck(submitted: Submitted): TypeMistake[] {
  const { file, place, root } = submitted;
  if (file.endsWith('.js')) return [];
  const options = optionsOf(root);
  const seenAs = slashed(join(root, place));
  /** The files of the submission, by where the compiler sees them. */
  const own = new Map<string, ts.SourceFile | undefined>();
  const usual = ts.createCompilerHost(options);
  const read = readerOf(submitted);
  /** The file of the submission that the compiler sees at a path. */
  const ownAt = (path: string): string | undefined => {
    if (path === seenAs) return resolve(file);
    const there = `${posix.dirname(seenAs)}/`;
    if (!path.startsWith(there) || !path.endsWith('.ts') || usual.fileExists(path))
      return undefined;
    const beside = join(dirname(resolve(file)), path.slice(there.length));
    return existsSync(beside) ? beside : undefined;
  };
  /** A mistake may quote what a file says, so a submission must not make us read any other file. */
  const ours = ['api', 'lib', 'chapters'].map((folder) => join(root, folder));
  const isOurs = (path: string) =>
    path.endsWith('.ts') &&
    [...ours, dirname(ts.getDefaultLibFilePath(options))].some((folder) =>
      path.startsWith(`${slashed(folder)}/`),
    );
  const host: ts.CompilerHost = {
    ...usual,
    jsDocParsingMode: ts.JSDocParsingMode.ParseNone,
    getCurrentDirectory: () => root,
    // Otherwise, a folder of the submission would have to be in the notebook, too.
    directoryExists: () => true,
    fileExists: (path) => ownAt(path) !== undefined || usual.fileExists(path),
    getSourceFile(path, language) {
      const theirs = ownAt(path);
      if (theirs === undefined && !isOurs(path)) return undefined;
      const files = theirs === undefined ? parsed : own;
      const parse = () =>
        theirs === undefined
          ? usual.getSourceFile(path, language)
          : ts.createSourceFile(path, read(theirs), language);
      if (!files.has(path)) files.set(path, parse());
      return files.get(path);
    },
  };
  const program = ts.createProgram({
    rootNames: [seenAs, slashed(join(root, 'lib/sandbox/submission-globals.d.ts'))],
    options,
    host,
    ...(earlier && { oldProgram: earlier }),
  });
  earlier = program;
  // The compiler lists a file after those that it imports.
  const sources = program.getSourceFiles().filter(({ fileName }) => own.has(fileName));
  return sources.reverse().flatMap((source) => {
    const found = [
      ...program.getSyntacticDiagnostics(source),
      ...program.getSemanticDiagnostics(source),
    ];
    return found.map(({ start = 0, messageText, code }) => ({
      file: ownAt(source.fileName) ?? file,
      line: source.getLineAndCharacterOfPosition(start).line + 1,
      message: `TS${code}: ${typeof messageText === 'string' ? messageText : chain(messageText)}`,
    }));
  });
}

/** Students get what `strict` means everywhere else, and not our stricter rules. */
const optionsOf = (root: string): ts.CompilerOptions => ({
  target: ts.ScriptTarget.ES2023,
  lib: ['lib.es2023.d.ts'],
  module: ts.ModuleKind.Preserve,
  moduleResolution: ts.ModuleResolutionKind.Bundler,
  moduleDetection: ts.ModuleDetectionKind.Force,
  allowImportingTsExtensions: true,
  noEmit: true,
  strict: true,
  skipLibCheck: true,
  types: [],
  paths: {
    'raft-notebook': [slashed(join(root, 'api/node.ts'))],
    'raft-notebook/*': [slashed(join(root, '*'))],
  },
});

/** The first two of a chain of messages: what is wrong, and the first reason. */
const chain = ({ messageText, next }: ts.DiagnosticMessageChain): string =>
  [messageText, ...(next ?? []).slice(0, 1).map((because) => `  ${because.messageText}`)].join(
    '\n',
  );
