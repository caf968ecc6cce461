// Finds the files of our rules that have been edited since the stored traces were recorded, and says what follows from that.

import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { root, textOf } from './root.ts';

/** Has the checksum of each such file, and is generated with the traces. Unlike git, it also works in a download, or after a commit. */
export const checksumsFile = 'traces/rule-checksums.json';

/** An editor's line endings and byte order mark are no edit. */
export const checksumOf = (file: string): string =>
  createHash('sha256').update(textOf(file).replaceAll('\r', '').trim()).digest('hex').slice(0, 16);

const exists = (file: string) => existsSync(join(root, file));

export function editedRuleFiles(): string[] {
  let stored: Record<string, string>;
  try {
    stored = JSON.parse(textOf(checksumsFile)) as typeof stored;
  } catch {
    // After a merge conflict, the generator must still be able to write the file again.
    return [];
  }
  return Object.keys(stored).filter((file) => exists(file) && checksumOf(file) !== stored[file]);
}

export function warnOfEdits(files: readonly string[]): string {
  const undo = exists('.git')
    ? `To undo an uncommitted edit:\ngit checkout HEAD ${files.join(' ')}`
    : `To undo the edit, restore ${files.join(' and ')} from a fresh download.`;
  return `You have edited our rules, which later chapters and all grades use, too. ${undo}`;
}

/** The frames of a stack that are in our package, innermost first. The lines of dist/ are not those of the source, so they are left out. */
function framesOf(error: unknown) {
  const stack = (error instanceof Error && error.stack) || '';
  return [...stack.matchAll(/^ +at (.*)\.(?:ts(:\d+)|js:)/gm)].flatMap(
    ([, path = '', line = '']) => {
      if (!path.includes(root)) return [];
      const inside = path.slice(path.indexOf(root) + root.length + 1).replaceAll('\\', '/');
      return { file: `${inside.replace(/^dist\//, '')}.ts`, line };
    },
  );
}

/** An error, with its innermost place in those files, or else in those folders, if any. */
export function sayErrorIn(
  files: readonly string[],
  error: unknown,
  folders: readonly string[] = [],
): string {
  const frames = framesOf(error);
  const frame =
    frames.find(({ file }) => files.includes(file)) ??
    frames.find(({ file }) => folders.some((folder) => file.startsWith(folder)));
  return frame ? `${String(error)} (${frame.file}${frame.line})` : String(error);
}
