// Type-checks a submission as if it stood in its place in the notebook. Each submission is a program of its own, and they
// share only the parsed files of the notebook and of TypeScript.

import { dirname, join, posix } from 'node:path';
import ts from 'typescript';
import { ProgramError } from './errors.ts';
import type { Submitted } from './submitted.ts';
import { fileAt, isJavaScript, resolveImport } from './submitted.ts';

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

/** The mistakes in the files of a submission; none when it type-checks. JavaScript has no types to check. */
export function typeCheck(submitted: Submitted): TypeMistake[] {
  const { files, place, root } = submitted;
  if (isJavaScript(fileAt(submitted, place))) return [];
  const seenAs = (each: string) => slashed(join(root, `${each}.ts`));
  const places = new Map([...files.keys()].map((each) => [seenAs(each), each]));
  const usual = ts.createCompilerHost(options);
  /** A mistake may quote what a file says, so a submission must not make us read any other file. */
  const ours = ['api', 'lib', 'chapters'].map((folder) => join(root, folder));
  const isOurs = (path: string) =>
    /(?<!\/course)\.ts$/.test(path) &&
    [...ours, dirname(ts.getDefaultLibFilePath(options))].some((folder) =>
      path.startsWith(`${slashed(folder)}/`),
    );
  const fileMeant = (path: string, importer: string): string | undefined => {
    const from = places.get(importer);
    if (from === undefined) return posix.join(importer, '..', path);
    try {
      const meant = resolveImport(submitted, path, from);
      return 'own' in meant ? seenAs(meant.own) : slashed(meant.ours);
    } catch (error) {
      if (error instanceof ProgramError) return undefined;
      throw error;
    }
  };
  const host: ts.CompilerHost = {
    ...usual,
    jsDocParsingMode: ts.JSDocParsingMode.ParseNone,
    getCurrentDirectory: () => root,
    resolveModuleNameLiterals: (literals, importer) =>
      literals.map(({ text }) => {
        const resolvedFileName = fileMeant(text, importer);
        const isThere = resolvedFileName?.endsWith('.ts') === true;
        return {
          resolvedModule: isThere ? { resolvedFileName, extension: ts.Extension.Ts } : undefined,
        };
      }),
    getSourceFile(path, language) {
      const own = places.get(path);
      if (own !== undefined) return ts.createSourceFile(path, files.get(own)?.text ?? '', language);
      if (!isOurs(path)) return undefined;
      if (!parsed.has(path)) parsed.set(path, usual.getSourceFile(path, language));
      return parsed.get(path);
    },
  };
  const program = ts.createProgram({
    rootNames: [seenAs(place), slashed(join(root, 'lib/sandbox/submission-globals.d.ts'))],
    options,
    host,
  });
  // The compiler lists a file after those that it imports.
  return program
    .getSourceFiles()
    .toReversed()
    .flatMap((source) => {
      const file = files.get(places.get(source.fileName) ?? '');
      if (!file || isJavaScript(file)) return [];
      const found = [
        ...program.getSyntacticDiagnostics(source),
        ...program.getSemanticDiagnostics(source),
      ];
      return found.map(({ start = 0, messageText, code }) => ({
        file: file.name,
        line: source.getLineAndCharacterOfPosition(start).line + 1,
        message: `TS${code}: ${typeof messageText === 'string' ? messageText : chain(messageText)}`,
      }));
    });
}

/** Students get what `strict` means everywhere else, and not our stricter rules. */
const options: ts.CompilerOptions = {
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
};

/** The first two of a chain of messages: what is wrong, and the first reason. */
const chain = ({ messageText, next }: ts.DiagnosticMessageChain): string =>
  [messageText, ...(next ?? []).slice(0, 1).map((because) => `  ${because.messageText}`)].join(
    '\n',
  );
