// Loads the solved exercises that earlier releases have written. They are in <commit>/solved/.

import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import type { Test } from 'tape';
import '../../bin/refresh.js';
import { loadTrusted } from '../../lib/grader/sandbox/trusted.ts';
import { nodeIn } from '../../lib/node/exports.ts';
import { copyReleasedFolder } from '../apps/database/folders.ts';

/** The commits of the releases that have changed a solution. */
export const releases = readdirSync(__dirname).filter((name) =>
  existsSync(join(__dirname, name, 'solved')),
);

/** Returns a function that loads a chapter's solved exercise, with today's code as its imports. */
export function solvedIn(t: Test, release: string) {
  let folder: string;
  return async (chapter: string) => {
    // The folder is copied on first use, because a release that changed no solution has none.
    folder ??= copyReleasedFolder(t, `${release}/solved`);
    const file = join(folder, 'chapters', chapter, 'exercise.ts');

    // The first two releases wrote their exercises in a checkout, with imports such as
    // `from '../../lib/…'`. Those are pointed at the package.
    const relativeImports = /(?<=from ')\.[^']+/g;
    const toPackagePath = (path: string) => posix.join('raft-notebook/chapters', chapter, path);
    writeFileSync(file, readFileSync(file, 'utf8').replace(relativeImports, toPackagePath));

    return nodeIn(await loadTrusted(file));
  };
}
