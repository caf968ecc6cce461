// Reads the imports of a lab's Go files, and finds the student's folders that they mean.

import { dirname, join, resolve } from 'node:path';
import type { GoFile } from './source.ts';
import { readGoFiles, hasRaft, isFolder, isHarnessFile } from './source.ts';

export interface GoModule {
  /** The student's go.mod. Until 2020, there was none. */
  readonly goMod: GoFile | undefined;
  readonly module: string | undefined;
}

const importDeclaration = /^import\s*(?:\((?:\/\/.*|\/\*[^]*?\*\/|[^)])*\)|.*)/gm;

export const rewriteGoImports = (text: string, change: (path: string) => string): string =>
  text.replace(importDeclaration, (declaration) =>
    declaration.replace(/\/\/.*|\/\*[^]*?\*\/|"([^"]+)"/g, (comment, path?: string) =>
      path === undefined ? comment : `"${change(path)}"`,
    ),
  );

export function listGoImports({ text }: GoFile): string[] {
  const paths: string[] = [];
  rewriteGoImports(text, (path) => {
    paths.push(path);
    return path;
  });
  return paths;
}

/** Go looks among its own packages first, so a student's folder `log` doesn't hide one. */
const standardLibrary =
  /^(archive|bufio|bytes|cmp|compress|container|context|crypto|database|debug|embed|encoding|errors|expvar|flag|fmt|go|hash|html|image|index|io|iter|log|maps|math|mime|net|os|path|plugin|reflect|regexp|runtime|slices|sort|strconv|strings|structs|sync|syscall|testing|text|time|unicode|unique|unsafe|weak)(\/|$)/;

/** The student's folder that an import in the folder `from` means, unless it is a library. */
export function resolveGoImport(
  path: string,
  from: string,
  { goMod, module }: GoModule,
): string | undefined {
  if (path.startsWith('.')) return resolve(from, path);
  if (goMod && module && `${path}/`.startsWith(`${module}/`)) {
    return join(dirname(goMod.path), path.slice(module.length));
  }
  const isRequired = goMod?.text.split(/\s+/).some((word) => `${path}/`.startsWith(`${word}/`));
  if (isRequired || standardLibrary.test(path)) return undefined;
  // A lab from the days of GOPATH, or one that has lost its go.mod. Its folders may have been renamed since.
  const parts = path.split('/');
  const above = ['..', '../..', '../../..'].map((up) => resolve(from, up));
  const found = parts
    .flatMap((_, first) => above.map((top) => join(top, ...parts.slice(first))))
    .find((folder) => isFolder(folder) && readGoFiles(folder).length > 0);
  const missing = /^(?:6\.\d+\/(?:src\/)?|(?=labgob$))(.+)/.exec(path)?.[1];
  return found ?? (missing && join(dirname(from), missing));
}

/** The student's folders that these files need, the nearest first. The tester of a Raft is not followed. */
export function listImportedPackages(files: readonly GoFile[], module: GoModule): string[] {
  const folders = new Set<string>();
  const waiting = [...files];
  for (const file of waiting) {
    for (const path of listGoImports(file)) {
      const folder = resolveGoImport(path, dirname(file.path), module);
      if (folder === undefined || folders.has(folder) || !isFolder(folder)) continue;
      folders.add(folder);
      const own = readGoFiles(folder);
      waiting.push(...(own.some(hasRaft) ? own.filter((each) => !isHarnessFile(each)) : own));
    }
  }
  return [...folders];
}
