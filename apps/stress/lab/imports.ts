// Reads and rewrites the imports of a student's Go files for MIT 6.5840, and finds the folders that
// they refer to. Older versions of the course have no go.mod, so some folders must be guessed.

import { dirname, join, resolve } from 'node:path';
import type { GoFile } from './source.ts';
import { readGoFiles, hasRaft, isFolder, isHarnessFile } from './source.ts';

export interface GoModule {
  /** The student's go.mod. Until 2020, there was none. */
  readonly goMod: GoFile | undefined;
  /** The module path that go.mod declares, such as `6.5840`. */
  readonly module: string | undefined;
}

/** Matches `import "fmt"` or `import ( … )`. A `)` in a comment does not end the group. */
const importDeclaration = /^import\s*(?:\((?:\/\/.*|\/\*[^]*?\*\/|[^)])*\)|.*)/gm;

/** Passes each imported path through `change`. Quotes within comments are left alone. */
export const rewriteGoImports = (text: string, change: (path: string) => string): string =>
  text.replace(importDeclaration, (declaration) =>
    declaration.replace(/\/\/.*|\/\*[^]*?\*\/|"([^"]+)"/g, (comment, path?: string) =>
      path === undefined ? comment : `"${change(path)}"`,
    ),
  );

export function listGoImports({ text }: GoFile): string[] {
  const paths: string[] = [];
  // The rewrite serves only to visit each path.
  rewriteGoImports(text, (path) => {
    paths.push(path);
    return path;
  });
  return paths;
}

/** Go looks among its own packages first, so a student's folder `log` doesn't hide one. */
const standardLibrary =
  /^(archive|bufio|bytes|cmp|compress|container|context|crypto|database|debug|embed|encoding|errors|expvar|flag|fmt|go|hash|html|image|index|io|iter|log|maps|math|mime|net|os|path|plugin|reflect|regexp|runtime|slices|sort|strconv|strings|structs|sync|syscall|testing|text|time|unicode|unique|unsafe|weak)(\/|$)/;

/**
 * Returns the student's folder that an import in the folder `from` refers to, or undefined for a
 * library. The folder may not exist.
 */
export function resolveGoImport(
  path: string,
  from: string,
  { goMod, module }: GoModule,
): string | undefined {
  if (path.startsWith('.')) return resolve(from, path);
  if (goMod && module && `${path}/`.startsWith(`${module}/`)) {
    return join(dirname(goMod.path), path.slice(module.length));
  }

  // A path that go.mod mentions belongs to a library.
  const isRequired = goMod?.text.split(/\s+/).some((word) => `${path}/`.startsWith(`${word}/`));
  if (isRequired || standardLibrary.test(path)) return undefined;
  return guessImportedFolder(path, from);
}

/** For a lab from the days of GOPATH, or one that has lost its go.mod. */
function guessImportedFolder(path: string, from: string): string | undefined {
  // Folders may have been renamed, so for `a/b/c`, look for a/b/c, b/c, and c in each ancestor.
  const segments = path.split('/');
  const ancestors = ['..', '../..', '../../..'].map((up) => resolve(from, up));
  const existing = segments
    .flatMap((_, first) => ancestors.map((ancestor) => join(ancestor, ...segments.slice(first))))
    .find((folder) => isFolder(folder) && readGoFiles(folder).length > 0);
  if (existing !== undefined) return existing;

  // `6.824/labrpc`, `6.824/src/labrpc`, and `labgob` are the course's packages, not libraries.
  // Return where the folder belongs, so that the caller can report it as missing.
  const coursePackage = /^(?:6\.\d+\/(?:src\/)?|(?=labgob$))(.+)/.exec(path)?.[1];
  if (coursePackage === undefined) return undefined;
  return join(dirname(from), coursePackage);
}

/**
 * Lists the student's folders that these files import, directly or not, the nearest first. The
 * imports of the test harness in a Raft's folder are not followed.
 */
export function listImportedPackages(files: readonly GoFile[], module: GoModule): string[] {
  const folders = new Set<string>();
  const queue = [...files];
  // The loop also visits the files that it appends to the queue.
  for (const file of queue) {
    for (const path of listGoImports(file)) {
      const folder = resolveGoImport(path, dirname(file.path), module);
      if (folder === undefined || folders.has(folder) || !isFolder(folder)) continue;
      folders.add(folder);
      const imported = readGoFiles(folder);
      const isRaft = imported.some(hasRaft);
      queue.push(...imported.filter((each) => !isRaft || !isHarnessFile(each)));
    }
  }
  return [...folders];
}
