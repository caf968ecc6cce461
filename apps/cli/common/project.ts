// Finds the folder with a student's own work: a checkout, or what `init` has made.

import { existsSync, readdirSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { packageRoot } from '../../../lib/root.ts';
import { UsageError } from '../../../lib/terminal/flags.ts';
import { isRunByNpmScript, formatCommand } from '../../../lib/terminal/format-command.ts';

function hasExercises(folder: string): boolean {
  const chapters = join(folder, 'chapters');
  try {
    return readdirSync(chapters).some((name) => existsSync(join(chapters, name, 'exercise.ts')));
  } catch {
    return false;
  }
}

/** The nearest folder around the current one that has exercises. Those of an installed package are nobody's work. */
function projectFolder(): string | undefined {
  if (isRunByNpmScript()) return packageRoot;
  for (let folder = process.cwd(); ; folder = dirname(folder)) {
    if (hasExercises(folder) && !folder.endsWith(join('node_modules', 'raft-notebook'))) {
      return folder;
    }
    if (folder === dirname(folder)) return undefined;
  }
}

/** Where something goes if no path is given: into the project, or else into the current folder. */
export const resolveInProject = (path: string): string =>
  relative('', join(projectFolder() ?? '', path));

/** A path in the project. Throws UsageError if there is no project. */
export function requireProjectPath(path: string): string {
  if (projectFolder() !== undefined) return resolveInProject(path) || '.';
  throw new UsageError(
    `There are no exercises in this folder. Name a file, or make them with: ${formatCommand('init')} my-raft`,
  );
}
