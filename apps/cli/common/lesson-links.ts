// Sends the reader of a report to a heading of a lesson: with a command in a terminal, and with an address in a page.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { packageRoot } from '../../../lib/root.ts';
import { parseChapterNumber, lessonFile } from '../../../lib/chapter/files.ts';
import { formatPageCommand } from '../../../lib/terminal/format-command.ts';

export const formatLessonCommand = (chapter: string, anchor: string): string =>
  formatPageCommand(`${parseChapterNumber(chapter)}#${anchor}`);

/** A package has the website, which also opens without a server. A checkout has it after `npm run site`. */
export function buildLessonFileUrl(chapter: string, anchor: string): string {
  const site = ['dist/site', 'site'].find((each) =>
    existsSync(join(packageRoot, each, 'index.html')),
  );
  const file = site ? `${site}/chapters/${chapter}/index.html` : lessonFile(chapter);
  return new URL(`${file}#${anchor}`, pathToFileURL(join(packageRoot, '/'))).href;
}
