// Gives each Go build in a sandbox a private cache. With an empty cache, a build takes many
// seconds, and a shared one would show a student's compiled code to the next. So we fill one cache
// with standard packages, which no sandbox sees, and copy it for each build.

import { execFile } from 'node:child_process';
import { createHash } from 'node:crypto';
import { accessSync, constants, existsSync, mkdirSync, renameSync } from 'node:fs';
import { isAbsolute, join } from 'node:path';
import { promisify } from 'node:util';
import { NotRunError } from '../../intake/items.ts';
import { offlineGoEnv } from '../go-files.ts';
import { readOutputLines } from '../toolchains.ts';
import {
  createTemporaryFolder,
  markerVariable,
} from '../../../../lib/grader/child-process/temporary-folder.ts';

const run = promisify(execFile);

/** A build compiles any other standard package by itself. An older Go lacks some of these. */
const commonPackages =
  'bufio bytes encoding/json errors fmt io log maps math math/rand os reflect slices sort strconv strings sync time';

/** The caches that this process has asked for, by Go's version and folders. */
const standardCaches = new Map<string, Promise<string>>();

/** Creates the folder `target`, and returns the variables with which Go uses it. */
export async function copyStandardCache(go: string, target: string) {
  const [goRoot = '', userCache = ''] = readOutputLines(go, 'env', 'GOROOT', 'GOCACHE');
  const identity = [...readOutputLines(go, 'version'), goRoot, commonPackages].join();
  const name = `raft-notebook-${createHash('sha256').update(identity).digest('hex').slice(0, 16)}`;

  const key = join(userCache, name);
  const cache = standardCaches.get(key) ?? fillCache(go, goRoot, chooseParent(userCache), name);
  standardCaches.set(key, cache);
  try {
    await run('cp', ['-R', await cache, target]);
  } catch (error) {
    standardCaches.delete(key);
    const reason = String(error).trim().split('\n').at(-1);
    throw new NotRunError(
      `The program was not run, because Go's standard packages could not be prepared (${reason}). Fix that, and then grade again.`,
    );
  }
  return { GOROOT: goRoot, GOCACHE: target, ...offlineGoEnv };
}

/**
 * Our cache is a subfolder of Go's own, so GOCACHE moves it, too. If we can't write there, it lasts
 * only as long as this process.
 */
function chooseParent(userCache: string): string {
  // Without a home folder, GOCACHE is `off`.
  if (!isAbsolute(userCache)) return createTemporaryFolder().root;
  try {
    mkdirSync(userCache, { recursive: true });
    accessSync(userCache, constants.W_OK);
    return userCache;
  } catch {
    return createTemporaryFolder().root;
  }
}

/** The cache gets its name only once it is complete, so gradings can do this at the same time. */
async function fillCache(go: string, goRoot: string, parent: string, name: string) {
  const cache = join(parent, name);
  if (existsSync(cache)) return cache;

  const { root, close } = createTemporaryFolder(parent);
  const draft = join(root, 'cache');
  const folders = { GOROOT: goRoot, GOCACHE: draft, HOME: root, [markerVariable]: root };
  const env = { ...folders, ...offlineGoEnv, GO111MODULE: 'off' };
  const packages = commonPackages
    .split(' ')
    .filter((each) => existsSync(join(goRoot, 'src', each)));
  try {
    await run(go, ['build', ...packages], { cwd: root, env });
    renameSync(draft, cache);
  } catch (error) {
    // Renaming fails if another grading was faster.
    if (!existsSync(cache)) throw error;
  } finally {
    await close();
  }
  return cache;
}
