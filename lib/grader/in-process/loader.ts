// The loader for a user's trusted code, which runs in this process without a sandbox: a course's
// suite, an own chapter, a node for a real cluster, or an exercise in the debugger.
//
// Node.js can't load such a file itself. It refuses an enum, or a type that is imported without
// `type`, and it never forgets an ES module. So esbuild compiles each file to CommonJS, and we run
// that as a plain function, which is garbage collected like any other. The code keeps its file's
// name and line numbers. What an import means is up to the caller.

// A named import of `registerHooks` would crash Node.js 20 before our check of its version.
import nodeModule, { createRequire } from 'node:module';
import { dirname } from 'node:path';
import { pathToFileURL } from 'node:url';
import { compileFunction } from 'node:vm';
import { parser } from '@lezer/javascript';
import type { BuildOptions, BuildResult, Loader } from 'esbuild';
import { build, buildSync } from 'esbuild';
import { keepSourceLines } from './keep-lines.ts';

export interface ModuleSource {
  /** The name in stack traces, and the place from which packages are looked up. */
  readonly file: string;
  /** Code comes as a string, and data such as JSON as bytes. */
  readonly text: string | Uint8Array;
  /** The default is TypeScript. */
  readonly language?: Loader;
  /** The path of a tsconfig.json, for options such as `experimentalDecorators`. */
  readonly tsconfig?: string | undefined;
  /** Whether to run the file in strict mode, even if it doesn't ask for that. */
  readonly isStrict?: boolean;
}

export interface CompiledModule {
  readonly file: string;
  /** Runs the file's code. It takes the values of `moduleVariables`. */
  readonly bind: (...variables: unknown[]) => () => void;
}

/** An import leads to another of the user's modules, to finished exports, or else to Node.js. */
export type ResolvedImport = { readonly own: string } | { readonly exports: unknown } | undefined;

/** The user's modules. The caller chooses their IDs. */
export interface ModuleGraph {
  compile(id: string): CompiledModule;
  resolve(path: string, importerId: string): ResolvedImport;
}

/** Runs a module and its imports anew, and returns its exports. */
export function runModules(entryId: string, graph: ModuleGraph): unknown {
  const modules = new Map<string, { exports: unknown }>();

  const exportsOf = (resolved: NonNullable<ResolvedImport>): unknown =>
    'own' in resolved ? (modules.get(resolved.own) ?? run(resolved.own)).exports : resolved.exports;

  function run(id: string) {
    const { file, bind } = graph.compile(id);
    const requireFromFile = createRequire(file);
    const requireModule = (path: string): unknown => {
      const resolved = graph.resolve(path, id);
      return resolved ? exportsOf(resolved) : requireFromFile(path);
    };
    const importModule = async (path: string | URL, options?: ImportCallOptions) => {
      // An `import()` returns before the imported code runs.
      await Promise.resolve();
      const resolved = graph.resolve(String(path), id);
      return resolved ? toNamespace(exportsOf(resolved)) : importFrom(file, String(path), options);
    };

    const require = Object.assign(requireModule, requireFromFile);
    const module = { id: file, filename: file, exports: {}, require };
    const meta = { url: pathToFileURL(file).href, filename: file, dirname: dirname(file) };

    // In a cycle of imports, a module is imported while it still runs.
    modules.set(id, module);
    try {
      const body = bind(module, module.exports, require, file, meta.dirname, meta, importModule);
      body.call(module.exports);
    } catch (error) {
      modules.delete(id);
      throw error;
    }
    return module;
  }

  return run(entryId).exports;
}

/** To `import()`, the exports of a CommonJS module are also its default export. */
function toNamespace(exports: unknown): unknown {
  const members = Object(exports) as object;
  return '__esModule' in members ? exports : { ...members, default: exports };
}

/** Does what `import(path)` would do in `file`. Unlike `require`, that can load any ES module. */
function importFrom(file: string, path: string, options?: ImportCallOptions): Promise<unknown> {
  const parentURL = pathToFileURL(file).href;
  const hooks = nodeModule.registerHooks({
    resolve: (specifier, context, next) => next(specifier, { ...context, parentURL }),
  });
  let url: string;
  try {
    url = import.meta.resolve(path);
  } finally {
    hooks.deregister();
  }
  return import(url, options);
}

/** These two replace `import.meta` and `import()`, which work only in code that Node.js loads. */
const importMetaName = '$importMeta';
/** This has the length of `import`, so that the source map stays valid. */
const importCallName = '$mport';

const moduleVariables = [
  'module',
  'exports',
  'require',
  '__filename',
  '__dirname',
  importMetaName,
  importCallName,
];

/** Throws esbuild's BuildFailure if the file has a syntax error. */
export const compileModule = async (source: ModuleSource): Promise<CompiledModule> =>
  toModule(source, await build(chooseBuildOptions(source)));

/** Like `compileModule`, but the first call is slower, because esbuild starts a thread for it. */
export const compileModuleSync = (source: ModuleSource): CompiledModule =>
  toModule(source, buildSync(chooseBuildOptions(source)));

const chooseBuildOptions = ({ text, language = 'ts', tsconfig }: ModuleSource) =>
  ({
    stdin: { contents: withoutSourceMap(text), loader: language },
    ...(tsconfig === undefined ? { tsconfigRaw: {} } : { tsconfig }),
    format: 'cjs',
    platform: 'node',
    target: `node${process.versions.node}`,
    define: { 'import.meta': importMetaName },
    // Without template literals, no string has a line break, which `keepSourceLines` would remove.
    supported: { 'template-literal': false },
    sourcemap: 'external',
    sourcesContent: false,
    outfile: 'module.js',
    write: false,
    logLevel: 'silent',
  }) satisfies BuildOptions;

/** esbuild would follow a source map of the file to another file's lines. The last one counts. */
const withoutSourceMap = (text: ModuleSource['text']) =>
  typeof text === 'string' && text.includes('sourceMappingURL=')
    ? `${text}\n//# sourceMappingURL=none`
    : text;

function toModule(
  { file, language = 'ts', isStrict }: ModuleSource,
  { outputFiles = [] }: BuildResult,
): CompiledModule {
  const readOutput = (ending: string) =>
    outputFiles.find(({ path }) => path.endsWith(ending))?.text ?? '';

  let code = readOutput('.js');
  if (['js', 'jsx', 'ts', 'tsx'].includes(language)) {
    const { mappings } = JSON.parse(readOutput('.map')) as { mappings: string };
    code = keepSourceLines(rewriteTokens(code), mappings);
  }

  // In a function of its own, the code may declare a variable such as `__dirname` again.
  const body = `return function () { ${isStrict ? "'use strict'; " : ''}${code} }`;
  const bind = compileFunction(body, moduleVariables, { filename: file }) as CompiledModule['bind'];
  return { file, bind };
}

/**
 * Renames each `import()`, and blanks each comment, which would swallow the code that is joined to
 * its line. No other token moves.
 */
function rewriteTokens(code: string): string {
  const pieces: string[] = [];
  let copiedUpTo = 0;
  const replace = (start: number, text: string) => {
    pieces.push(code.slice(copiedUpTo, start), text);
    copiedUpTo = start + text.length;
  };

  parser.parse(code).iterate({
    enter({ name, from, to }) {
      if (name === 'DynamicImport') replace(from, importCallName);
      if (name.endsWith('Comment') || name === 'Hashbang') {
        // The source map also counts the rarer kinds of line break.
        const blank = code.slice(from, to).replace(/./g, ' ');
        replace(from, blank.replace(/\r(?!\n)|[\u2028\u2029]/g, '\n'));
      }
    },
  });
  return pieces.join('') + code.slice(copiedUpTo);
}
