// A worker that knows TypeScript: it checks an exercise while a student types, completes names, and makes a program of it.

import ts from 'typescript';
import { todosIn } from '../../../../lib/exercise/gaps.ts';
import type { ExerciseTexts, SourceText, Texts } from '../../../../lib/exercise/rule-code.ts';
import { filledIn } from '../../../../lib/exercise/rule-code.ts';
import type { Mistake } from '../../../../lib/grader/compiler-errors/mistakes.ts';
import { mistakesIn } from '../../../../lib/grader/compiler-errors/mistakes.ts';
import type { SourceMap } from '../../../../lib/grader/sandbox/places.ts';
import type { Completion } from './completions.ts';
import { completionsAt, namesIn } from './completions.ts';

export type TypeQuestion =
  | { readonly open: ExerciseTexts; readonly language: Texts }
  | { readonly check: string }
  | { readonly complete: string; readonly at: number };

export interface Checked {
  readonly mistakes: readonly Mistake[];
  /** The exercise as a script for the sandbox, with our rules in the place of those that are still to be written. Empty after a syntax error. */
  readonly program: string;
  readonly map: SourceMap;
}

interface Module {
  readonly code: string;
  readonly imports: readonly string[];
  readonly map: SourceMap;
}

const host = 'lib/grader/sandbox/inside.ts';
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
let version = 0;
const texts = new Map<string, string>();
const modules = new Map<string, Module>();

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
  modules.delete(filling.file);
  version += 1;
}

function check(text: string): Checked {
  see(text);
  const program = service.getProgram();
  const file = program?.getSourceFile(`/${filling.file}`);
  if (!program || !file) throw new Error('the exercise is not open');
  const mistakes = mistakesIn(program, file);
  if (program.getSyntacticDiagnostics(file).length > 0)
    return { mistakes, program: '', map: { mappings: '', files: [] } };
  const { mappings, files } = moduleAt(filling.file).map;
  // In a source map, a semicolon ends a line.
  const map = { mappings: ';'.repeat(linesBeforeExercise) + mappings, files };
  return { mistakes, program: linked(), map };
}

function complete(text: string, at: number): readonly Completion[] {
  see(text);
  return completionsAt(service, `/${filling.file}`, at, known);
}

const linesBeforeExercise = 2;

/** The exercise and all that it imports, as one script. The exercise comes first. */
function linked(): string {
  const found = new Set([filling.file, host]);
  const parts: string[] = [];
  for (const file of found) {
    const { code, imports } = moduleAt(file);
    for (const each of imports) found.add(each);
    parts.push(`${JSON.stringify(file)}: (exports, require) => {\n${code}\n}`);
  }
  const load = (file: string) => `load(${JSON.stringify(file)})`;
  return `var program = (() => {
const modules = { ${parts.join(',\n')} };
const loaded = {};
const load = (file) => {
  if (!loaded[file]) modules[file]((loaded[file] = {}), load);
  return loaded[file];
};
return { ask: ${load(host)}.inside(${load(filling.file)}) };
})();`;
}

/** A file as a script, with the places of its imports in the project. */
function moduleAt(file: string): Module {
  const cached = modules.get(file);
  if (cached) return cached;
  const imports: string[] = [];
  const written = texts.get(`/${file}`) ?? '';
  const hasGaps = file === filling.file && todosIn(written).size > 0;
  const text = hasGaps ? filledIn({ file, text: written }, filling) : written;
  const { outputText, sourceMapText = '{}' } = ts.transpileModule(text, {
    compilerOptions: {
      target: ts.ScriptTarget.ES2022,
      module: ts.ModuleKind.CommonJS,
      sourceMap: file === filling.file,
    },
  });
  const code = outputText.replace(/\brequire\("(\.[^"]+)"\)/g, (_, path: string) => {
    const place = new URL(path, `file:///${file}`).pathname.slice(1);
    imports.push(place);
    return `require(${JSON.stringify(place)})`;
  });
  const { mappings = '' } = JSON.parse(sourceMapText) as Partial<SourceMap>;
  const name = file.slice(file.lastIndexOf('/') + 1);
  const files = [{ name, ...(hasGaps && { filledIn: { text, written } }) }];
  const made = { code, imports, map: { mappings, files } };
  modules.set(file, made);
  return made;
}

onmessage = ({ data }: MessageEvent<{ readonly id: number; readonly asks: TypeQuestion }>) => {
  const { id, asks } = data;
  const answer = () => {
    if ('check' in asks) return check(asks.check);
    if ('complete' in asks) return complete(asks.complete, asks.at);
    filling = asks.open.filling;
    const ours = Object.entries(asks.open.files).filter(([file]) => file.startsWith('chapters/'));
    known = namesIn([filling.text, ...ours.map(([, text]) => text)]);
    for (const [name, text] of Object.entries({ ...asks.open.files, ...asks.language })) {
      texts.set(`/${name}`, text);
    }
    return undefined;
  };
  postMessage({ id, answer: answer() });
};
