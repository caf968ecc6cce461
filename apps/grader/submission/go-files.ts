// Decides from which files on disk a student's Go program is built. Other Go files in its folder,
// its "companions", may be parts of the program or mere drafts. So we try several sets of files.

import { spawnSync } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { readSavedTextOrEmpty } from '../../../lib/files/read-text.ts';
import { dependsOnGoFile, selectGoCompanionFiles } from '../intake/go-companion-files.ts';

/** With these variables, a build downloads nothing, and starts no C compiler. */
export const offlineGoEnv = { GOPROXY: 'off', GOTOOLCHAIN: 'local', CGO_ENABLED: '0' };

/** Lists the other files that may belong to a program. The list is empty unless it is Go. */
export function listGoCompanionPaths(file: string): string[] {
  if (!file.endsWith('.go') || readSavedTextOrEmpty(file) === '') return [];
  const folder = dirname(file);
  const read = (name: string) => ({ name, text: readSavedTextOrEmpty(join(folder, name)) });
  const names = readdirSync(folder).filter((name) => name.endsWith('.go'));
  return selectGoCompanionFiles(read(basename(file)), names.map(read)).map(({ name }) =>
    join(folder, name),
  );
}

const runGoInFolderOf = (file: string, args: readonly string[], variables: NodeJS.ProcessEnv) =>
  spawnSync('go', args, {
    cwd: dirname(file),
    env: { ...process.env, ...variables },
    encoding: 'utf8',
    stdio: ['ignore', 'pipe', 'ignore'],
    timeout: 120_000,
  });

/**
 * Lists the files that `go build .` would skip for their build constraints. We have to ask, because
 * we name each file on the command line, where Go ignores those constraints. The names are printed
 * with a slash between them, since no file name contains one.
 */
function listExcludedNames(file: string): string[] {
  const args = ['list', '-e', '-f', '{{join .IgnoredGoFiles "/"}}', '.'];
  const { status, stdout } = runGoInFolderOf(file, args, { ...offlineGoEnv, GO111MODULE: 'off' });
  return status === 0 ? stdout.trim().split('/') : [];
}

/**
 * Lists the sets of files to try, in order. The first set that compiles is the program. If none
 * does, the student is shown the errors of the last.
 */
export function listGoBuildsToTry(file: string, companions: readonly string[]): string[][] {
  if (companions.length === 0) return [[file]];

  // The file alone comes first, so that no draft beside it can cost points.
  const builds = [[file], [file, ...companions]];

  const excludedNames = listExcludedNames(file);
  const included = companions.filter((path) => !excludedNames.includes(basename(path)));
  if (included.length < companions.length) builds.push([file, ...included]);

  // If the file needs no companion, its own errors are the ones to show, so it also comes last.
  const needsCompanion = included.some((path) =>
    dependsOnGoFile(readSavedTextOrEmpty(file), readSavedTextOrEmpty(path)),
  );
  if (!needsCompanion) builds.push([file]);
  return builds;
}

/** Returns the first set of files that compiles, or else the last set, which isn't tried here. */
export function chooseFilesToBuild(file: string, variables: NodeJS.ProcessEnv = {}): string[] {
  const nullDevice = process.platform === 'win32' ? 'NUL' : '/dev/null';
  const compiles = (files: readonly string[]) => {
    const names = files.map((each) => `./${basename(each)}`);
    return runGoInFolderOf(file, ['build', '-o', nullDevice, ...names], variables).status === 0;
  };

  const builds = listGoBuildsToTry(file, listGoCompanionPaths(file));
  const lastBuild = builds.at(-1) ?? [file];
  return builds.slice(0, -1).find(compiles) ?? lastBuild;
}
