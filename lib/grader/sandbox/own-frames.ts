// Tells the frames of a stack that are in a submission's own files from those of libraries and of the notebook.

import { existsSync, realpathSync } from 'node:fs';
import { isAbsolute, relative, resolve, sep } from 'node:path';
import type { RaftNode } from '../../node/contract.ts';
import { packageRoot } from '../../root.ts';
import type { SourceLocation } from './errors.ts';
import { ThrownError } from './errors.ts';
import { parseJavaScriptFrames } from './stack-locations.ts';

const library = /(^|[\\/])(node_modules|site-packages|vendor)[\\/]/;

/** The frames in the files of a folder, with paths from there. */
export function selectFramesInFolder(
  folder: string,
  frames: readonly SourceLocation[],
): SourceLocation[] {
  return frames.flatMap(({ file, line }) => {
    const path = resolve(folder, file);
    if (!existsSync(path)) return [];
    const own = relative(realpathSync(folder), realpathSync(path));
    const isOutside = own.startsWith(`..${sep}`) || isAbsolute(own);
    return isOutside || library.test(own) ? [] : { file: own, line };
  });
}

/** In a checkout, a student's exercises are among our chapters. */
const notebook = /^(dist|lib|api|chapters(?!.*exercise\.ts$))[\\/]/;

/** A node of this process, whose errors say where they were thrown. */
export function withErrorLocations(node: RaftNode): RaftNode {
  const traced = <T>(call: () => T): T => {
    try {
      return call();
    } catch (error) {
      if (!(error instanceof Error)) throw error;
      const frames = parseJavaScriptFrames(error.stack ?? '');
      // From this file on, the frames are those of the grader and of its caller.
      const end = frames.findIndex(({ file }) => /own-frames\.[jt]s$/.test(file));
      const places = (end < 0 ? frames : frames.slice(0, end))
        .filter(({ file }) => isAbsolute(file) && !library.test(file))
        .filter(({ file }) => !notebook.test(relative(packageRoot, file)))
        .map(({ file, line }) => ({ file: relative('', file), line }));
      throw new ThrownError(error.message, places);
    }
  };
  return {
    init: (...given) => traced(() => node.init(...given)),
    step: (state, event) => traced(() => node.step(state, event)),
  };
}
