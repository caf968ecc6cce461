// Finds the type errors of a submission. Its files are in memory, so the compiler is shown each of
// them at its module path: where it belongs in the notebook, such as `chapters/03-voting/exercise`.
// Each submission is compiled as a program of its own. Submissions share only the parsed files of
// the notebook and of TypeScript's library.

import { dirname, join, posix } from 'node:path';
import ts from 'typescript';
import { buildProblemAtLine } from './advice/problem-at-line.ts';
import type { CompilerErrorKind } from './advice/mistakes.ts';
import { explainCompilerErrors } from './advice/mistakes.ts';
import { findUnknownFields } from './advice/unknown-fields.ts';
import type { Problem } from '../exercise/problem.ts';
import type { SubmissionFile, SubmittedProgram } from '../student-code/submitted.ts';
import { isJavaScript } from '../student-code/submitted.ts';
import {
  submissionCompilerOptions,
  resolveAllowedImport,
  submissionGlobalsPath,
  mayCompilerRead,
  toForwardSlashes,
} from './type-scope.ts';

export interface TypeMistake {
  readonly kind: CompilerErrorKind;
  /** The name of the student's file. */
  readonly file: string;
  /** Counted from 1. */
  readonly line: number;
  /** The code that an editor underlines, shortened if it is long. */
  readonly expression: string;
  readonly message: string;
  /** The message together with the code around the error, ready to be shown. */
  readonly problem: Problem;
}

const maxExpressionCharacters = 60;

function shorten(code: string): string {
  const text = code.replace(/\s+/g, ' ');
  return text.length > maxExpressionCharacters
    ? `${text.slice(0, maxExpressionCharacters)}…`
    : text;
}

const { options } = ts.convertCompilerOptionsFromJson(submissionCompilerOptions, '');

/**
 * The files that all submissions share, by path and modification time. The time matters because in
 * a checkout, they can be edited during `watch`.
 */
const parsedFileCache = new Map<string, ts.SourceFile | undefined>();

const exerciseModulePath = (chapter: string) => `chapters/${chapter}/exercise`;

/** The files of the submission, and of the earlier exercises that it builds on, by module path. */
function listStudentFiles({ files, carried = [] }: SubmittedProgram): Map<string, SubmissionFile> {
  const earlier = carried.flatMap((exercise): [string, SubmissionFile][] => [
    ...exercise.files,
    [exerciseModulePath(exercise.chapter), exercise],
  ]);
  return new Map([...earlier, ...files]);
}

const toCompilerPath = (root: string, modulePath: string) =>
  toForwardSlashes(join(root, `${modulePath}.ts`));

export function findTypeMistakes(submitted: SubmittedProgram): TypeMistake[] {
  const { root, carried = [] } = submitted;
  const files = listStudentFiles(submitted);
  const modulePaths = new Map([...files.keys()].map((each) => [toCompilerPath(root, each), each]));
  const host = createHost({ ...submitted, files }, modulePaths);

  // `carried` has the student's earlier exercises. They are compiled too, because they may use a
  // field of the state that the student added, but their own errors aren't reported.
  const earlierExercises = carried.map(({ chapter }) =>
    toCompilerPath(root, exerciseModulePath(chapter)),
  );
  const currentExercise = toCompilerPath(root, submitted.place);
  const program = ts.createProgram({
    rootNames: [currentExercise, ...earlierExercises, submissionGlobalsPath(root)],
    options,
    host,
  });
  const sources = program.getSourceFiles().filter(({ fileName }) => modulePaths.has(fileName));
  const unknownFields = findUnknownFields(program, sources);

  // The compiler lists a file after its imports, but the exercise's errors should come first.
  return sources.toReversed().flatMap((source) => {
    // Unlike `files`, `submitted.files` lacks the earlier exercises, so this skips them.
    const file = submitted.files.get(modulePaths.get(source.fileName) ?? '');
    if (!file || isJavaScript(file)) return [];

    const errors = explainCompilerErrors(program, source, unknownFields);
    return errors.map(({ kind, from, to, line, message }) => ({
      kind,
      file: file.name,
      line,
      expression: shorten(file.text.slice(from, to)),
      message,
      problem: buildProblemAtLine(
        `${kind === 'syntax' ? 'Syntax' : 'Type'} error: ${message}`,
        { file: file.name, text: file.text },
        line,
      ),
    }));
  });
}

/**
 * Creates a compiler host that serves the student's files from memory, and limits what they may
 * import. `modulePaths` maps the compiler's path of each student file to its module path.
 */
function createHost(
  submitted: SubmittedProgram,
  modulePaths: ReadonlyMap<string, string>,
): ts.CompilerHost {
  const { root, files } = submitted;
  const defaultHost = ts.createCompilerHost(options);
  const libraryFolder = dirname(ts.getDefaultLibFilePath(options));

  const resolveImport = (path: string, importer: string): string | undefined => {
    const studentImporter = modulePaths.get(importer);
    // A file of ours has no restrictions, and its relative imports need no more than joining.
    if (studentImporter === undefined) return posix.join(importer, '..', path);
    return resolveAllowedImport(submitted, path, studentImporter, (each) =>
      toCompilerPath(root, each),
    );
  };

  return {
    ...defaultHost,
    jsDocParsingMode: ts.JSDocParsingMode.ParseNone,
    getCurrentDirectory: () => root,
    resolveModuleNameLiterals: (literals, importer) =>
      literals.map(({ text }) => {
        const resolvedFileName = resolveImport(text, importer);
        if (!resolvedFileName?.endsWith('.ts')) return { resolvedModule: undefined };
        return { resolvedModule: { resolvedFileName, extension: ts.Extension.Ts } };
      }),
    getSourceFile(path, language) {
      const modulePath = modulePaths.get(path);
      if (modulePath !== undefined) {
        return ts.createSourceFile(path, files.get(modulePath)?.text ?? '', language);
      }
      if (!mayCompilerRead(path, root, libraryFolder)) return undefined;

      const key = `${path} ${ts.sys.getModifiedTime?.(path)?.getTime()}`;
      if (!parsedFileCache.has(key)) {
        parsedFileCache.set(key, defaultHost.getSourceFile(path, language));
      }
      return parsedFileCache.get(key);
    },
  };
}
