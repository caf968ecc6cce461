// Loads a module of this package at once, and gives the very copy that our own imports get. With a
// second copy, there would be two classes named `Log`, and `instanceof` would fail.

// A named import of `registerHooks` would crash Node.js 20 before our check of its version.
import nodeModule, { createRequire } from 'node:module';
import { pathToFileURL } from 'node:url';
import { resolveRuntimeFile } from './root.ts';

type Exports = Record<string, unknown>;

const exportsByFile = new Map<string, Exports>();

/** `source` leads from the root of the package to a TypeScript file, as in `lib/node/log.ts`. */
export function requireSource(source: string): Exports {
  const file = resolveRuntimeFile(source);

  // If a CommonJS script requires our files by their paths, tsx converts them all to CommonJS.
  const isEsModule = 'main' in import.meta;
  if (!isEsModule) return createRequire(file)(file) as Exports;

  const exports = exportsByFile.get(file) ?? requireThroughImport(file);
  exportsByFile.set(file, exports);
  return exports;
}

/**
 * For a plain `require`, tsx compiles a second copy, and ts-node throws. So this requires a made-up
 * ES module that imports the file. Both tools leave its unknown ending to Node.js.
 */
function requireThroughImport(file: string): Exports {
  const bridge = `${file}.bridge`;
  const bridgeUrl = pathToFileURL(bridge).href;
  const source = `export * as imported from ${JSON.stringify(pathToFileURL(file).href)};`;

  const hooks = nodeModule.registerHooks({
    resolve: (path, context, next) =>
      path === bridge ? { url: bridgeUrl, shortCircuit: true } : next(path, context),
    load: (url, context, next) =>
      url === bridgeUrl ? { format: 'module', source, shortCircuit: true } : next(url, context),
  });
  try {
    return (createRequire(file)(bridge) as { imported: Exports }).imported;
  } finally {
    hooks.deregister();
  }
}
