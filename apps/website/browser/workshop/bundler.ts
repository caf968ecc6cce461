// Makes one script for the sandbox of an exercise and all that it imports. A browser has no bundler to do that.

import type { SourceMapMappings, SourceMapSegment } from '@jridgewell/sourcemap-codec';
import { decode, encode } from '@jridgewell/sourcemap-codec';
import ts from 'typescript';
import { findTodoLines } from '../../../../lib/exercise/gaps.ts';
import type { NamedSourceFile } from '../../../../lib/exercise/imports.ts';
import {
  findEarlierExerciseFile,
  resolveImportPath,
  sourceExtensionPattern,
} from '../../../../lib/exercise/imports.ts';
import { listImportedPaths } from '../../../../lib/exercise/module-outline.ts';
import type { SourceText } from '../../../../lib/exercise/merge-sources.ts';
import { fillTodos } from '../../../../lib/exercise/merge-sources.ts';
import type { MappedFile, SourceMap } from '../../../../lib/grader/sandbox/stack-locations.ts';
import type { EarlierExerciseFiles } from './earlier-exercises.ts';

export interface BrowserBundle {
  readonly program: string;
  readonly map: SourceMap;
}

interface Compiled {
  readonly text: string;
  readonly code: string;
  /** The paths that the code requires. */
  readonly imported: readonly string[];
  /** Empty for our own files. */
  readonly mappings: SourceMapMappings;
}

const host = 'lib/grader/sandbox/guest-runtime';
const latest = new Map<string, Compiled>();

export const fillTodosIfAny = (text: string, filling: SourceText): string =>
  findTodoLines(text).size > 0 ? fillTodos({ file: filling.file, text }, filling) : text;

/** `path` is that of the exercise, from the root. */
export function bundleExercise(
  path: string,
  exercise: NamedSourceFile,
  { carried, files }: EarlierExerciseFiles,
): BrowserBundle {
  const main = path.replace(sourceExtensionPattern, '');
  const found = new Set([main, host]);
  const lines = ['var program = (() => {', 'const modules = {'];
  const mappings: SourceMapMappings = [];
  const mapped: MappedFile[] = [];
  for (const place of found) {
    const ours: NamedSourceFile = { name: place, text: files[`${place}.ts`] ?? '' };
    const file = place === main ? exercise : (findEarlierExerciseFile(place, carried) ?? ours);
    const module = compiled(place, file);
    const places = module.imported.flatMap((each) => {
      const meant = resolveImportPath(each, place, carried);
      return meant === undefined ? [] : [[each, meant] as const];
    });
    for (const [, meant] of places) found.add(meant);
    lines.push(
      `${JSON.stringify(place)}: [new Map(${JSON.stringify(places)}), (exports, require) => {`,
    );
    const { name, text, written } = file;
    if (written !== undefined) {
      while (mappings.length < lines.length) mappings.push([]);
      mappings.push(...inSource(mapped.length, module.mappings));
      mapped.push({ name, ...(text !== written && { filledIn: { text, written } }) });
    }
    lines.push(...module.code.split('\n'), '}],');
  }
  const load = (place: string) => `load(${JSON.stringify(place)})`;
  const program = `${lines.join('\n')} };
const loaded = {};
const load = (place) => {
  const [places, run] = modules[place];
  if (!loaded[place]) run((loaded[place] = {}), (path) => load(places.get(path)));
  return loaded[place];
};
return { ask: ${load(host)}.inside(${load(main)}) };
})();`;
  return { program, map: { mappings: encode(mappings), files: mapped } };
}

const inSource = (source: number, mappings: SourceMapMappings): SourceMapMappings =>
  mappings.map((segments) =>
    segments.map(([at, , line = 0, column = 0]): SourceMapSegment => [at, source, line, column]),
  );

function compiled(place: string, { text, written }: NamedSourceFile): Compiled {
  const cached = latest.get(place);
  if (cached?.text === text) return cached;
  const isOwn = written !== undefined;
  const {
    outputText,
    sourceMapText = '{}',
    diagnostics = [],
  } = ts.transpileModule(text, {
    reportDiagnostics: isOwn,
    compilerOptions: {
      target: ts.ScriptTarget.ES2022,
      module: ts.ModuleKind.CommonJS,
      sourceMap: isOwn,
      // The program's text takes room in the sandbox's memory, which is copied before each step.
      removeComments: true,
    },
  });
  const { mappings = '' } = JSON.parse(sourceMapText) as Partial<SourceMap>;
  // After a syntax error, the compiler only guesses what was meant. An earlier exercise may have been left that way.
  const made = diagnostics.some(({ file }) => file)
    ? { text, code: `throw new SyntaxError('it has a syntax error');`, imported: [], mappings: [] }
    : {
        text,
        code: outputText,
        imported: listImportedPaths(outputText),
        mappings: decode(mappings),
      };
  latest.set(place, made);
  return made;
}
