// Names a chapter's folder in a command that we print for the user to run.

import { relative } from 'node:path';
import type { Chapter } from '../chapter/scenario.ts';
import { quoteForShell } from './format-command.ts';

/** The path of a chapter's folder, as a command takes it from the current folder. */
export function formatChapterPath(folder: string): string {
  const path = relative('', folder) || '.';
  return path.replace(/^-/, './-');
}

/** A trace never decides which code runs, so a command that takes one must name the folder, too. */
export const listChapterFlags = ({ folder }: Pick<Chapter, 'folder'>): string[] =>
  folder === undefined ? [] : ['--chapter', quoteForShell(formatChapterPath(folder))];
