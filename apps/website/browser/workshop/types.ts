// The web worker that runs the TypeScript compiler. It type-checks the exercise while a student
// types, completes names, and bundles the exercise into a program for the grader's sandbox.

import ts from 'typescript';
import { capstoneStarter } from '../../../../lib/chapter/files.ts';
import type {
  ExerciseTexts,
  SourceText,
  TextsByPath,
} from '../../../../lib/exercise/merge-sources.ts';
import type { ExplainedCompilerError } from '../../../../lib/type-check/advice/mistakes.ts';
import { explainCompilerErrors } from '../../../../lib/type-check/advice/mistakes.ts';
import { findUnknownFields } from '../../../../lib/type-check/advice/unknown-fields.ts';
import type { Completion } from './completions.ts';
import { listCompletionsAt, collectIdentifiers } from './completions.ts';
import type { EarlierExerciseFiles } from './chapters-to-build-on.ts';
import { editorFileNames } from './chapters-to-build-on.ts';
import type { BrowserBundle } from './bundler.ts';
import { bundleExercise } from './bundler.ts';

export type TypeWorkerRequest =
  /** Must come first. `language` has the declarations of JavaScript's standard library. */
  | { readonly open: ExerciseTexts; readonly language: TextsByPath }
  /** Type-checks and bundles this text. */
  | { readonly check: string }
  /** Bundles this text on top of `earlier`. The default `path` is that of the open exercise. */
  | { readonly link: string; readonly earlier: EarlierExerciseFiles; readonly path?: string }
  /** Lists the completions at an offset in this text. */
  | { readonly complete: string; readonly offset: number };

/** After a syntax error, `program` is empty. */
export interface CompiledExercise extends BrowserBundle {
  readonly compilerErrors: readonly ExplainedCompilerError[];
}

const options: ts.CompilerOptions = {
  target: ts.ScriptTarget.ES2023,
  module: ts.ModuleKind.ESNext,
  moduleResolution: ts.ModuleResolutionKind.Bundler,
  allowImportingTsExtensions: true,
  noEmit: true,
  strict: true,
  lib: ['lib.es2023.d.ts'],
  types: [],
};

/** Our solution to the open exercise. Its `file` is the exercise's path. */
let solution: SourceText = { file: '', text: '' };
/** The files that the open exercise imports. */
let files: TextsByPath = {};
/** The names in our code of this chapter and the chapters before it. */
let knownNames: ReadonlySet<string> = new Set();
/** The compiler's file system, by absolute path. */
const texts = new Map<string, string>();
/** The compiler reads the exercise again when this number changes. */
let version = 0;

const exercisePath = () => `/${solution.file}`;

const editorFileName = () =>
  editorFileNames[solution.file === capstoneStarter ? 'capstone' : 'chapter'];

const service = ts.createLanguageService({
  getCompilationSettings: () => options,
  getScriptFileNames: () => [exercisePath(), '/globals.d.ts'],
  getScriptVersion: (file) => (file === exercisePath() ? String(version) : '0'),
  getScriptSnapshot: (file) => {
    const text = texts.get(file);
    return text === undefined ? undefined : ts.ScriptSnapshot.fromString(text);
  },
  getCurrentDirectory: () => '/',
  getDefaultLibFileName: () => '/lib.es2023.d.ts',
  fileExists: (file) => texts.has(file),
  readFile: (file) => texts.get(file),
});

function updateExercise(text: string): void {
  if (texts.get(exercisePath()) === text) return;
  texts.set(exercisePath(), text);
  version += 1;
}

function check(text: string): CompiledExercise {
  updateExercise(text);
  const program = service.getProgram();
  const file = program?.getSourceFile(exercisePath());
  if (!program || !file) throw new Error('the exercise is not open');

  const compilerErrors = explainCompilerErrors(program, file, findUnknownFields(program, [file]));
  if (program.getSyntacticDiagnostics(file).length > 0) {
    return { compilerErrors, program: '', map: { mappings: '', files: [] } };
  }

  return { compilerErrors, ...link(text, { carried: [], files }) };
}

const link = (text: string, earlier: EarlierExerciseFiles, path = solution.file): BrowserBundle =>
  bundleExercise(path, { name: editorFileName(), text }, earlier);

function complete(text: string, offset: number): readonly Completion[] {
  updateExercise(text);
  return listCompletionsAt(service, exercisePath(), offset, knownNames);
}

function openExercise(exercise: ExerciseTexts, standardLibrary: TextsByPath): void {
  solution = exercise.solution;
  files = exercise.files;

  const chapterFiles = Object.entries(files).filter(([path]) => path.startsWith('chapters/'));
  knownNames = collectIdentifiers([solution.text, ...chapterFiles.map(([, text]) => text)]);

  for (const [path, text] of Object.entries({ ...files, ...standardLibrary })) {
    texts.set(`/${path}`, text);
  }
}

function answer(request: TypeWorkerRequest) {
  if ('check' in request) return check(request.check);
  if ('complete' in request) return complete(request.complete, request.offset);
  if ('link' in request) return link(request.link, request.earlier, request.path);
  return openExercise(request.open, request.language);
}

// worker-client.ts is the other end of these messages.
onmessage = ({ data }: MessageEvent<{ readonly id: number; readonly asks: TypeWorkerRequest }>) => {
  const { id, asks: request } = data;
  try {
    postMessage({ id, answer: answer(request) });
  } catch (error) {
    postMessage({ id, error: error instanceof Error ? error.message : String(error) });
  }
};
