// Names a chapter in a command that we print for the user to run.

import { basename, relative, resolve } from 'node:path';
import { parseChapterNumber } from '../../../lib/chapter/files.ts';
import type { Chapter } from '../../../lib/chapter/scenario.ts';
import { quoteForShell } from '../../../lib/terminal/format-command.ts';
import { resolveInProject } from './project.ts';

/** An instructor's own chapter is known by its number only inside its handout. */
export function formatOwnChapterArgument(folder: string): string {
  const path = relative('', folder) || '.';
  const name = basename(resolve(folder));
  const isInProject = relative(resolveInProject(`chapters/${name}`), folder) === '';
  return isInProject ? `${parseChapterNumber(name)}` : quoteForShell(path);
}

export const formatChapterArgument = ({ name, folder }: Chapter): string =>
  folder === undefined ? `${parseChapterNumber(name)}` : formatOwnChapterArgument(folder);
