// Loads the solved exercises that the releases have written.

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

/** The solved exercises of a release, with today's code behind their imports. */
export function solvedIn(t: Test, release: string) {
  let folder: string;
  return async (chapter: string) => {
    // A release that changed no solution has no such folder.
    folder ??= copyReleasedFolder(t, `${release}/solved`);
    const file = join(folder, 'chapters', chapter, 'exercise.ts');
    // The first two releases wrote them in a checkout.
    const inPackage = (path: string) => posix.join('raft-notebook/chapters', chapter, path);
    writeFileSync(file, readFileSync(file, 'utf8').replace(/(?<=from ')\.[^']+/g, inPackage));
    return nodeIn(await loadTrusted(file));
  };
}
