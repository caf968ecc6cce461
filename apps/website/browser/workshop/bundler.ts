// The grader's sandbox runs a single script, and a browser has no bundler to make it. So this file
// compiles an exercise and all that it imports to CommonJS, and wraps the modules in a tiny loader.
// A "module path" is a path from the root without its extension: `chapters/03-voting/exercise`.
// Only the student's files get a source map.

import type { SourceMapMappings, SourceMapSegment } from '@jridgewell/sourcemap-codec';
import { decode, encode } from '@jridgewell/sourcemap-codec';
import ts from 'typescript';
import type { NamedSourceFile } from '../../../../lib/exercise/imports.ts';
import {
  findEarlierExerciseFile,
  resolveImportPath,
  sourceExtensionPattern,
} from '../../../../lib/exercise/imports.ts';
import { listImportedPaths } from '../../../../lib/exercise/module-outline.ts';
import type { MappedFile, SourceMap } from '../../../../lib/student-code/stack-locations.ts';
import type { EarlierExerciseFiles } from './chapters-to-build-on.ts';

export interface BrowserBundle {
  readonly program: string;
  readonly map: SourceMap;
}

interface CompiledModule {
  readonly text: string;
  readonly code: string;
  /** The paths that the code requires. */
  readonly imported: readonly string[];
  /** Empty unless the file is the student's. */
  readonly mappings: SourceMapMappings;
}

/** The module that answers the grader's requests inside the sandbox. */
const runtimePath = 'lib/student-code/guest-runtime';

/** The latest compilation of each module path. */
const cache = new Map<string, CompiledModule>();

/**
 * `path` is the exercise's path from the root. Imports lead to the student's earlier exercises
 * (`carried`) where there are any, and otherwise to the project's `files`.
 */
export function bundleExercise(
  path: string,
  exercise: NamedSourceFile,
  { carried, files }: EarlierExerciseFiles,
): BrowserBundle {
  const mainPath = path.replace(sourceExtensionPattern, '');
  const findFile = (modulePath: string): NamedSourceFile => {
    if (modulePath === mainPath) return exercise;
    const projectFile = { name: modulePath, text: files[`${modulePath}.ts`] ?? '' };
    return findEarlierExerciseFile(modulePath, carried) ?? projectFile;
  };

  const lines = ['var program = (() => {', 'const modules = {'];
  const mappings: SourceMapMappings = [];
  const mappedFiles: MappedFile[] = [];

  // The loop also visits the paths that it adds to the set.
  const modulePaths = new Set([mainPath, runtimePath]);
  for (const modulePath of modulePaths) {
    const file = findFile(modulePath);
    const isStudentFile = [exercise, ...carried].includes(file);
    const module = compileWithCache(modulePath, file.text, isStudentFile);
    const imports = resolveImports(module, modulePath, carried);
    for (const [, importedPath] of imports) modulePaths.add(importedPath);

    lines.push(
      `${JSON.stringify(modulePath)}: [new Map(${JSON.stringify(imports)}), (exports, require) => {`,
    );
    if (isStudentFile) {
      // A source map has an entry for each line, so the lines above this module get empty ones.
      while (mappings.length < lines.length) mappings.push([]);
      mappings.push(...withSourceIndex(mappedFiles.length, module.mappings));
      mappedFiles.push({ name: file.name });
    }
    lines.push(...module.code.split('\n'), '}],');
  }

  const program = appendLoader(lines.join('\n'), mainPath);
  return { program, map: { mappings: encode(mappings), files: mappedFiles } };
}

/** Pairs each path that a module requires with the module path to which it leads. */
function resolveImports(
  module: CompiledModule,
  modulePath: string,
  carried: EarlierExerciseFiles['carried'],
) {
  const imports: [specifier: string, modulePath: string][] = [];
  for (const specifier of module.imported) {
    const resolved = resolveImportPath(specifier, modulePath, carried);
    if (resolved !== undefined) imports.push([specifier, resolved]);
  }
  return imports;
}

/** Closes the table of modules, and adds the code that hands the main module to the runtime. */
function appendLoader(moduleTable: string, mainPath: string): string {
  const loadRuntime = `load(${JSON.stringify(runtimePath)})`;
  const loadMain = `load(${JSON.stringify(mainPath)})`;
  return `${moduleTable} };
const loaded = {};
const load = (place) => {
  const [places, run] = modules[place];
  if (!loaded[place]) run((loaded[place] = {}), (path) => load(places.get(path)));
  return loaded[place];
};
return { ask: ${loadRuntime}.inside(${loadMain}) };
})();`;
}

/** Makes the mappings of a single file point to that file's position among the bundle's sources. */
const withSourceIndex = (sourceIndex: number, mappings: SourceMapMappings): SourceMapMappings =>
  mappings.map((segments) =>
    segments.map(([outputColumn, , line = 0, column = 0]): SourceMapSegment => [
      outputColumn,
      sourceIndex,
      line,
      column,
    ]),
  );

function compileWithCache(
  modulePath: string,
  text: string,
  isStudentFile: boolean,
): CompiledModule {
  const cached = cache.get(modulePath);
  if (cached?.text === text) return cached;

  const module = compile(text, isStudentFile);
  cache.set(modulePath, module);
  return module;
}

function compile(text: string, isStudentFile: boolean): CompiledModule {
  const {
    outputText,
    sourceMapText = '{}',
    diagnostics = [],
  } = ts.transpileModule(text, {
    reportDiagnostics: isStudentFile,
    compilerOptions: {
      target: ts.ScriptTarget.ES2022,
      module: ts.ModuleKind.CommonJS,
      sourceMap: isStudentFile,
      // The program's text takes room in the sandbox's memory, which is copied before each step.
      removeComments: true,
    },
  });

  // After a syntax error, the compiler only guesses what was meant. An earlier exercise may have
  // been left in that state.
  const hasSyntaxError = diagnostics.some(({ file }) => file !== undefined);
  if (hasSyntaxError) {
    return {
      text,
      code: `throw new SyntaxError('it has a syntax error');`,
      imported: [],
      mappings: [],
    };
  }

  const { mappings = '' } = JSON.parse(sourceMapText) as Partial<SourceMap>;
  return {
    text,
    code: outputText,
    imported: listImportedPaths(outputText),
    mappings: decode(mappings),
  };
}
