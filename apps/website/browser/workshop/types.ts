// A worker that knows TypeScript: it checks an exercise while a student types, completes names, and makes a program of it.

import ts from 'typescript';
import type {
  ExerciseTexts,
  SourceText,
  TextsByPath,
} from '../../../../lib/exercise/merge-sources.ts';
import type { ExplainedCompilerError } from '../../../../lib/grader/compiler-errors/mistakes.ts';
import { explainCompilerErrors } from '../../../../lib/grader/compiler-errors/mistakes.ts';
import { findUnknownFields } from '../../../../lib/grader/compiler-errors/unknown-fields.ts';
import type { Completion } from './completions.ts';
import { listCompletionsAt, collectIdentifiers } from './completions.ts';
import type { EarlierExerciseFiles } from './earlier-exercises.ts';
import { editorFileName } from './earlier-exercises.ts';
import type { BrowserBundle } from './bundler.ts';
import { bundleExercise, fillTodosIfAny } from './bundler.ts';

export type TypeWorkerRequest =
  | { readonly open: ExerciseTexts; readonly language: TextsByPath }
  | { readonly check: string }
  | { readonly fill: string; readonly filling: SourceText }
  | { readonly link: string; readonly earlier: EarlierExerciseFiles; readonly path?: string }
  | { readonly complete: string; readonly at: number };

/** The program has our rules in the place of those that are still to be written. It is empty after a syntax error. */
export interface CompiledExercise extends BrowserBundle {
  readonly mistakes: readonly ExplainedCompilerError[];
  /** The program with its todos, which is the one that faces the attacks. */
  readonly asWritten: string;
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

let filling: SourceText = { file: '', text: '' };
/** The names in our own code of this chapter and those before it. */
let known: ReadonlySet<string> = new Set();
let files: TextsByPath = {};
let version = 0;
const texts = new Map<string, string>();

const service = ts.createLanguageService({
  getCompilationSettings: () => options,
  getScriptFileNames: () => [`/${filling.file}`, '/globals.d.ts'],
  getScriptVersion: (file) => (file === `/${filling.file}` ? String(version) : '0'),
  getScriptSnapshot: (file) => {
    const text = texts.get(file);
    return text === undefined ? undefined : ts.ScriptSnapshot.fromString(text);
  },
  getCurrentDirectory: () => '/',
  getDefaultLibFileName: () => '/lib.es2023.d.ts',
  fileExists: (file) => texts.has(file),
  readFile: (file) => texts.get(file),
});

function see(text: string): void {
  if (texts.get(`/${filling.file}`) === text) return;
  texts.set(`/${filling.file}`, text);
  version += 1;
}

function check(text: string): CompiledExercise {
  see(text);
  const program = service.getProgram();
  const file = program?.getSourceFile(`/${filling.file}`);
  if (!program || !file) throw new Error('the exercise is not open');
  const mistakes = explainCompilerErrors(program, file, findUnknownFields(program, [file]));
  if (program.getSyntacticDiagnostics(file).length > 0) {
    return { mistakes, program: '', asWritten: '', map: { mappings: '', files: [] } };
  }
  const alone = { carried: [], files };
  const asWritten = bundleExercise(
    filling.file,
    { name: editorFileName, written: text, text },
    alone,
  ).program;
  return { mistakes, asWritten, ...link(text, alone) };
}

const link = (written: string, earlier: EarlierExerciseFiles, path = filling.file): BrowserBundle =>
  bundleExercise(
    path,
    { name: editorFileName, written, text: fillTodosIfAny(written, filling) },
    earlier,
  );

function complete(text: string, at: number): readonly Completion[] {
  see(text);
  return listCompletionsAt(service, `/${filling.file}`, at, known);
}

onmessage = ({ data }: MessageEvent<{ readonly id: number; readonly asks: TypeWorkerRequest }>) => {
  const { id, asks } = data;
  const answer = () => {
    if ('check' in asks) return check(asks.check);
    if ('complete' in asks) return complete(asks.complete, asks.at);
    if ('fill' in asks) return fillTodosIfAny(asks.fill, asks.filling);
    if ('link' in asks) return link(asks.link, asks.earlier, asks.path);
    ({ filling, files } = asks.open);
    const ours = Object.entries(files).filter(([file]) => file.startsWith('chapters/'));
    known = collectIdentifiers([filling.text, ...ours.map(([, text]) => text)]);
    for (const [name, text] of Object.entries({ ...files, ...asks.language })) {
      texts.set(`/${name}`, text);
    }
    return undefined;
  };
  try {
    postMessage({ id, answer: answer() });
  } catch (error) {
    postMessage({ id, error: error instanceof Error ? error.message : String(error) });
  }
};
