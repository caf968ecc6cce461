// An error message should point at the student's code, but a stack trace also has frames in
// libraries and in the notebook (this package). This file picks out the student's frames.

import { existsSync, realpathSync } from 'node:fs';
import { isAbsolute, relative, resolve, sep } from 'node:path';
import type { RaftNode } from '../node/contract.ts';
import { packageRoot } from '../files/root.ts';
import type { SourceLocation } from './errors.ts';
import { ThrownError } from './errors.ts';
import { parseJavaScriptFrames } from './stack-locations.ts';

const libraryPath = /(^|[\\/])(node_modules|site-packages|vendor)[\\/]/;

/** Keeps the frames in existing files of the folder, except libraries, with relative paths. */
export function selectFramesInFolder(
  folder: string,
  frames: readonly SourceLocation[],
): SourceLocation[] {
  const selected: SourceLocation[] = [];
  for (const { file, line } of frames) {
    const path = resolve(folder, file);
    if (!existsSync(path)) continue;

    const relativePath = relative(realpathSync(folder), realpathSync(path));
    const isOutside = relativePath.startsWith(`..${sep}`) || isAbsolute(relativePath);
    if (!isOutside && !libraryPath.test(relativePath)) selected.push({ file: relativePath, line });
  }
  return selected;
}

/**
 * Matches our own files, from the package's root. `chapters/03-voting/exercise.ts` doesn't match,
 * because in a checkout, the student edits the exercises in place.
 */
const notebookPath = /^(dist|lib|apps|chapters(?!.*exercise\.ts$))[\\/]/;

/** Wraps a node that runs in this process, so that its errors say where they were thrown. */
export function withErrorLocations(node: RaftNode): RaftNode {
  const withLocations = <T>(call: () => T): T => {
    try {
      return call();
    } catch (error) {
      if (!(error instanceof Error)) throw error;

      const frames = parseJavaScriptFrames(error.stack ?? '');
      // From this file on, the frames are those of the grader and of its caller.
      const wrapperIndex = frames.findIndex(({ file }) => /own-frames\.[jt]s$/.test(file));
      const innerFrames = wrapperIndex < 0 ? frames : frames.slice(0, wrapperIndex);

      // The frames of Node.js itself, such as `node:internal/…`, have no absolute path.
      const locations = innerFrames
        .filter(({ file }) => isAbsolute(file) && !libraryPath.test(file))
        .filter(({ file }) => !notebookPath.test(relative(packageRoot, file)))
        .map(({ file, line }) => ({ file: relative(process.cwd(), file), line }));
      throw new ThrownError(error.message, locations);
    }
  };

  return {
    init: (...args) => withLocations(() => node.init(...args)),
    step: (state, event) => withLocations(() => node.step(state, event)),
  };
}
