// Loads a TypeScript or JavaScript file of the person who runs the command, without a sandbox: a course's tests, or a node for a
// real cluster.

import { existsSync, readFileSync, realpathSync } from 'node:fs';
import { createRequire, isBuiltin, Module } from 'node:module';
import { dirname, join, relative, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Plugin } from 'esbuild';
import { build } from 'esbuild';
import { packageRoot, resolveRuntimeFile, resolvePackageSource } from '../../root.ts';
import { decodeSavedText, stripMarkdownFence } from '../../saved-text.ts';
import { ProgramError } from './errors.ts';
import { toProgramError } from './bundle.ts';
import { resolvePackageImport } from '../../exercise/imports.ts';

/** What Node.js itself uses to run the text of a module. */
interface Compiling {
  _compile(code: string, file: string): void;
}

/** Node.js drops a file's source map once its module is garbage, even if the module's functions still run. */
const latestModules = new Map<string, Module>();

/** The exports of the file. Throws ProgramError if it cannot be compiled, and otherwise whatever the file throws. */
export const loadTrusted = async (path: string): Promise<unknown> =>
  (await compileTrusted(path))({});

/** A function that runs the file anew, with stand-ins for some packages, and returns its exports. */
export async function compileTrusted(
  path: string,
): Promise<(packages: Readonly<Record<string, unknown>>) => unknown> {
  const file = resolve(path);
  const { outputFiles } = await bundle(file);
  // Then a stack trace has the lines of the file as it was written.
  process.setSourceMapsEnabled(true);
  const usual = createRequire(file);
  return (packages) => {
    const module = new Module(file) as Module & Compiling;
    latestModules.set(file, module);
    module.filename = file;
    module.require = (id): unknown => packages[id] ?? (id === 'tape' ? require(id) : usual(id));
    module._compile(outputFiles[0]?.text ?? '', file);
    return module.exports as unknown;
  };
}

/** The file and all that it imports. Run it first, because the files inside a package are known only once Node has loaded them. */
export async function listImportedFiles(path: string): Promise<string[]> {
  const file = realpathSync(path);
  const { inputs, outputs } = (await bundle(file)).metafile;
  const usual = createRequire(file);
  const unbundled = new Set<string>();
  for (const { path: id } of Object.values(outputs).flatMap(({ imports }) => imports)) {
    try {
      if (id !== 'tape' && !isBuiltin(id)) unbundled.add(usual.resolve(id));
    } catch {
      // The file has run without this package, so it is optional.
    }
  }
  // Which of our own modules are loaded depends on what this process has done so far.
  const isOurs = (each: string) => !/^(\.\.|node_modules)/.test(relative(packageRoot, each));
  for (const each of unbundled) {
    if (!isOurs(each)) {
      for (const child of usual.cache[each]?.children ?? []) unbundled.add(child.filename);
    }
  }
  // esbuild also lists inputs that are no files, such as the pattern of a computed import.
  return [...Object.keys(inputs), ...unbundled].filter((each) => existsSync(each));
}

const bundle = (file: string) =>
  build({
    entryPoints: [file],
    outdir: dirname(file),
    bundle: true,
    write: false,
    metafile: true,
    absWorkingDir: process.cwd(),
    platform: 'node',
    format: 'cjs',
    define: { 'import.meta': importMetaName },
    sourcemap: 'inline',
    logLevel: 'silent',
    plugins: [sharing],
  }).catch((error: unknown) => {
    throw toProgramError(error, (name) => name);
  });

const importMetaName = '__importMeta';

/** In a CommonJS bundle, `import.meta` is empty. So each file declares its own, without moving a line. */
function withImportMeta(code: string, filename: string): string {
  if (!/\bimport\s*\.\s*meta\b/.test(code)) return code;
  const meta = { url: pathToFileURL(filename).href, filename, dirname: dirname(filename) };
  return `const ${importMetaName} = ${JSON.stringify(meta)};${code.replace(/^#!/, '//')}`;
}

/** The file gets the very modules that this process uses, so that both mean the same class by `Log`. */
const sharing: Plugin = {
  name: 'sharing',
  setup(builder) {
    builder.onLoad({ filter: /\.[cmCM]?[jtJT][sS]$/ }, ({ path }) => {
      const contents = stripMarkdownFence(decodeSavedText(readFileSync(path)));
      if (contents === undefined) {
        throw new ProgramError('it has several blocks of Markdown; save only the code');
      }
      // esbuild has no loader for an uppercase ending such as .TS, so we name one.
      return {
        contents: withImportMeta(contents, path),
        loader: /\.[cm]?[jt]s$/.test(path) ? 'default' : 'ts',
      };
    });
    builder.onResolve({ filter: /.*/ }, ({ path, resolveDir, kind }) => {
      if (kind === 'entry-point') return undefined;
      const named = path === 'raft-notebook' ? 'apps/api/index.ts' : resolvePackageImport(path);
      if (named === undefined && !path.startsWith('.')) return { path, external: true };
      const ours = resolvePackageSource(named ?? relative(packageRoot, join(resolveDir, path)));
      const isShared =
        !ours.startsWith('..') &&
        !/(exercise|course)\.ts$/.test(ours) &&
        ours.endsWith('.ts') &&
        existsSync(resolveRuntimeFile(ours));
      return isShared ? { path: resolveRuntimeFile(ours), external: true } : undefined;
    });
  },
};
