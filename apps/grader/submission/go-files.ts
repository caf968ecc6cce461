// Lists the files from which a Go program on disk is built.

import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { decodeSavedText } from '../../../lib/saved-text.ts';
import { dependsOnGoFile, selectGoCompanionFiles } from '../intake/go-companion-files.ts';

/** With these variables, a build downloads nothing, and starts no C compiler. */
export const offlineGoEnv = { GOPROXY: 'off', GOTOOLCHAIN: 'local', CGO_ENABLED: '0' };

/** An editor may remove a file for a moment while it saves. */
function textAt(path: string): string {
  try {
    return statSync(path).isFile() ? decodeSavedText(readFileSync(path)) : '';
  } catch {
    return '';
  }
}

/** The paths of the other files that may belong to a program. Empty unless it is Go. */
export function listGoCompanionPaths(file: string): string[] {
  if (!file.endsWith('.go') || textAt(file) === '') return [];
  const folder = dirname(file);
  const read = (name: string) => ({ name, text: textAt(join(folder, name)) });
  const names = readdirSync(folder).filter((name) => name.endsWith('.go'));
  return selectGoCompanionFiles(read(basename(file)), names.map(read)).map(({ name }) =>
    join(folder, name),
  );
}

const goBeside = (file: string, args: readonly string[], variables: NodeJS.ProcessEnv) =>
  spawnSync('go', args, {
    cwd: dirname(file),
    env: { ...process.env, ...variables },
    encoding: 'utf8',
    stdio: ['ignore', 'pipe', 'ignore'],
    timeout: 120_000,
  });

/** The names that `go build .` would skip. Go applies no build constraint to a file that its command names. */
function excludedBeside(file: string): string[] {
  const args = ['list', '-e', '-f', '{{join .IgnoredGoFiles "/"}}', '.'];
  const { status, stdout } = goBeside(file, args, { ...offlineGoEnv, GO111MODULE: 'off' });
  return status === 0 ? stdout.trim().split('/') : [];
}

/**
 * Lists of paths, of which the first that builds is the program. The file alone comes first, so that no draft beside it can cost
 * points. If none builds, the student is shown the errors of the last.
 */
export function listGoBuildsToTry(file: string, parts: readonly string[]): string[][] {
  if (parts.length === 0) return [[file]];
  const excluded = excludedBeside(file);
  const included = parts.filter((part) => !excluded.includes(basename(part)));
  const builds = [[file], [file, ...parts]];
  if (included.length < parts.length) builds.push([file, ...included]);
  if (!included.some((part) => dependsOnGoFile(textAt(file), textAt(part)))) builds.push([file]);
  return builds;
}

export function chooseFilesToBuild(file: string, variables: NodeJS.ProcessEnv = {}): string[] {
  const nowhere = process.platform === 'win32' ? 'NUL' : '/dev/null';
  const compiles = (files: readonly string[]) => {
    const names = files.map((each) => `./${basename(each)}`);
    return goBeside(file, ['build', '-o', nowhere, ...names], variables).status === 0;
  };
  const builds = listGoBuildsToTry(file, listGoCompanionPaths(file));
  return builds.find((files) => files === builds.at(-1) || compiles(files)) ?? [file];
}
