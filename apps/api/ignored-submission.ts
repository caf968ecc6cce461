// Finds submissions and more suites on the command line of a tape suite. tsx would ignore both, and tape would run a submission as a suite.

import { existsSync, readFileSync, statSync } from 'node:fs';
import { basename, resolve, sep } from 'node:path';
import { sourceExtensionPattern } from '../../lib/exercise/imports.ts';
import { listImportedPaths, looksLikeNode } from '../../lib/exercise/module-outline.ts';
import { mentionsIdentifier } from '../../lib/exercise/lezer-tree.ts';

/** The options of tape that take a path. */
const takesPath = /^(-r|--require|-i|--ignore|--ignore-pattern)$/;

const isFolder = (path: string) => existsSync(path) && statSync(path).isDirectory();

const codeAt = (path: string) =>
  sourceExtensionPattern.test(path) && existsSync(path) && !isFolder(path)
    ? readFileSync(path, 'utf8')
    : '';

export const isSuite = (path: string): boolean =>
  mentionsIdentifier(codeAt(path), 'underTest') || listImportedPaths(codeAt(path)).includes('tape');

/** Where a submission may stand, too. A course's suite may import nothing, and a node may bring its own tests. */
export const isSuiteArgument = (path: string): boolean =>
  /^course\.[jt]s$/i.test(basename(path)) || (isSuite(path) && !looksLikeNode(codeAt(path)));

/** The suites after the script that Node.js has started, unless that script runs them. */
export function ignoredSuitesAmong([script = '', ...args]: readonly string[]): string[] {
  const suites = args.filter((arg) => isSuite(arg) && resolve(arg) !== script);
  if (suites.length === 0 || mentionsIdentifier(codeAt(script), 'underTest')) return suites;
  // A script that only imports tape is either a runner, or a suite whose helper calls underTest.
  return isSuite(script) && !suites.some((each) => resolve(each) in require.cache) ? suites : [];
}

/** Takes the script that Node.js has started, and its arguments. */
export function submissionsAmong([script = '', ...args]: readonly string[]): string[] {
  // A runner such as tape also takes other suites, their helpers, and their folders.
  const hasRunner = !mentionsIdentifier(codeAt(script), 'underTest');
  const isLoaded = (folder: string) =>
    Object.keys(require.cache).some((file) => file.startsWith(resolve(folder) + sep));
  return args.filter((arg, place) => {
    if (arg.startsWith('-') || takesPath.test(args[place - 1] ?? '') || isSuite(arg)) return false;
    if (isFolder(arg)) return !hasRunner || !isLoaded(arg);
    if (!sourceExtensionPattern.test(arg)) return /\.(zip|tar|tgz|gz|py|go)$/i.test(arg);
    return !hasRunner || looksLikeNode(codeAt(arg));
  });
}
