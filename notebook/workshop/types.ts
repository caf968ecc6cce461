// A worker that knows TypeScript: it checks an exercise while a student types, completes names, and makes a program of it.

import ts from 'typescript';
import { todosIn } from '../../lib/exercise/gaps.ts';
import type { ExerciseTexts, SourceText, Texts } from '../../lib/exercise/rule-code.ts';
import { filledIn } from '../../lib/exercise/rule-code.ts';

export type TypeQuestion =
  | { readonly open: ExerciseTexts; readonly language: Texts }
  | { readonly check: string }
  | { readonly complete: string; readonly at: number };

export interface TypeMistake {
  readonly from: number;
  readonly to: number;
  readonly line: number;
  readonly message: string;
}

export interface Checked {
  readonly mistakes: readonly TypeMistake[];
  /** The exercise as a script for the sandbox, with our rules in the place of those that are still to be written. Empty after a syntax error. */
  readonly program: string;
}

export interface Completion {
  readonly label: string;
  readonly detail: string;
}

const host = 'lib/sandbox/inside.ts';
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
let version = 0;
const texts = new Map<string, string>();
const modules = new Map<string, { readonly code: string; readonly imports: readonly string[] }>();

const service = ts.createLanguageService({
  getCompilationSettings: () => options,
  getScriptFileNames: () => [`/${filling.file}`],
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
  const file = `/${filling.file}`;
  const unreadable = service.getSyntacticDiagnostics(file);
  const found = [...unreadable, ...service.getSemanticDiagnostics(file)];
  const mistakes = found.map(({ start = 0, length = 1, messageText }) => ({
    from: start,
    to: start + length,
    line: text.slice(0, start).split('\n').length,
    message: ts.flattenDiagnosticMessageText(messageText, '\n'),
  }));
  return { mistakes, program: unreadable.length > 0 ? '' : linked() };
}

function complete(text: string, at: number): readonly Completion[] {
  see(text);
  const found = service.getCompletionsAtPosition(`/${filling.file}`, at, {});
  return (found?.entries ?? [])
    .filter(({ kind }) => kind !== ts.ScriptElementKind.warning)
    .map(({ name, kind }) => ({ label: name, detail: kind }));
}

/** The exercise and all that it imports, as one script. */
function linked(): string {
  const found = new Set([host, filling.file]);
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
function moduleAt(file: string) {
  const known = modules.get(file);
  if (known) return known;
  const imports: string[] = [];
  const written = texts.get(`/${file}`) ?? '';
  const hasGaps = file === filling.file && todosIn(written).size > 0;
  const text = hasGaps ? filledIn({ file, text: written }, filling) : written;
  const { outputText } = ts.transpileModule(text, {
    compilerOptions: { target: ts.ScriptTarget.ES2022, module: ts.ModuleKind.CommonJS },
  });
  const code = outputText.replace(/\brequire\("(\.[^"]+)"\)/g, (_, path: string) => {
    const place = new URL(path, `file:///${file}`).pathname.slice(1);
    imports.push(place);
    return `require(${JSON.stringify(place)})`;
  });
  const made = { code, imports };
  modules.set(file, made);
  return made;
}

onmessage = ({ data }: MessageEvent<{ readonly id: number; readonly asks: TypeQuestion }>) => {
  const { id, asks } = data;
  const answer = () => {
    if ('check' in asks) return check(asks.check);
    if ('complete' in asks) return complete(asks.complete, asks.at);
    filling = asks.open.filling;
    for (const [name, text] of Object.entries({ ...asks.open.files, ...asks.language })) {
      texts.set(`/${name}`, text);
    }
    return undefined;
  };
  postMessage({ id, answer: answer() });
};
