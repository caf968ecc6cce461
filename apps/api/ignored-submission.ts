// Finds a submission on the command line of a tape suite. tsx would ignore it there, and tape would run it as one more suite.

import { existsSync, readFileSync, statSync } from 'node:fs';
import { resolve, sep } from 'node:path';
import { sourceEnding } from '../../lib/exercise/imports.ts';
import { importedPaths, looksLikeNode } from '../../lib/exercise/outline.ts';
import { hasName } from '../../lib/exercise/tree.ts';

/** The options of tape that take a path. */
const takesPath = /^(-r|--require|-i|--ignore|--ignore-pattern)$/;

const isFolder = (path: string) => existsSync(path) && statSync(path).isDirectory();

const codeAt = (path: string) =>
  sourceEnding.test(path) && existsSync(path) && !isFolder(path) ? readFileSync(path, 'utf8') : '';

export const isSuite = (path: string): boolean =>
  hasName(codeAt(path), 'underTest') || importedPaths(codeAt(path)).includes('tape');

/** Takes the script that Node.js has started, and its arguments. */
export function submissionsAmong([script = '', ...args]: readonly string[]): string[] {
  // A runner such as tape also takes other suites, their helpers, and their folders.
  const hasRunner = !hasName(codeAt(script), 'underTest');
  const isLoaded = (folder: string) =>
    Object.keys(require.cache).some((file) => file.startsWith(resolve(folder) + sep));
  return args.filter((arg, place) => {
    if (arg.startsWith('-') || takesPath.test(args[place - 1] ?? '') || isSuite(arg)) return false;
    if (isFolder(arg)) return !hasRunner || !isLoaded(arg);
    if (!sourceEnding.test(arg)) return /\.(zip|tar|tgz|gz|py|go)$/i.test(arg);
    return !hasRunner || looksLikeNode(codeAt(arg));
  });
}
